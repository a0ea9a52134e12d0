package org.tallystick.node.consensus;

import io.aeron.FragmentAssembler;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.logbuffer.FragmentHandler;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import org.agrona.concurrent.Agent;
import org.tallystick.node.driver.AeronFields;

/**
 * The private parts of Aeron's consensus module that {@link TermGuard} reads and sets. All are found at once, so a node with
 * another Aeron fails at its start. What belongs to the election may be used only while one is under way.
 */
final class AeronInternals {
    private static final String AERON_VERSION = "1.51.0";
    private static final String MODULE = "cluster.ConsensusModuleAgent";
    private static final String ELECTION = "cluster.Election";

    final ClusterMember[] members;
    final ClusterMember self;

    /** Decodes the members' messages and hands them to the consensus module. */
    final FragmentHandler adapter;

    /** The term that the election names in acknowledgements: its leader's, once it has one. */
    final ElectionField term = new ElectionField("leadershipTermId");

    /** The term of the log, as the election states it in canvasses and votes. */
    final ElectionField logTerm = new ElectionField("logLeadershipTermId");

    final ElectionField logEnd = new ElectionField("appendPosition");

    /** The commit position that the leader has told. */
    final ElectionField toldCommit = new ElectionField("notifiedCommitPosition");

    private final Field election = AeronFields.of(MODULE, "election");
    private final Field recordingId = AeronFields.of(MODULE, "logRecordingId");
    private final Field archive = AeronFields.of(MODULE, "archive");
    private final Field recoveryPlan = AeronFields.of(MODULE, "recoveryPlan");
    private final Field leader = AeronFields.of(ELECTION, "leaderMember");
    private final Field stoppedLeader = AeronFields.of(ELECTION, "gracefulClosedLeaderId");
    private final Method setModuleTerm = AeronFields.method(MODULE, "leadershipTermId", long.class);
    private final Method enterElection = AeronFields.method(MODULE, "enterElection", boolean.class, String.class);
    private final Method handleError = AeronFields.method(ELECTION, "handleError", long.class, Throwable.class);
    private final Method listTerm = AeronFields.method(
            ELECTION, "updateRecordingLogForReplication", long.class, long.class, long.class, long.class);

    private final Agent agent;
    private final ConsensusModule.Context context;

    /** From now on the members' messages go to {@code guard} instead of the adapter. */
    AeronInternals(Agent agent, ConsensusModule.Context context, FragmentHandler guard) {
        // Unknown where the classes were packed into another jar.
        String version = ConsensusModule.class.getPackage().getImplementationVersion();
        if (version != null && !version.equals(AERON_VERSION)) {
            throw new IllegalStateException("elections are guarded for Aeron " + AERON_VERSION + ", but Aeron "
                    + version + " is on the class path: without the guard a cluster can lose committed orders."
                    + " Put Aeron " + AERON_VERSION + " there");
        }
        this.agent = agent;
        this.context = context;
        members = AeronFields.get(AeronFields.of(MODULE, "activeMembers"), agent);
        self = AeronFields.get(AeronFields.of(MODULE, "thisMember"), agent);
        adapter = AeronFields.get(AeronFields.of(MODULE, "consensusAdapter"), agent);
        AeronFields.set(
                AeronFields.of("cluster.ConsensusAdapter", "fragmentAssembler"), adapter, new FragmentAssembler(guard));
    }

    ClusterMember leader() {
        return AeronFields.get(leader, election());
    }

    int stoppedLeaderId() {
        return (int) AeronFields.getLong(stoppedLeader, election());
    }

    /** A member without any log may have no recording yet. It can list no term then. */
    boolean hasRecording() {
        return AeronFields.getLong(recordingId, agent) >= 0;
    }

    /** Lets the module read anew what its archive says of the log. A leader begins its live log by that. */
    void renewRecoveryPlan() {
        RecordingLog.RecoveryPlan plan = context.recordingLog()
                .createRecoveryPlan(
                        AeronFields.get(archive, agent),
                        context.serviceCount(),
                        AeronFields.getLong(recordingId, agent));
        AeronFields.set(recoveryPlan, agent, plan);
    }

    /** Sets the term in which the module replays the log, and acknowledges that of a catch-up. */
    void setModuleTerm(long value) {
        AeronFields.call(setModuleTerm, agent, value);
    }

    /** Lists a term that begins at the end of the log, and forces the list to the disk if the durability asks for it. */
    void listTerm(long value) {
        AeronFields.call(listTerm, election(), value, logEnd.get(), AeronArchive.NULL_POSITION, nowNs());
    }

    /** Reports the reason, and lets the election begin again. */
    void restartElection(String reason) {
        AeronFields.call(handleError, election(), nowNs(), new ClusterEvent(reason));
    }

    /** Reports the reason, and begins an election. None may be under way. */
    void enterElection(String reason) {
        AeronFields.call(enterElection, agent, false, reason);
    }

    private Object election() {
        return AeronFields.get(election, agent);
    }

    private long nowNs() {
        return context.clusterClock().timeNanos();
    }

    /** A number in the election that is under way. */
    final class ElectionField {
        private final Field field;

        private ElectionField(String name) {
            field = AeronFields.of(ELECTION, name);
        }

        long get() {
            return AeronFields.getLong(field, election());
        }

        void set(long value) {
            if (get() != value) {
                AeronFields.set(field, election(), value);
            }
        }
    }
}
