package org.tallystick.client.protection;

import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.entry.ListedProtectionDecoder;

/**
 * An entry of the list {@code PROTECTIONS}. A price or time that is not there is {@link Refusal#ABSENT}.
 *
 * @param instrumentId         the instrument
 * @param settings             widths of collar and bands, and the length of a volatility auction
 * @param referencePrice       around which the collar and the dynamic band lie
 * @param staticReferencePrice around which the static band lies
 * @param lowerBand            the lowest price that may trade now
 * @param upperBand            the highest
 * @param lowerCollar          the lowest limit of a sell
 * @param upperCollar          the highest limit of a buy
 * @param nextPhase            null where the exchange will change nothing by itself
 * @param calendar             the name of its calendar; empty without one
 * @param calendarEndNs        the time of that calendar's last step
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
     * {@return a copy of an entry}
     *
     * @param listed the report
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
