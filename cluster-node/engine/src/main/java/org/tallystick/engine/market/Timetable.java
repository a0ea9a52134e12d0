package org.tallystick.engine.market;

import java.util.BitSet;
import org.tallystick.codecs.Rules;
import org.tallystick.engine.index.DueHeap;
import org.tallystick.engine.request.EngineClock;
import org.tallystick.engine.request.NextPhase;
import org.tallystick.engine.request.Step;

/** Tracks which instrument's {@link Schedule} is due next, and reports when a schedule changes. */
final class Timetable {
    private static final long FIRING_NS = Step.SECOND_NS / 10;

    Rules rules = new Rules(1);

    private final ListedInstruments instruments;
    private final EngineClock clock;
    private final MarketEvents events;

    /** By the time at which a step is taken at the latest. Instruments that wait for the timer are not in it. */
    private final DueHeap due = new DueHeap(new DueHeap.Places());

    private final BitSet waiting = new BitSet();

    /** The instruments whose next step has a random end that the timer decides. */
    private final BitSet random = new BitSet();

    private boolean isTimerClock;

    /** Time of the first that is due. Every transaction compares it. */
    private long firstDueNs = Long.MAX_VALUE;

    Timetable(ListedInstruments instruments, EngineClock clock, MarketEvents events) {
        this.clock = clock;
        this.instruments = instruments;
        this.events = events;
    }

    void begin(boolean timerClock) {
        isTimerClock = timerClock;
    }

    /** Schedules the end of the auction that an instrument has just entered. */
    void timeAuction(Instrument instrument, int seconds) {
        Schedule schedule = instrument.openSchedule();
        schedule.auctionEndNs = Step.after(clock.nowNs, seconds);
        schedule.randomEndSeconds = instrument.settings().randomEndSeconds();
    }

    /** To be called after the schedule or the phase of an instrument has changed. */
    void update(Instrument instrument) {
        if (instrument.schedule() != null && enlist(instrument)) {
            events.nextPhaseSet(instrument, instrument.schedule().published);
        }
    }

    /** The same without an event. Returns whether there would be one. */
    boolean enlist(Instrument instrument) {
        int id = instrument.id();
        Schedule schedule = instrument.schedule();
        NextPhase next = schedule.findNext(instrument.phase(), rules);
        schedule.next = next;
        due.remove(id);
        random.set(id, isTimerClock && next.latestNs() > next.timeNs());
        if (!next.isNone()) {
            long spanNs = next.latestNs() - next.timeNs();
            long delayNs = isTimerClock ? spanNs : Long.remainderUnsigned(mix(next.timeNs(), id), spanNs + 1);
            due.add(id, next.timeNs() + delayNs, id);
        }
        firstDueNs = due.firstTimeNs();
        NextPhase before = schedule.published;
        schedule.published = schedule.isHeld ? NextPhase.NONE : next;
        return !before.equals(schedule.published);
    }

    boolean isDue() {
        return isDue(clock.nowNs);
    }

    boolean isDue(long timeNs) {
        return firstDueNs <= timeNs && due.isDue(timeNs);
    }

    long nowNs() {
        return clock.nowNs;
    }

    Instrument first() {
        return instruments.get(due.first());
    }

    /** Leaves a step that is due to the next timer event. */
    void setAside(Instrument instrument) {
        due.remove(instrument.id());
        waiting.set(instrument.id());
    }

    void forget(Instrument delisted) {
        waiting.clear(delisted.id());
    }

    void resume() {
        for (int id = waiting.nextSetBit(0); id >= 0; id = waiting.nextSetBit(id + 1)) {
            enlist(instruments.get(id));
        }
        waiting.clear();
    }

    /** The next instrument above an id whose call this timer event ends by chance, or null. */
    Instrument drawAbove(int instrumentId, long hash) {
        for (int id = random.nextSetBit(instrumentId + 1); id >= 0; id = random.nextSetBit(id + 1)) {
            NextPhase next = instruments.get(id).schedule().next;
            if (next.timeNs() <= clock.nowNs && clock.nowNs < next.latestNs()) {
                long firingsLeft = (next.latestNs() - clock.nowNs) / FIRING_NS + 1;
                if (Long.remainderUnsigned(mix(mix(hash, clock.nowNs), id), firingsLeft) == 0) {
                    return instruments.get(id);
                }
            }
        }
        return null;
    }

    /** The finalizer of SplitMix64 over two numbers. */
    private static long mix(long first, long second) {
        long bits = first + second * 0x9E37_79B9_7F4A_7C15L;
        bits = (bits ^ bits >>> 30) * 0xBF58_476D_1CE4_E5B9L;
        bits = (bits ^ bits >>> 27) * 0x94D0_49BB_1331_11EBL;
        return bits ^ bits >>> 31;
    }
}
