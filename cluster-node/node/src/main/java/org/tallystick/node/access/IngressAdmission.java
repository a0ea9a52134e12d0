package org.tallystick.node.access;

import io.aeron.Aeron;
import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.cluster.ClusterClientSession;
import io.aeron.security.SessionProxy;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.collections.Long2LongHashMap;
import org.tallystick.codecs.internal.ClientTerms;
import org.tallystick.node.capacity.ClientCapacity;
import org.tallystick.node.capacity.ConnectionQuota;
import org.tallystick.node.capacity.IdleImages;
import org.tallystick.node.capacity.SharedMemoryBudget;
import org.tallystick.node.internal.IngressInternals;

/**
 * Admits network connections within the node's {@link ClientCapacity}, on the consensus module's thread. A handshake counts
 * against its source's quota and soon times out. An authenticated connection counts against its participant's, and is
 * rejected if it does not fit.
 */
final class IngressAdmission {
    private final Long2LongHashMap imageBytes = new Long2LongHashMap(0);

    /** In the order in which they began. */
    private final Deque<Handshake> handshakes = new ArrayDeque<>();

    private final ClientCapacity capacity;
    private final IngressInternals aeron;
    private final IdleImages idleImages;
    private long second;

    private record Handshake(ClusterClientSession session, long lastSecond) {}

    IngressAdmission(ClientCapacity capacity, IngressInternals aeron, long connectionTimeoutNs) {
        this.capacity = capacity;
        this.aeron = aeron;
        // After an election, a connection's new stream may be silent for the whole timeout.
        idleImages = new IdleImages(
                Math.max(ClientCapacity.HANDSHAKE_S, TimeUnit.NANOSECONDS.toSeconds(connectionTimeoutNs)) + 2);
    }

    /** Rewrites the channel of a request to connect, and runs {@code forward} to pass it to Aeron, unless there are too many. */
    void onConnect(Image image, ResponseChannel channel, int streamId, boolean isLeader, Runnable forward) {
        if (capacity.claimResponse(image.sourceIdentity()) == null) {
            return;
        }
        channel.withTermLength(isLeader ? termLengthFor(channel, streamId) : SharedMemoryBudget.SHORT_TERM_LENGTH)
                .write();
        List<List<ClusterClientSession>> lists = List.of(aeron.pending, aeron.rejected, aeron.redirected);
        int[] sizes = lists.stream().mapToInt(List::size).toArray();
        forward.run();
        for (int i = 0; i < sizes.length; i++) {
            if (lists.get(i).size() > sizes[i]) {
                handshakes.add(new Handshake(lists.get(i).get(sizes[i]), second + ClientCapacity.HANDSHAKE_S));
            }
        }
    }

    private int termLengthFor(ResponseChannel channel, int streamId) {
        int usual = capacity.usualTermLength();
        String endpoint = String.valueOf(channel.endpoint());
        for (List<ClusterClientSession> sessions : List.of(aeron.open, aeron.pending, aeron.rejected)) {
            for (ClusterClientSession other : sessions) {
                String text = aeron.responseChannel(other);
                ChannelUri uri = text.contains(endpoint) ? ChannelUri.parse(text) : null;
                if (uri != null
                        && endpoint.equals(uri.get(CommonContext.ENDPOINT_PARAM_NAME))
                        && aeron.responseStreamId(other) == streamId) {
                    // Connections with one address share a publication, so they must agree on its term length.
                    return ResponseChannel.termLength(uri, usual);
                }
            }
        }
        int wanted = channel.termLength(usual);
        return capacity.egressTermLength(
                wanted, measure() + aeron.pending.size() * SharedMemoryBudget.bufferLength(wanted));
    }

    /** Whether a connection may open now. If not, it has been rejected, or Aeron is to ask again. */
    boolean admit(SessionProxy proxy, byte[] principal) {
        ConnectionQuota quota = capacity.connections();
        ClusterClientSession session = aeron.sessionOf(proxy);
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
                        aeron.open.stream(),
                        aeron.pending.stream().filter(other -> other.encodedPrincipal().length > 0))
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
        String reason = quota.rejection(new ConnectionQuota.Seat(session.id(), principal, bytes), taken);
        if (reason != null) {
            capacity.onRejected("a connection", reason);
            aeron.reject(session, ClientTerms.NO_ROOM + reason);
        }
        return reason == null;
    }

    void onSecond() {
        second++;
        while (!handshakes.isEmpty() && handshakes.peek().lastSecond() < second) {
            ClusterClientSession session = handshakes.poll().session();
            if (!aeron.open.contains(session)) {
                session.timeOfLastActivityNs(0);
            }
        }
        capacity.onConnections(measure());
        Subscription subscription = aeron.subscription();
        if (subscription != null) {
            for (int i = aeron.open.size() - 1; i >= 0; i--) {
                idleImages.onInUse(aeron.imageId(aeron.open.get(i)));
            }
            idleImages.onSecond(subscription);
        }
    }

    /** Notes the images' lengths, and returns the bytes of all open connections. */
    private long measure() {
        imageBytes.clear();
        Subscription subscription = aeron.subscription();
        for (int i = 0; subscription != null && i < subscription.imageCount(); i++) {
            Image image = subscription.imageAtIndex(i);
            imageBytes.put(image.correlationId(), SharedMemoryBudget.bufferLength(image.termBufferLength()));
        }
        long bytes = 0;
        for (int i = aeron.open.size() - 1; i >= 0; i--) {
            bytes += bytesOf(aeron.open.get(i));
        }
        return bytes;
    }

    /** 0 on a follower. A client that has yet to find a new leader counts with the usual terms. */
    private long bytesOf(ClusterClientSession session) {
        Publication egress = session.responsePublication();
        return egress == null
                ? 0
                : SharedMemoryBudget.bufferLength(egress.termBufferLength())
                        + imageBytes.getOrDefault(
                                aeron.imageId(session), SharedMemoryBudget.bufferLength(ClientTerms.INGRESS_LENGTH));
    }
}
