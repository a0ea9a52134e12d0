package org.tallystick.node.consensus;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * The leader's last resort for a member that catches up at full speed, and does not gain. It limits the log's growth to half of
 * that member's rate, for one member at a time. {@code docs/operating/catch-up.md} has the limits on depth and duration.
 */
final class IntakeLimit {
    static final long NONE = 0;

    private static final long SAMPLE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int SAMPLES_WITHOUT_GAIN = 3;

    /** A member gains if the log grows by less than this share of its progress. */
    private static final double GAINING = 0.9;

    /** The limit leaves at least this share of the earlier intake. */
    private static final double LEAST_SHARE = 0.25;

    private static final long LEAST_RATE = 1 << 20;
    private static final long LONGEST_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long LEAST_BUDGET_NS = TimeUnit.SECONDS.toNanos(15);

    /** Each second with a limit is earned by this many without. */
    private static final int REST = 4;

    private final Int2ObjectHashMap<Follower> followers = new Int2ObjectHashMap<>();
    private final long nearBytes;
    private final long leastRate;
    private final long stallNs;
    private final LongConsumer throttle;
    private final Consumer<String> warnings;

    /** Null without a limit. */
    private Follower helped;

    private long floor;

    /** The time that a limit may last, as of its last start or end. */
    private long budgetNs = LONGEST_NS;

    private long changedNs;

    private static final class Follower {
        private long position;
        private long advancedNs;
        private long sampledNs;
        private long sampledPosition;
        private long sampledCommit;
        private int samplesWithoutGain;

        void beginSample(long recorded, long committed, long nowNs) {
            sampledNs = nowNs;
            sampledPosition = recorded;
            sampledCommit = committed;
        }
    }

    /** {@code throttle} takes bytes a second, or {@link #NONE}. A member that records nothing for {@code stallNs} is stuck. */
    IntakeLimit(int termLength, long stallNs, LongConsumer throttle, Consumer<String> warnings) {
        // The member judges its distance by what it has applied, which trails what it reports.
        nearBytes = CatchUp.nearLive(termLength) / 2;
        // Short terms mean small windows, and so low rates throughout.
        leastRate = Math.min(LEAST_RATE, nearBytes / 2);
        this.stallNs = stallNs;
        this.throttle = throttle;
        this.warnings = warnings;
    }

    /** A member that catches up has reported its position. */
    void onProgress(int memberId, long recorded, long committed, long nowNs) {
        Follower follower = followers.computeIfAbsent(memberId, id -> new Follower());
        if (recorded == follower.position) {
            return;
        }
        if (follower.position == 0 || nowNs - follower.advancedNs > stallNs) {
            follower.samplesWithoutGain = 0;
            follower.beginSample(recorded, committed, nowNs);
        }
        follower.position = recorded;
        follower.advancedNs = nowNs;
        if (nowNs - follower.sampledNs >= SAMPLE_NS) {
            judge(memberId, follower, committed, nowNs);
            follower.beginSample(recorded, committed, nowNs);
        }
    }

    void onJoined(int memberId, long nowNs) {
        if (helped != null && helped.equals(followers.get(memberId))) {
            lift("the member has joined", nowNs);
        }
    }

    /** Runs before each round. */
    void update(boolean isInElection, long nowNs) {
        if (helped == null) {
            return;
        }
        if (isInElection) {
            lift("an election has begun", nowNs);
        } else if (nowNs - helped.advancedNs > stallNs) {
            lift("the member has stalled", nowNs);
        } else if (nowNs - changedNs >= budgetNs) {
            lift("it has lasted as long as it may", nowNs);
        }
    }

    private void judge(int memberId, Follower follower, long committed, long nowNs) {
        double seconds = (nowNs - follower.sampledNs) / 1e9;
        long rate = (long) ((follower.position - follower.sampledPosition) / seconds);
        long intake = (long) ((committed - follower.sampledCommit) / seconds);
        boolean wasFar = follower.sampledCommit - follower.sampledPosition > nearBytes;
        follower.samplesWithoutGain = wasFar && intake > GAINING * rate ? follower.samplesWithoutGain + 1 : 0;
        if (helped == null && follower.samplesWithoutGain >= SAMPLES_WITHOUT_GAIN) {
            floor = Math.max(leastRate, (long) (LEAST_SHARE * intake));
            long earnedNs = Math.min(LONGEST_NS, budgetNs + (nowNs - changedNs) / REST);
            if (floor < GAINING * rate && earnedNs >= LEAST_BUDGET_NS) {
                helped = follower;
                budgetNs = earnedNs;
                changedNs = nowNs;
                warnings.accept("member " + memberId + " is " + (committed - follower.position)
                        + " bytes behind and not gaining, so the leader limits its intake for at most "
                        + TimeUnit.NANOSECONDS.toSeconds(budgetNs) + " s (docs/operating/catch-up.md)");
            }
        }
        if (follower.equals(helped)) {
            if (!wasFar) {
                lift("the member has reached the live log", nowNs);
            } else if (floor < GAINING * rate) {
                throttle.accept(Math.max(floor, rate / 2));
            } else {
                lift("the member is too slow to gain by it", nowNs);
            }
        }
    }

    private void lift(String reason, long nowNs) {
        helped.samplesWithoutGain = 0;
        helped = null;
        budgetNs -= nowNs - changedNs;
        changedNs = nowNs;
        throttle.accept(NONE);
        warnings.accept("the limit on the intake is lifted: " + reason);
    }
}
