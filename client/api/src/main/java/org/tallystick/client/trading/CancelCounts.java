package org.tallystick.client.trading;

/**
 * The result of a mass cancel by conditions, in numbers of orders.
 *
 * @param tooLate counts each order that ended before the mass cancel got there, and each listed id that names no live
 *                order
 */
public record CancelCounts(long cancelled, long tooLate) {
    /** Returns the number of orders that met the conditions: {@link #cancelled} plus {@link #tooLate}. */
    public long found() {
        return cancelled + tooLate;
    }
}
