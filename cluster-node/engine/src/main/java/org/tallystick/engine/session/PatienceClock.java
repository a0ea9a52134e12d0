package org.tallystick.engine.session;

import java.util.function.LongSupplier;
import org.tallystick.codecs.types.ClockMode;

/**
 * The time that cancel-on-disconnect windows count: engine time, but in clock mode {@code LOG} by no more than
 * {@link #MAX_STEP_NS} between two firings of the timer, however far it jumped.
 */
public final class PatienceClock {
    /** Most nanoseconds that pass between two firings of the timer, which are 100 ms apart: 1 s. */
    public static final long MAX_STEP_NS = 1_000_000_000L;

    private static final long GREATEST_NS = Long.MAX_VALUE / 2;

    private final boolean isFlow;
    private final LongSupplier engineTimeNs;
    private long patienceNs;
    private long seenTimeNs;
    private int resets;

    /** A clock that begins now, at an engine time in ns since the epoch. */
    public PatienceClock(ClockMode clockMode, LongSupplier engineTimeNs) {
        this.isFlow = clockMode == ClockMode.FLOW;
        this.engineTimeNs = engineTimeNs;
        this.seenTimeNs = engineTimeNs.getAsLong();
    }

    boolean isFlow() {
        return isFlow;
    }

    long nowNs() {
        long timeNs = engineTimeNs.getAsLong();
        return isFlow ? timeNs : patienceNs + Math.min(timeNs - seenTimeNs, MAX_STEP_NS);
    }

    void onTimer() {
        patienceNs = isFlow ? 0 : Math.min(nowNs(), GREATEST_NS);
        seenTimeNs = engineTimeNs.getAsLong();
    }

    /** What passed since the last firing counts for nothing. */
    void onNewTerm() {
        seenTimeNs = engineTimeNs.getAsLong();
    }

    /** What passed until the last firing, in ns. */
    public long patienceNs() {
        return patienceNs;
    }

    /** Engine time of the last firing, or of the beginning of a term after it. */
    public long seenTimeNs() {
        return seenTimeNs;
    }

    /** Takes over what a snapshot says; answers whether it can be. */
    public boolean restore(long savedPatienceNs, long savedSeenTimeNs) {
        patienceNs = savedPatienceNs;
        seenTimeNs = savedSeenTimeNs;
        return patienceNs >= 0
                && patienceNs <= (isFlow ? 0 : GREATEST_NS)
                && seenTimeNs >= 0
                && seenTimeNs <= engineTimeNs.getAsLong();
    }

    /** Engine time is about to be set back. Running windows keep what they have left. */
    public void beforeReset(long toNs) {
        onTimer();
        seenTimeNs = toNs;
        resets++;
    }

    /** How often engine time was set back. */
    public int resets() {
        return resets;
    }

    public void restoreResets(int saved) {
        resets = saved;
    }
}
