package org.tallystick.node.access;

import io.aeron.Aeron;
import io.aeron.cluster.ClusterClientSession;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ConsensusModuleControl;
import io.aeron.cluster.client.ClusterException;
import io.aeron.driver.DutyCycleTracker;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;
import org.tallystick.node.counters.NodeTimes;
import org.tallystick.node.internal.IngressInternals;
import org.tallystick.node.throttle.Throttle;

/** Puts the {@link Throttle} between checked messages and Aeron's consensus module, and runs it before each round. */
final class ThrottledIngress extends DutyCycleTracker {
    private final ConsensusModuleControl consensusModule;
    private final ConsensusModule.Context context;
    private final IngressInternals aeron;
    private final LeaderTickets tickets;
    private final Throttle throttle;
    private final NodeTimes times;
    private long term = Aeron.NULL_VALUE;
    private boolean isAppendingHeld;

    private ThrottledIngress(
            Agent agent,
            ConsensusModule.Context context,
            Gate gate,
            LeaderTickets tickets,
            IngressInternals aeron,
            NodeTimes times) {
        this.consensusModule = (ConsensusModuleControl) agent;
        this.context = context;
        this.aeron = aeron;
        this.tickets = tickets;
        this.times = times;
        this.throttle = gate.newThrottle(this::append);
    }

    /** Takes the place of the tickets as the consensus module's tracker of duty cycles, and runs them first. */
    static ThrottledIngress install(
            Agent agent,
            ConsensusModule.Context context,
            Gate gate,
            LeaderTickets tickets,
            IngressInternals aeron,
            NodeTimes times) {
        ThrottledIngress ingress = new ThrottledIngress(agent, context, gate, tickets, aeron, times);
        ingress.update(context.clusterClock().timeNanos());
        aeron.tracker.set(ingress);
        return ingress;
    }

    Action onMessage(long connectionId, DirectBuffer message) {
        ClusterClientSession connection = consensusModule.getClientSession(connectionId);
        long lastActivityNs = connection.timeOfLastActivityNs();
        boolean isTaken = throttle.offer(connectionId, message, message.capacity());
        // Aeron notes only messages that it appends, and the client's keep-alives may wait behind this one.
        if (connection.timeOfLastActivityNs() == lastActivityNs) {
            connection.timeOfLastActivityNs(context.clusterClock().timeNanos());
        }
        return isTaken ? Action.CONTINUE : Action.ABORT;
    }

    boolean mayClose(long connectionId) {
        return throttle.mayClose(connectionId);
    }

    @Override
    public void reportMeasurement(long durationNs) {
        tickets.reportMeasurement(durationNs);
        throttle.onRound(Math.max(0, durationNs));
        if (tickets.term() != term) {
            term = tickets.term();
            throttle.onNewTerm();
            times.commits().onNewTerm();
        }
        // A thread of its own never sleeps, so the time between two rounds is a round's.
        if (!context.useAgentInvoker()) {
            times.onRound(durationNs);
        }
        // Aeron reads no ingress in other states, such as between a snapshot's place in the log and its end.
        if (throttle.holdsMessages()
                && context.moduleStateCounter().getPlain() == ConsensusModule.State.ACTIVE.code()) {
            appendHeld();
        }
    }

    /** An error is handled as when Aeron reads a message: the round must continue, since it may have to start an election. */
    private void appendHeld() {
        isAppendingHeld = true;
        try {
            throttle.appendHeld();
        } catch (ClusterException e) {
            context.countedErrorHandler().onError(e);
        } finally {
            isAppendingHeld = false;
        }
    }

    private long append(long connectionId, DirectBuffer buffer, int offset, int length) {
        ClusterClientSession sender = isAppendingHeld ? consensusModule.getClientSession(connectionId) : null;
        long lastActivityNs = sender == null ? 0 : sender.timeOfLastActivityNs();
        // Aeron does not read the frame's header for a client's message.
        Action action = aeron.handler.onFragment(buffer, offset, length, null);
        if (sender != null) {
            // A message that has waited is no sign of life, and must not put off cancel-on-disconnect.
            sender.timeOfLastActivityNs(lastActivityNs);
        }
        if (action == Action.ABORT) {
            return Aeron.NULL_VALUE;
        }
        long position = aeron.logPosition();
        times.commits().onAppend(position);
        return position;
    }
}
