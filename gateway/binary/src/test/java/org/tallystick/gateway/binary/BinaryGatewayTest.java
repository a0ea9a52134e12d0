package org.tallystick.gateway.binary;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.codecs.gateway.GatewayService.ORDERS;
import static org.tallystick.codecs.gateway.GatewayService.OWN_VIEW;
import static org.tallystick.codecs.gateway.GatewayService.PUBLIC_FEED;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.bundle.internal.RowWriter;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.feed.EntryChangedDecoder;
import org.tallystick.codecs.feed.FeedPacketDecoder;
import org.tallystick.codecs.feed.ReaderRequestDecoder;
import org.tallystick.codecs.gateway.ConnectedDecoder;
import org.tallystick.codecs.gateway.HelloEncoder;
import org.tallystick.codecs.gateway.MessageHeaderEncoder;
import org.tallystick.codecs.gateway.ResponseEncoder;
import org.tallystick.codecs.gateway.SnapshotBeginDecoder;
import org.tallystick.codecs.internal.GatewayFrames;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.node.Durability;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.BinaryClient;
import org.tallystick.testing.Polling;
import org.tallystick.testing.Seeded;

/** What raw clients, good and bad, get from a gateway in front of a real exchange. After each case, others must still trade. */
@Tag("slow")
class BinaryGatewayTest {
    private static final AtomicInteger NAMES = new AtomicInteger();

    @TempDir
    static Path dir;

    private static EmbeddedExchange exchange;
    private static ServerCertificate certificate;
    private static ServerCertificate otherCertificate;
    private static SSLContext tls;
    private static BinaryGateway gateway;
    private static ClientKey alice;

