package org.tallystick.node.access;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.Image;
import io.aeron.cluster.ClusterClientSession;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ConsensusModuleControl;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.AdminRequestDecoder;
import io.aeron.cluster.codecs.ChallengeResponseDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionCloseRequestDecoder;
import io.aeron.cluster.codecs.SessionConnectRequestDecoder;
import io.aeron.cluster.codecs.SessionKeepAliveDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.Header;
import io.aeron.security.SessionProxy;
import java.util.List;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.internal.StatedSchema;
import org.tallystick.node.capacity.EverySecond;
import org.tallystick.node.counters.NodeTimes;
import org.tallystick.node.driver.DriverNotices;
import org.tallystick.node.internal.AgentThreads;
import org.tallystick.node.internal.IngressInternals;

/**
 * Lets a message for a connection reach the consensus module only from the transport, an Aeron image, that the connection
 * was opened on. Aeron itself believes the connection id in the message. After an election a client sends on a new image,
 * which it proves with a {@link LeaderTickets ticket}.
 *
 * <p>The image of a connection is kept where Aeron notes it for its own use, so it goes with the connection and at each
 * election. The guard runs on the consensus module's thread and changes nothing that enters the log. What it lets pass
 * goes through the {@link ThrottledIngress throttle}.
 */
public final class IngressGuard implements ControlledFragmentHandler {
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;

    /** The same in all messages that state a term. */
    private static final int TERM = BODY + SessionMessageHeaderDecoder.leadershipTermIdEncodingOffset();

    /** The same in all messages that name a connection. */
    private static final int CONNECTION = BODY + SessionMessageHeaderDecoder.clusterSessionIdEncodingOffset();

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ExpandableArrayBuffer copy = new ExpandableArrayBuffer();
    private final UnsafeBuffer message = new UnsafeBuffer(0, 0);
    private final Gate gate;
    private final ConsensusModuleControl consensusModule;
    private final IngressInternals aeron;
    private final ControlledFragmentHandler next;
    private final List<ClusterClientSession> connecting;
    private final LeaderTickets tickets;
    private final ThrottledIngress throttled;

    /** Null where the node has no port. */
    private final IngressAdmission room;

    private IngressGuard(Agent agent, ConsensusModule.Context context, Gate gate, NodeTimes times) {
        this.gate = gate;
        consensusModule = (ConsensusModuleControl) agent;
        aeron = new IngressInternals(agent);
        connecting = aeron.pending;
        tickets = LeaderTickets.install(aeron, context);
        next = aeron.handler;
        throttled = ThrottledIngress.install(agent, context, gate, tickets, aeron, times);
        boolean hasPort = !context.ingressChannel().startsWith(CommonContext.IPC_CHANNEL);
        room = hasPort ? new IngressAdmission(gate.room(), aeron, context.sessionTimeoutNs()) : null;
        IngressAuthenticator authenticator =
                (IngressAuthenticator) context.authenticatorSupplier().get();
        authenticator.rejectOldClientsBy(this::rejectIfTooOld);
        if (hasPort) {
            authenticator.admitBy(room::admit);
            EverySecond.install(aeron.tracker, () -> {
                DriverNotices.readAll(context.aeron());
                room.onSecond();
            });
        }
        aeron.intercept(this);
    }

    /** Launches a consensus module that is guarded from its first round on, whoever drives it. */
    public static ConsensusModule launch(ConsensusModule.Context context, Gate gate, NodeTimes times) {
        // Aeron calls this at the end of each round, so a commit's time includes neither the engine's work nor a sleep.
        context.clusterTimeConsumerSupplier(concluded -> time ->
                times.commits().afterRound(concluded.commitPositionCounter().getPlain()));
        context.threadFactory(AgentThreads.beforeStart(
                context.threadFactory(), agent -> new IngressGuard(agent, context, gate, times)));
        ConsensusModule module = ConsensusModule.launch(context);
        try {
            if (module.conductorAgentInvoker() != null) {
                new IngressGuard(module.conductorAgentInvoker().agent(), context, gate, times);
            }
            return module;
        } catch (RuntimeException e) {
            CloseHelper.quietClose(module);
            throw e;
        }
    }

    @Override
    public Action onFragment(DirectBuffer buffer, int offset, int length, Header frame) {
        // Aeron gets the copy that was checked: a sender can still write to the original.
        copy.putBytes(0, buffer, offset, length);
        message.wrap(copy, 0, length);
        if (length < BODY || !mayPass((Image) frame.context())) {
            return Action.CONTINUE;
        }
        if (is(SessionMessageHeaderDecoder.TEMPLATE_ID)) {
            return gate.fence().drops(message, AeronCluster.SESSION_HEADER_LENGTH)
                    ? Action.CONTINUE
                    : throttled.onMessage(message.getLong(CONNECTION, LITTLE_ENDIAN), message);
        }
        if (is(SessionCloseRequestDecoder.TEMPLATE_ID)
                && !throttled.mayClose(message.getLong(CONNECTION, LITTLE_ENDIAN))) {
            return Action.ABORT;
        }
        if (room != null && is(SessionConnectRequestDecoder.TEMPLATE_ID)) {
            onConnect(frame);
            return Action.CONTINUE;
        }
        return next.onFragment(message, 0, length, frame);
    }

