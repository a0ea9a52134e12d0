package org.tallystick.engine.stalls;

import java.util.concurrent.TimeUnit;

/**
 * The work that timer events do after the trader's last message. It must end within bounds that depend on the number of
 * messages alone, whatever the quantities are.
 */
final class Aftermath {
    /** A volatility auction of the venue lasts a second, and may be extended once. */
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(1_001);

    private static final int QUIET_TIMER_EVENTS = 3;

    /** An order may start an auction that is extended, and wait for its turn after that. */
    private static final int TIMER_EVENTS_OF_A_MESSAGE = 4;

    /** An aggressor refreshes 256 slices. Each is a trade, a new slice, and up to four legs of brackets that grow. */
    private static final int EVENTS_OF_A_MESSAGE = 2_000;

    /** The same for the 10,000 slices of an uncross. */
    private static final int EVENTS_OF_AN_UNCROSS = 60_000;

    private long messages;
    private long timerEvents;
    private long marketEvents;

    /** Lets time pass until the market is at rest, or a bound is exceeded. */
    void await(Venue venue) {
        messages = venue.messages;
        int quiet = 0;
        while (quiet < QUIET_TIMER_EVENTS && !isEndless()) {
            long before = venue.load.marketEvents;
            venue.timer(STEP_NS);
            long caused = venue.load.marketEvents - before;
            quiet = caused == 0 ? quiet + 1 : 0;
            timerEvents += caused == 0 ? 0 : 1;
            marketEvents += caused;
        }
    }

    /** The greater share of a bound that the work has used. */
    double strain() {
        return Math.max(
                timerEvents / (1.0 + TIMER_EVENTS_OF_A_MESSAGE * messages),
                marketEvents / (double) (EVENTS_OF_AN_UNCROSS + EVENTS_OF_A_MESSAGE * messages));
    }

    boolean isEndless() {
        return strain() > 1;
    }

    @Override
    public String toString() {
        return "after %,d messages, %,d events in %,d timer events".formatted(messages, marketEvents, timerEvents);
    }
}
