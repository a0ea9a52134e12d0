package org.tallystick.terminal.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.entry.AdminReportDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.node.Durability;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.TestPorts;
import org.tallystick.perf.web.GatewayProcess;
import org.tallystick.terminal.Tally;
import org.tallystick.testing.Polling;
import org.tallystick.testing.WebClient;

/**
 * A node and a gateway, each in its own process and with default limits, must not grow with the futures and customers that have
 * come and gone. {@code -Dtallystick.age.futures=20000} sets the full size, and there are a quarter as many customers.
 */
@Tag("process")
@Timeout(3_600)
final class VenueAgeTest {
    private static final int FUTURES = Integer.getInteger("tallystick.age.futures", 20_000);
    private static final int FUTURES_A_ROUND = 200;
    private static final int CUSTOMERS_A_ROUND = FUTURES_A_ROUND / 4;

    /** These fill the rings and windows, so growth is measured after them. */
    private static final int FIRST_ROUNDS = 10;

    private static final double MOST_SNAPSHOT_GROWTH = 1.02;
    private static final int FIRST_FUTURE = 2_000;
    private static final int SYMBOLS = 5_000;
    private static final String OPERATOR = "OPERATOR";
    private static final String INSTRUMENT = "instrumentId";
    private static final String MAKE = "/assets/GOLDUSD/orders/makeOrder";

    private final int metricsPort = TestPorts.free();
    private WebClient operator;
    private WebClient signup;
    private ClearingTerms terms;

    private record Sizes(long snapshot, long nodeHeap, long gatewayHeap) {}

    @Test
    void shouldNotGrowWithAFewThatHaveEnded(@TempDir Path temporary) throws Exception {
        age(temporary, FIRST_ROUNDS + 4, 1.1);
    }

    @Test
    @Tag("campaign")
    void shouldNotGrowWithWhatHasEnded(@TempDir Path temporary) throws Exception {
        age(temporary, FUTURES / FUTURES_A_ROUND, 1.2);
    }

    private void age(Path temporary, int rounds, double mostHeapGrowth) throws Exception {
        Path folder = TestPorts.clusterFolder(temporary);
        Path data = Files.createDirectories(temporary.resolve("gateway"));
        ExecutorService customers = Executors.newFixedThreadPool(CUSTOMERS_A_ROUND);
        try (LocalCluster cluster = LocalCluster.start(LocalClusterConfig.builder(folder)
                        .nodes(1)
                        .durability(Durability.MEMORY)
                        .setting("warmUp", "off")
                        .setting("metrics", "127.0.0.1:" + metricsPort)
                        .build());
                RemoteExchange exchange = RemoteExchange.at(cluster).open()) {
            define(exchange);
            try (GatewayProcess gateway = new GatewayProcess(Tally.class.getName(), folder, data)) {
                open(URI.create("http://" + gateway.address().getAuthority()), data);

                Sizes first = null;
                for (int round = 0; round < rounds; round++) {
                    List<CompletableFuture<Void>> visits = IntStream.range(
                                    round * CUSTOMERS_A_ROUND, (round + 1) * CUSTOMERS_A_ROUND)
                            .mapToObj(number ->
                                    CompletableFuture.runAsync(() -> joinTradeAndLeave("C" + number), customers))
                            .toList();
                    listTradeAndExpire(exchange, FIRST_FUTURE + round * FUTURES_A_ROUND);
                    visits.forEach(CompletableFuture::join);
                    first = round == FIRST_ROUNDS - 1 ? measure(cluster, gateway, data, "start") : first;
                }
                Sizes last = measure(cluster, gateway, data, "end");
                String figures = first + " became " + last + "; target/age-*.txt list the classes";
                assertTrue(last.snapshot <= MOST_SNAPSHOT_GROWTH * first.snapshot, figures);
                assertTrue(last.nodeHeap <= mostHeapGrowth * first.nodeHeap, figures);
                assertTrue(last.gatewayHeap <= mostHeapGrowth * first.gatewayHeap, figures);
                for (int id : List.of(FIRST_FUTURE, FIRST_FUTURE + rounds * FUTURES_A_ROUND - 1)) {
                    assertEquals(
                            "F" + id % SYMBOLS + " 100.00 ",
                            operator.get("/assets/" + id + "/data/trades")
                                    .text("ticker", "trades/0/price", "trades/1/price"));
                }
            }
        } finally {
            customers.shutdownNow();
        }
    }

    private void define(RemoteExchange exchange) {
        try (MarketSetup market = MarketSetup.on(exchange).participant(OPERATOR, "long", "short")) {
            int usd = market.asset("USD", 2).id();
            market.instrument(
                    "GOLDUSD", ClearingTerms.spot(market.asset("GOLD", 0).id(), usd, 0, 0));
            terms = ClearingTerms.derivative(
                    ClearingKind.FUTURE, usd, 0, 100, List.of(new ClearingTerms.Tier(0, 100_000, 50_000)));
        }
    }

    private void open(URI address, Path data) {
        operator = new WebClient(address).bearing(new TokenStore(data).create(OPERATOR, TokenStore.ROLES, ""));
        operator.post("/admin/participant", "{'participant':'SHOP','roles':'signup'}")
                .ok();
        signup = operator.bearing(
                operator.post("/admin/token", "{'participant':'SHOP'}").text("token"));
        pay("deposit", "OPERATOR/long", "USD", 10 * FUTURES);
        pay("deposit", "OPERATOR/short", "USD", 10 * FUTURES);
        pay("deposit", "OPERATOR/long", "GOLD", FUTURES);
        operator.post(MAKE, "{'side':'sell','type':'limit','timeInForce':'gtc','limit':10,'qty':" + FUTURES + "}")
                .ok();
    }

