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
    ReferenceStep next(TradingPhase present, int rulesVersion) {
        ReferenceStep step = calendarStep();
        if (step == null) {
            return auctionEnd;
        }
        ReferenceStep before = stepBefore();
        if (isMoved()) {
            step = step.at(movedToNs);
        } else if (rulesVersion >= 4
                && before != null
                && before.phase() == TradingPhase.CLOSED
                && before.latestNs() + 1 == step.timeNs()) {
            step = step.at(before.timeNs());
        }
        if (auctionEnd != null && auctionEnd.timeNs() <= step.timeNs()) {
            return auctionEnd.until(step.timeNs());
        }
        boolean endsCall = ReferenceInstrument.isCall(present) && !ReferenceInstrument.isCall(step.phase());
        return endsCall || endsAuction(present, rulesVersion) ? step : step.until(step.timeNs());
    }

    private ReferenceStep stepBefore() {
        Map.Entry<Long, ReferenceStep> before = steps.floorEntry(doneUntilNs);
        return before == null ? null : before.getValue();
    }

    /** Whether the calendar's next step uncrosses an auction. */
    boolean endsAuction(TradingPhase present, int rulesVersion) {
        ReferenceStep step = calendarStep();
        Map.Entry<Long, ReferenceStep> after = steps.higherEntry(step.timeNs());
        boolean callFollows =
                after != null && ReferenceInstrument.isCall(after.getValue().phase());
        boolean isAuction = present != TradingPhase.PRE_OPEN;
        boolean isAnother = step.phase() != present
                || (stepBefore() == null ? step.randomNs() > 0 : stepBefore().phase() == present);
        return ReferenceInstrument.isCall(present)
                && switch (step.phase()) {
                    case CONTINUOUS, CLOSED -> true;
                    case HALTED -> rulesVersion >= 4 && (isAuction || !callFollows);
                    default -> rulesVersion >= 4 && isAuction && present == scheduledPhase && isAnother;
                };
    }

    /** Adds the announcement of the next phase to a message. */
    Fields shownIn(Fields message, TradingPhase present, int rulesVersion) {
        ReferenceStep next = haltedByOperator ? null : next(present, rulesVersion);
        return next == null
                ? message
                : message.with("nextTime", next.timeNs())
                        .with("latestTime", next.latestNs())
                        .with("nextPhase", next.phase())
                        .with("phaseReason", next.reason());
    }
}
