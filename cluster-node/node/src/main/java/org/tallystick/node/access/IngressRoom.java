package org.tallystick.node.access;

import io.aeron.Aeron;
import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.cluster.ClusterClientSession;
import io.aeron.cluster.codecs.EventCode;
import io.aeron.security.SessionProxy;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.errors.DistinctErrorLog;
import org.tallystick.codecs.internal.ClientTerms;
import org.tallystick.node.driver.AeronFields;
import org.tallystick.node.room.ConnectionQuota;
import org.tallystick.node.room.IdleImages;
import org.tallystick.node.room.Room;
import org.tallystick.node.room.RoomPlan;

/**
 * Holds the connections from the network to the node's {@link Room}, on the consensus module's thread. A handshake counts for
 * its source and ends soon. A connection counts for its participant, once that is proved, and is rejected if it does not fit.
 */
final class IngressRoom {
    private static final String SESSION = "cluster.ClusterSession";

    private final Field imageOfSession = AeronFields.of(SESSION, "ingressImageCorrelationId");
    private final Field channelOfSession = AeronFields.of(SESSION, "responseChannel");
    private final Field streamOfSession = AeronFields.of(SESSION, "responseStreamId");
    private final Field sessionOfProxy = AeronFields.of("cluster.ClusterSessionProxy", "clusterSession");
    private final Field ingress = AeronFields.of("cluster.IngressAdapter", "subscription");
    private final Method reject =
            AeronFields.method(SESSION, "reject", EventCode.class, String.class, DistinctErrorLog.class);
    private final Long2LongHashMap imageBytes = new Long2LongHashMap(0);

    /** In the order in which they began. */
    private final Deque<Handshake> handshakes = new ArrayDeque<>();

    private final Room room;
    private final Object adapter;
    private final List<ClusterClientSession> open;
    private final List<ClusterClientSession> pending;
    private final List<ClusterClientSession> rejected;
    private final List<ClusterClientSession> redirected;
    private final IdleImages idleImages;
    private long second;

    private record Handshake(ClusterClientSession session, long lastSecond) {}

    IngressRoom(Room room, Object sessions, Object adapter, long connectionTimeoutNs) {
        this.room = room;
        this.adapter = adapter;
        open = listOf(sessions, "sessions");
        pending = listOf(sessions, "pendingUserSessions");
        rejected = listOf(sessions, "rejectedUserSessions");
        redirected = listOf(sessions, "redirectUserSessions");
        // After an election, a connection's new stream may be silent for the whole timeout.
        idleImages =
                new IdleImages(Math.max(Room.HANDSHAKE_S, TimeUnit.NANOSECONDS.toSeconds(connectionTimeoutNs)) + 2);
    }

    private static List<ClusterClientSession> listOf(Object sessions, String name) {
        return AeronFields.get(AeronFields.of("cluster.SessionManager", name), sessions);
    }

    /** Rewrites the channel of a request to connect, and lets {@code aeron} take the request, unless there are too many. */
    void onConnect(Image image, ResponseChannel channel, int streamId, boolean isLeader, Runnable aeron) {
        if (room.claimAnswer(image.sourceIdentity()) == null) {
            return;
        }
        channel.withTermLength(isLeader ? termLengthFor(channel, streamId) : RoomPlan.SHORT_TERM_LENGTH)
                .write();
        List<List<ClusterClientSession>> lists = List.of(pending, rejected, redirected);
        int[] sizes = lists.stream().mapToInt(List::size).toArray();
        aeron.run();
        for (int i = 0; i < sizes.length; i++) {
            if (lists.get(i).size() > sizes[i]) {
                handshakes.add(new Handshake(lists.get(i).get(sizes[i]), second + Room.HANDSHAKE_S));
            }
        }
    }

