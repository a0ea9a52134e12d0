package org.tallystick.node.log;

import io.aeron.archive.client.ArchiveEvent;
import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.exceptions.TimeoutException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes what Aeron reports as an error although a healthy start or a handover causes it, and logs that in plain words.
 * Aeron has no codes for these errors, so their texts decide. Safe to use from any thread.
 */
public final class ExpectedErrors {
    /** How long a node may wait for its first leader without a warning. */
    static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(5);

    /** Connection attempts that began before the node joined its cluster have ended after this time. */
    static final long SETTLING_NS = TimeUnit.SECONDS.toNanos(30);

    /** Readers that keep giving up for this long are more than slow to start. */
    static final long SERIES_NS = TimeUnit.MINUTES.toNanos(1);

    /** A longer pause ends a series of readers that give up. */
    static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(30);

    private static final Pattern READER_LEFT =
            Pattern.compile("response publication is (not connected|closed).*aeron:udp"
                    + "|aeron:udp.*failed to establish initial connection"
                    + "|no connection established for replayChannel=aeron:udp"
                    + "|control request for unknown session");

    /** The archive's responses have never reached the reader, as behind a closed port. */
    private static final Pattern READER_UNREACHED = Pattern.compile("state=CONNECTING|no connection established");

    private static final Pattern HANDOVER = Pattern.compile("the leader hands over to member \\d+");
    private static final Pattern LEADER_AHEAD = Pattern.compile("joinPosition=\\d+ greater than logPosition");
    private static final Pattern LOG_CUT = Pattern.compile("Truncating Cluster Log.* newPosition=(\\d+)");

    private final Consumer<String> info;
    private final Consumer<String> warnings;
    private final BooleanSupplier isWaitLogged;

    private boolean hasJoined;
    private long joinedNs;
    private boolean isWaiting;
    private long waitBeganNs;
    private long warnNs;
    private boolean hasReaderLeft;
    private long seriesBeganNs;
    private long readerLeftNs;

    /** {@code isWaitLogged} tells whether the log already says what the node waits for. */
    public ExpectedErrors(Consumer<String> info, Consumer<String> warnings, BooleanSupplier isWaitLogged) {
        this.info = info;
        this.warnings = warnings;
        this.isWaitLogged = isWaitLogged;
    }

    /** The node has finished its first election. */
    public synchronized void onJoined(long nowNs) {
        hasJoined = true;
        joinedNs = nowNs;
    }

    /** Returns false for an error that the caller must log as a warning. */
    public synchronized boolean explain(Throwable error, long nowNs) {
        String text = String.valueOf(error.getMessage());
        boolean isStarting = !hasJoined || nowNs - joinedNs < SETTLING_NS;
        if ((error instanceof ArchiveEvent || error instanceof ArchiveException)
                && READER_LEFT.matcher(text).find()) {
            return (isStarting || !READER_UNREACHED.matcher(text).find()) && onReaderLeft(isStarting, nowNs);
        }
        if (error instanceof TimeoutException && text.contains("cluster connect timeout")) {
            if (!hasJoined) {
                onNoLeader(nowNs);
            }
            return isStarting;
        }
        Matcher handover = HANDOVER.matcher(text);
        if (error instanceof ClusterEvent && handover.find()) {
            info.accept(handover.group());
            return true;
        }
        return !hasJoined && error instanceof ClusterEvent && explainElection(text);
    }

    private void onNoLeader(long nowNs) {
        if (!isWaiting) {
            isWaiting = true;
            waitBeganNs = nowNs;
            warnNs = nowNs + PATIENCE_NS;
            if (!isWaitLogged.getAsBoolean()) {
                info.accept("waits for a leader, which a majority of the members must elect");
            }
        } else if (nowNs - warnNs >= 0) {
            warnNs = nowNs + TimeUnit.MINUTES.toNanos(1);
            warnings.accept("no leader has answered for " + TimeUnit.NANOSECONDS.toMinutes(nowNs - waitBeganNs)
                    + " min: check that the other members run, and that their ports are open");
        }
    }

    /** A reader that starts on a busy machine can miss its own timeout, also long after the node's start. It tries again. */
    private boolean onReaderLeft(boolean isStarting, long nowNs) {
        boolean isFirst = !hasReaderLeft || !isStarting && nowNs - readerLeftNs > PAUSE_NS;
        if (isFirst) {
            info.accept("a reader gave up its connection to the archive");
        }
        if (isFirst || isStarting) {
            seriesBeganNs = nowNs;
        }
        hasReaderLeft = true;
        readerLeftNs = nowNs;
        return nowNs - seriesBeganNs < SERIES_NS;
    }

    /** Aeron throws these two to restart a follower's election. {@code LogGuard} stops a node that loses committed entries. */
    private boolean explainElection(String text) {
        Matcher cut = LOG_CUT.matcher(text);
        if (cut.find()) {
            info.accept("drops its log after position " + cut.group(1) + ", which the leader does not have");
            return true;
        }
        if (LEADER_AHEAD.matcher(text).find()) {
            info.accept("the leader's log has grown during the election, so the node catches up first");
            return true;
        }
        return false;
    }
}
