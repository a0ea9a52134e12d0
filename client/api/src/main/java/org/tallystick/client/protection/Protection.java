package org.tallystick.client.protection;

import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.entry.ListedProtectionDecoder;

/**
 * An instrument's price collar, price bands and schedule, as in the exchange's list {@code PROTECTIONS}. The collar
 * restricts the limit prices of orders, and the bands restrict trade prices. Prices are integers without the decimal
 * point, not ticks. An absent price or time is {@link Refusal#ABSENT}.
 *
 * @param instrumentId         the instrument's id
 * @param settings             the widths of the collar and the bands, and the length of a volatility auction
 * @param referencePrice       the centre of the collar and the dynamic band
 * @param staticReferencePrice the centre of the static band
 * @param lowerBand            the lowest price at which an incoming sell may trade now
 * @param upperBand            the highest price at which an incoming buy may trade now
 * @param lowerCollar          the lowest limit price that a sell may have
 * @param upperCollar          the highest limit price that a buy may have
 * @param nextPhase            the next automatic change of trading phase; null if none is scheduled
 * @param calendar             the name of the instrument's calendar; empty without one
 * @param calendarEndNs        the time of that calendar's last step, in nanoseconds since the epoch
 */
public record Protection(
        int instrumentId,
        PriceProtection.Settings settings,
        long referencePrice,
        long staticReferencePrice,
        long lowerBand,
        long upperBand,
        long lowerCollar,
        long upperCollar,
        NextPhase nextPhase,
        String calendar,
        long calendarEndNs) {
    /**
     * {@return a copy of an entry of the exchange's list {@code PROTECTIONS}}
     *
     * @param listed the list entry
     */
    public static Protection of(ListedProtectionDecoder listed) {
        return new Protection(
                listed.instrumentId(),
                new PriceProtection.Settings(
                        listed.collar(),
                        listed.dynamicBand(),
                        listed.staticBand(),
                        listed.minTicks(),
                        listed.auctionSeconds(),
                        listed.randomEndSeconds()),
                listed.referencePrice(),
                listed.staticReferencePrice(),
                listed.lowerBand(),
                listed.upperBand(),
                listed.lowerCollar(),
                listed.upperCollar(),
                listed.nextTime() == Refusal.ABSENT
                        ? null
                        : new NextPhase(
                                listed.nextPhase(), listed.nextTime(), listed.latestTime(), listed.phaseReason()),
                listed.calendar(),
                listed.calendarEnd());
    }
}
