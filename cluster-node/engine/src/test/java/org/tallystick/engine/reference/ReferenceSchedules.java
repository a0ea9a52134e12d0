package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceChecks.blameIf;
import static org.tallystick.engine.reference.ReferenceChecks.refuseIf;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.tallystick.codecs.types.PhaseReason;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.StepAction;
import org.tallystick.codecs.types.TradingPhase;

/** Calendars, and the phases that change by themselves: sections 7 and 9 of {@code docs/reference/protection.md}. */
final class ReferenceSchedules {
    private final ReferenceMarket market;
    private final Map<String, NavigableMap<Long, ReferenceStep>> calendars = new HashMap<>();

    /** What the steps that are being taken have used. */
    private long work;

    ReferenceSchedules(ReferenceMarket market) {
        this.market = market;
    }

    void setCalendar(Fields command) {
        String name = command.text("calendar");
        long fromNs = command.number("fromTime", Long.MIN_VALUE);
        NavigableMap<Long, ReferenceStep> steps =
                new TreeMap<>(calendars.getOrDefault(name, new TreeMap<>()).headMap(fromNs));
        for (Fields entry : command.group("steps")) {
            ReferenceStep step = new ReferenceStep(
                    entry.number("stepTime"),
                    entry.number("randomEndSeconds", 0) * ReferenceStep.SECOND_NS,
                    entry.choice("phase", TradingPhase.class),
                    PhaseReason.SCHEDULE);
            blameIf(step.timeNs() <= 0, RejectReason.BAD_VALUE, "stepTime");
            blameIf(
                    step.phase() == TradingPhase.VOLATILITY_AUCTION || step.phase() == TradingPhase.REOPENING_AUCTION,
                    RejectReason.BAD_VALUE,
                    "phase");
            blameIf(
                    step.timeNs() < fromNs
                            || !steps.isEmpty()
                                    && step.timeNs()
                                            <= steps.lastEntry().getValue().latestNs(),
                    RejectReason.STEPS_OVERLAP,
                    "stepTime");
            steps.put(step.timeNs(), step);
        }
        calendars.put(name, steps);
        long keptFromNs = Objects.requireNonNullElse(steps.floorKey(market.nowNs), 0L);
        for (ReferenceTimetable timetable : followers(name)) {

            timetable.steps = steps;
            keptFromNs = Math.min(keptFromNs, timetable.doneUntilNs + 1);
        }
        steps.headMap(keptFromNs).clear();
        removeUnused();
        finish(command.renamed("CalendarSet"));
    }

    private List<ReferenceTimetable> followers(String calendar) {
        return market.instruments.values().stream()
                .map(instrument -> instrument.timetable)
                .filter(timetable -> calendar.equals(timetable.calendar))
                .toList();
    }

    private void removeUnused() {
        calendars
                .entrySet()
                .removeIf(each ->
                        each.getValue().isEmpty() && followers(each.getKey()).isEmpty());
    }

    void follow(Fields command) {
        ReferenceInstrument instrument = ReferenceChecks.instrument(market, command);
        ReferenceTimetable timetable = instrument.timetable;
        String name = command.text("calendar");
        blameIf(name != null && !calendars.containsKey(name), RejectReason.UNKNOWN_CALENDAR, "calendar");
        if (!Objects.equals(name, timetable.calendar)) {
            assign(instrument, name);
        }
        finish(command.renamed("ScheduleSet"));
    }

    void leaveCalendar(ReferenceInstrument instrument) {
        if (instrument.timetable.calendar != null) {
            assign(instrument, null);
            finish(Fields.of("ScheduleSet").with("instrumentId", instrument.id));
        }
    }

    private void assign(ReferenceInstrument instrument, String name) {
        ReferenceTimetable timetable = instrument.timetable;
        timetable.calendar = name;
        timetable.steps = calendars.getOrDefault(name, new TreeMap<>());
        timetable.doneUntilNs = Objects.requireNonNullElse(timetable.steps.floorKey(market.nowNs), 1L) - 1;
        timetable.movedStepNs = null;
        timetable.scheduledPhase = null;
        timetable.haltedByOperator |= name == null && instrument.phase == TradingPhase.HALTED;
        removeUnused();
    }

    void override(Fields command) {
        ReferenceTimetable timetable = ReferenceChecks.instrument(market, command).timetable;
        boolean moves = command.choice("stepAction", StepAction.class) == StepAction.MOVE;
        blameIf(moves && !command.has("movedTo"), RejectReason.MISSING_FIELD, "movedTo");
        blameIf(!moves && command.has("movedTo"), RejectReason.FIELD_NOT_ALLOWED, "movedTo");
        blameIf(command.number("movedTo", 1) <= 0, RejectReason.BAD_VALUE, "movedTo");
        ReferenceStep step = timetable.calendarStep();
        refuseIf(step == null, RejectReason.NO_NEXT_STEP);
        if (moves) {
            timetable.movedStepNs = step.timeNs();
            timetable.movedToNs = command.number("movedTo");
        } else {
            timetable.passStep();
        }
        finish(command.as("StepOverridden", "instrumentId", "movedTo")
                .with("stepTime", step.timeNs())
                .with("phase", step.phase()));
    }

