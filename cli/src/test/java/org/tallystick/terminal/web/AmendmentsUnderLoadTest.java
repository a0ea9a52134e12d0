package org.tallystick.terminal.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.source.ArchiveAddress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.store.RowStore;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.clearing.Treasury;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.entry.HashReportDecoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.node.Durability;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.TestPorts;
import org.tallystick.terminal.Tally;
import org.tallystick.testing.Polling;
import org.tallystick.testing.Seeded;
import org.tallystick.testing.TestJvm;
import org.tallystick.testing.WebClient;

/** Ticks and fees change, and funding is due, while two traders send orders and the leader is killed. Nodes, feed, gateway and export are processes that run throughout. */
@Tag("process")
final class AmendmentsUnderLoadTest {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final List<String> SYMBOLS = List.of("GOLD", "FUT");
    private static final long[] TICKS = {5, 1, 10, 2, 25, 1, 5, 2};
    private static final int AMENDMENTS = Integer.getInteger("tallystick.amendments", 16);
    private static final int ORDERS_BETWEEN = 1_000;

    private final List<Process> processes = new ArrayList<>();
    private final ExecutorService traders = Executors.newCachedThreadPool();
    private final AtomicLong sent = new AtomicLong();
    private final AtomicBoolean isOver = new AtomicBoolean();
    private final MarketFeed stream = new MarketFeed();
    private final MarketFeed publicFeed = new MarketFeed();
    private final ScheduledFundings fundings = new ScheduledFundings();
    private LocalCluster cluster;
    private RemoteExchange exchange;
    private WebClient gateway;
    private Process export;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @TempDir
    private Path copies;

