package org.tallystick.node.local;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.tallystick.node.counters.CatchUpProgress;
import org.tallystick.node.storage.ScrubNote;

/**
 * What can be seen of a node from outside. Positions, counts and times are {@link #NONE} or null where the node does not
 * tell, because it does not run or is not that far.
 *
 * @param id              number of the node in its cluster
 * @param pid             of its process
 * @param state           whether it runs, and takes part
 * @param role            in its cluster
 * @param term            leadership term of the Raft log
 * @param commitPosition  up to which it knows the log to be committed, bytes
 * @param logPosition     up to which it has recorded the log, bytes
 * @param eventPosition   up to which it has recorded the event stream, bytes
 * @param connections     of clients, as the leader knows them
 * @param snapshots       taken since it started
 * @param market          what its exchange has
 * @param diskBytes       that its data takes on the disk
 * @param uptime          of its process
 * @param warning         what an operator should know though the node runs, in one line; null for nothing
 * @param clocks          its clock and its engine time
 * @param catchUp         its progress while it catches up with the leader; otherwise null
 * @param site            where it is, and where it wants the leader
 */
public record NodeStatus(
        int id,
        long pid,
        State state,
        Role role,
        long term,
        long commitPosition,
        long logPosition,
        long eventPosition,
        long connections,
        long snapshots,
        Market market,
        long diskBytes,
        Duration uptime,
        String warning,
        Clocks clocks,
        CatchUpProgress catchUp,
        Site site) {

    /** Where there is no number. */
    public static final long NONE = -1;

    /**
     * What the exchange of a node has, ten times a second.
     *
     * @param sessions that a connection has
     * @param books    one for each instrument
     * @param orders   that rest
     * @param lastSeq  number of the last event
     * @param rulesVersion      in force, 0 before the genesis
     * @param knownRulesVersion newest that the node knows; a release that knows version 1 only tells neither
     * @param capacityUsed      by capacity limit, such as {@code orders}, its usage in hundredths of a percent
     */
    public record Market(
            long sessions,
            long books,
            long orders,
            long lastSeq,
            long rulesVersion,
            long knownRulesVersion,
            Map<String, Long> capacityUsed) {
        /** Of a node that does not tell. */
        public static final Market NONE = new Market(
                NodeStatus.NONE,
                NodeStatus.NONE,
                NodeStatus.NONE,
                NodeStatus.NONE,
                NodeStatus.NONE,
                NodeStatus.NONE,
                Map.of());
    }

    /**
     * The times of a node. Each is null where it does not tell.
     *
     * @param offset      how far its clock is ahead of the majority's; negative if behind
     * @param engineTime  in clock mode {@code LOG}
     * @param engineAhead how far that is ahead of the leader's clock
     */
    public record Clocks(Duration offset, Instant engineTime, Duration engineAhead) {
        /** Of a node that does not tell. */
        public static final Clocks NONE = new Clocks(null, null, null);
    }

    /**
     * The sites of a node's last start. Each text is empty where it reports none.
     *
     * @param name      its own site
     * @param preferred where it wants the leader
     * @param handover  of a leader elsewhere: why it has not handed over
     */
    public record Site(String name, String preferred, String handover) {
        /** Of a node that names no site. */
        public static final Site NONE = new Site("", "", "");
    }

    /** Whether a node runs, and takes part. */
    public enum State {
        /** It does not run, as it was told. */
        STOPPED,
        /** Its process was killed. */
        KILLED,
        /** It ended by itself; its log says why. */
        ENDED,
        /** Its process is held (SIGSTOP). */
        PAUSED,
        /** It is recovering its state. */
        STARTING,
        /** It looks for a leader, or catches up with one. */
        ELECTION,
        /** It takes part. */
        UP,
        /** It has started empty, and neither votes nor leads unchecked; or its clock needs consent. */
        WAITING,
        /** It was asked over the network, and does not answer. */
        UNREACHABLE
    }

    /** What a node is in its cluster. */
    public enum Role {
        /** It does not tell. */
        NONE,
        /** It follows the leader. */
        FOLLOWER,
        /** It asks for votes. */
        CANDIDATE,
        /** It leads. */
        LEADER
    }

    /** Whether its process lives. */
    public boolean isRunning() {
        return pid != NONE;
    }

    /** Whether it has found damage in its files, which its warning describes. */
    public boolean isDamaged() {
        return warning != null && warning.contains(ScrubNote.DAMAGED);
    }

    /** Whether it leads, as far as it knows itself. */
    public boolean isLeading() {
        return state == State.UP && role == Role.LEADER;
    }
}
