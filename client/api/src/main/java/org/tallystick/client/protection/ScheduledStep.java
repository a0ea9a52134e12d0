package org.tallystick.client.protection;

import java.util.List;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.entry.CalendarRequestEncoder;
import org.tallystick.codecs.entry.ListedStepDecoder;
import org.tallystick.codecs.types.TradingPhase;

/**
 * A step of a calendar, and an entry of the list {@code SCHEDULE}.
 *
 * @param timeNs           engine time, in nanoseconds since the epoch
 * @param phase            that begins
 * @param randomEndSeconds greatest random delay, if the step ends an auction; 0 for none
 */
public record ScheduledStep(long timeNs, TradingPhase phase, int randomEndSeconds) {
    /**
     * {@return a copy of an entry}
     *
     * @param listed the report
     */
    public static ScheduledStep of(ListedStepDecoder listed) {
        return new ScheduledStep(listed.stepTime(), listed.phase(), Math.max(0, listed.randomEndSeconds()));
    }

    /**
     * Writes steps into a request. A program calls its session's {@code calendar}.
     *
     * @param steps   in the order of their times
     * @param request whose group is still to come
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
