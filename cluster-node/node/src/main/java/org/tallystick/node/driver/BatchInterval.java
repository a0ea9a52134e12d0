package org.tallystick.node.driver;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Finds the shortest interval between batches at which commits do not stall. Hosts, CPU quotas and cloud disks enforce their
 * limits by stopping the machine or the disk for milliseconds. The interval grows while that happens, and otherwise shrinks,
 * ever faster, to 0.
 */
public final class BatchInterval {
    public static final Duration DEFAULT_LONGEST = Duration.ofMillis(2);

    /** Stalls may have another cause, so the price of the attempt is limited to this many typical commit times. */
    private static final int LONGEST_IN_COMMITS = 3;

    /** A commit has stalled if it takes this much longer than twice the typical time. */
    private static final long STALL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final long SPAN_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Collections, compilers and other programs also stall commits, but for less than this share of the time. */
    private static final double DISK_LIMIT_SHARE = 0.25;

    private static final double MOST_GROWTH = 0.12;

    /** Up to this many typical commit times, an interval costs little, and is given up slowly. */
    private static final double CHEAP_IN_COMMITS = 2.25;

    /** Spans without a stall, after which a cheap and a costly interval shrink fastest. */
    private static final double CHEAP_PATIENCE = 400;

    private static final double COSTLY_PATIENCE = 8;

    private static final double MOST_SHRINKAGE = 0.1;
    private static final long SHORTEST_NS = TimeUnit.MICROSECONDS.toNanos(50);

    private final long longestNs;
    private final LongSupplier withheldNs;
    private long intervalNs;

    /** A running estimate of the median. */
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

    /** A batch was committed so long after its release. */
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
            // A market that is too slow to be paced teaches nothing.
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