    private void pay(String way, String account, String currency, int amount) {
        operator.post(
                        "/admin/" + way,
                        "{'account':'" + account + "','currency':'" + currency + "','amount':" + amount + "}")
                .ok();
    }

    private void joinTradeAndLeave(String name) {
        String named = "{'participant':'" + name + "'}";
        signup.post("/admin/participant", named).ok();
        signup.post("/admin/account?account=main", named).ok();
        WebClient customer = signup.bearing(signup.post("/admin/token", named).text("token"));
        pay("deposit", name + "/main", "USD", 10);
        assertEquals(
                "FILLED",
                customer.post(MAKE, "{'side':'buy','type':'limit','limit':10,'qty':1,'clientOrderID':'first'}")
                        .text("status"));
        pay("withdraw", name + "/main", "GOLD", 1);
        operator.post("/admin/closeParticipant", named).ok();
    }

    private void listTradeAndExpire(RemoteExchange exchange, int firstId) {
        Outcomes outcomes = new Outcomes();
        try (BlockingClient<IllegalStateException> client = new BlockingClient<>(
                exchange.connect(OPERATOR, new ConnectionListener() {}),
                exchange.idleStrategy()::idle,
                Polling.TIMEOUT,
                IllegalStateException::new)) {
            ExchangeSession session = client.attach(SessionConfig.of(OPERATOR, "futures"), outcomes);
            IntStream.range(firstId, firstId + FUTURES_A_ROUND).forEach(id -> {
                client.send(
                        () -> session.defineClearedInstrument(id, "F" + id % SYMBOLS, "", 2, 1, 0, 1, 1, 100, terms));
                client.send(() -> session.tradingPhase(id, TradingPhase.CONTINUOUS));
                client.send(() -> session.command(
                        OperatorCommand.of("MarkRequest").set(INSTRUMENT, id).set("price", 100_00)));
                client.send(() -> session.order(id)
                        .account(2)
                        .id(id)
                        .sell(2)
                        .limit(100_00)
                        .selfTrade(SelfTradePrevention.NONE)
                        .send());
                client.send(() -> session.order(id)
                        .account(1)
                        .id(id)
                        .buy(1)
                        .limit(100_00)
                        .selfTrade(SelfTradePrevention.NONE)
                        .send());
                client.send(() -> session.command(OperatorCommand.of("FinalPriceRequest")
                        .set(INSTRUMENT, id)
                        .set("price", 101_00)));
                if (id % 20 == 0) {
                    client.awaitAnswers();
                }
            });
            client.await("the last expiry", () -> outcomes.applied == 4 * FUTURES_A_ROUND);
            assertEquals(2 * FUTURES_A_ROUND, outcomes.fills);
        }
    }

    private static final class Outcomes implements SessionListener {
        int applied;
        int fills;

        @Override
        public void onAdminReport(AdminReportDecoder report) {
            assertEquals(RejectReason.NONE, report.reason());
            applied++;
        }

        @Override
        public void onExecutionReport(ExecutionReportDecoder report) {
            fills += report.execType() == ExecType.TRADE ? 1 : 0;
        }
    }

    private Sizes measure(LocalCluster cluster, GatewayProcess gateway, Path data, String moment) throws IOException {
        // A query makes the history write its rows. Its batch keeps its arrays until it is written nearly empty.
        for (int writes = 0; writes < 3; writes++) {
            pay("deposit", "OPERATOR/long", "USD", 1);
            operator.await("/statement?limit=1", answer -> answer.status() == 200);
        }
        // A merge takes memory while it runs. It follows a commit, and a query waits for its end.
        long seq = gateway.seq();
        Polling.await("the history's commit", () -> committedSeq(data) >= seq);
        operator.await("/statement?limit=1", answer -> answer.status() == 200);
        long gatewayHeap = liveHeap(gateway.pid(), "gateway-" + moment);
        cluster.snapshot(LocalCluster.TIMEOUT);
        long nodeHeap = liveHeap(cluster.status().nodes().get(0).pid(), "node-" + moment);
        String metrics = WebClient.HTTP
                .sendAsync(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + metricsPort + "/metrics"))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .join()
                .body();
        Sizes sizes = new Sizes(numberIn(metrics, "(?m)^\\w+_snapshot_bytes\\S* (\\d+)"), nodeHeap, gatewayHeap);
        System.out.println(moment + ", in bytes: " + sizes);
        return sizes;
    }

    private static long committedSeq(Path data) {
        try {
            return numberIn(Files.readString(data.resolve("history/manifest.json")), "\"nextSeq\":(\\d+)") - 1;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The histogram is taken after a full collection. */
    private static long liveHeap(long pid, String name) throws IOException {
        Path file = Path.of("target", "age-" + name + ".txt");
        new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                        Long.toString(pid),
                        "GC.class_histogram")
                .redirectErrorStream(true)
                .redirectOutput(file.toFile())
                .start()
                .onExit()
                .join();
        return numberIn(Files.readString(file), "Total +\\d+ +(\\d+)");
    }

    private static long numberIn(String text, String pattern) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        assertTrue(found.find(), text);
        return Long.parseLong(found.group(1));
    }
}
