package org.tallystick.perf.echo;

import io.aeron.Aeron;
import io.aeron.RethrowingErrorHandler;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.cluster.codecs.EventCode;
import io.aeron.exceptions.TimeoutException;
import io.aeron.logbuffer.Header;
import io.aeron.security.CredentialsSupplier;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NoOpLock;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.base.WakingIdle;
import org.tallystick.codecs.internal.StatedSchema;
import org.tallystick.perf.rig.Access;
import org.tallystick.perf.rig.Peer;
import org.tallystick.perf.rig.PeerLostException;
import org.tallystick.perf.rig.WallClock;

/** A client of the echo: Aeron's cluster client, polled and kept alive as often as the client of the exchange. */
public final class EchoClient implements Peer, EgressListener {
    private static final int POLL_ROUNDS = 16;
    private static final byte[] PRINCIPAL = "BENCH".getBytes(StandardCharsets.US_ASCII);

    private final EchoSizes sizes;
    private final UnsafeBuffer message;
    private final WallClock clock = WallClock.now();
    private final Aeron aeron;
    private final AeronCluster cluster;
    private Answers answers;

    /** Messages that wait to leave in one. */
    private int collected;

    private boolean isRecorded = true;
    private String closedDetail = "";
    private long keepAliveNs = System.nanoTime();
    private long housekeepingNs = keepAliveNs;

    /** Connects; throws a {@link TimeoutException} where nobody answers in time. */
    public EchoClient(Access access, EchoSizes sizes, Duration timeout) {
        this.sizes = sizes;
        message = new UnsafeBuffer(
                ByteBuffer.allocateDirect(sizes.messageBytesOf(sizes.bundles().count())));
        aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(access.aeronFolder())
                .clientName("echo-client")
                .useConductorAgentInvoker(true)
                .clientLock(NoOpLock.INSTANCE)
                .awaitingIdleStrategy(access.idle())
                .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE));
        try {
            cluster = connect(access, timeout);
        } catch (Throwable e) {
            aeron.close();
            throw e;
        }
    }

    private AeronCluster connect(Access access, Duration timeout) {
        return AeronCluster.connect(new AeronCluster.Context()
                .aeron(aeron)
                .ownsAeronClient(false)
                .ingressChannel(access.ingressChannel())
                .ingressEndpoints(access.ingressEndpoints())
                .egressChannel(StatedSchema.addTo(access.egressChannel()))
                .egressStreamId(access.egressStreamId())
                .egressListener(this)
                .idleStrategy(access.idle())
                .messageTimeoutNs(timeout.toNanos())
                .newLeaderTimeoutNs(TimeUnit.SECONDS.toNanos(5))
                .credentialsSupplier(new Principal())
                .clientName("echo-client"));
    }

    /** Says whether an echo that has a stream records on it for the next messages. It does at first. */
    public void recorded(boolean isWanted) {
        isRecorded = isWanted;
    }

    @Override
    public void begin(Answers next, long count) {
        answers = next;
    }

    @Override
    public boolean send(long number, long dueNs) {
        if (collected == 0) {
            message.putLong(EchoSizes.NUMBER_OFFSET, number);
            message.putLong(EchoSizes.DUE_OFFSET, clock.epochNs(dueNs));
        }
        collected++;
        if (collected < sizes.bundles().count() || flush()) {
            return true;
        }
        collected--;
        return false;
    }

    /** Returns whether the collected messages have left. */
    private boolean flush() {
        message.putInt(EchoSizes.COUNT_OFFSET, collected);
        message.putInt(EchoSizes.ANSWER_BYTES_OFFSET, sizes.answerBytesOf(collected));
        message.putInt(EchoSizes.RECORD_BYTES_OFFSET, isRecorded ? sizes.recordBytesOf(collected) : 0);
        boolean isSent = cluster.offer(message, 0, sizes.messageBytesOf(collected)) > 0;
        WakingIdle.wakeDriver(cluster.context().idleStrategy());
        collected = isSent ? 0 : collected;
        return isSent;
    }

    @Override
    public int poll() {
        if (collected > 0) {
            flush();
        }
        long nowNs = System.nanoTime();
        if (nowNs - housekeepingNs >= 0) {
            housekeepingNs = nowNs + TimeUnit.MILLISECONDS.toNanos(1);
            aeron.conductorAgentInvoker().invoke();
        }
        if (nowNs - keepAliveNs >= 0) {
            keepAliveNs = nowNs + TimeUnit.SECONDS.toNanos(1);
            cluster.sendKeepAlive();
        }
        int work = 0;
        for (int i = 0; i < POLL_ROUNDS; i++) {
            int fragments = cluster.pollEgress();
            work += fragments;
            if (fragments == 0) {
                break;
            }
        }
        if (cluster.isClosed()) {
            throw new PeerLostException("the echo's connection has ended" + closedDetail);
        }
        return work;
    }

    @Override
    public void onMessage(
            long clusterSessionId, long timestamp, DirectBuffer buffer, int offset, int length, Header header) {
        long first = buffer.getLong(offset + EchoSizes.NUMBER_OFFSET);
        int count = buffer.getInt(offset + EchoSizes.COUNT_OFFSET);
        for (int i = 0; i < count; i++) {
            answers.onAnswer(first + i, timestamp);
        }
    }

    @Override
    public void onSessionEvent(
            long correlationId,
            long clusterSessionId,
            long leadershipTermId,
            int leaderMemberId,
            EventCode code,
            String detail) {
        if (code != EventCode.OK && code != EventCode.REDIRECT) {
            closedDetail = ": " + code + " " + detail;
        }
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(cluster, aeron);
    }

    /** A name, which is not proven. */
    private static final class Principal implements CredentialsSupplier {
        @Override
        public byte[] encodedCredentials() {
            return PRINCIPAL;
        }

        @Override
        public byte[] onChallenge(byte[] encodedChallenge) {
            return PRINCIPAL;
        }
    }
}
