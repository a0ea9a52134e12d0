package org.tallystick.client.clearing;

import java.math.BigDecimal;
import org.tallystick.codecs.schema.FieldKind;

/**
 * The next scheduled funding of a perpetual.
 *
 * @param timeNs the engine time at which it is due
 * @param rate   the share of their value that longs pay then, if prices and phase stay as they are; negative where shorts pay
 */
public record NextFunding(long timeNs, BigDecimal rate) {
    /**
     * {@return what a message states; null where no funding is scheduled}
     *
     * @param timeNs its {@code nextFundingTime}
     * @param rate   its {@code nextFundingRate}, in billionths
     */
    public static NextFunding of(long timeNs, long rate) {
        return timeNs == Long.MIN_VALUE
                ? null
                : new NextFunding(timeNs, BigDecimal.valueOf(rate, FieldKind.RATE_DECIMALS));
    }
}
