package org.tallystick.perf.rig;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.base.Sleeper;

/**
 * Keeps a sleeping client on its schedule, because its own lateness would count as the exchange's. A thread that waits for a
 * datagram can set only timeouts of whole milliseconds. So while responses take longer than the gap between two messages, a
 * second thread wakes it. A client that spins needs no help.
 */
final class Metronome implements AutoCloseable {
    /** At higher rates, the client sleeps from one message to the next, and reads its responses then. */
    private static final long SHORTEST_BEAT_NS = TimeUnit.MICROSECONDS.toNanos(50);

    /** For the heartbeats of a client that expects no response. */
    private static final long LONGEST_PARK_NS = TimeUnit.MILLISECONDS.toNanos(4);

    /** The second thread runs while this many of the last 64 messages fell due during the wait for a response. */
    private static final int OVERLAPS = 4;

    private final Sleeper client = Sleeper.current();
    private final long sleepsBefore = client.sleeps();
    private final Schedule schedule;
    private final IdleStrategy idle;
    private final boolean isFast;
    private final Thread thread = new Thread(this::run, "metronome");
    private volatile boolean isBeating;
    private boolean isSleeping;

    /** One bit for each message, the newest lowest. */
    private long overlaps;

    private long lastDueNs;
    private boolean hasParked;

    /** For the second thread. */
    private long beats;

    Metronome(Schedule schedule, IdleStrategy idle) {
        this.schedule = schedule;
        this.idle = idle;
        isFast = schedule.dueNs(1) - schedule.dueNs(0) <= SHORTEST_BEAT_NS;
        thread.setDaemon(true);
    }

    /** Idles as the client does, but not beyond the time at which its next message is due. */
    void idle(int work, long dueNs, boolean expectsResponse) {
        if (!isSleeping) {
            idle.idle(work);
            beginIfSleeping();
            return;
        }
        if (dueNs != lastDueNs && !isFast) {
            lastDueNs = dueNs;
            countOverlap();
        }
        if (work > 0 || expectsResponse && !isFast) {
            idle.idle(work);
            return;
        }
        // A work count drives the client's media driver without sleeping.
        idle.idle(1);
        long remainingNs = dueNs - System.nanoTime();
        boolean isBackPressured = remainingNs < -SHORTEST_BEAT_NS;
        LockSupport.parkNanos(isBackPressured ? SHORTEST_BEAT_NS : Math.min(LONGEST_PARK_NS, remainingNs));
        hasParked = true;
    }

    private void beginIfSleeping() {
        isSleeping = client.sleeps() != sleepsBefore;
        if (isSleeping) {
            Sleeper.sharpenTimers();
            thread.start();
        }
    }

    private void countOverlap() {
        overlaps = overlaps << 1 | (hasParked ? 0 : 1);
        hasParked = false;
        boolean isNeeded = Long.bitCount(overlaps) >= OVERLAPS;
        if (isNeeded != isBeating) {
            isBeating = isNeeded;
            LockSupport.unpark(thread);
        }
    }

    private void run() {
        Sleeper.sharpenTimers();
        while (!thread.isInterrupted()) {
            beat();
        }
    }

    private void beat() {
        long nowNs = System.nanoTime();
        long before = beats;
        while (schedule.dueNs(beats) - nowNs <= 0) {
            beats++;
        }
        if (beats > before) {
            client.wake();
        }
        LockSupport.parkNanos(isBeating ? schedule.dueNs(beats) - System.nanoTime() : Long.MAX_VALUE);
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
