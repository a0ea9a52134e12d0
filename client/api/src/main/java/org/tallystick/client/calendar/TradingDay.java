package org.tallystick.client.calendar;

import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.codecs.CallPhases;
import org.tallystick.codecs.types.TradingPhase;

/** The phases of one day in local time. Each begins where the one before it ends, and all together last at most 24 hours. */
final class TradingDay {
    static final int SECONDS_A_DAY = 86_400;

    /** Times are seconds from the midnight that begins the day's date, so they continue past the next midnight. */
    record Period(int line, int start, int end, TradingPhase phase, int randomEndSeconds) {
        @Override
        public String toString() {
            return clock(start) + "-" + clock(end) + " " + Words.of(phase);
        }
    }

    private final int line;
    private final List<Period> periods = new ArrayList<>();

    TradingDay(int line) {
        this.line = line;
    }

    int line() {
        return line;
    }

    List<Period> periods() {
        return periods;
    }

    Period first() {
        return periods.get(0);
    }

    /** Whether it states its own close, and after that at most prepares the opening of the next day. */
    boolean closesItself() {
        return periods.stream()
                        .map(Period::phase)
                        .filter(phase -> phase != TradingPhase.PRE_OPEN && phase != TradingPhase.OPENING_AUCTION)
                        .reduce(TradingPhase.NULL_VAL, (earlier, later) -> later)
                == TradingPhase.CLOSED;
    }

    Period last() {
        return periods.get(periods.size() - 1);
    }

    /** Adds a phase with times of the day. An end that is not after its start is on the next date. */
    void add(int at, int from, int to, TradingPhase phase, int randomEndSeconds) {
        int length = Math.floorMod(to - from - 1, SECONDS_A_DAY) + 1;
        int start = periods.isEmpty() ? from : last().end();
        Period period = new Period(at, from, from + length, phase, randomEndSeconds);
        if (randomEndSeconds > 0 && !CallPhases.include(phase)) {
            throw new CalendarException(
                    at, "random", "only pre-open and auctions can have a random end, not " + Words.of(phase));
        }
        for (Period earlier : periods) {
            if (beginsWithin(period, earlier) || beginsWithin(earlier, period)) {
                throw new CalendarException(at, "time", period + " overlaps " + earlier + " of line " + earlier.line());
            }
        }
        if (!periods.isEmpty()) {
            checkFollows(last(), period);
        }
        periods.add(new Period(at, start, start + length, phase, randomEndSeconds));
    }

    private static boolean beginsWithin(Period period, Period other) {
        return Math.floorMod(period.start() - other.start(), SECONDS_A_DAY) < other.end() - other.start();
    }

    /** A gap is not taken as closed, because that would expire the day orders at a lunch break. */
    private static void checkFollows(Period before, Period period) {
        if (period.start() != before.end() % SECONDS_A_DAY) {
            throw new CalendarException(
                    period.line(),
                    "time",
                    period + " does not begin at " + clock(before.end())
                            + ", where the phase before it ends. List the phases in their order. A break is a phase too: halted keeps"
                            + " the day orders, and closed expires them");
        }
        if (before.randomEndSeconds() >= period.end() - period.start()) {
            throw new CalendarException(
                    before.line(),
                    "random",
                    "a random end of " + before.randomEndSeconds() + " s overlaps the end of " + period + " of line "
                            + period.line());
        }
        if (before.randomEndSeconds() > 0
                && before.phase() == TradingPhase.PRE_OPEN
                && CallPhases.include(period.phase())) {
            throw new CalendarException(
                    before.line(), "random", "the auction continues with " + period + ", so put the random end there");
        }
    }

    static String clock(int seconds) {
        return LocalTime.ofSecondOfDay(seconds % SECONDS_A_DAY).toString();
    }
}