    private void onConnect(Header frame) {
        room.onConnect(
                (Image) frame.context(),
                new ResponseChannel(message, BODY + header.blockLength()),
                message.getInt(BODY + SessionConnectRequestDecoder.responseStreamIdEncodingOffset(), LITTLE_ENDIAN),
                tickets.term() != Aeron.NULL_VALUE,
                () -> next.onFragment(message, 0, message.capacity(), frame));
    }

    /** Rejects with an error, because that is the only answer whose text every client shows. */
    private boolean rejectIfTooOld(SessionProxy proxy) {
        ClusterClientSession session = aeron.sessionOf(proxy);
        // A query on the members' port has no id, and opens no connection.
        boolean isTooOld = session.id() != Aeron.NULL_VALUE && StatedSchema.isTooOld(aeron.responseChannel(session));
        if (isTooOld) {
            aeron.reject(session, StatedSchema.TOO_OLD);
        }
        return isTooOld;
    }

    private boolean is(int templateId) {
        return header.templateId() == templateId && header.schemaId() == MessageHeaderDecoder.SCHEMA_ID;
    }

    private boolean mayPass(Image image) {
        if (header.wrap(message, 0).schemaId() != MessageHeaderDecoder.SCHEMA_ID) {
            return true;
        }
        boolean namesConnection = message.capacity() >= CONNECTION + Long.BYTES;
        return switch (header.templateId()) {
            case SessionMessageHeaderDecoder.TEMPLATE_ID ->
                message.capacity() >= AeronCluster.SESSION_HEADER_LENGTH && isFromOpenConnection(image);
            case SessionKeepAliveDecoder.TEMPLATE_ID, SessionCloseRequestDecoder.TEMPLATE_ID ->
                namesConnection && isFromOpenConnection(image);
            case AdminRequestDecoder.TEMPLATE_ID -> namesConnection && mayAdminister(image);
            case ChallengeResponseDecoder.TEMPLATE_ID -> namesConnection && isFromConnecting(image) && lengthsFit();
            case SessionConnectRequestDecoder.TEMPLATE_ID -> lengthsFit();
            default -> true;
        };
    }

    private boolean lengthsFit() {
        return StatedLengths.fit(message, BODY + header.blockLength());
    }

    private boolean isFromOpenConnection(Image image) {
        long stated = message.getLong(TERM, LITTLE_ENDIAN);
        ClusterClientSession connection = consensusModule.getClientSession(message.getLong(CONNECTION, LITTLE_ENDIAN));
        if (connection == null || !connection.isOpen() || !tickets.isOfPresentTerm(stated)) {
            // Honest clients send such messages around a close or an election, so they are not counted.
            return false;
        }
        if (aeron.imageId(connection) == Aeron.NULL_VALUE && tickets.redeem(connection.id(), stated)) {
            aeron.setImageId(connection, image.correlationId());
        }
        message.putLong(TERM, tickets.term(), LITTLE_ENDIAN);
        return isSender(connection, image);
    }

    /** Aeron has no principal for a connection from an earlier leader, and would refuse a node its snapshot. */
    private boolean mayAdminister(Image image) {
        if (!isFromOpenConnection(image)) {
            return false;
        }
        long id = message.getLong(CONNECTION, LITTLE_ENDIAN);
        byte[] principal = gate.nodePrincipal(id);
        ClusterClientSession connection = consensusModule.getClientSession(id);
        if (principal != null && connection.encodedPrincipal().length == 0) {
            aeron.setPrincipal(connection, principal);
        }
        return true;
    }

    private boolean isFromConnecting(Image image) {
        long id = message.getLong(CONNECTION, LITTLE_ENDIAN);
        ClusterClientSession connection = consensusModule.getClientSession(id);
        for (int i = 0; connection == null && i < connecting.size(); i++) {
            if (connecting.get(i).id() == id) {
                connection = connecting.get(i);
            }
        }
        return connection != null && isSender(connection, image);
    }

    private boolean isSender(ClusterClientSession connection, Image image) {
        if (aeron.imageId(connection) == image.correlationId()) {
            return true;
        }
        gate.onForeignMessage(image, "it is not the sender of connection", connection.id());
        return false;
    }
}
