package org.tallystick.node.counters;

import java.util.concurrent.atomic.AtomicLongArray;

/** The counts of a {@link TimeMetric}. One thread records, without locked instructions, and any thread reads. */
public class TimeHistogram {
    private static final int SUM = TimeMetric.BUCKETS;
    private static final int GREATEST = SUM + 1;

    final TimeMetric metric;

    private final AtomicLongArray values = new AtomicLongArray(GREATEST + 1);

    TimeHistogram(TimeMetric metric) {
        this.metric = metric;
    }

    /** Counts a time; one below 0, from a clock that is not steady, counts as 0. */
    public final void record(long timeNs) {
        record(timeNs, 1);
    }

    final void record(long timeNs, long count) {
        long time = Math.max(0, timeNs);
        int bucket = metric.bucketOf(time);
        values.setRelease(bucket, values.getPlain(bucket) + count);
        values.setRelease(SUM, values.getPlain(SUM) + time * count);
        values.setRelease(GREATEST, Math.max(values.getPlain(GREATEST), time));
    }

    final long count(int bucket) {
        return values.getAcquire(bucket);
    }

    final long sumNs() {
        return values.getAcquire(SUM);
    }

    final long greatestNs() {
        return values.getAcquire(GREATEST);
    }
}
