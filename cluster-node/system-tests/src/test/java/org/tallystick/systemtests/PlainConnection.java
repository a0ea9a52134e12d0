package org.tallystick.systemtests;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.AdminRequestEncoder;
import io.aeron.cluster.codecs.AdminRequestType;
import io.aeron.cluster.codecs.ChallengeResponseEncoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionCloseRequestEncoder;
import io.aeron.cluster.codecs.SessionConnectRequestEncoder;
import io.aeron.cluster.codecs.SessionKeepAliveEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.aeron.security.CredentialsSupplier;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.internal.StatedSchema;
import org.tallystick.node.Member;
import org.tallystick.testing.Polling;

/** A connection with Aeron's own client, which can also write any connection id and term into its messages. */
final class PlainConnection implements AutoCloseable {
    private static final long KEEP_ALIVE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final UnsafeBuffer out = new UnsafeBuffer(new byte[1 << 14]);
    private final AeronCluster cluster;
    private long keptAliveNs = System.nanoTime();
    private int answers;

    /** Without members it connects over shared memory. */
    PlainConnection(String aeronFolder, List<Member> members, CredentialsSupplier credentials) {
        cluster = AeronCluster.connect(new AeronCluster.Context()
                .aeronDirectoryName(aeronFolder)
                .ingressChannel(members.isEmpty() ? "aeron:ipc" : "aeron:udp")
                .ingressEndpoints(members.isEmpty() ? null : Member.ingressEndpoints(members))
                .egressChannel(StatedSchema.addTo(members.isEmpty() ? "aeron:ipc" : "aeron:udp?endpoint=localhost:0"))
                .credentialsSupplier(credentials)
                .idleStrategy(new SleepingMillisIdleStrategy(1))
                .messageTimeoutNs(Polling.TIMEOUT.toNanos())
                .newLeaderTimeoutNs(Polling.TIMEOUT.toNanos())
                .egressListener((id, time, buffer, offset, length, frame) -> answers++));
    }

    long id() {
        return cluster.clusterSessionId();
    }

    /** What it states as the term: after an election, its ticket. */
    long term() {
        return cluster.leadershipTermId();
    }

    int leader() {
        return cluster.leaderMemberId();
    }

    void poll() {
        cluster.pollEgress();
        if (System.nanoTime() - keptAliveNs > KEEP_ALIVE_NS) {
            keptAliveNs = System.nanoTime();
            cluster.sendKeepAlive();
        }
    }

    /** Sends nonsense in its own name and waits for the refusal. The leader has then read all that it sent before. */
    void roundTrip() {
        int before = answers;
        send(term(), id(), new byte[1]);
        Polling.await("connection " + id() + " is answered", () -> {
            poll();
            return answers > before;
        });
    }

    void send(long term, long connectionId, byte[] message) {
        new SessionMessageHeaderEncoder()
                .wrapAndApplyHeader(out, 0, header)
                .leadershipTermId(term)
                .clusterSessionId(connectionId);
        out.putBytes(AeronCluster.SESSION_HEADER_LENGTH, message);
        offer(SessionMessageHeaderEncoder.BLOCK_LENGTH + message.length);
    }

    void sendClose(long term, long connectionId) {
        offer(new SessionCloseRequestEncoder()
                .wrapAndApplyHeader(out, 0, header)
                .leadershipTermId(term)
                .clusterSessionId(connectionId)
                .encodedLength());
    }

    void sendKeepAlive(long term, long connectionId) {
        offer(new SessionKeepAliveEncoder()
                .wrapAndApplyHeader(out, 0, header)
                .leadershipTermId(term)
                .clusterSessionId(connectionId)
                .encodedLength());
    }

    void sendSnapshotRequest(long term, long connectionId) {
        offer(new AdminRequestEncoder()
                .wrapAndApplyHeader(out, 0, header)
                .leadershipTermId(term)
                .clusterSessionId(connectionId)
                .correlationId(1)
                .requestType(AdminRequestType.SNAPSHOT)
                .putPayload(new byte[0], 0, 0)
                .encodedLength());
    }

    void sendChallengeResponse(long connectionId) {
        offer(new ChallengeResponseEncoder()
                .wrapAndApplyHeader(out, 0, header)
                .correlationId(1)
                .clusterSessionId(connectionId)
                .putEncodedCredentials(new byte[1], 0, 1)
                .encodedLength());
    }

    /** Asks for a connection with credentials that state a length, and have none. */
    void sendConnectWithCredentialsOf(int statedLength) {
        int length = new SessionConnectRequestEncoder()
                .wrapAndApplyHeader(out, 0, header)
                .responseChannel("aeron:ipc")
                .putEncodedCredentials(new byte[0], 0, 0)
                .encodedLength();
        out.putInt(MessageHeaderEncoder.ENCODED_LENGTH + length - Integer.BYTES, statedLength);
        offer(length);
    }

    /** Sends the last message again, cut to each shorter length. */
    void sendCutShort(int length) {
        for (int shorter = 0; shorter < length; shorter++) {
            offer(shorter - MessageHeaderEncoder.ENCODED_LENGTH);
        }
    }

    private void offer(int bodyLength) {
        int length = MessageHeaderEncoder.ENCODED_LENGTH + bodyLength;
        Polling.await("a message is taken", () -> cluster.ingressPublication().offer(out, 0, length) > 0);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
