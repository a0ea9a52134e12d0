package org.tallystick.node.driver;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Finds the shortest interval between batches at which commits do not stall. Hosts, CPU quotas and cloud disks enforce
 * their limits by pausing the machine or the disk for milliseconds. The interval grows while such pauses occur, and
 * otherwise shrinks, ever faster, to 0. Only for the thread that owns the node.
 */
public final class BatchInterval {
    public static final Duration DEFAULT_LONGEST = Duration.ofMillis(2);

    /** Caps the interval, in typical commit times, because stalls may have a cause that pacing cannot remove. */
    private static final int LONGEST_IN_COMMITS = 3;

    /** A commit counts as stalled if its time exceeds twice the typical time by this much. */
    private static final long STALL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final long SPAN_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Garbage collection, compilers and other programs stall commits too, but for less than this share of time. */
    private static final double DISK_LIMIT_SHARE = 0.25;

    private static final double MOST_GROWTH = 0.12;

    /** An interval of up to this many typical commit times costs little latency, and so shrinks slowly. */
    private static final double CHEAP_IN_COMMITS = 2.25;

    /** The number of spans without a stall after which a cheap interval, or a costly one, shrinks fastest. */
    private static final double CHEAP_PATIENCE = 400;

    private static final double COSTLY_PATIENCE = 8;

    private static final double MOST_SHRINKAGE = 0.1;
    private static final long SHORTEST_NS = TimeUnit.MICROSECONDS.toNanos(50);

    private final long longestNs;
    private final LongSupplier withheldNs;
    private long intervalNs;

    /** A running estimate of the median commit time. */
    private long typicalNs;

    private long spanBeganNs;
    private long withheldBeforeNs;
    private int commits;
    private long stalledNs;
    private long calmSpans;

    /** {@code withheldNs} is the total CPU time that the host or a quota has withheld. */
    public BatchInterval(Duration longest, LongSupplier withheldNs) {
        this.longestNs = longest.toNanos();
        this.withheldNs = withheldNs;
    }

    public long nanos() {
        return intervalNs;
    }

    /** Takes the time from a batch's release to its commit, and adapts the interval at the end of each span. */
    void onCommit(long durationNs, long nowNs) {
        typicalNs =
                typicalNs == 0 ? durationNs : typicalNs + Long.signum(durationNs - typicalNs) * (1 + typicalNs / 64);
        if (commits == 0) {
            spanBeganNs = nowNs;
            withheldBeforeNs = withheldNs.getAsLong();
        }
        commits++;
        if (durationNs > 2 * typicalNs + STALL_NS) {
            stalledNs += durationNs - typicalNs;
        }
        long spanNs = nowNs - spanBeganNs;
        if (spanNs >= SPAN_NS) {
            // Commits that are much further apart than the longest interval say nothing about pacing.
            if (spanNs / commits < 2 * longestNs) {
                long withheldInSpanNs = withheldNs.getAsLong() - withheldBeforeNs;
                long punishedNs =
                        stalledNs > DISK_LIMIT_SHARE * spanNs ? stalledNs : Math.min(withheldInSpanNs, 2 * stalledNs);
                adapt((double) punishedNs / spanNs);
            }
            commits = 0;
            stalledNs = 0;
        }
    }

    private void adapt(double punishedShare) {
        if (punishedShare > 0) {
            calmSpans = 0;
            intervalNs = (long) (Math.max(intervalNs, typicalNs) * (1 + Math.min(MOST_GROWTH, 2 * punishedShare)));
        } else {
            calmSpans++;
            double confidence = Math.min(
                    1, calmSpans / (intervalNs > CHEAP_IN_COMMITS * typicalNs ? COSTLY_PATIENCE : CHEAP_PATIENCE));
            double shrinkage = MOST_SHRINKAGE * confidence * confidence;
            intervalNs = intervalNs < SHORTEST_NS ? 0 : (long) (intervalNs * (1 - shrinkage));
        }
        intervalNs = Math.min(intervalNs, Math.min(longestNs, LONGEST_IN_COMMITS * typicalNs));
    }
}