    private final List<AutoCloseable> opened = new ArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        exchange = EmbeddedExchange.launch(EmbeddedConfig.defaults().durability(Durability.MEMORY));
        try (MarketSetup market = MarketSetup.on(admin())) {
            market.instrument("ABC").participant("ALICE");
        }
        alice = newKey();
        certificate = ServerCertificate.development(dir);
        otherCertificate = ServerCertificate.development(dir.resolve("other"));
        tls = BinaryClient.trusting(certificate.certificate());
        gateway = BinaryGateway.launch(BinaryConfig.of(exchange, TestPorts.next(), certificate, news -> {}));
    }

    @AfterEach
    void othersStillTrade() throws IOException {
        try {
            assertTrades(trader(gateway));
        } finally {
            Collections.reverse(opened);
            CloseHelper.closeAll(opened);
        }
    }

    @AfterAll
    static void stop() {
        CloseHelper.closeAll(gateway, exchange);
    }

    private static ExchangeEndpoint admin() {
        return exchange.withKey(exchange.developmentKey());
    }

    private static void operate(ToLongFunction<ExchangeSession> command) {
        try (BlockingClient<IllegalStateException> operator = new BlockingClient<>(
                admin().connect("OPERATOR", new ConnectionListener() {}),
                exchange.idleStrategy()::idle,
                Polling.TIMEOUT,
                IllegalStateException::new)) {
            ExchangeSession session = operator.attach(SessionConfig.of("OPERATOR", name()), new SessionListener() {});
            assertEquals(
                    RejectReason.NONE,
                    operator.request(() -> command.applyAsLong(session)).reason());
        }
    }

    private static String name() {
        return "n" + NAMES.incrementAndGet();
    }

    private static ClientKey newKey() {
        ClientKey key = ClientKey.generate();
        operate(session -> session.registerKey("ALICE", name(), key.publicKey(), Set.of(KeyRole.TRADE)));
        return key;
    }

    private <T extends AutoCloseable> T open(T resource) {
        opened.add(resource);
        return resource;
    }

    private BinaryGateway launch(ServerCertificate shown, int maxClients, Duration timeout) {
        return open(BinaryGateway.launch(new BinaryConfig(
                List.of(exchange),
                new InetSocketAddress("127.0.0.1", TestPorts.next()),
                shown,
                maxClients,
                timeout,
                news -> {})));
    }

    private BinaryClient connect(BinaryGateway to, SSLContext context) throws IOException {
        return open(new BinaryClient(to.address().getPort(), context));
    }

    private BinaryClient connect() throws IOException {
        return connect(gateway, tls);
    }

    private BinaryClient trader(BinaryGateway at) throws IOException {
        return connect(at, tls).logOn(ORDERS, alice).attach("ALICE", name());
    }

    private BinaryClient hello(ClientKey key, Consumer<HelloEncoder> change) throws IOException {
        return connect().send(BinaryClient.hello(ORDERS, key, change));
    }

    private static void assertTrades(BinaryClient trader) throws IOException {
        assertEquals(
                ExecType.NEW,
                trader.send(trader.bid(1, 1, TimeInForce.GTC))
                        .await(new ExecutionReportDecoder())
                        .execType());
    }

    /** Four more bytes in its block, and some behind its request. */
    private static byte[] longerHello(int version, int trailingLength) {
        byte[] usual = BinaryClient.hello(ORDERS, alice, hello -> hello.clientVersion(99));
        int blockEnd = usual.length - HelloEncoder.requestHeaderLength();
        UnsafeBuffer frame = new UnsafeBuffer(Arrays.copyOf(usual, usual.length + Integer.BYTES + trailingLength));
        frame.putInt(blockEnd, -1);
        GatewayFrames.putHeader(frame, 0, frame.capacity() - GatewayFrames.HEADER_LENGTH);
        new MessageHeaderEncoder()
                .wrap(frame, GatewayFrames.HEADER_LENGTH)
                .blockLength(HelloEncoder.BLOCK_LENGTH + Integer.BYTES)
                .version(version);
        return frame.byteArray();
    }

    @ParameterizedTest
    @CsvSource({"4, 0", "99, 2"})
    void shouldSkipWhatALaterVersionAddsToHello(int version, int trailingLength) throws IOException {
        BinaryClient client = connect().send(longerHello(version, trailingLength));
        client.respond(alice, null).await(new ConnectedDecoder());
        assertTrades(client.attach("ALICE", name()));
    }

    @Test
    void shouldApplyPlainRowsWithTheVersionOfGeneratedEncoders() throws IOException {
        BinaryClient trader = trader(gateway);
        byte[] frame = trader.bid(1, 1, TimeInForce.GTC);
        int begin = GatewayFrames.HEADER_LENGTH;
        RowWriter writer = new RowWriter();
        assertTrue(writer.add(new UnsafeBuffer(frame), begin, frame.length - begin));
        DirectBuffer rows = writer.asRows();
        UnsafeBuffer sent = new UnsafeBuffer(new byte[begin + rows.capacity()]);
        GatewayFrames.putHeader(sent, 0, rows.capacity());
        sent.putBytes(begin, rows, 0, rows.capacity());
        new MessageHeaderEncoder().wrap(sent, begin).version(Rules.NEWEST.schemaVersion());

        assertEquals(
                ExecType.NEW,
                trader.send(sent.byteArray())
                        .await(new ExecutionReportDecoder())
                        .execType());
    }

    @Test
    void shouldRejectALongerHelloOfAVersionThatHasNone() throws IOException {
        assertEquals("BAD_FRAME", connect().send(longerHello(3, 0)).goodbye());
    }

    @ParameterizedTest
    @CsvSource({
        "00000407eb50, FRAME_TOO_LONG",
        "ffffffffeb50, FRAME_TOO_LONG",
        "0000000deb50, BAD_FRAME",
        "0e000000eb51, BAD_FRAME",
        "0000000eeb500000010009000000, BAD_FRAME",
        "0000000eeb50ffff0100ca020000, BAD_FRAME",
        "0000000eeb5048000300ca020000, BAD_FRAME",
        "0000000eeb5000006300ca020000, UNEXPECTED_MESSAGE"
    })
    void shouldNameWhatIsWrongWithAFrame(String hex, String reason) throws IOException {
        assertEquals(reason, connect().send(HexFormat.of().parseHex(hex)).goodbye());
        assertEquals(
                reason,
                trader(gateway)
                        .send(Arrays.copyOf(HexFormat.of().parseHex(hex), 50_000))
                        .goodbye());
    }

    @Test
    void shouldRejectMessagesOutOfPlace() throws IOException {
        byte[] order = connect().bid(1, 1, TimeInForce.GTC);
        assertEquals("UNEXPECTED_MESSAGE", hello(alice, usual -> {}).send(order).goodbye());
        assertEquals(
                "UNEXPECTED_MESSAGE",
                connect().logOn(PUBLIC_FEED, null).send(order).goodbye());
        assertEquals(
                "UNEXPECTED_MESSAGE",
                trader(gateway)
                        .send(BinaryClient.hello(ORDERS, alice, usual -> {}))
                        .goodbye());
        assertEquals(
                "UNEXPECTED_MESSAGE",
                trader(gateway)
                        .send(BinaryClient.frame(new ResponseEncoder(), none -> {}))
                        .goodbye());
    }

    @Test
    void shouldSayThatAStreamEndedInsideAFrame() throws IOException {
        BinaryClient client = trader(gateway);
        client.send(Arrays.copyOf(client.bid(1, 1, TimeInForce.GTC), 30))
                .socket()
                .shutdownOutput();
        assertEquals("FRAME_CUT_OFF, retry", client.goodbye());
    }

    @Test
    void shouldSpeakOnlyTls13() throws IOException {
        assertEquals(
                "NOT_TLS",
                connect(gateway, null)
                        .send("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII))
                        .goodbye());
        SSLSocket old = (SSLSocket) connect().socket();
        old.setEnabledProtocols(new String[] {"TLSv1.2"});
        assertTrue(assertThrows(SSLException.class, old::startHandshake)
                .getMessage()
                .contains("protocol_version"));
    }

    @Test
    void shouldRejectAWrongHello() throws IOException {
        assertEquals(
                "LOGON_REJECTED KEY_REQUIRED",
                hello(null, to -> to.participant("OPERATOR")).goodbye());
        assertEquals(
                "LOGON_REJECTED UNKNOWN_KEY",
                hello(ClientKey.generate(), to -> {}).goodbye());
        assertEquals(
                "LOGON_REJECTED NOT_AUTHORIZED",
                hello(alice, to -> to.participant("OPERATOR")).goodbye());
        assertEquals(
                "LOGON_REJECTED RESERVED_NAME",
                hello(exchange.developmentKey(), to -> to.participant("tallystick-node-0"))
                        .goodbye());
        assertEquals(
                "LOGON_REJECTED BAD_TEXT",
                hello(alice, to -> to.participant("A\nB")).goodbye());
        assertEquals(
                "LOGON_REJECTED WRONG_SHARD", hello(alice, to -> to.shard(3)).goodbye());
        assertEquals(
                "LOGON_REJECTED UNSUPPORTED_VERSION",
                hello(alice, to -> to.clientVersion(3)).goodbye());
        assertEquals(
                "LOGON_REJECTED BAD_VALUE",
                hello(alice, to -> to.service(OWN_VIEW)).goodbye());
        byte[] unknownKind = BinaryClient.hello(OWN_VIEW, alice, to -> {});
        Arrays.fill(unknownKind, unknownKind.length - ReaderRequestDecoder.BLOCK_LENGTH, unknownKind.length, (byte) 0);
        assertEquals("LOGON_REJECTED BAD_VALUE", connect().send(unknownKind).goodbye());
        assertEquals(
                "UNAVAILABLE HISTORY_LOST, retry",
                connect().send(BinaryClient.hello(OWN_VIEW, alice, to -> {})).goodbye());
    }

    @Test
    void shouldRejectAProofOfAnotherKeyOrForAnotherCertificate() throws IOException {
        assertEquals(
                "LOGON_REJECTED BAD_SIGNATURE",
                hello(alice, to -> {}).respond(ClientKey.generate(), null).goodbye());
        assertEquals(
                "WRONG_CERTIFICATE",
                hello(alice, to -> {})
                        .respond(alice, otherCertificate.certificate())
                        .goodbye());
    }

    @Test
    void shouldEndTheConnectionsOfARevokedKey() throws IOException {
        ClientKey key = newKey();
        BinaryClient client = connect().logOn(ORDERS, key).attach("ALICE", name());
        operate(session -> session.revokeKey(key.publicKey()));
        assertEquals("CONNECTION_CUT KEY_REVOKED, retry", client.goodbye());
        assertEquals("LOGON_REJECTED KEY_REVOKED", hello(key, to -> {}).goodbye());
    }

    @Test
    void shouldEndAFloodOfHeartbeats() throws IOException {
        byte[] flood = HexFormat.of().parseHex("0000000eeb5000000600ca020000".repeat(8_000));
        assertEquals(
                "FLOOD, retry", connect().logOn(PUBLIC_FEED, null).send(flood).goodbye());
    }

    @Test
    void shouldEndConnectionsThatMakeNoProgressWhileOthersTrade() throws Exception {
        BinaryGateway impatient = launch(certificate, 10, Duration.ofSeconds(5));
        BinaryClient mute = connect(impatient, null);
        BinaryClient anonymous = connect(impatient, tls);
        anonymous.heartbeat();
        BinaryClient unproved = connect(impatient, tls).send(BinaryClient.hello(ORDERS, alice, to -> {}));
        BinaryClient silent = trader(impatient);
        BinaryClient cutOff = trader(impatient).send(new byte[3]);
        BinaryClient deaf = trader(impatient);
        BinaryClient good = trader(impatient);
        for (int i = 0; i < 4_000; i++) {
            deaf.send(deaf.bid(1, 1, TimeInForce.IOC));
        }

        Polling.await(
                () -> impatient.metrics().contains("slow_consumer\"} 1"),
                () -> assertDoesNotThrow(() -> {
                    deaf.heartbeat();
                    assertTrades(good);
                    Polling.pause();
                }));

        assertEquals("SLOW_CONSUMER, retry", deaf.goodbye());
        assertEquals("LOGON_TIMEOUT, retry", mute.goodbye());
        assertEquals("LOGON_TIMEOUT, retry", anonymous.goodbye());
        assertEquals("LOGON_TIMEOUT, retry", unproved.goodbye());
        assertEquals("HEARTBEAT_TIMEOUT, retry", silent.goodbye());
        assertEquals("FRAME_CUT_OFF, retry", cutOff.goodbye());
    }

    @Test
    void shouldLetAClientInDuringAFloodOfSilentConnections() throws IOException {
        BinaryClient first = connect(gateway, null);
        for (int i = 0; i < Connections.MAX_PENDING + 50; i++) {
            open(new Socket("127.0.0.1", gateway.address().getPort()));
        }
        assertEquals("NO_ROOM, retry", first.goodbye());
    }

    @Test
    void shouldLimitEachServiceByItselfAndSayGoodbyeWhenItStops() throws IOException {
        BinaryGateway small = launch(null, 1, BinaryConfig.TIMEOUT);
        BinaryClient reader = connect(small, null).logOn(PUBLIC_FEED, null);
        BinaryClient trader = connect(small, null).logOn(ORDERS, alice).attach("ALICE", name());
        connect(small, null).logOn(PUBLIC_FEED, null);

        assertEquals("NO_ROOM, retry", reader.goodbye());
        assertEquals(
                "NO_ROOM, retry",
                connect(small, null)
                        .send(BinaryClient.hello(ORDERS, alice, to -> {}))
                        .respond(alice, null)
                        .goodbye());
        assertTrades(trader);
        small.close();
        assertEquals("SHUTDOWN, retry", trader.goodbye());
    }

    @Test
    void shouldPublishAnOrderThatCameJustBeforeTheCloseAndThenItsCancellation() throws IOException {
        BinaryClient reader = connect().logOn(PUBLIC_FEED, null);
        reader.await(new SnapshotBeginDecoder());
        BinaryClient trader = trader(gateway);
        trader.send(trader.bid(1, 777, TimeInForce.GTC)).socket().shutdownOutput();

        List<Long> quantities = new ArrayList<>();
        EntryChangedDecoder entry = new EntryChangedDecoder();
        while (quantities.size() < 2) {
            FeedPacketDecoder packet = reader.await(new FeedPacketDecoder());
            DirectBuffer items = packet.buffer();
            for (int at = packet.limit(); at < items.capacity(); at += 2 + items.getChar(at)) {
                if (BinaryClient.decodes(entry, new UnsafeBuffer(items, at + 2, items.getChar(at)))
                        && entry.price() == 777) {
                    quantities.add(entry.quantity());
                }
            }
        }
        assertEquals(List.of(1L, 0L), quantities);
    }

    @Test
    void shouldShowARenewedCertificateOnlyToNewConnectionsAndIgnoreABrokenOne() throws Exception {
        Path file = Files.copy(dir.resolve("development-tls.p12"), dir.resolve("renewed.p12"));
        ServerCertificate renewed = new ServerCertificate(file, "development");
        BinaryGateway renewing = launch(renewed, 10, BinaryConfig.TIMEOUT);
        Files.writeString(file, "half");
        assertThrows(IOException.class, renewed::reload);
        BinaryClient early = connect(renewing, tls);
        early.heartbeat();

        Files.copy(dir.resolve("other/development-tls.p12"), file, StandardCopyOption.REPLACE_EXISTING);
        assertTrue(renewed.reload());

        assertTrades(early.logOn(ORDERS, alice).attach("ALICE", name()));
        assertTrades(connect(renewing, BinaryClient.trusting(otherCertificate.certificate()))
                .logOn(ORDERS, alice)
                .attach("ALICE", name()));
    }

    @Test
    void shouldAnswerAnyDamagedHelloWithAGoodbye() {
        BinaryGateway plain = launch(null, 10, BinaryConfig.TIMEOUT);
        Seeded.run(100, random -> {
            byte[] hello = BinaryClient.hello(random.nextBoolean() ? OWN_VIEW : PUBLIC_FEED, alice, to -> {});
            for (int i = random.nextInt(3); i >= 0; i--) {
                hello[random.nextInt(random.nextBoolean() ? 22 : hello.length)] = (byte) random.nextInt();
            }
            String goodbye = assertDoesNotThrow(
                    () -> connect(plain, null).send(Arrays.copyOf(hello, 1_100)).goodbye());
            assertTrue(
                    goodbye.matches(
                            "BAD_FRAME|FRAME_TOO_LONG|UNEXPECTED_MESSAGE|LOGON_REJECTED \\w+|(UNAVAILABLE( HISTORY_LOST)?|FINISHED), retry"),
                    goodbye);
        });
    }
}
