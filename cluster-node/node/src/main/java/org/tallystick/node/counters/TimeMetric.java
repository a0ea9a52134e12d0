package org.tallystick.node.counters;

/** A node's histograms. Each bucket's bound is twice the one before, and the last bucket has none. */
public enum TimeMetric {
    APPLY(
            NodeCounter.APPLY_TIME,
            NodeCounter.APPLY_TIME_SUM,
            8,
            "apply_time_seconds",
            "Time of a message in the service; one in eight is timed."),
    SYNC(
            NodeCounter.SYNC_TIME,
            NodeCounter.SYNC_TIME_SUM,
            12,
            "sync_time_seconds",
            "Time to write a block of the log and, with durability disk, to sync it."),
    COMMIT(
            NodeCounter.COMMIT_TIME,
            NodeCounter.COMMIT_TIME_SUM,
            12,
            "commit_time_seconds",
            "Time from the leader's append of a client's message until a majority has recorded it.");

    public static final int BUCKETS = 21;

    public final NodeCounter buckets;
    public final NodeCounter sum;
    public final String metric;
    public final String help;
    private final int firstBoundLog2;

    TimeMetric(NodeCounter buckets, NodeCounter sum, int firstBoundLog2, String metric, String help) {
        this.buckets = buckets;
        this.sum = sum;
        this.firstBoundLog2 = firstBoundLog2;
        this.metric = metric;
        this.help = help;
    }

    /** The greatest time that a bucket, from 0, counts; {@link Long#MAX_VALUE} for the last. */
    public long boundNs(int bucket) {
        return bucket == BUCKETS - 1 ? Long.MAX_VALUE : 1L << (firstBoundLog2 + bucket);
    }

    int bucketOf(long timeNs) {
        int log2 = Long.SIZE - Long.numberOfLeadingZeros(Math.max(1, timeNs) - 1);
        return Math.min(BUCKETS - 1, Math.max(0, log2 - firstBoundLog2));
    }
}
