package org.tallystick.client.trading;

/**
 * What a mass cancel by conditions did.
 *
 * @param tooLate orders that had ended before their turn, and listed ids of no live order
 */
public record CancelCounts(long cancelled, long tooLate) {
    /** All orders that met the conditions. */
    public long found() {
        return cancelled + tooLate;
    }
}
