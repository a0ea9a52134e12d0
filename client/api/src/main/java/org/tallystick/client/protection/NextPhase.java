package org.tallystick.client.protection;

import org.tallystick.codecs.events.NextPhaseSetDecoder;
import org.tallystick.codecs.types.PhaseReason;
import org.tallystick.codecs.types.TradingPhase;

/**
 * The next change of trading phase that the exchange will make to an instrument automatically. Times are engine time,
 * in nanoseconds since the epoch.
 *
 * @param phase        the phase that will begin
 * @param timeNs       the earliest time of the change
 * @param latestTimeNs the time of the change with the greatest random delay
 * @param reason       the cause: a step of the instrument's calendar, or the end of an auction
 */
public record NextPhase(TradingPhase phase, long timeNs, long latestTimeNs, PhaseReason reason) {
    /**
     * {@return the change that a {@code NextPhaseSet} event announces; null if no change is scheduled}
     *
     * @param event the event
     */
    public static NextPhase of(NextPhaseSetDecoder event) {
        return event.nextTime() == Refusal.ABSENT
                ? null
                : new NextPhase(event.nextPhase(), event.nextTime(), event.latestTime(), event.phaseReason());
    }
}
