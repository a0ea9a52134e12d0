package org.tallystick.client.clearing;

import java.math.BigDecimal;
import org.tallystick.codecs.schema.FieldKind;

/**
 * The next scheduled funding of a perpetual.
 *
 * @param timeNs the engine time at which the funding is due, in nanoseconds since the epoch
 * @param rate   the fraction of a position's value that longs will pay if prices and trading phase stay unchanged, such
 *               as 0.0001; negative if shorts pay
 */
public record NextFunding(long timeNs, BigDecimal rate) {
    /**
     * {@return the funding that two fields of a message describe; null if no funding is scheduled}
     *
     * @param timeNs the field {@code nextFundingTime}; {@link Long#MIN_VALUE} if absent
     * @param rate   the field {@code nextFundingRate}, in billionths
     */
    public static NextFunding of(long timeNs, long rate) {
        return timeNs == Long.MIN_VALUE
                ? null
                : new NextFunding(timeNs, BigDecimal.valueOf(rate, FieldKind.RATE_DECIMALS));
    }
}
