package org.tallystick.perf.rig;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.codecs.internal.Sleeper;

/**
 * Wakes a client whenever a message is due. A client that sleeps until a datagram arrives can set only timeouts of whole
 * milliseconds, and its own lateness would count as the exchange's.
 */
final class Metronome implements AutoCloseable {
    /** At higher rates, the client sleeps from one message to the next, and reads its responses then. */
    private static final long SHORTEST_BEAT_NS = TimeUnit.MICROSECONDS.toNanos(50);

    private final Sleeper client = Sleeper.current();
    private final long sleepsBefore = client.sleeps();
    private final Schedule schedule;
    private final IdleStrategy idle;
    private final boolean isFast;
    private final Thread thread = new Thread(this::beat, "metronome");
    private boolean isSleeping;

    Metronome(Schedule schedule, IdleStrategy idle) {
        this.schedule = schedule;
        this.idle = idle;
        isFast = schedule.dueNs(1) - schedule.dueNs(0) <= SHORTEST_BEAT_NS;
        thread.setDaemon(true);
    }

    /** Idles as the client does, but not beyond the time of its next message. A client that spins needs no help. */
    void idle(int work, long dueNs) {
        if (isSleeping && isFast) {
            idle.idle(1);
            if (work == 0) {
                long remainingNs = dueNs - System.nanoTime();
                LockSupport.parkNanos(
                        remainingNs < -SHORTEST_BEAT_NS ? SHORTEST_BEAT_NS : Math.min(SHORTEST_BEAT_NS, remainingNs));
            }
            return;
        }
        idle.idle(work);
        if (!isSleeping && client.sleeps() != sleepsBefore) {
            isSleeping = true;
            Sleeper.sharpenTimers();
            if (!isFast) {
                thread.start();
            }
        }
    }

    private void beat() {
        Sleeper.sharpenTimers();
        long number = 0;
        while (!thread.isInterrupted()) {
            long remainingNs = schedule.dueNs(number) - System.nanoTime();
            if (remainingNs > 0) {
                LockSupport.parkNanos(remainingNs);
            } else {
                client.wake();
                number++;
            }
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
