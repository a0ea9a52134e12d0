package org.tallystick.engine.reference;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.tallystick.codecs.types.TradingPhase;

/** What is to happen to one instrument by itself. */
final class ReferenceTimetable {
    /** The end of a volatility or reopening auction; null where it has none. */
    ReferenceStep auctionEnd;

    /** A halt without a calendar is always an operator's. */
    boolean haltedByOperator;

    /** Null where it follows no calendar. */
    String calendar;

    /** The steps of its calendar, by time. */
    NavigableMap<Long, ReferenceStep> steps = new TreeMap<>();

    /** Steps up to this time of the calendar are taken or skipped. */
    long doneUntilNs;

    /** The time in the calendar of the step that an operator has moved, and its new time; else null. */
    Long movedStepNs;

    long movedToNs;

    /** The last {@code NextPhaseSet}. */
    Fields told = Fields.of("NextPhaseSet");

    /** The phase of the last step that it took, also while it was halted. */
    TradingPhase scheduledPhase;

    /** The next step as the calendar has it, or null. */
    ReferenceStep calendarStep() {
        Map.Entry<Long, ReferenceStep> next = steps.higherEntry(doneUntilNs);
        return next == null ? null : next.getValue();
    }

    boolean isMoved() {
        return Objects.equals(movedStepNs, calendarStep().timeNs());
    }

    void passStep() {
        doneUntilNs = calendarStep().timeNs();
        movedStepNs = null;
    }

    /** The next step or end of an auction of an instrument in a phase, or null. */
    ReferenceStep next(TradingPhase present) {
        ReferenceStep step = calendarStep();
        if (step == null) {
            return auctionEnd;
        }
        step = isMoved() ? step.at(movedToNs) : step;
        if (auctionEnd != null && auctionEnd.timeNs() <= step.timeNs()) {
            return auctionEnd.until(step.timeNs());
        }
        boolean endsCall = ReferenceInstrument.isCall(present) && !ReferenceInstrument.isCall(step.phase());
        return endsCall ? step : step.until(step.timeNs());
    }

    /** Adds to a message what is told about the next phase. */
    Fields shownIn(Fields message, TradingPhase present) {
        ReferenceStep next = haltedByOperator ? null : next(present);
        return next == null
                ? message
                : message.with("nextTime", next.timeNs())
                        .with("latestTime", next.latestNs())
                        .with("nextPhase", next.phase())
                        .with("phaseReason", next.reason());
    }
}
