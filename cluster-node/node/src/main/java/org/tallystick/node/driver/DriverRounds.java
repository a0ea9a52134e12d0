package org.tallystick.node.driver;

import java.util.function.LongSupplier;
import org.agrona.concurrent.AgentInvoker;

/**
 * How often a thread that has other work, too, drives its media driver, which takes one datagram a socket in a round:
 * once for a message that is alone, more often where many come. One thread at a time.
 */
public final class DriverRounds {
    /** Rounds of the driver in one of a busy thread, at most, as long as something comes. */
    static final int MOST = 16;

    /** Rounds of the thread with work in a row, after which it is busy: fewer come from one message alone. */
    static final int BUSY_AFTER = 8;

    /** With hundreds of streams some heartbeat is always due, and the other parts must get their turn. */
    static final long LONGEST_NS = 5_000_000;

    private final AgentInvoker driver;
    private final LongSupplier clock;
    private int roundsWithWork;

    public DriverRounds(AgentInvoker driver) {
        this(driver, System::nanoTime);
    }

    DriverRounds(AgentInvoker driver, LongSupplier clock) {
        this.clock = clock;
        this.driver = driver;
    }

    public int run() {
        int most = roundsWithWork < BUSY_AFTER ? 1 : MOST;
        int work = 0;
        int last = 1;
        long beganNs = most > 1 ? clock.getAsLong() : 0;
        for (int i = 0; i < most && last > 0 && (i == 0 || clock.getAsLong() - beganNs < LONGEST_NS); i++) {
            last = driver.invoke();
            work += last;
        }
        return work;
    }

    /** A round of the thread is over; {@code work} was done in it, by the driver and by all else. */
    public void onRound(int work) {
        roundsWithWork = work > 0 ? Math.min(roundsWithWork + 1, BUSY_AFTER) : 0;
    }
}
