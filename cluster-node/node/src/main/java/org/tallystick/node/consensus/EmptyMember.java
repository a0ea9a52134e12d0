package org.tallystick.node.consensus;

import io.aeron.Aeron;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.tallystick.node.internal.ElectionInternals;

/**
 * Guards a member that has started without a log. It may have had one, so it may have forgotten votes and acknowledgements. It
 * first learns from the messages of elections which log covers all of those: the <em>needed log</em>. Either of two things shows
 * it:
 *
 * <ul>
 *   <li>A leader commits without this member. A majority is then in that leader's term, and has its log.
 *   <li>Every other member has stated its log. The best of them is needed.
 * </ul>
 *
 * A sender may first deliver a backlog from before the loss, so a heartbeat timeout passes before either counts. Until
 * then the member neither votes, stands nor follows. Afterwards it follows, and votes only for a candidate that has the needed
 * log. Once it has that log itself, it is a member like any other. At a cluster's first start, the needed log is empty.
 */
public final class EmptyMember {
    /** In heartbeat timeouts. */
    private static final int SLOWEST_CANVASS = 20;

    private static final int SLOWING = 4;

    private final ConsensusModule.Context context;
    private final int members;
    private final Listener listener;
    private final long canvassIntervalNs;
    private final Map<Integer, Log> stated = new TreeMap<>();
    private boolean knowsOfLog;
    private boolean isStopped;

    private long nowNs;

    /** The latest time at which a member's first message arrived. */
    private long newcomerNs;

    /** The greatest commit position of the latest term, and when the first of that term arrived. */
    private Log commit;

    private long firstCommitNs;

    /** Null while it is not known. */
    private Log needed;

    private String said;

    /** Called on the thread of the consensus module. */
    public interface Listener {
        /** The cluster has a log that this member lacks. Returns whether the member continues. */
        boolean onClusterHasLog();

        /** No member has a log. Returns whether this one helps to begin a new cluster. */
        boolean onAllEmpty();

        /** What the member waits for; null for nothing. */
        void onWaiting(String reason);

        /** The member needs no guard any more. */
        void onComplete();
    }

    /** A member's log, ordered as votes order it. */
    record Log(int memberId, long term, long position) {
        static final Comparator<Log> ORDER = Comparator.comparingLong(Log::term).thenComparingLong(Log::position);

        boolean covers(Log other) {
            return ORDER.compare(this, other) >= 0;
        }
    }

    /** With {@code knowsOfLog}, an earlier process has learned that the cluster has a log. */
    public EmptyMember(ConsensusModule.Context context, int members, boolean knowsOfLog, Listener listener) {
        this.context = context;
        this.members = members;
        this.knowsOfLog = knowsOfLog;
        this.listener = listener;
        this.canvassIntervalNs = context.electionStatusIntervalNs();
        onChange();
    }

    void onCanvass(int memberId, long logTerm, long position) {
        Log log = new Log(memberId, logTerm, position);
        if (needed != null && needed.memberId == memberId && !log.covers(needed)) {
            // That member has lost its log too. No candidate might ever have it, so the required log is determined
            // again.
            needed = null;
            commit = null;
            stated.clear();
        }
        onStated(log);
    }

    /** Returns whether the member may consider the request. */
    boolean onCandidate(int memberId, long logTerm, long position) {
        Log log = new Log(memberId, logTerm, position);
        onStated(log);
        return orSlowDown(mayFollow() && log.covers(needed));
    }

    /** Returns whether the member may follow. */
    boolean onAnnouncement(int leaderId, long term, long position) {
        onStated(new Log(leaderId, term, position));
        return orSlowDown(mayFollow() && term >= needed.term);
    }

    /**
     * A canvass counts for the majority of a member that this one will not support. A leader would stay although it cannot
     * commit. A candidate would stand again and again, and every member must later list all those terms.
     */
    private boolean orSlowDown(boolean isSupported) {
        if (!isSupported) {
            context.electionStatusIntervalNs(Math.min(
                    SLOWEST_CANVASS * context.leaderHeartbeatTimeoutNs(),
                    SLOWING * context.electionStatusIntervalNs()));
        }
        return isSupported;
    }

