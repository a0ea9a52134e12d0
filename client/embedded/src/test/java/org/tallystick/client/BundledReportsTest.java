package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.client.transport.AeronClusterLink;
import org.tallystick.client.transport.ClusterLink;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.bundle.BundleReader;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.node.Durability;
import org.tallystick.testing.Polling;

/** The reports that a real node sends, as they arrive. The sessions here ask for nothing again, so none is repaired. */
@Timeout(120)
final class BundledReportsTest {
    private static final String OPERATOR = "operator";
    private static final Duration NEVER = Duration.ofHours(1);
    private static final int WINDOW = 4096;

    private final List<Desk> desks = new ArrayList<>();
    private EmbeddedExchange exchange;
    private IdleStrategy idle;
    private long lastId;

    private Desk open(long ringBytes, int rulesVersion) {
        exchange = EmbeddedExchange.launch(
                EmbeddedConfig.defaults().durability(Durability.MEMORY).threading(EmbeddedConfig.Threading.CALLER));
        idle = exchange.idleStrategy();
        Desk first = new Desk();
        first.await(() -> first.connection.sendGenesis(new GenesisParameters(
                        1,
                        0,
                        rulesVersion,
                        ClockMode.LOG,
                        Long.MIN_VALUE,
                        OPERATOR,
                        100_000,
                        1_000,
                        1_000,
                        1_000,
                        ringBytes,
                        1 << 24,
                        10,
                        10,
                        10,
                        10,
                        100))
                > 0);
        first.await(() -> first.connection.genesisAnswer() != null);
        ExchangeSession session = first.attach();
        session.defineAccount(1, 1, "");
        session.defineInstrument(1, "ABC", "", InstrumentKind.SPOT, 2, 1, 0, 1, 1, 1_000_000);
        session.tradingPhase(1, TradingPhase.CONTINUOUS);
        first.await(() -> session.unacknowledged() == 0);
        return first;
    }

    @AfterEach
    void close() {
        desks.forEach(desk -> desk.connection.close());
        CloseHelper.close(exchange);
    }

    private void order(ExchangeSession session, Side side, long price, long quantity) {
        lastId++;
        Polling.await(
                () -> session.newOrder(1, lastId, 1, side, OrdType.LIMIT, TimeInForce.GTC, price, quantity, 0) > 0,
                exchange::poll);
    }

    @Test
    void shouldKeepTheReportsOfASlowClientAndDelayNoOther() {
        Desk fast = open(1 << 20, 3);
        ExchangeSession maker = fast.attach();
        order(maker, Side.SELL, 200, 1);
        fast.awaitReports(maker, 1);
        Desk slow = new Desk();
        List<ExchangeSession> both = List.of(slow.attach(), slow.attach());

        slow.connection.beginBundle();
        // Packed, their reports are still several times what the channel holds.
        for (int i = 0; i < 6_000; i++) {
            order(both.get(i % 2), Side.BUY, 1 + i % 100, 1 + i);
        }
        order(both.get(0), Side.BUY, 200, 1);
        slow.connection.endBundle();

        fast.awaitReports(maker, 2);
        slow.awaitReports(both.get(0), 3_002);
        slow.awaitReports(both.get(1), 3_000);
        assertTrue(slow.bundles > 0);
    }

