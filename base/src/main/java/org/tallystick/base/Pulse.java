package org.tallystick.base;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/** Shows the watchdog of the process that a working thread does not hang. A thread has at most one, and alone writes it. */
public final class Pulse implements AutoCloseable {
    private static final Map<Thread, Pulse> OPEN = new ConcurrentHashMap<>();

    private static final int LONG_ROUND = 1;
    private static final int EXCUSED = 2;
    private static final int FLAGS = LONG_ROUND | EXCUSED;

    private final Thread thread = Thread.currentThread();
    private final LongSupplier steps;

    /** The number of beats, above the flags. */
    private final AtomicLong state = new AtomicLong(LONG_ROUND);

    private Pulse(LongSupplier steps) {
        this.steps = steps;
    }

    /** {@return a pulse of the calling thread} Until its first beat, it is in a long round. */
    public static Pulse open() {
        return open(() -> 0);
    }

    /**
     * {@return a pulse of the calling thread}
     *
     * @param steps a count that also shows progress, for any thread
     */
    public static Pulse open(LongSupplier steps) {
        Pulse pulse = new Pulse(steps);
        OPEN.put(pulse.thread, pulse);
        return pulse;
    }

    /** {@return the open ones of this process} */
    public static List<Pulse> all() {
        return List.copyOf(OPEN.values());
    }

    /** Lets the calling thread wait until its next beat, for work or for what a restart would not bring back. */
    public static void excuseWait() {
        Pulse own = OPEN.get(Thread.currentThread());
        if (own != null) {
            own.state.setOpaque(own.state.getPlain() | EXCUSED);
        }
    }

    /** Begins a round that must end soon. */
    public void beat() {
        beat(true);
    }

    /**
     * Begins a round.
     *
     * @param isShort false if it may take any time, as in a replay, provided that the thread uses CPU time
     */
    public void beat(boolean isShort) {
        state.setOpaque((state.getPlain() | FLAGS) + 1 + (isShort ? 0 : LONG_ROUND));
    }

    /** {@return the thread that opened it} */
    public Thread thread() {
        return thread;
    }

    /**
     * {@return a number that keeps changing unless the thread hangs} For any thread.
     *
     * @param cpuTime returns the CPU time of a thread
     */
    public long progress(ToLongFunction<Thread> cpuTime) {
        long now = state.getOpaque();
        if ((now & EXCUSED) != 0) {
            return System.nanoTime();
        }
        return now + steps.getAsLong() + ((now & LONG_ROUND) == 0 ? 0 : cpuTime.applyAsLong(thread));
    }

    @Override
    public void close() {
        OPEN.remove(thread, this);
    }
}
