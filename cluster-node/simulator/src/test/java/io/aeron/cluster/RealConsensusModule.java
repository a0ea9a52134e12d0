package io.aeron.cluster;

import java.lang.reflect.Field;
import org.agrona.concurrent.Agent;

/** Reaches Aeron's own consensus module, which only its package can make without a media driver. */
public final class RealConsensusModule {
    private static final Field IS_LOG_MDC = field(ConsensusModule.Context.class, "isLogMdc");
    private static final Field ELECTION = field(ConsensusModuleAgent.class, "election");

    private final ConsensusModuleAgent agent;

    /** The context is used as it is. Concluding it would connect to a media driver. */
    public RealConsensusModule(ConsensusModule.Context context, NodeStateFile nodeState) {
        context.nodeStateFile(nodeState)
                .logPublisher(new LogPublisher(context.logChannel()))
                .egressPublisher(new EgressPublisher(context.leaderHeartbeatTimeoutNs()));
        try {
            IS_LOG_MDC.set(context, true);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
        agent = new ConsensusModuleAgent(context);
    }

    public Agent agent() {
        return agent;
    }

    /** Lets a leader append an entry. A timer's entry needs no client, and Raft treats all entries alike. */
    public boolean append(long number) {
        return agent.onTimerEvent(number);
    }

    /** The term of a member that leads. */
    public long leaderTerm() {
        try {
            Election election = (Election) ELECTION.get(agent);
            return election == null ? agent.context().leadershipTermIdCounter().get() : election.leadershipTermId();
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Field field(Class<?> type, String name) {
        try {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException(e);
        }
    }
}
