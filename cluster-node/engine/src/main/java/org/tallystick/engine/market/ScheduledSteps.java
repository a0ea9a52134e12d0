package org.tallystick.engine.market;

import org.tallystick.codecs.types.PhaseReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.request.Step;

/** Takes the scheduled steps and the ends of auctions that are due, in order and within the step's budget. */
final class ScheduledSteps {
    private final Timetable timetable;
    private final TradingPhases phases;
    private final Cascades cascades;
    private final Expiries expiries;
    private final PendingWork work;
    private final MarketEvents events;
    private final WorkBudget workBudget;
    private long budget;
    private long left;

    ScheduledSteps(
            Timetable timetable,
            TradingPhases phases,
            Cascades cascades,
            Expiries expiries,
            PendingWork work,
            WorkBudget workBudget,
            MarketEvents events) {
        this.workBudget = workBudget;
        this.timetable = timetable;
        this.phases = phases;
        this.cascades = cascades;
        this.expiries = expiries;
        this.work = work;
        this.events = events;
    }

    void bound(long stepBudget) {
        budget = stepBudget;
    }

    void takeDue() {
        left = budget;
        takeOverdue();
    }

    /** The hash is that of the events before this transaction. */
    void onTimer(long hash) {
        timetable.resume();
        takeDue();
        Instrument drawn = timetable.drawAbove(0, hash);
        while (drawn != null) {
            if (mayStep(drawn)) {
                take(drawn);
            }
            drawn = timetable.drawAbove(drawn.id(), hash);
        }
        takeOverdue();
    }

    private void takeOverdue() {
        while (timetable.isDue()) {
            Instrument instrument = timetable.first();
            if (mayStep(instrument)) {
                take(instrument);
            } else {
                timetable.setAside(instrument);
                // It must not trade in a phase that is over.
                if (!instrument.hasDueOrders() && !phases.isMoneyHeld(instrument)) {
                    expiries.postpone(instrument);
                }
            }
        }
    }

    private boolean mayStep(Instrument instrument) {
        return left > 0
                && workBudget.mayTakeDue()
                && !instrument.isExpiring()
                && !phases.isBehind(instrument)
                && !phases.isMoneyHeld(instrument);
    }

    private void take(Instrument instrument) {
        long before = events.eventSeq();
        Schedule schedule = instrument.schedule();
        if (schedule.next.reason() == PhaseReason.SCHEDULE) {
            Step step = schedule.nextStep();
            boolean endsCall = schedule.uncrosses(instrument.phase(), step, timetable.rules);
            schedule.pass(step);
            schedule.takenPhase = step.phase();
            follow(instrument, step.phase(), endsCall);
        } else {
            endAuction(instrument);
        }
        timetable.update(instrument);
        cascades.afterCommand();
        left -= 1 + events.eventSeq() - before;
        workBudget.onDue(before);
    }

    private void follow(Instrument instrument, TradingPhase phase, boolean endsCall) {
        Schedule schedule = instrument.schedule();
        boolean opens = phase == TradingPhase.CONTINUOUS;
        if (schedule.isHeld) {
            if (phase == TradingPhase.CLOSED) {
                work.expire(instrument);
            }
        } else if ((endsCall || phase != instrument.phase()) && !(opens && schedule.endsAuction())) {
            if (endsCall || opens && instrument.book().isCrossedOrLocked()) {
                phases.leaveCall(instrument, phase, PhaseReason.SCHEDULE);
            } else {
                phases.enter(instrument, phase, PhaseReason.SCHEDULE);
            }
        }
    }

    private void endAuction(Instrument instrument) {
        Schedule schedule = instrument.schedule();
        if (instrument.phase() == TradingPhase.VOLATILITY_AUCTION
                && !schedule.isProlonged
                && isFarOutside(instrument)) {
            timetable.timeAuction(instrument, instrument.settings().auctionSeconds());
            schedule.isProlonged = true;
        } else {
            phases.leaveCall(instrument, TradingPhase.CONTINUOUS, schedule.next.reason());
        }
    }

    private boolean isFarOutside(Instrument instrument) {
        long price = phases.auctionPrice(instrument);
        return instrument.hasVolatilityAuctions()
                && price != Instrument.NO_PRICE
                && instrument.protection().isFarOutside(price);
    }
}
