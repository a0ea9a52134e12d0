package org.tallystick.engine.market;

import static org.tallystick.engine.request.NewOrder.ABSENT;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.StepAction;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.request.Problem;
import org.tallystick.engine.request.Step;

/** The calendars, and what an operator does with them. A method that can reject returns the problem, or null on success. */
public final class Calendars {
    private static final String STEP_TIME = "stepTime";
    private static final String MOVED_TO = "movedTo";

    private final ListedInstruments instruments;
    private final Timetable timetable;
    private final ScheduledSteps due;
    private final MarketEvents events;
    private final NavigableMap<String, TradingCalendar> byName = new TreeMap<>();
    private int stepCount;

    Calendars(ListedInstruments instruments, Timetable timetable, ScheduledSteps due, MarketEvents events) {
        this.instruments = instruments;
        this.timetable = timetable;
        this.due = due;
        this.events = events;
    }

    /** By name. */
    public Collection<TradingCalendar> all() {
        return byName.values();
    }

    /** Replaces the steps from a time on, or all of them where that is absent. */
    public Problem replace(String name, long fromNs, List<Step> added) {
        if (added.size() > MessageLimits.MAX_STEPS_PER_MESSAGE) {
            return new Problem(RejectReason.BAD_GROUP, "steps");
        }
        TradingCalendar calendar = byName.getOrDefault(name, new TradingCalendar(name));
        List<Step> before = calendar.steps();
        int kept = fromNs == ABSENT ? 0 : TradingCalendar.countUpTo(before, fromNs - 1);
        List<Step> steps = new ArrayList<>(before.subList(0, kept));
        Problem problem = append(steps, added, fromNs);
        if (problem != null) {
            return problem;
        }
        List<Instrument> followers = followersOf(calendar);
        forgetPast(steps, followers);
        boolean isOneMore = !byName.containsKey(name) && !steps.isEmpty();
        if (!makeRoom(name, isOneMore ? 1 : 0, steps.size() - before.size())) {
            return Problem.of(RejectReason.BOUND_REACHED);
        }
        stepCount += steps.size() - before.size();
        calendar.steps(List.copyOf(steps));
        byName.put(name, calendar);
        removeIfUnused(calendar);
        events.calendarSet(name, fromNs, added);
        followers.forEach(timetable::update);
        due.takeDue();
        return null;
    }

    /** Removes the other calendars that have ended and that no instrument follows, if that is needed and enough. */
    private boolean makeRoom(String name, int moreCalendars, int moreSteps) {
        if (hasRoom(moreCalendars, moreSteps) || !instruments.ids().isSparse()) {
            return hasRoom(moreCalendars, moreSteps);
        }
        NavigableMap<String, TradingCalendar> ended = new TreeMap<>(byName);
        ended.remove(name);
        instruments.forEach(each ->
                ended.remove(each.calendar() == null ? name : each.calendar().name()));
        ended.values()
                .removeIf(each -> TradingCalendar.countUpTo(each.steps(), timetable.nowNs())
                        < each.steps().size());
        int freed = 0;
        for (TradingCalendar each : ended.values()) {
            freed += each.steps().size();
        }
        if (!hasRoom(moreCalendars - ended.size(), moreSteps - freed)) {
            return false;
        }
        stepCount -= freed;
        for (String each : ended.keySet()) {
            byName.remove(each);
            events.calendarSet(each, ABSENT, List.of());
        }
        return true;
    }

    private boolean hasRoom(int moreCalendars, int moreSteps) {
        return byName.size() + moreCalendars <= MessageLimits.MAX_CALENDARS
                && stepCount + moreSteps <= MessageLimits.MAX_CALENDAR_STEPS;
    }

    private static Problem append(List<Step> steps, List<Step> added, long fromNs) {
        for (Step step : added) {
            TradingPhase phase = step.phase();
            if (step.timeNs() <= 0) {
                return new Problem(RejectReason.BAD_VALUE, STEP_TIME);
            }
            if (phase == TradingPhase.VOLATILITY_AUCTION
                    || phase == TradingPhase.REOPENING_AUCTION
                    || phase == TradingPhase.NULL_VAL) {
                return new Problem(RejectReason.BAD_VALUE, "phase");
            }
            Step last = steps.isEmpty() ? null : steps.get(steps.size() - 1);
            if (step.timeNs() < fromNs
                    || last != null && step.timeNs() <= Step.after(last.timeNs(), last.randomEndSeconds())) {
                return new Problem(RejectReason.STEPS_OVERLAP, STEP_TIME);
            }
            steps.add(step);
        }
        return null;
    }