    @Test
    void shouldSendTheReportsOfRowsBeforeTheirSessionEnds() {
        Desk desk = open(1 << 20, 4);
        ExchangeSession session = desk.attach();
        desk.connection.beginBundle();
        for (int i = 0; i < 100; i++) {
            order(session, Side.BUY, 1 + i, 1);
        }

        session.terminate();

        desk.await(() ->
                desk.reportSeqs.getOrDefault(session.sessionId(), List.of()).size() >= 100);
        assertEquals(LongStream.rangeClosed(1, 100).boxed().toList(), desk.reportSeqs.get(session.sessionId()));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void shouldLoseNothingOfASmallRingThatAFullBundleHits(int rulesVersion) {
        Desk makers = open(4096, rulesVersion);
        ExchangeSession maker = makers.attach();
        order(maker, Side.SELL, 100, 1_000);
        makers.awaitReports(maker, 1);
        Desk takers = new Desk();
        ExchangeSession taker = takers.attach();

        hit(takers, taker);
        makers.awaitReports(maker, 65);
        takers.awaitReports(taker, 128);
        assertEquals(0, makers.bundles, "it has sent none");
        assertTrue(takers.bundles > 0);

        makers.connection.beginBundle();
        order(maker, Side.SELL, 101, 1);
        order(maker, Side.SELL, 102, 1);
        makers.awaitReports(maker, 67);
        hit(takers, taker);
        makers.awaitReports(maker, 131);
        takers.awaitReports(taker, 256);
        assertTrue(makers.bundles > 1);
    }

    private void hit(Desk desk, ExchangeSession taker) {
        desk.connection.beginBundle();
        for (int i = 0; i < MessageLimits.MAX_BUNDLE_COUNT; i++) {
            order(taker, Side.BUY, 100, 1);
        }
        desk.connection.endBundle();
    }

    /** A connection with a small channel, which notes the execution reports before the library sorts out repetitions. */
    private final class Desk implements ClusterLink.Listener {
        private final ExchangeConnection connection;
        private final BundleReader bundle = new BundleReader();
        private final Map<Integer, List<Long>> reportSeqs = new HashMap<>();
        private ClusterLink.Listener library;
        private int bundles;
        private int sessions;

        Desk() {
            ConnectionConfig config = exchange.connectionConfig(OPERATOR).responsesTo("aeron:ipc?term-length=64k");
            connection = new ExchangeConnection(
                    events -> {
                        library = events;
                        return new AeronClusterLink(config, this);
                    },
                    Polling.TIMEOUT,
                    idle,
                    SystemNanoClock.INSTANCE,
                    new ConnectionListener() {});
            desks.add(this);
            await(connection::isConnected);
        }

        ExchangeSession attach() {
            sessions++;
            SessionConfig config = SessionConfig.of(OPERATOR, "desk-" + desks.indexOf(this) + "-" + sessions)
                    .maxUnacknowledged(WINDOW)
                    .retryAfter(NEVER)
                    .idleInterval(NEVER);
            ExchangeSession session = connection.openSession(config, new SessionListener() {});
            await(session::isEstablished);
            return session;
        }

        void await(BooleanSupplier condition) {
            Polling.await(condition, () -> idle.idle(connection.poll()));
        }

        void awaitReports(ExchangeSession session, int count) {
            await(() -> session.nextReportSeq() > count);
            assertEquals(LongStream.rangeClosed(1, count).boxed().toList(), reportSeqs.get(session.sessionId()));
        }

        @Override
        public void onMessage(DirectBuffer buffer, int offset, int length) {
            if (bundle.read(buffer, offset, length)) {
                bundles++;
                for (int i = 0; i < bundle.count(); i++) {
                    note(bundle.buffer(), bundle.offset(i));
                }
            } else {
                note(buffer, offset);
            }
            library.onMessage(buffer, offset, length);
        }

        private void note(DirectBuffer buffer, int offset) {
            MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
            if (header.templateId() == ExecutionReportDecoder.TEMPLATE_ID) {
                ReportHeaderDecoder report = new ExecutionReportDecoder()
                        .wrapAndApplyHeader(buffer, offset, header)
                        .header();
                reportSeqs
                        .computeIfAbsent(report.sessionId(), id -> new ArrayList<>())
                        .add(report.reportSeq());
            }
        }

        @Override
        public void onConnected(long connectionId) {
            library.onConnected(connectionId);
        }

        @Override
        public void onLost(String detail) {
            throw new AssertionError(detail);
        }

        @Override
        public void onEnded(String detail) {
            throw new AssertionError(detail);
        }

        @Override
        public void onNewLeader(int memberId) {
            library.onNewLeader(memberId);
        }
    }
}
