package org.tallystick.terminal.money;

import java.time.Instant;

/**
 * When a price was observed.
 *
 * @param instant null where the column has only counters or blanks
 * @param order compares rows as they are written, whatever zone or day was assumed for each
 * @param isAssumed whether the text leaves its zone open
 */
record PriceTime(Instant instant, Instant order, boolean isAssumed) {
    static final PriceTime UNKNOWN = new PriceTime(null, Instant.EPOCH, false);

    static PriceTime of(Instant instant) {
        return new PriceTime(instant, instant, false);
    }
}
