package org.tallystick.engine.market;

import static org.tallystick.engine.request.NewOrder.ABSENT;

import org.tallystick.codecs.CallPhases;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.PhaseReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.request.NextPhase;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.request.Step;

/** What one instrument has ahead: the steps of its calendar, and the end of its auction. {@code ScheduleRecord} says more. */
public final class Schedule {
    /** Null where it follows none. */
    public TradingCalendar calendar;

    public long doneNs = ABSENT;
    public long movedStepNs = ABSENT;
    public long movedToNs = ABSENT;
    public long auctionEndNs = ABSENT;
    public int randomEndSeconds = Owner.NO_ID;
    public boolean isProlonged;
    public boolean isHeld;
    public TradingPhase takenPhase = TradingPhase.NULL_VAL;

    /** Follows from the above and the phase. */
    NextPhase next = NextPhase.NONE;

    NextPhase published = NextPhase.NONE;

    /** Whether it differs from a new one. */
    public boolean isUsed() {
        return calendar != null || endsAuction();
    }

    /** What the events last reported. */
    public NextPhase published() {
        return published;
    }

    boolean endsAuction() {
        return auctionEndNs != ABSENT;
    }

    void cancelAuctionEnd() {
        auctionEndNs = ABSENT;
        randomEndSeconds = Owner.NO_ID;
        isProlonged = false;
    }

    /** Null where none is left. */
    Step nextStep() {
        return calendar == null ? null : calendar.after(doneNs);
    }

    void pass(Step step) {
        doneNs = step.timeNs();
        movedStepNs = ABSENT;
        movedToNs = ABSENT;
    }

    /** Forgets the steps that were taken, so that the one in force at this time is the next. */
    void beginAt(long nowNs) {
        Step present = calendar == null ? null : calendar.upTo(nowNs);
        takenPhase = TradingPhase.NULL_VAL;
        doneNs = present == null ? ABSENT : present.timeNs() - 1;
        movedStepNs = ABSENT;
        movedToNs = ABSENT;
    }

    /** An auction keeps the time that it had left. A calendar that the wrong time has advanced is followed from the present again. */
    void setTimeBack(long fromNs, long toNs) {
        if (auctionEndNs > toNs) {
            auctionEndNs = toNs + Math.max(0, auctionEndNs - fromNs);
        }
        if (calendar != null && doneNs > toNs) {
            Step reached = calendar.upTo(fromNs);
            // Otherwise only an operator has skipped steps, which stays.
            if (doneNs <= fromNs || reached != null && reached.timeNs() > toNs) {
                beginAt(toNs);
            }
        }
    }

    /** The time of a step for this instrument. */
    public long timeOf(Step step) {
        return step.timeNs() == movedStepNs ? movedToNs : step.timeNs();
    }

    /** Steps have distinct times. So a day that begins at a close is stated for the first instant after it, and is due with it. */
    private long dueNs(Step step, Rules rules) {
        Step before = calendar.upTo(step.timeNs() - 1);
        boolean followsClose = rules.has(Rules.Feature.SCHEDULED_ENDS)
                && before != null
                && before.phase() == TradingPhase.CLOSED
                && Step.after(before.timeNs(), before.randomEndSeconds()) == step.timeNs() - 1;
        return followsClose && step.timeNs() != movedStepNs ? before.timeNs() : timeOf(step);
    }

    /** Whether the next step ends the present phase with an uncross. */
    boolean uncrosses(TradingPhase present, Step step, Rules rules) {
        TradingPhase phase = step.phase();
        if (!rules.has(Rules.Feature.SCHEDULED_ENDS)) {
            return CallPhases.include(present) && (phase == TradingPhase.CONTINUOUS || phase == TradingPhase.CLOSED);
        }
        // An auction that the calendar did not begin merges into the calendar's next one.
        if (CallPhases.include(phase) && (present != takenPhase || present == phase && !repeatsPhase(step))) {
            return false;
        }
        Step after = calendar.after(step.timeNs());
        return CallPhases.uncrosses(present, phase, after == null ? TradingPhase.NULL_VAL : after.phase());
    }

    /**
     * Distinguishes a second auction from the present one with a new start. A load within a random end discards the
     * step before.
     */
    private boolean repeatsPhase(Step step) {
        Step before = calendar.upTo(step.timeNs() - 1);
        return before == null ? step.randomEndSeconds() > 0 : before.phase() == step.phase();
    }

    NextPhase findNext(TradingPhase present, Rules rules) {
        Step step = nextStep();
        long stepNs = step == null ? Long.MAX_VALUE : dueNs(step, rules);
        if (endsAuction() && auctionEndNs <= stepNs) {
            return new NextPhase(
                    auctionEndNs,
                    Math.min(Step.after(auctionEndNs, randomEndSeconds), stepNs),
                    TradingPhase.CONTINUOUS,
                    isProlonged ? PhaseReason.PROLONGED_AUCTION_END : PhaseReason.AUCTION_END);
        }
        if (step == null) {
            return NextPhase.NONE;
        }
        boolean endsCall =
                CallPhases.include(present) && !CallPhases.include(step.phase()) || uncrosses(present, step, rules);
        long latestNs = endsCall ? Step.after(stepNs, step.randomEndSeconds()) : stepNs;
        return new NextPhase(stepNs, latestNs, step.phase(), PhaseReason.SCHEDULE);
    }
}