    private void forgetPast(List<Step> steps, List<Instrument> followers) {
        int past = Math.max(0, TradingCalendar.countUpTo(steps, timetable.nowNs()) - 1);
        for (Instrument follower : followers) {
            past = Math.min(past, TradingCalendar.countUpTo(steps, follower.schedule().doneNs));
        }
        steps.subList(0, past).clear();
    }

    private List<Instrument> followersOf(TradingCalendar calendar) {
        List<Instrument> followers = new ArrayList<>();
        instruments.forEach(instrument -> {
            if (calendar.equals(instrument.calendar())) {
                followers.add(instrument);
            }
        });
        return followers;
    }

    private void removeIfUnused(TradingCalendar calendar) {
        if (calendar != null
                && calendar.steps().isEmpty()
                && followersOf(calendar).isEmpty()) {
            byName.remove(calendar.name());
        }
    }

    /** States the time zone of a calendar that has steps. */
    public Problem setZone(String name, String zone) {
        if (!hasSteps(name)) {
            return new Problem(RejectReason.UNKNOWN_CALENDAR, "calendar");
        }
        byName.get(name).zone(zone);
        events.calendarZoneSet(name, zone);
        return null;
    }

    private boolean hasSteps(String name) {
        return byName.containsKey(name) && !byName.get(name).steps().isEmpty();
    }

    /** Lets an instrument follow a calendar, or none where the name is empty. */
    public Problem follow(Instrument instrument, String name) {
        TradingCalendar calendar = byName.get(name);
        if (calendar == null && !name.isEmpty()) {
            return new Problem(RejectReason.UNKNOWN_CALENDAR, "calendar");
        }
        TradingCalendar before = instrument.calendar();
        if (!Objects.equals(calendar, before)) {
            Schedule schedule = instrument.openSchedule();
            schedule.isHeld =
                    calendar != null && (before == null ? instrument.phase() == TradingPhase.HALTED : schedule.isHeld);
            schedule.calendar = calendar;
            schedule.beginAt(timetable.nowNs());
            removeIfUnused(before);
        }
        events.scheduleSet(instrument, name);
        timetable.update(instrument);
        due.takeDue();
        return null;
    }

    /** Moves the next step of an instrument to a time, or skips it. */
    public Problem override(Instrument instrument, StepAction action, long toNs) {
        boolean moves = action == StepAction.MOVE;
        if (moves == (toNs == ABSENT)) {
            return new Problem(moves ? RejectReason.MISSING_FIELD : RejectReason.FIELD_NOT_ALLOWED, MOVED_TO);
        }
        if (moves && toNs <= 0) {
            return new Problem(RejectReason.BAD_VALUE, MOVED_TO);
        }
        Schedule schedule = instrument.schedule();
        Step step = schedule == null ? null : schedule.nextStep();
        if (step == null) {
            return Problem.of(RejectReason.NO_NEXT_STEP);
        }
        if (moves) {
            schedule.movedStepNs = step.timeNs();
            schedule.movedToNs = toNs;
        } else {
            schedule.pass(step);
        }
        events.stepOverridden(instrument, step, toNs);
        timetable.update(instrument);
        due.takeDue();
        return null;
    }

    /** As a snapshot says: a calendar with all its steps. */
    public void restore(String name, List<Step> added) {
        List<Step> steps = new ArrayList<>();
        stepCount += added.size();
        if (name.isEmpty()
                || byName.containsKey(name)
                || append(steps, added, ABSENT) != null
                || stepCount > MessageLimits.MAX_CALENDAR_STEPS) {
            throw new IllegalStateException("bad calendar " + name);
        }
        TradingCalendar calendar = new TradingCalendar(name);
        calendar.steps(List.copyOf(steps));
        byName.put(name, calendar);
    }

    /** Restores the time zone of a calendar from a snapshot, after that calendar's steps. */
    public void restoreZone(String name, String zone) {
        if (!hasSteps(name) || zone.isEmpty()) {
            throw new IllegalStateException("bad time zone of calendar " + name);
        }
        byName.get(name).zone(zone);
    }

    /** As a snapshot says, after the calendars: the schedule of an instrument, still without its calendar. */
    public void restore(Instrument instrument, Schedule schedule, String name) {
        schedule.calendar = byName.get(name);
        if (name.isEmpty() != (schedule.calendar == null)
                || schedule.endsAuction() && (schedule.auctionEndNs < 0 || !instrument.isCall())
                || schedule.movedStepNs != ABSENT && schedule.movedToNs <= 0) {
            throw new IllegalStateException("bad schedule of instrument " + instrument.id());
        }
        instrument.schedule(schedule);
        timetable.enlist(instrument);
    }
}
