package org.tallystick.node.consensus;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.tallystick.node.counters.CatchUpProgress;

/** Measures how far a member in an election is behind its leader, and logs it. Elections of under a second pass silently. */
final class CatchUpMeter {
    private static final long SAMPLE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long LOG_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    private final long leaderTimeoutNs;
    private final Consumer<String> notes;
    private final Consumer<String> warnings;

    private volatile CatchUpProgress progress;
    private boolean hasLeader;
    private boolean wasApplying;
    private long leaderCommit;
    private long heardNs;
    private long beganNs;
    private long nextLineNs;
    private long lastReached;
    private long sampledNs;
    private long sampledBehind;

    CatchUpMeter(long leaderTimeoutNs, Consumer<String> notes, Consumer<String> warnings) {
        this.leaderTimeoutNs = leaderTimeoutNs;
        this.notes = notes;
        this.warnings = warnings;
    }

    /** Null unless the member catches up. For any thread. */
    CatchUpProgress progress() {
        return progress;
    }

    void onLeader(long committed, long nowNs) {
        leaderCommit = committed;
        heardNs = nowNs;
        if (!hasLeader) {
            hasLeader = true;
            beganNs = nowNs;
            nextLineNs = nowNs;
            sampledNs = nowNs;
            sampledBehind = committed - lastReached;
        }
    }

    /** A member first copies earlier terms, and then applies the log. {@code reached} is its position in the current stage. */
    void update(boolean isApplying, long reached, long nowNs) {
        if (isApplying != wasApplying) {
            // The step between the stages is no progress. It also hides the stale heartbeats that precede an
            // announcement.
            wasApplying = isApplying;
            sampledBehind = leaderCommit - reached;
        }
        lastReached = reached;
        if (hasLeader && nowNs - heardNs > leaderTimeoutNs) {
            hasLeader = false;
            progress = null;
        } else if (hasLeader && nowNs - sampledNs >= SAMPLE_NS) {
            long behind = leaderCommit - reached;
            progress = behind <= 0
                    ? null
                    : new CatchUpProgress(behind, (long) ((sampledBehind - behind) * 1e9 / (nowNs - sampledNs)));
            sampledNs = nowNs;
            sampledBehind = behind;
            log(nowNs);
        }
    }

    private void log(long nowNs) {
        if (progress != null && nowNs >= nextLineNs) {
            // The first second often passes with handshakes.
            (progress.isGaining() || nextLineNs == beganNs ? notes : warnings).accept(progress.describe());
            nextLineNs = nowNs + LOG_INTERVAL_NS;
        }
    }

    void onElectionClosed(long nowNs) {
        if (hasLeader && nextLineNs != beganNs) {
            notes.accept("caught up after " + TimeUnit.NANOSECONDS.toMillis(nowNs - beganNs) + " ms");
        }
        hasLeader = false;
        progress = null;
    }
}
