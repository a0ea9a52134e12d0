package org.tallystick.node.throttle;

/**
 * A node's settings for the {@link Throttle}, in messages a second for each participant. 0 switches one off.
 *
 * @param shared holds while another participant trades
 * @param max    always holds, as a participant's limit {@code MESSAGE_RATE} does
 */
public record MessageRates(int shared, int max) {
    public static final MessageRates DEFAULT = new MessageRates(5_000, 0);

    public MessageRates {
        if (shared < 0 || max < 0) {
            throw new IllegalArgumentException("message rates must not be negative: " + shared + ", " + max);
        }
    }
}