    @AfterEach
    void stop() throws InterruptedException {
        isOver.set(true);
        traders.shutdown();
        traders.awaitTermination(1, TimeUnit.MINUTES);
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        CloseHelper.closeAll(stream, publicFeed, exchange, cluster);
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void shouldKeepBooksHoldsAndLedgerRight() throws Exception {
        start();
        schedulePerpetual();
        int[] ids = SYMBOLS.stream()
                .mapToInt(symbol -> stream.book(symbol).instrumentId())
                .toArray();
        List<Future<?>> loads = new ArrayList<>();
        for (String name : List.of("ALICE", "BOB")) {
            int account = accountOf(name);
            loads.add(traders.submit(() -> {
                trade(name, account, ids);
                return null;
            }));
        }
        try (BlockingClient<IOException> operator = client("OPERATOR", () -> stream.poll() + publicFeed.poll())) {
            operator.await("two fundings", () -> fundings.count() >= 2);
            amend(operator, ids);
            isOver.set(true);
            for (Future<?> load : loads) {
                operator.await("the last orders", load::isDone);
                load.get();
            }
            long seq = operator.request(operator.session()::hash)
                    .first(HashReportDecoder::new)
                    .eventSeq();
            operator.await("the new leader's events", () -> stream.seq() >= seq);
            int paid = fundings.count();
            operator.await("another funding", () -> fundings.count() > paid);
            fundings.assertEachPaidOnce(100);
            OperatorCommand off = OperatorCommand.of("FundingTermsRequest")
                    .set("instrumentId", stream.book("PERP").instrumentId())
                    .set("fundingIntervalMs", 0);
            operator.request(() -> operator.session().command(off));
            HashReportDecoder end = operator.request(operator.session()::hash).first(HashReportDecoder::new);
            operator.await("the last events", () -> stream.seq() >= end.eventSeq());
            assertEquals(end.marketHash(), stream.market().marketHash());
        }
        SYMBOLS.forEach(this::assertPublished);
        SYMBOLS.forEach(this::assertServed);
        assertHolds();
        cluster.startMissing();
        cluster.awaitReady(PATIENCE);
        assertExported();
        assertTrue(
                tally("log verify --dir @/node-0 --dir @/node-1 --dir @/node-2").contains("verdict: clean"));
        assertHistoryOutlivesADelisting(ids[1]);
    }

    /** A premium of 1.00 an hour on 3,600 lots is 1.00 a second.  */
    private void schedulePerpetual() {
        tally(
                "instrument add PERP --perpetual --quote USD --margin 10/5 --max-price-age off --funding-every off --no-protect --mark 101 --index 100 --cluster @");
        tally("order buy 3600 PERP at 101 --as ALICE --cluster @");
        tally("order sell 3600 PERP at 101 --as BOB --cluster @");
        tally("money funding-terms PERP --period 1h --every 1s --cluster @");
    }

    /** The leader dies with an amendment in flight. */
    private void amend(BlockingClient<IOException> operator, int... ids) throws IOException {
        int leader = cluster.awaitLeader(PATIENCE);
        for (int i = 0; i < AMENDMENTS; i++) {
            long due = sent.get() + ORDERS_BETWEEN;
            operator.await("more orders", () -> sent.get() >= due);
            OperatorCommand amendment = OperatorCommand.of("AmendRequest")
                    .set("instrumentId", ids[i % 2])
                    .set("tickSize", TICKS[i / 2 % TICKS.length])
                    .set("makerFeePpm", i % 3 * 100 - 100)
                    .set("takerFeePpm", 500 + i % 7 * 900);
            operator.send(() -> operator.session().command(amendment));
            if (i == AMENDMENTS / 2) {
                cluster.kill(leader);
            }
            operator.awaitAnswers();
        }
    }

    /** The traders do not know the tick, so some orders are off it on arrival, and more become so. */
    private void trade(String name, int account, int... ids) throws IOException {
        Random random = new Random(Seeded.seed(1) + account);
        try (BlockingClient<IOException> client = client(name, () -> 0)) {
            while (!isOver.get()) {
                boolean isBuy = random.nextBoolean();
                long step = TICKS[random.nextInt(TICKS.length)];
                long price = (10_000 + (isBuy ? -1 : 1) * random.nextInt(-40, 200)) / step * step;
                int instrument = ids[random.nextInt(2)];
                long quantity = random.nextInt(1, 10);
                long id = sent.incrementAndGet();
                client.send(() -> client.session()
                        .newOrder(
                                account,
                                id,
                                instrument,
                                isBuy ? Side.BUY : Side.SELL,
                                OrdType.LIMIT,
                                TimeInForce.GTC,
                                price,
                                quantity,
                                0));
            }
            client.awaitAnswers();
        }
    }

    private void assertPublished(String symbol) {
        ReplicaBook book = stream.book(symbol);
        List<String> expected = levels(book);
        assertTrue(book.bestBid() != null && book.bestAsk() != null && book.trades() > 0, symbol);
        publicFeed.pollUntil(
                () -> publicFeed.isCaughtUp() && expected.equals(levels(publicFeed.book(symbol))), PATIENCE);
        assertEquals(expected, levels(publicFeed.book(symbol)));
        assertEquals(book.tickSize(), publicFeed.book(symbol).tickSize());
    }

    private void assertServed(String symbol) {
        List<String> expected = levels(stream.book(symbol));
        gateway.await(
                "/assets/" + symbol + "/data/LOBSnapshot",
                answer -> answer.status() == 200 && expected.equals(levels(answer.json())));
    }

    private static List<String> levels(JsonNode served) {
        List<String> found = new ArrayList<>();
        for (String side : List.of("bids", "asks")) {
            served.get(side)
                    .forEach(
                            level -> found.add(new BigDecimal(level.get("price").asText())
                                            .movePointRight(2)
                                            .longValueExact()
                                    + " " + level.get("volume").asLong() + " " + level.get("orders")));
        }
        return found;
    }

    private static List<String> levels(ReplicaBook book) {
        List<String> levels = new ArrayList<>();
        for (Iterable<ReplicaLevel> side : List.of(book.bidsFromBest(), book.asksFromBest())) {
            for (ReplicaLevel level : side) {
                assertEquals(0, level.price() % book.tickSize());
                levels.add(level.price() + " " + level.quantity() + " " + level.count());
            }
        }
        return levels;
    }

    /** A buy holds its value and the taker fee on that, rounded up. Earlier fills may have prepaid one cent of it. */
    private void assertHolds() {
        ReplicaBook book = stream.book("GOLD");
        ClearingTerms terms =
                stream.ledger().instrument(book.instrumentId()).contract().terms();
        Map<Integer, Long> needed = new HashMap<>();
        Map<Integer, Integer> partlyFilled = new HashMap<>();
        for (ReplicaLevel level : book.bidsFromBest()) {
            for (ReplicaOrder order = level.first(); order != null; order = order.next()) {
                long value = level.price() * order.leavesQty();
                needed.merge(order.accountId(), value + (value * terms.takerFeePpm() + 999_999) / 1_000_000, Long::sum);
                partlyFilled.merge(order.accountId(), order.cumQty() > 0 ? 1 : 0, Integer::sum);
            }
        }
        needed.forEach((account, cents) -> {
            BigDecimal hold =
                    stream.ledger().balance(account, terms.quoteAssetId()).hold();
            long prepaid = cents - hold.movePointRight(2).longValueExact();
            assertTrue(prepaid >= 0 && prepaid <= partlyFilled.get(account), hold + " for " + cents + " cents");
        });
    }

    private void assertExported() throws SQLException {
        assertTrue(export.isAlive());
        export.destroy();
        export.onExit().join();
        String source = " --to duckdb:@/store.duckdb --dir @/node-" + cluster.awaitLeader(PATIENCE);
        tally("log export --books 1s" + source);
        tally("log export check" + source);
        try (RowStore store = RowStore.at("duckdb:" + folder.resolve("store.duckdb"))) {
            store.openForReading();
            for (String symbol : SYMBOLS) {
                assertEquals(levels(stream.book(symbol)), rows(store, """
                        SELECT concat_ws(' ', CAST(limit_price * 100 AS BIGINT), sum(leaves_qty), count(*)) FROM order_status
                        WHERE leaves_qty > 0 AND symbol = '%s' GROUP BY side, limit_price
                        ORDER BY side, CASE side WHEN 'BUY' THEN -limit_price ELSE limit_price END""".formatted(symbol)));
            }
            assertEquals(List.of(Integer.toString(AMENDMENTS)), rows(store, "SELECT count(*) FROM amendments"));
            assertEquals(List.of(), rows(store, """
                    SELECT s.seq FROM order_steps s ASOF JOIN amendments a ON a.instrument_id = s.instrument_id AND a.seq < s.seq
                    WHERE s.limit_units % a.tick_size_units <> 0"""));
            assertEquals(
                    List.of(),
                    rows(
                            store,
                            "SELECT asset FROM trial_balance GROUP BY 1 HAVING sum(balance) <> 0 OR bool_or(balance <> booked)"));
            List<String> cancelled =
                    rows(store, "SELECT count(*) FROM order_events WHERE reason = 'AMENDED' GROUP BY instrument_id");
            assertEquals(2, cancelled.size());
            System.out.printf(
                    "%d orders, %s trades, %d amendments, which cancelled %s%n",
                    sent.get(), rows(store, "SELECT count(*) FROM trades"), AMENDMENTS, cancelled);
        }
    }

    /** A restore of only the last part verifies from a snapshot, as a purged node does. */
    private void assertHistoryOutlivesADelisting(int futureId) {
        tally("cluster snapshot --dir @");
        tally("instrument amend GOLD --tick 0.25 --taker-fee 0.9 --cluster @");
        tally("instrument delist FUT --price 101 --cluster @");
        tally("instrument add FUT --uncleared --cluster @");
        assertTrue(tally("account statement --participant ALICE --last 1 --cluster @ --symbol instrument:" + futureId)
                .contains("FUT"));
        tally("cluster snapshot --dir @");
        tally("backup create --cluster @ --to " + copies.resolve("backup"));
        tally("backup restore --nodes 1 --keep 1M --from " + copies.resolve("backup") + " --cluster "
                + copies.resolve("restored"));
        assertTrue(NodeFolder.open(copies.resolve("restored/node-0")).events().startPosition() > 0);
        String report = tally("log verify --dir " + copies.resolve("restored/node-0"));
        assertTrue(report.contains("verdict: clean") && report.contains("trial balance"), report);
    }

    private static List<String> rows(RowStore store, String query) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Statement statement = store.connection().createStatement();
                ResultSet row = statement.executeQuery(query)) {
            while (row.next()) {
                rows.add(row.getString(1));
            }
        }
        return rows;
    }

    private void start() throws IOException {
        cluster = LocalCluster.start(LocalClusterConfig.builder(folder)
                .nodes(3)
                .durability(Durability.MEMORY)
                .heap("1g")
                .setting("heartbeatTimeout", "5s")
                .setting("segmentLength", "1m")
                .setting("logTermLength", "1m")
                .build());
        cluster.feed().want(null, null);
        cluster.feed().startMissing(Tally.class.getName());
        exchange = RemoteExchange.at(cluster).open();
        try (MarketSetup market = MarketSetup.on(exchange)) {
            int usd = market.asset("USD", 2).id();
            market.instrument("GOLD", ClearingTerms.spot(market.asset("OZ", 0).id(), usd, 0, 1_000))
                    .instrument(
                            "FUT",
                            ClearingTerms.derivative(
                                    ClearingKind.FUTURE,
                                    usd,
                                    0,
                                    1_000,
                                    List.of(new ClearingTerms.Tier(0, 100_000, 50_000))))
                    .participant("ALICE", "main")
                    .participant("BOB", "main");
            market.treasury().mark("FUT", new BigDecimal("100.03"));
            stream.tap(fundings).connect(exchange.eventStreamConfig());
            assertTrue(stream.pollUntil(() -> stream.names().account(2).text() != null, PATIENCE));
            for (String name : List.of("ALICE", "BOB")) {
                for (String asset : List.of("USD", "OZ")) {
                    market.treasury()
                            .deposit(asset, accountOf(name), BigDecimal.valueOf(1_000_000_000), Treasury.NO_REFERENCE);
                }
            }
        }
        int port = TestPorts.free();
        launch("gateway --cluster @ --port " + port);
        gateway = new WebClient(URI.create("http://127.0.0.1:" + port));
        export = launch(
                "log export --follow --books 1s --to duckdb:@/store.duckdb --key @/" + LocalCluster.DEVELOPMENT_KEY
                        + cluster.members().stream()
                                .map(member -> ArchiveAddress.of(member, null))
                                .map(archive -> " --connect " + archive.host() + ":" + archive.port())
                                .collect(Collectors.joining()));
        assertTrue(Polling.within(
                PATIENCE,
                () -> Files.exists(folder.resolve("store.duckdb"))
                        && gateway.send("GET", "/health", "")
                                .handle((answer, lost) -> lost == null && answer.status() == 200)
                                .join(),
                () -> {
                    stream.poll();
                    Polling.pause();
                }));
        publicFeed.connect(exchange.publicFeedConfig());
        assertTrue(publicFeed.awaitCaughtUp(PATIENCE));
    }

    private int accountOf(String participant) {
        return stream.names().one(FieldKind.ACCOUNT, participant + "/main");
    }

    /** The other work continues while the client waits. */
    private BlockingClient<IOException> client(String participant, IntSupplier otherWork) throws IOException {
        IdleStrategy idle = exchange.idleStrategy();
        BlockingClient<IOException> client = new BlockingClient<>(
                exchange.connect(participant, new ConnectionListener() {}),
                work -> idle.idle(work + otherWork.getAsInt()),
                PATIENCE,
                IOException::new);
        client.attach(SessionConfig.of(participant, "load").maxUnacknowledged(64), new SessionListener() {});
        return client;
    }

    private String[] words(String line) {
        return line.replace("@", folder.toString()).split(" ");
    }

    private Process launch(String line) throws IOException {
        Process process = TestJvm.of(
                        List.of("-XX:+UseSerialGC", "-Xmx1g", "-Djava.io.tmpdir=" + folder), Tally.class, words(line))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(words(line)[0] + ".out").toFile())
                .start();
        processes.add(process);
        return process;
    }

    private String tally(String line) {
        List<String> words = new ArrayList<>(List.of(words(line)));
        StringWriter said = new StringWriter();
        PrintWriter both = new PrintWriter(said, true);
        assertEquals(
                0,
                Tally.COMMANDS.take(words).setOut(both).setErr(both).execute(words.toArray(String[]::new)),
                () -> line + ": " + said);
        return said.toString();
    }
}