    /** Takes what is due. A timer event also draws the random ends. */
    void takeDueSteps(boolean byTimer) {
        work = 0;
        takeOverdue();
        if (byTimer && !market.terms.flowClock()) {
            for (ReferenceInstrument instrument : market.instruments.values()) {
                ReferenceStep step = instrument.nextStep(market.rulesVersion);
                if (step != null
                        && step.timeNs() <= market.nowNs
                        && mayStep(instrument)
                        && RandomEnds.endsNow(market.runningHash, market.nowNs, instrument.id, step)) {
                    market.note(RareCase.RANDOM_END_DRAWN);
                    takeAndSettle(instrument);
                }
            }
            takeOverdue();
        }
    }

    private void takeOverdue() {
        while (true) {
            ReferenceInstrument instrument = market.instruments.values().stream()
                    .filter(each -> !each.dueOrdersLeft && dueNs(each) <= market.nowNs)
                    .min(Comparator.comparing(this::dueNs))
                    .orElse(null);
            if (instrument == null) {
                return;
            }
            if (mayStep(instrument)) {
                takeAndSettle(instrument);
            } else {
                market.note(RareCase.STEP_PUT_OFF);
                instrument.dueOrdersLeft = true;
            }
        }
    }

    private boolean mayStep(ReferenceInstrument instrument) {
        return !market.isBehind(instrument)
                && !instrument.expiring
                && work < market.stepBudget()
                && market.budget.mayTakeDue();
    }

    private void takeAndSettle(ReferenceInstrument instrument) {
        long before = market.budget.events();
        market.budget.takeDue(() -> {
            take(instrument, instrument.nextStep(market.rulesVersion));
            tellNext(instrument);
            new ReferenceSettling(market, false).settle();
        });
        work += 1 + market.budget.events() - before;
    }

    /** Reports the next step or end of an auction, if it has changed. */
    void tellNext(ReferenceInstrument instrument) {
        ReferenceTimetable timetable = instrument.timetable;
        Fields next = timetable.shownIn(Fields.of("NextPhaseSet"), instrument.phase, market.rulesVersion);
        if (!next.equals(timetable.told)) {
            timetable.told = next;
            market.tell(next.with("instrumentId", instrument.id));
        }
    }

    /** Ends a command that has changed a calendar or a schedule. */
    private void finish(Fields event) {
        market.tell(event);
        market.instruments.values().forEach(this::tellNext);
        takeDueSteps(false);
    }

    private long dueNs(ReferenceInstrument instrument) {
        ReferenceStep step = instrument.nextStep(market.rulesVersion);
        if (step == null) {
            return Long.MAX_VALUE;
        }
        return market.terms.flowClock() ? step.timeNs() + RandomEnds.delayNs(instrument.id, step) : step.latestNs();
    }

    private void take(ReferenceInstrument instrument, ReferenceStep step) {
        ReferenceTimetable timetable = instrument.timetable;
        if (step.reason() != PhaseReason.SCHEDULE) {
            endAuction(instrument, step);
            return;
        }
        if (timetable.isMoved()) {
            market.note(RareCase.MOVED_STEP_TAKEN);
        }
        boolean endsAuction = timetable.endsAuction(instrument.phase, market.rulesVersion);
        timetable.passStep();
        TradingPhase phase = step.phase();
        timetable.scheduledPhase = phase;
        boolean opens = phase == TradingPhase.CONTINUOUS;
        if (timetable.haltedByOperator) {
            market.note(RareCase.STEP_WHILE_HALTED);
            if (phase == TradingPhase.CLOSED) {
                market.phases.expireDayOrders(instrument);
            }
        } else if (timetable.auctionEnd != null && opens) {
            market.note(RareCase.STEP_IN_TIMED_AUCTION);
        } else if (endsAuction || opens && instrument.isCrossedOrLocked()) {
            market.phases.leaveCall(instrument, phase, step.reason());
        } else if (instrument.phase != phase) {
            market.phases.enter(instrument, phase, step.reason(), null);
        }
    }

    private void endAuction(ReferenceInstrument instrument, ReferenceStep end) {
        Long price = new ReferenceSearch(market, instrument).auction.price();
        ReferenceProtection.Range wide = instrument.protection.bands(null, 2);
        if (instrument.phase == TradingPhase.VOLATILITY_AUCTION
                && end.reason() == PhaseReason.AUCTION_END
                && instrument.protection.settings.has("auctionSeconds")
                && price != null
                && wide != null
                && !wide.has(price)) {
            market.note(RareCase.AUCTION_PROLONGED);
            endAfter(
                    instrument,
                    instrument.protection.settings.number("auctionSeconds"),
                    PhaseReason.PROLONGED_AUCTION_END);
        } else {
            market.phases.leaveCall(instrument, TradingPhase.CONTINUOUS, end.reason());
        }
    }

    /** Lets the present call end by itself. */
    void endAfter(ReferenceInstrument instrument, long seconds, PhaseReason reason) {
        instrument.timetable.auctionEnd = new ReferenceStep(
                market.nowNs + seconds * ReferenceStep.SECOND_NS,
                instrument.protection.settings.number("randomEndSeconds", 0) * ReferenceStep.SECOND_NS,
                TradingPhase.CONTINUOUS,
                reason);
        tellNext(instrument);
    }
}
