package org.tallystick.client.transport;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.Reconnection;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeFullException;
import org.tallystick.client.access.GatewayEndpoint;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.codecs.entry.NegotiateEncoder;
import org.tallystick.codecs.feed.ReaderFrame;
import org.tallystick.codecs.gateway.ChallengeEncoder;
import org.tallystick.codecs.gateway.ConnectedEncoder;
import org.tallystick.codecs.gateway.GatewayService;
import org.tallystick.codecs.gateway.GoodbyeEncoder;
import org.tallystick.codecs.gateway.GoodbyeReason;
import org.tallystick.codecs.gateway.HeartbeatEncoder;
import org.tallystick.codecs.gateway.HelloDecoder;
import org.tallystick.codecs.gateway.MessageHeaderDecoder;
import org.tallystick.codecs.gateway.MessageHeaderEncoder;
import org.tallystick.codecs.gateway.NewLeaderEncoder;
import org.tallystick.codecs.gateway.ViewDataEncoder;
import org.tallystick.codecs.internal.GatewayFrames;
import org.tallystick.codecs.keys.Handshake;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.testing.Polling;

/** The client against two scripted gateways without TLS. The link's clock moves only when a test says so. */
class TcpLinkTest implements ClusterLink.Listener {
    private final List<ServerSocketChannel> gateways = new ArrayList<>();
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final List<String> heard = new ArrayList<>();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private GatewayEndpoint endpoint;
    private TcpLink link;
    private Runnable client;
    private long nowNs;

