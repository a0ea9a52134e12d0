package org.tallystick.client.protection;

import org.tallystick.codecs.events.NextPhaseSetDecoder;
import org.tallystick.codecs.types.PhaseReason;
import org.tallystick.codecs.types.TradingPhase;

/**
 * What the exchange will do next with an instrument by itself. Times are engine time, in nanoseconds since the epoch.
 *
 * @param phase        that will begin
 * @param timeNs       when, at the earliest
 * @param latestTimeNs when, with the greatest random delay
 * @param reason       a step of the calendar, or the end of an auction
 */
public record NextPhase(TradingPhase phase, long timeNs, long latestTimeNs, PhaseReason reason) {
    /**
     * {@return what an event announces, or null where nothing will come}
     *
     * @param event of the event stream
     */
    public static NextPhase of(NextPhaseSetDecoder event) {
        return event.nextTime() == Refusal.ABSENT
                ? null
                : new NextPhase(event.nextPhase(), event.nextTime(), event.latestTime(), event.phaseReason());
    }
}
