package org.tallystick.node.throttle;

/**
 * A node's settings for the {@link Throttle}, in messages a second for each participant. 0 switches one off.
 *
 * @param shared holds while another participant trades
 * @param max    always holds, as a participant's limit {@code MESSAGE_RATE} does
 * @param costly takes the place of a {@code shared} of 0, but only for searches and for messages without a session
 */
public record MessageRates(int shared, int max, int costly) {
    public static final MessageRates DEFAULT = new MessageRates(0, 0, 5_000);

    public MessageRates {
        if (shared < 0 || max < 0 || costly < 0) {
            throw new IllegalArgumentException(
                    "message rates must not be negative: " + shared + ", " + max + ", " + costly);
        }
    }
}
