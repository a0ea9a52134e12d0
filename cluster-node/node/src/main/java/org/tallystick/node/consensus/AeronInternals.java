package org.tallystick.node.consensus;

import io.aeron.FragmentAssembler;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.logbuffer.FragmentHandler;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import org.agrona.LangUtil;
import org.agrona.concurrent.Agent;

/**
 * The private parts of Aeron's consensus module that {@link TermGuard} reads and sets. The constructor finds them all, so a node
 * with another Aeron fails at its start. What belongs to the election may be used only while one is under way.
 */
final class AeronInternals {
    private static final String AERON_VERSION = "1.51.0";

    final ClusterMember[] members;
    final ClusterMember self;

    /** Decodes the members' messages and hands them to the consensus module. */
    final FragmentHandler adapter;

    /** The term that the election names in acknowledgements: its leader's, once it has one. */
    final ElectionField term;

    /** The term of the log, as the election states it in canvasses and votes. */
    final ElectionField logTerm;

    final ElectionField logEnd;

    /** The commit position that the leader has told. */
    final ElectionField toldCommit;

    private final Agent agent;
    private final Field assembler;
    private final Field election;
    private final Field leader;
    private final Field recordingId;
    private final Field archive;
    private final Field recoveryPlan;
    private final Method setModuleTerm;
    private final Method listTerm;
    private final Method handleError;

    AeronInternals(Agent agent) {
        // Unknown where the classes were packed into another jar.
        String version = ConsensusModule.class.getPackage().getImplementationVersion();
        if (version != null && !version.equals(AERON_VERSION)) {
            throw new IllegalStateException("elections are guarded for Aeron " + AERON_VERSION + ", but Aeron "
                    + version + " is on the class path: without the guard a cluster can lose committed orders."
                    + " Put Aeron " + AERON_VERSION + " there");
        }
        this.agent = agent;
        try {
            Class<?> module = agent.getClass();
            members = (ClusterMember[]) field(module, "activeMembers").get(agent);
            self = (ClusterMember) field(module, "thisMember").get(agent);
            adapter = (FragmentHandler) field(module, "consensusAdapter").get(agent);
            assembler = field(adapter.getClass(), "fragmentAssembler");
            recordingId = field(module, "logRecordingId");
            archive = field(module, "archive");
            recoveryPlan = field(module, "recoveryPlan");
            setModuleTerm = method(module, "leadershipTermId", long.class);
            election = field(module, "election");
            Class<?> type = election.getType();
            term = new ElectionField(field(type, "leadershipTermId"));
            logTerm = new ElectionField(field(type, "logLeadershipTermId"));
            logEnd = new ElectionField(field(type, "appendPosition"));
            toldCommit = new ElectionField(field(type, "notifiedCommitPosition"));
            leader = field(type, "leaderMember");
            listTerm = method(type, "updateRecordingLogForReplication", long.class, long.class, long.class, long.class);
            handleError = method(type, "handleError", long.class, Throwable.class);
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new IllegalStateException("elections cannot be guarded: " + e, e);
        }
    }

    /** From now on the members' messages go to this handler instead of the adapter. */
    void divertMessages(FragmentHandler handler) {
        set(assembler, adapter, new FragmentAssembler(handler));
    }

    ClusterMember leader() {
        return (ClusterMember) get(leader, election());
    }

    /** A member without any log may have no recording yet. It can list no term then. */
    boolean hasRecording() {
        return (long) get(recordingId, agent) >= 0;
    }

    /** Lets the module read anew what its archive says of the log. A leader begins its live log by that. */
    void renewRecoveryPlan(ConsensusModule.Context context) {
        set(
                recoveryPlan,
                agent,
                context.recordingLog()
                        .createRecoveryPlan((AeronArchive) get(archive, agent), context.serviceCount(), (long)
                                get(recordingId, agent)));
    }

    /** Sets the term in which the module replays the log, and acknowledges that of a catch-up. */
    void setModuleTerm(long value) {
        call(setModuleTerm, agent, value);
    }

    /** Lists a term that begins at the end of the log, and forces the list to the disk if the durability asks for it. */
    void listTerm(long value, long nowNs) {
        call(listTerm, election(), value, logEnd.get(), AeronArchive.NULL_POSITION, nowNs);
    }

    /** Reports the reason, and lets the election begin again. */
    void restartElection(Exception reason, long nowNs) {
        call(handleError, election(), nowNs, reason);
    }

    private Object election() {
        return get(election, agent);
    }

    private static Field field(Class<?> type, String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private static Method method(Class<?> type, String name, Class<?>... parameters) throws NoSuchMethodException {
        Method method = type.getDeclaredMethod(name, parameters);
        method.setAccessible(true);
        return method;
    }

    private static Object get(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void set(Field field, Object owner, Object value) {
        try {
            field.set(owner, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("elections cannot be guarded: " + e, e);
        }
    }

    private static void call(Method method, Object owner, Object... arguments) {
        try {
            method.invoke(owner, arguments);
        } catch (InvocationTargetException e) {
            LangUtil.rethrowUnchecked(e.getCause());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /** A number in the election that is under way. */
    final class ElectionField {
        private final Field field;

        private ElectionField(Field field) {
            this.field = field;
        }

        long get() {
            return (long) AeronInternals.get(field, election());
        }

        void set(long value) {
            AeronInternals.set(field, election(), value);
        }
    }
}