    @BeforeEach
    void listen() throws IOException {
        StringJoiner url = new StringJoiner(",", "tcp://", "");
        for (int i = 0; i < 2; i++) {
            gateways.add(ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0)));
            gateways.get(i).configureBlocking(false);
            url.add("127.0.0.1:" + gateways.get(i).socket().getLocalPort());
        }
        endpoint = GatewayEndpoint.at(url.toString()).withKey(ClientKey.generate());
        useLink(Reconnection.DEFAULT);
    }

    private void useLink(Reconnection policy) {
        link = new TcpLink(endpoint.connectionConfig("ALICE").reconnection(policy), this);
        nowNs = System.nanoTime();
        client = () -> link.poll(nowNs);
    }

    @AfterEach
    void closeAll() {
        CloseHelper.closeAll(opened);
        CloseHelper.closeAll(gateways);
        link.close();
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            nowNs += GatewayFrames.HEARTBEAT_NS;
            client.run();
        }
    }

    /** A gateway's end of a connection, after the Hello. */
    private final class Peer {
        private final Socket socket;
        private final DataInputStream in;
        private final HelloDecoder hello;

        Peer(int gateway) throws IOException {
            socket = Polling.until(
                            () -> {
                                client.run();
                                return assertDoesNotThrow(gateways.get(gateway)::accept);
                            },
                            Objects::nonNull)
                    .socket();
            opened.add(socket);
            socket.setTcpNoDelay(true);
            in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            hello = new HelloDecoder().wrapAndApplyHeader(await(), 0, new MessageHeaderDecoder());
        }

        UnsafeBuffer await() throws IOException {
            Polling.await(() -> assertDoesNotThrow(in::available) > 0, client);
            return read();
        }

        UnsafeBuffer read() throws IOException {
            int length = in.readInt();
            assertEquals(GatewayFrames.ENCODING, in.readShort());
            return new UnsafeBuffer(in.readNBytes(length - GatewayFrames.HEADER_LENGTH));
        }

        void send(MessageEncoderFlyweight message) throws IOException {
            int length = GatewayFrames.HEADER_LENGTH + message.limit();
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(length)
                            .putInt(length)
                            .putShort(GatewayFrames.ENCODING)
                            .put(buffer.byteArray(), 0, message.limit())
                            .array());
        }

        Peer challenge(boolean isOfReader, String name) throws IOException {
            byte[] content = new Handshake.Challenge(
                            RejectReason.NONE, isOfReader, 7, new byte[Handshake.NONCE_LENGTH], name)
                    .encode();
            send(new ChallengeEncoder().wrapAndApplyHeader(buffer, 0, header).putContent(content, 0, content.length));
            return this;
        }

        Peer admit() throws IOException {
            boolean isReader = hello.service() == GatewayService.OWN_VIEW;
            challenge(isReader, hello.participant()).await();
            send(new ConnectedEncoder()
                    .wrapAndApplyHeader(buffer, 0, header)
                    .connectionId(1)
                    .feedCount((short) 2));
            Polling.await(() -> isReader || link.isConnected(), client);
            return this;
        }

        void goodbye(GoodbyeReason reason, RejectReason rejection) throws IOException {
            send(new GoodbyeEncoder()
                    .wrapAndApplyHeader(buffer, 0, header)
                    .reason(reason)
                    .rejectReason(rejection)
                    .retry((short) (rejection == RejectReason.NONE ? 1 : 0))
                    .putText(new byte[] {'n', 'o', 27}, 0, 3));
        }
    }

    @Test
    void shouldLeaveAFrozenGatewayAtOnceButNotAfterItsOwnPause() throws IOException {
        Peer frozen = new Peer(0).admit();
        nowNs += TimeUnit.SECONDS.toNanos(8);
        pass(5);
        assertTrue(link.isConnected());
        assertEquals(
                HeartbeatEncoder.TEMPLATE_ID,
                new MessageHeaderDecoder().wrap(frozen.read(), 0).templateId());

        pass(1);

        assertTrue(link.lastFailure().getMessage().endsWith("it is silent"));
        assertEquals(ExchangeSession.NOT_CONNECTED, link.offer(buffer, 0, 8));
        // The next logon's limit counts from the real time.
        nowNs = System.nanoTime();
        new Peer(1)
                .admit()
                .send(new NewLeaderEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .memberId(2));
        Polling.await(() -> heard.size() == 4, client);
        assertEquals(List.of("connected", "lost", "connected", "leader 2"), heard);
    }

    @Test
    void shouldPushBackAndDeliverAllThatItTookBeforeItCloses() throws IOException {
        Peer slow = new Peer(0).admit();
        slow.send(new HeartbeatEncoder().wrapAndApplyHeader(buffer, 0, header));
        UnsafeBuffer order = new UnsafeBuffer(new byte[1000]);
        int taken = 0;
        while (link.offer(order, 0, 1000) > 0) {
            taken++;
            order.putInt(0, taken);
        }
        link.beginClose();
        assertTrue(link.offer(order, 0, 1000) > 0);

        CompletableFuture<Void> closed = CompletableFuture.runAsync(link::close);

        for (int i = 0; i <= taken; i++) {
            assertEquals(i, slow.read().getInt(0));
        }
        assertEquals(
                GoodbyeEncoder.TEMPLATE_ID,
                new MessageHeaderDecoder().wrap(slow.read(), 0).templateId());
        slow.socket.close();
        closed.join();
    }

    @Test
    void shouldAllocateNothingForAMessage() throws IOException {
        Peer peer = new Peer(0).admit();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 50; i++) {
            peer.send(new NegotiateEncoder()
                    .wrapAndApplyHeader(buffer, 0, new org.tallystick.codecs.entry.MessageHeaderEncoder()));
            long before = threads.getCurrentThreadAllocatedBytes();
            link.offer(buffer, 0, 64);
            while (link.poll(nowNs) == 0) {
                Thread.onSpinWait();
            }
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        assertEquals(0, least);
    }

    @Test
    void shouldSignNoChallengeForSomethingElse() throws IOException {
        List<Peer> liars = List.of(new Peer(0).challenge(true, "ALICE"), new Peer(1).challenge(false, "BOB"));
        Polling.await(() -> heard.contains("ended"), client);
        for (Peer liar : liars) {
            assertEquals(-1, liar.in.read());
        }
    }

    @Test
    void shouldBeFullOnlyWhenEveryGatewayHasFailedAndThenTryAgain() throws IOException {
        new Peer(0).goodbye(GoodbyeReason.NO_ROOM, RejectReason.NONE);
        Peer second = new Peer(1);
        assertInstanceOf(UncheckedIOException.class, link.lastFailure());
        second.goodbye(GoodbyeReason.SHUTDOWN, RejectReason.NONE);
        Polling.await(() -> link.lastFailure() instanceof ExchangeFullException, client);
        assertTrue(link.lastFailure().getMessage().endsWith(": no?"));
        pass(1);
        new Peer(0).admit();
    }

    @Test
    void shouldOutlastOneGatewayThatDoesNotKnowTheKey() throws IOException {
        new Peer(0).admit().socket.close();
        new Peer(1).goodbye(GoodbyeReason.LOGON_REJECTED, RejectReason.UNKNOWN_KEY);
        Polling.await(() -> link.lastFailure().getMessage().contains("UNKNOWN_KEY"), client);
        pass(1);
        new Peer(0).admit();
        assertEquals(List.of("connected", "lost", "connected"), heard);
    }

    @Test
    void shouldGiveUpAsItsPolicySays() throws IOException {
        useLink(new Reconnection(
                Duration.ofMillis(1), Duration.ofMillis(1), Duration.ofSeconds(3), Duration.ofSeconds(2)));
        new Peer(0).admit().socket.close();
        Polling.await(() -> heard.contains("lost"), client);
        pass(1);
        assertFalse(heard.contains("ended"));
        pass(1);
        assertEquals(ExchangeSession.CLOSED, link.offer(buffer, 0, 8));
    }

    @Test
    void shouldAskEveryFeedProcessBeforeItsHistoryIsGone() throws IOException {
        try (MarketFeed feed = new MarketFeed().connect(endpoint.eventStreamConfig())) {
            client = feed::poll;
            byte[] gone = ReaderLink.frame(ReaderFrame.GONE, new byte[] {9, 0, 0, 0, 0, 0, 0, 0})
                    .array();
            for (int i = 0; i < 4; i++) {
                Peer peer = new Peer(i % 2).admit();
                assertEquals(i / 2, peer.hello.feedIndex());
                peer.send(new ViewDataEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .putContent(gone, 0, 3));
                peer.send(new ViewDataEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .putContent(gone, 3, gone.length - 3));
                peer.goodbye(GoodbyeReason.FINISHED, RejectReason.NONE);
            }
            assertThrows(EventsPurgedException.class, () -> feed.awaitCaughtUp(Polling.TIMEOUT));
        }
    }

    @Override
    public void onConnected(long connectionId) {
        heard.add("connected");
    }

    @Override
    public void onLost(String detail) {
        heard.add("lost");
    }

    @Override
    public void onEnded(String detail) {
        heard.add("ended");
    }

    @Override
    public void onNewLeader(int memberId) {
        heard.add("leader " + memberId);
    }

    @Override
    public void onMessage(DirectBuffer message, int offset, int length) {
        link.offer(message, offset, length);
    }
}
