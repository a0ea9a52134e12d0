package org.tallystick.client.protection;

import java.util.List;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.entry.CalendarRequestEncoder;
import org.tallystick.codecs.entry.ListedStepDecoder;
import org.tallystick.codecs.types.TradingPhase;

/**
 * A step of a trading calendar: a change of phase at a given time, as in the exchange's list {@code SCHEDULE}.
 *
 * @param timeNs           the engine time of the change, in nanoseconds since the epoch
 * @param phase            the phase that begins
 * @param randomEndSeconds the greatest random delay, if the step ends an auction; 0 for none
 */
public record ScheduledStep(long timeNs, TradingPhase phase, int randomEndSeconds) {
    /**
     * {@return a copy of an entry of the exchange's list {@code SCHEDULE}}
     *
     * @param listed the list entry
     */
    public static ScheduledStep of(ListedStepDecoder listed) {
        return new ScheduledStep(listed.stepTime(), listed.phase(), Math.max(0, listed.randomEndSeconds()));
    }

    /**
     * Encodes steps into a {@code CalendarRequest}. To send steps, call
     * {@link org.tallystick.client.ExchangeCommands#calendar} instead.
     *
     * @param steps   at most 64 steps, in order of time
     * @param request an encoder whose group of steps has not been written yet
     * @throws IllegalArgumentException if there are more than 64 steps
     */
    public static void write(List<ScheduledStep> steps, CalendarRequestEncoder request) {
        if (steps.size() > MessageLimits.MAX_STEPS_PER_MESSAGE) {
            throw new IllegalArgumentException("a message has " + MessageLimits.MAX_STEPS_PER_MESSAGE
                    + " steps of a calendar at most, not " + steps.size());
        }
        CalendarRequestEncoder.StepsEncoder group = request.stepsCount(steps.size());
        for (ScheduledStep step : steps) {
            group.next()
                    .stepTime(step.timeNs)
                    .randomEndSeconds(step.randomEndSeconds == 0 ? PriceProtection.ABSENT_INT : step.randomEndSeconds)
                    .phase(step.phase);
        }
    }
}
