package org.tallystick.gateway.binary;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import java.time.Duration;
import java.util.List;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.slf4j.LoggerFactory;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.Reconnection;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.access.ExchangeFullException;
import org.tallystick.client.transport.AeronClusterLink;
import org.tallystick.client.transport.ClusterLink;
import org.tallystick.client.transport.RelayedClient;
import org.tallystick.codecs.entry.ConnectionCutDecoder;
import org.tallystick.codecs.gateway.GoodbyeReason;
import org.tallystick.codecs.gateway.MessageHeaderDecoder;
import org.tallystick.codecs.internal.StatedSchema;
import org.tallystick.codecs.keys.Handshake;
import org.tallystick.codecs.types.RejectReason;

/** One client's own connection to the cluster. It ends with the TCP connection, and the other way round. */
final class OrderRelay implements Service, RelayedClient, ClusterLink.Listener {

    private static final int NO_MEMBER = -1;

    /** One attempt, with time for the client's response and the leader's check. */
    private static final Reconnection ONCE =
            new Reconnection(Duration.ofSeconds(1), Duration.ofSeconds(1), Duration.ofSeconds(5), Duration.ZERO);

    private final Connection connection;
    private final Upstream upstream;
    private final Proof proof;
    private final LogonQueue.Ticket ticket;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private AeronClusterLink link;
    private int untoldLeader = NO_MEMBER;

    OrderRelay(Connection connection, Upstream upstream, Proof proof, LogonQueue.Ticket ticket) {
        this.connection = connection;
        this.upstream = upstream;
        this.proof = proof;
        this.ticket = ticket;
    }

    @Override
    public int poll(long nowNs) {
        if (link == null) {
            return ticket.mayStart() ? start() : 0;
        }
        if (proof.site.isOvertaken()) {
            proof.leaveOldSite();
            return 1;
        }
        int work = link.poll(nowNs);
        if (untoldLeader != NO_MEMBER && link.reachesLeader()) {
            connection.out.newLeader(untoldLeader);
            untoldLeader = NO_MEMBER;
        } else if (!link.isConnected() && link.lastFailure() != null && !connection.isLeaving()) {
            onFailure(link.lastFailure(), nowNs);
        }
        return work;
    }

    private int start() {
        if (!upstream.hasMemoryForLink()) {
            connection.goodbye(
                    GoodbyeReason.NO_ROOM, "the gateway's shared memory is too small for another connection");
            return 1;
        }
        ConnectionConfig usual = upstream.exchange.connectionConfig("");
        ConnectionConfig config = ConnectionConfig.of(usual.aeronFolder(), usual.ingressEndpoints(), "")
                .ingressChannel(withShortTerms(usual.ingressChannel()))
                .responsesTo(usual.egressChannel())
                .egressStreamId(usual.egressStreamId())
                .timeout(usual.timeout())
                .idle(upstream.idle)
                .newLeaderTimeout(usual.newLeaderTimeout())
                .reconnection(ONCE);
        link = new AeronClusterLink(config, this, upstream.driver.share(), this);
        upstream.links++;
        return 1;
    }

    private static String withShortTerms(String channel) {
        ChannelUri uri = ChannelUri.parse(channel);
        uri.put(CommonContext.TERM_LENGTH_PARAM_NAME, Integer.toString(Upstream.TERM_LENGTH));
        return uri.toString();
    }

    /** Aeron's own texts name addresses of the private network, so they go only to the log. */
    private void onFailure(RuntimeException failure, long nowNs) {
        if (failure instanceof ExchangeFullException) {
            connection.goodbye(GoodbyeReason.NO_ROOM, failure.getMessage());
            return;
        }
        if (!proof.isChallenged()) {
            if (!upstream.isLeaderMissing) {
                LoggerFactory.getLogger(OrderRelay.class).warn("no leader answers: {}", failure.getMessage());
            }
            upstream.isLeaderMissing = true;
            upstream.missedNs = nowNs;
        }
        connection.goodbye(GoodbyeReason.UNAVAILABLE, "no leader of the exchange answers");
    }

    @Override
    public byte[] hello() {
        Hello hello = connection.hello();
        byte[] credentials = new Handshake.Hello(hello.key().hex(), hello.participant()).encode();
        int shard = Math.max(hello.shard(), upstream.exchange.shard());
        return shard == ExchangeEndpoint.ANY_SHARD ? credentials : new Handshake.ForShard(shard, credentials).encode();
    }

    @Override
    public String egressChannel(String configured) {
        return StatedSchema.addTo(withShortTerms(configured), connection.hello().schemaVersion());
    }

    @Override
    public void onChallenge(byte[] challenge) {
        upstream.isLeaderMissing = false;
        proof.onChallenge(challenge);
        if (proof.isChallenged() || proof.site.obstacle() != null) {
            upstream.onSite(proof.site);
        }
        if (proof.isChallenged()) {
            // Only a registered key is challenged. Its owner must not wait behind both impostors and invented keys.
            Object key = connection.hello().key();
            ticket.moveGroupTo(List.of(connection.origin, key, key));
        }
    }

    @Override
    public boolean onResponse(byte[] response) {
        return proof.onResponse(response);
    }

    @Override
    public byte[] response() {
        return proof.verified();
    }

    @Override
    public void onConnected(long connectionId) {
        ticket.close();
        if (proof.verified() == null) {
            connection.goodbye(GoodbyeReason.UNAVAILABLE, "the leader does not check keys");
        } else {
            connection.logOn(proof.name(), connectionId, 0);
        }
    }

    /** Without a leader the message is dropped: NewLeader or Goodbye follows, and the client decides what is still worth sending. */
    @Override
    public boolean offer(DirectBuffer buffer, int offset, int length) {
        long result = link.offer(buffer, offset, length);
        upstream.messagesIn += result > 0 ? 1 : 0;
        return result != ExchangeSession.BACK_PRESSURED;
    }

    @Override
    public boolean hasRoom() {
        return connection.out.hasRoom();
    }

    @Override
    public void onMessage(DirectBuffer buffer, int offset, int length) {
        if (connection.isLeaving()) {
            return;
        }
        upstream.messagesOut++;
        connection.out.message(buffer, offset, length);
        if (header.wrap(buffer, offset).templateId() == ConnectionCutDecoder.TEMPLATE_ID) {
            RejectReason reason = new ConnectionCutDecoder()
                    .wrap(buffer, offset + header.encodedLength(), header.blockLength(), header.version())
                    .reason();
            connection.goodbye(new Goodbye(
                    GoodbyeReason.CONNECTION_CUT, reason, "the exchange has dropped the connection: " + reason));
        }
    }

    @Override
    public void onNewLeader(int memberId) {
        untoldLeader = memberId;
    }

    @Override
    public void onLost(String detail) {
        LoggerFactory.getLogger(OrderRelay.class).info("lost connection {}: {}", link.connectionId(), detail);
        connection.goodbye(GoodbyeReason.UNAVAILABLE, "the connection to the exchange was lost");
    }

    @Override
    public void onEnded(String detail) {
        connection.goodbye(GoodbyeReason.UNAVAILABLE, "the leader rejected the connection without a reason");
    }

    @Override
    public void close() {
        ticket.close();
        proof.close();
        upstream.links -= link == null ? 0 : 1;
        CloseHelper.quietClose(link);
    }
}
