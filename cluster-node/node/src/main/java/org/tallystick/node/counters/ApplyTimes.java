package org.tallystick.node.counters;

/**
 * How long messages took: from the moment that the log gave one to the service until its events and reports were out.
 * Reading the clock twice costs about 100 ns, so one message in {@value #EVERY} is timed. For one thread.
 */
public final class ApplyTimes extends TimeHistogram {
    public static final int BUCKETS = TimeMetric.BUCKETS;
    static final int EVERY = 8;

    private long messages;

    public ApplyTimes() {
        super(TimeMetric.APPLY);
    }

    public boolean isNextTimed() {
        return messages++ % EVERY == 0;
    }

    public long messages() {
        return messages;
    }
}