    private int termLengthFor(ResponseChannel channel, int streamId) {
        int usual = room.usualTermLength();
        String endpoint = String.valueOf(channel.endpoint());
        for (List<ClusterClientSession> sessions : List.of(open, pending, rejected)) {
            for (ClusterClientSession other : sessions) {
                String text = AeronFields.get(channelOfSession, other);
                ChannelUri uri = text.contains(endpoint) ? ChannelUri.parse(text) : null;
                if (uri != null
                        && endpoint.equals(uri.get(CommonContext.ENDPOINT_PARAM_NAME))
                        && AeronFields.getLong(streamOfSession, other) == streamId) {
                    // Connections with one address share a publication, so they must agree on its terms.
                    return ResponseChannel.termLength(uri, usual);
                }
            }
        }
        int wanted = channel.termLength(usual);
        return room.egressTermLength(wanted, measure() + pending.size() * RoomPlan.bufferLength(wanted));
    }

    /** Whether a connection may open now. If not, it has been rejected, or Aeron is to ask again. */
    boolean admit(SessionProxy proxy, byte[] principal) {
        ConnectionQuota quota = room.connections();
        ClusterClientSession session = AeronFields.get(sessionOfProxy, proxy);
        if (session.id() == Aeron.NULL_VALUE) {
            // A query on the members' port, which opens no connection.
            return true;
        }
        if (quota.isPreparing()) {
            return false;
        }
        measure();
        // One that was admitted stays pending while the log takes nothing.
        List<ConnectionQuota.Seat> taken = Stream.concat(
                        open.stream(), pending.stream().filter(other -> other.encodedPrincipal().length > 0))
                .map(other -> new ConnectionQuota.Seat(other.id(), other.encodedPrincipal(), bytesOf(other)))
                .toList();
        long bytes = bytesOf(session);
        if (quota.isCommon(
                taken.size() + 1,
                bytes + taken.stream().mapToLong(ConnectionQuota.Seat::bytes).sum())) {
            return true;
        }
        if (!quota.prepare()) {
            return false;
        }
        String reason = quota.refusal(new ConnectionQuota.Seat(session.id(), principal, bytes), taken);
        if (reason != null) {
            room.onRejected("a connection", reason);
            AeronFields.call(reject, session, EventCode.ERROR, ClientTerms.NO_ROOM + reason, null);
        }
        return reason == null;
    }

    void onSecond() {
        second++;
        while (!handshakes.isEmpty() && handshakes.peek().lastSecond() < second) {
            ClusterClientSession session = handshakes.poll().session();
            if (!open.contains(session)) {
                session.timeOfLastActivityNs(0);
            }
        }
        room.onConnections(measure());
        Subscription subscription = AeronFields.get(ingress, adapter);
        if (subscription != null) {
            for (int i = open.size() - 1; i >= 0; i--) {
                idleImages.onInUse(AeronFields.getLong(imageOfSession, open.get(i)));
            }
            idleImages.onSecond(subscription);
        }
    }

    /** Notes the images' lengths, and returns the bytes of all open connections. */
    private long measure() {
        imageBytes.clear();
        Subscription subscription = AeronFields.get(ingress, adapter);
        for (int i = 0; subscription != null && i < subscription.imageCount(); i++) {
            Image image = subscription.imageAtIndex(i);
            imageBytes.put(image.correlationId(), RoomPlan.bufferLength(image.termBufferLength()));
        }
        long bytes = 0;
        for (int i = open.size() - 1; i >= 0; i--) {
            bytes += bytesOf(open.get(i));
        }
        return bytes;
    }

    /** 0 on a follower. A client that has yet to find a new leader counts with the usual terms. */
    private long bytesOf(ClusterClientSession session) {
        Publication egress = session.responsePublication();
        return egress == null
                ? 0
                : RoomPlan.bufferLength(egress.termBufferLength())
                        + imageBytes.getOrDefault(
                                AeronFields.getLong(imageOfSession, session),
                                RoomPlan.bufferLength(ClientTerms.INGRESS_LENGTH));
    }
}
