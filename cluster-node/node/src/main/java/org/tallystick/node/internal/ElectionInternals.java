package org.tallystick.node.internal;

import io.aeron.ExclusivePublication;
import io.aeron.FragmentAssembler;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.logbuffer.FragmentHandler;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;

/**
 * The private state of Aeron's consensus module that the election guard reads and corrects. Whatever belongs to the election
 * may be used only while one is in progress.
 */
public final class ElectionInternals {
    static final String AERON_VERSION = "1.51.0";
    private static final String MODULE = "io.aeron.cluster.ConsensusModuleAgent";
    private static final String ELECTION = "io.aeron.cluster.Election";

    private static final Lookups LOOKUPS = new Lookups();
    private static final Field ACTIVE_MEMBERS = LOOKUPS.field(MODULE, "activeMembers", ClusterMember[].class);
    private static final Field THIS_MEMBER = LOOKUPS.field(MODULE, "thisMember", ClusterMember.class);
    private static final Field CONSENSUS_ADAPTER = LOOKUPS.field(MODULE, "consensusAdapter", FragmentHandler.class);
    private static final Field ASSEMBLER =
            LOOKUPS.field("io.aeron.cluster.ConsensusAdapter", "fragmentAssembler", FragmentAssembler.class);
    private static final Field CURRENT_ELECTION = LOOKUPS.field(MODULE, "election", Object.class);
    private static final Field RECORDING_ID = LOOKUPS.field(MODULE, "logRecordingId", long.class);
    private static final Field ARCHIVE = LOOKUPS.field(MODULE, "archive", AeronArchive.class);
    private static final Field RECOVERY_PLAN = LOOKUPS.field(MODULE, "recoveryPlan", RecordingLog.RecoveryPlan.class);
    private static final Field TERM_ID = LOOKUPS.field(ELECTION, "leadershipTermId", long.class);
    private static final Field LOG_TERM_ID = LOOKUPS.field(ELECTION, "logLeadershipTermId", long.class);
    private static final Field APPEND_POSITION = LOOKUPS.field(ELECTION, "appendPosition", long.class);
    private static final Field NOTIFIED_COMMIT = LOOKUPS.field(ELECTION, "notifiedCommitPosition", long.class);
    private static final Field LEADER = LOOKUPS.field(ELECTION, "leaderMember", ClusterMember.class);
    private static final Field STOPPED_LEADER = LOOKUPS.field(ELECTION, "gracefulClosedLeaderId", int.class);
    private static final Method SET_MODULE_TERM = LOOKUPS.method(MODULE, "leadershipTermId", long.class);
    private static final Method ENTER_ELECTION = LOOKUPS.method(MODULE, "enterElection", boolean.class, String.class);
    private static final Method HANDLE_ERROR = LOOKUPS.method(ELECTION, "handleError", long.class, Throwable.class);
    private static final Method LIST_TERM = LOOKUPS.method(
            ELECTION, "updateRecordingLogForReplication", long.class, long.class, long.class, long.class);

    public final ClusterMember[] members;
    public final ClusterMember self;

    /** Decodes the members' messages and hands them to the consensus module. */
    public final FragmentHandler adapter;

    /** The term that the election names in acknowledgements: its leader's, once it has one. */
    public final ElectionField term = new ElectionField(TERM_ID);

    /** The term of the log, as the election states it in canvasses and votes. */
    public final ElectionField logTerm = new ElectionField(LOG_TERM_ID);

    public final ElectionField logEnd = new ElectionField(APPEND_POSITION);

    /** The commit position that the leader has reported. */
    public final ElectionField notifiedCommit = new ElectionField(NOTIFIED_COMMIT);

    private final Agent agent;
    private final ConsensusModule.Context context;

    /** From now on the members' messages go to {@code guard} instead of the adapter. */
    public ElectionInternals(Agent agent, ConsensusModule.Context context, FragmentHandler guard) {
        LOOKUPS.require();
        // Unknown where the classes were packed into another jar.
        String version = ConsensusModule.class.getPackage().getImplementationVersion();
        if (version != null && !version.equals(AERON_VERSION)) {
            throw new IllegalStateException("elections are guarded for Aeron " + AERON_VERSION + ", but Aeron "
                    + version + " is on the class path: without the guard a cluster can lose committed orders."
                    + " Put Aeron " + AERON_VERSION + " there");
        }
        this.agent = agent;
        this.context = context;
        members = Lookups.get(ACTIVE_MEMBERS, agent);
        self = Lookups.get(THIS_MEMBER, agent);
        adapter = Lookups.get(CONSENSUS_ADAPTER, agent);
        Lookups.set(ASSEMBLER, adapter, new FragmentAssembler(guard));
    }

    /** Sends a whole buffer to another member, with the messages of elections. Returns whether it was taken. */
    public boolean offer(int memberId, DirectBuffer message) {
        ExclusivePublication publication =
                ClusterMember.findMember(members, memberId).publication();
        return publication != null && publication.offer(message, 0, message.capacity()) > 0;
    }

    public ClusterMember leader() {
        return Lookups.get(LEADER, election());
    }

    public int stoppedLeaderId() {
        return (int) Lookups.getLong(STOPPED_LEADER, election());
    }

    /** A member without any log may have no recording yet. It can list no term then. */
    public boolean hasRecording() {
        return Lookups.getLong(RECORDING_ID, agent) >= 0;
    }

    /** Rebuilds the recovery plan from the archive. A leader takes the start of its live log from that plan. */
    public void renewRecoveryPlan() {
        RecordingLog.RecoveryPlan plan = context.recordingLog()
                .createRecoveryPlan(
                        Lookups.get(ARCHIVE, agent), context.serviceCount(), Lookups.getLong(RECORDING_ID, agent));
        Lookups.set(RECOVERY_PLAN, agent, plan);
    }

    /** Sets the term in which the module replays the log, and acknowledges that of a catch-up. */
    public void setModuleTerm(long value) {
        Lookups.call(SET_MODULE_TERM, agent, value);
    }

    /** Lists a term that begins at the end of the log, and forces the list to the disk if the durability asks for it. */
    public void listTerm(long value) {
        Lookups.call(LIST_TERM, election(), value, logEnd.get(), AeronArchive.NULL_POSITION, nowNs());
    }

    /** Reports the reason, and lets the election begin again. */
    public void restartElection(String reason) {
        Lookups.call(HANDLE_ERROR, election(), nowNs(), new ClusterEvent(reason));
    }

    /** Reports the reason, and begins an election. None may be in progress. */
    public void enterElection(String reason) {
        Lookups.call(ENTER_ELECTION, agent, false, reason);
    }

    private Object election() {
        return Lookups.get(CURRENT_ELECTION, agent);
    }

    private long nowNs() {
        return context.clusterClock().timeNanos();
    }

    /** A number in the current election. */
    public final class ElectionField {
        private final Field field;

        private ElectionField(Field field) {
            this.field = field;
        }

        public long get() {
            return Lookups.getLong(field, election());
        }

        public void set(long value) {
            if (get() != value) {
                Lookups.set(field, election(), value);
            }
        }
    }
}