    /** Returns whether the member may follow. */
    boolean onCommit(int leaderId, long term, long position) {
        Log log = new Log(leaderId, term, position);
        notice(log);
        if (commit == null || term > commit.term) {
            commit = log;
            firstCommitNs = nowNs;
        } else if (term == commit.term && position > commit.position) {
            commit = log;
            context.electionStatusIntervalNs(canvassIntervalNs);
            if (needed == null && isBeyondBacklog(firstCommitNs)) {
                need(log);
            }
        }
        return mayFollow();
    }

    /** Runs before each round and after each message. Returns whether the guard is still needed. */
    boolean update(ElectionState state, ElectionInternals aeron, TermAdoption adoption, long timeNs) {
        nowNs = timeNs;
        if (needed == null && stated.size() == members - 1 && (!knowsOfLog || isBeyondBacklog(newcomerNs))) {
            if (!knowsOfLog && !isStopped) {
                // Also if the listener throws.
                isStopped = true;
                isStopped = !listener.onAllEmpty();
            }
            need(Collections.max(stated.values(), Log.ORDER));
        }
        ElectionPhase phase = ElectionPhase.of(state);
        if (needed != null && needed.term > adoption.knownTerm()) {
            adoption.noteTerm(needed.term);
        }
        boolean isComplete = switch (phase) {
            case BEGINNING -> false;
            case SEEKING ->
                needed != null
                        && new Log(context.clusterMemberId(), adoption.listedTerm(), aeron.logEnd.get()).covers(needed);
            case CLOSED -> true;
            default -> false;
        };
        if (isComplete && !isStopped) {
            context.appointedLeaderId(Aeron.NULL_VALUE).electionStatusIntervalNs(canvassIntervalNs);
            listener.onWaiting(null);
            listener.onComplete();
            return false;
        }
        if (state == ElectionState.NOMINATE || state == ElectionState.CANDIDATE_BALLOT) {
            aeron.restartElection("another member has a log, so this empty one withdraws its candidacy");
        }
        return true;
    }

    private boolean isBeyondBacklog(long firstNs) {
        return nowNs - firstNs >= context.leaderHeartbeatTimeoutNs();
    }

    private boolean mayFollow() {
        return !isStopped && needed != null;
    }

    private void onStated(Log log) {
        if (log.memberId < 0 || log.memberId >= members || log.memberId == context.clusterMemberId()) {
            return;
        }
        notice(log);
        boolean isNew = !stated.containsKey(log.memberId);
        // A late message must not take back what a newer one has stated.
        stated.merge(log.memberId, log, BinaryOperator.maxBy(Log.ORDER));
        if (isNew) {
            newcomerNs = nowNs;
            onChange();
        }
    }

    private void notice(Log log) {
        if (log.position > 0 && !knowsOfLog) {
            knowsOfLog = true;
            // Also if the listener throws.
            isStopped = true;
            isStopped = !listener.onClusterHasLog();
            onChange();
        }
    }

    private void need(Log log) {
        needed = log;
        context.electionStatusIntervalNs(canvassIntervalNs);
        onChange();
    }

    private void onChange() {
        // Aeron's candidates are those for whom no other leader is appointed.
        context.appointedLeaderId((context.clusterMemberId() + 1) % members);
        String reason = reason();
        if (!isStopped && !Objects.equals(reason, said)) {
            said = reason;
            listener.onWaiting(reason);
        }
    }

    private String reason() {
        if (needed != null && !knowsOfLog) {
            return null;
        }
        if (needed != null) {
            return "started empty, and waits for the log up to position " + needed.position + ", which member "
                    + needed.memberId + " has";
        }
        List<Integer> silent = IntStream.range(0, members)
                .filter(id -> id != context.clusterMemberId() && !stated.containsKey(id))
                .boxed()
                .toList();
        if (silent.isEmpty()) {
            return said;
        }
        return "started empty, and waits for a working leader or for " + (silent.size() == 1 ? "member " : "members ")
                + silent.stream().map(String::valueOf).collect(Collectors.joining(", "))
                + (knowsOfLog
                        ? ". If that is lost for good, see 'An empty folder' in docs/operating/failures.md"
                        : ": only all members together begin a new cluster");
    }
}
