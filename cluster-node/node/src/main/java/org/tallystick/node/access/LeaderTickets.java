package org.tallystick.node.access;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.cluster.ClusterClientSession;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeaderEventEncoder;
import io.aeron.cluster.service.Cluster;
import io.aeron.driver.DutyCycleTracker;
import java.security.SecureRandom;
import java.util.ArrayList;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.ArrayListUtil;
import org.agrona.collections.Long2ObjectHashMap;
import org.tallystick.node.internal.IngressInternals;

/**
 * Lets a new leader recognise the clients of the connections that it has taken over, by a secret that is recorded nowhere.
 *
 * <p>Aeron tells each client of a new leader, at the address that the client gave when it authenticated. The client repeats
 * the term id of that event in every message and does nothing else with it. This class sends the event in Aeron's place, with
 * a random ticket as the term id. So every client of Aeron Cluster proves itself with its first message, whatever that is,
 * and a failover takes no further round trip.
 */
final class LeaderTickets extends DutyCycleTracker {
    /** The random part of a ticket. Above it are the term's low 8 bits, which tell a late message from a false one. */
    private static final int SECRET_BITS = 54;

    private static final long TERM_MASK = 0xFF;

    /** Above those, so that no ticket equals a real term. */
    private static final long TICKET_MARK = 0x100;

    private static final long NOT_LEADING = Aeron.NULL_VALUE;

    private final SecureRandom random = new SecureRandom();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final NewLeaderEventEncoder event = new NewLeaderEventEncoder();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final IngressInternals aeron;
    private final ConsensusModule.Context context;
    private final DutyCycleTracker next;

    /** The tickets of connections that are open and have not shown them yet; the same by the connection's id. */
    private final ArrayList<Ticket> tickets = new ArrayList<>();

    private final Long2ObjectHashMap<Ticket> byConnection = new Long2ObjectHashMap<>();
    private long term = NOT_LEADING;

    private static final class Ticket {
        private final ClusterClientSession connection;
        private final long value;
        private boolean isSent;
        private boolean isRedeemed;

        private Ticket(ClusterClientSession connection, long value) {
            this.connection = connection;
            this.value = value;
        }
    }

    private LeaderTickets(IngressInternals aeron, ConsensusModule.Context context) {
        this.aeron = aeron;
        this.context = context;
        this.next = aeron.tracker.get();
        // The first number takes long, and must not delay a failover.
        random.nextLong();
    }

    /** Runs before each round of a consensus module, as its tracker of duty cycles. */
    static LeaderTickets install(IngressInternals aeron, ConsensusModule.Context context) {
        LeaderTickets tickets = new LeaderTickets(aeron, context);
        tickets.update(context.clusterClock().timeNanos());
        aeron.tracker.set(tickets);
        return tickets;
    }

    /** The term in which this node leads. */
    long term() {
        return term;
    }

    /** Whether this node leads, and a message states its term or something that could be a ticket of it. */
    boolean isOfPresentTerm(long stated) {
        return term != NOT_LEADING && (stated == term || stated >>> SECRET_BITS == prefix());
    }

    /** Whether this is the ticket of a connection. A ticket counts once. */
    boolean redeem(long connectionId, long stated) {
        Ticket ticket = byConnection.get(connectionId);
        if (ticket == null || ticket.isRedeemed || ticket.value != stated) {
            return false;
        }
        ticket.isRedeemed = true;
        return true;
    }

    /** An election ends a round, so this comes before Aeron would send its own events. */
    @Override
    public void reportMeasurement(long durationNs) {
        next.reportMeasurement(durationNs);
        boolean isLeading = context.electionStateCounter().getPlain() == ElectionState.CLOSED.code()
                && context.clusterNodeRoleCounter().getPlain() == Cluster.Role.LEADER.code();
        long present = isLeading ? context.leadershipTermIdCounter().getPlain() : NOT_LEADING;
        if (present != term) {
            term = present;
            tickets.clear();
            byConnection.clear();
            if (isLeading) {
                issue();
            }
        }
        for (int i = tickets.size() - 1; i >= 0; i--) {
            Ticket ticket = tickets.get(i);
            if (ticket.isRedeemed || !ticket.connection.isOpen()) {
                byConnection.remove(ticket.connection.id());
                ArrayListUtil.fastUnorderedRemove(tickets, i);
            } else if (!ticket.isSent) {
                ticket.isSent = send(ticket);
            }
        }
    }

    private long prefix() {
        return TICKET_MARK | term & TERM_MASK;
    }

    private void issue() {
        for (ClusterClientSession connection : aeron.open) {
            if (aeron.takeLeaderEvent(connection)) {
                long secret = random.nextLong() >>> (Long.SIZE - SECRET_BITS);
                Ticket ticket = new Ticket(connection, prefix() << SECRET_BITS | secret);
                tickets.add(ticket);
                byConnection.put(connection.id(), ticket);
            }
        }
    }

    private boolean send(Ticket ticket) {
        Publication egress = ticket.connection.responsePublication();
        // A client that is still connecting skips every event until it has read that its connection is open.
        if (aeron.isOpenEventPending(ticket.connection) || egress == null || !egress.isConnected()) {
            return false;
        }
        event.wrapAndApplyHeader(buffer, 0, header)
                .clusterSessionId(ticket.connection.id())
                .leadershipTermId(ticket.value)
                .leaderMemberId(context.clusterMemberId())
                .ingressEndpoints(aeron.endpoints());
        return egress.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + event.encodedLength()) > 0;
    }
}
