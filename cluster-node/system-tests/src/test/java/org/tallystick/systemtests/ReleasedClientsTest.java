package org.tallystick.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.clearing.MoneyRefusedException;
import org.tallystick.client.clearing.Treasury;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.gateway.feed.FeedConfig;
import org.tallystick.gateway.feed.FeedServer;
import org.tallystick.node.Member;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.Polling;
import org.tallystick.testing.TestJvm;

/** The client jars of each release, and those of this build, at a cluster of this build. Expectations are in that order. */
@Tag("process")
@Timeout(1_200)
final class ReleasedClientsTest {
    private static final String FUTURE = "FUT";
    private static final String OPERATOR = "OPERATOR";
    private static final int FIRMS = 4;
    private static final String OVER_LIMIT = "BOUND_REACHED BOUND_REACHED LIMIT_EXCEEDED LIMIT_EXCEEDED";
    private static final String STALE = "NOT_ALLOWED_IN_PHASE NO_REFERENCE_PRICE NO_REFERENCE_PRICE STALE_PRICE";

    @RegisterExtension
    final TestClusters clusters = new TestClusters();

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final List<ReleasedProgram> clients = new ArrayList<>();
    private final List<ReleasedProgram> readers = new ArrayList<>();
    private final String feedAddress = "127.0.0.1:" + TestPorts.next();
    private TestCluster cluster;
    private RemoteExchange exchange;
    private BlockingClient<IllegalStateException> operator;
    private Treasury<IllegalStateException> treasury;

    @AfterEach
    void close() {
        CloseHelper.closeAll(opened);
    }

    @Test
    void shouldSendEachReleaseWhatItKnows() throws Exception {
        start(List.of(
                ReleasedProgram.classPath("01c8774"),
                ReleasedProgram.classPath("bff2a80"),
                ReleasedProgram.classPath("708ced8"),
                TestJvm.CLASS_PATH));
        limit("ORDER_QUANTITY", "50");
        order("SELL 60 10000 0", OVER_LIMIT);
        order("SELL 40 10000 0", "BOUND_REACHED BOUND_REACHED INSUFFICIENT_FUNDS INSUFFICIENT_FUNDS");
        order("SELL 5 10000 0", "NEW NEW NEW NEW");
        order("BUY 1 5000 0", "NEW NEW NEW NEW");
        order("BUY 1 10000 1", "PRICE_NOT_ALLOWED PRICE_NOT_ALLOWED WOULD_TRADE WOULD_TRADE");
        clients.get(1).send("list").send("BUY 1 10000 1").expect("WOULD_TRADE");

        useVersion4();
        assertReaders();

        cluster.snapshot();
        int leader = cluster.awaitLeader();
        cluster.restart((leader + 1) % cluster.size());
        cluster.restart((leader + 2) % cluster.size());
        cluster.stopLeader();
        order("SELL 60 10000 0", OVER_LIMIT);
        order("SELL 1 10000 0", STALE);
        clients.get(2).send("bundle").expect("NO_REFERENCE_PRICE", "LIMIT_EXCEEDED");
        for (int i = 0; i < FIRMS; i++) {
            String live = clients.get(i).printed();
            // The second client has proved its version since its first post-only order.
            String resent = i == 1 ? live.replace("PRICE_NOT_ALLOWED", "WOULD_TRADE") : live;
            clients.get(i).send("replay").expect(resent.split(" "));
        }
    }

    /** There is no feed process, and these clients could not use one. */
    @ParameterizedTest
    @CsvSource({"01c8774, 2", "bff2a80, 2", "708ced8, 3", "0ad9ee3, 4", "0ad9ee3, 5"})
    void shouldSendAReleaseEveryReportOfASweepAndAMassCancel(String release, int rulesVersion) throws Exception {
        int orders = Integer.getInteger("tallystick.burst", 5_000);
        String classPath = ReleasedProgram.classPath(release);
        cluster = clusters.start(1);
        exchange = open(
                RemoteExchange.at(cluster.members()).timeout(Polling.TIMEOUT).open());
        try (MarketSetup market = MarketSetup.on(
                exchange, GenesisParameters.of(7, ClockMode.LOG, OPERATOR).rulesVersion(rulesVersion))) {
            market.instrument("ABC").participant("FIRM1").participant("FIRM2");
        }
        String ingress = Member.ingressEndpoints(cluster.members());
        ReleasedProgram seller =
                open(new ReleasedProgram(classPath, "OrderClient", exchange.aeronFolder(), ingress, "FIRM1", "1", ""));
        ReleasedProgram buyer =
                open(new ReleasedProgram(classPath, "OrderClient", exchange.aeronFolder(), ingress, "FIRM2", "2", ""));
        for (int i = 0; i < 2 * orders; i++) {
            seller.send("SELL 1 10000 0");
        }
        seller.expect(times(2 * orders, "NEW"));

        buyer.send("BUY " + orders + " 10000 0");
        seller.expect(times(orders, "TRADE"));
        buyer.after("NEW").expect(times(orders, "TRADE"));

        seller.send("cancel").expect(times(orders, "MASS_CANCEL"));
    }

    private static String[] times(int count, String line) {
        return Collections.nCopies(count, line).toArray(String[]::new);
    }

    private void useVersion4() {
        Polling.await(
                () -> treasury.ledger().instrument(1).safeguards().isInForce(),
                () -> operator.connection().sendRulesUpgrade(Rules.NEWEST.version()));
        apply(operator.session().order(1).account(FIRMS + 1).buy(20).limit(100_00)::send);
        expect("TRADE TRADE TRADE TRADE");
        limit("POSITION", "6");
        order("SELL 2 10000 0", OVER_LIMIT);
        treasury.mark(FUTURE, new BigDecimal(90));
        expect("MASS_CANCEL MASS_CANCEL CLOSE_OUT DELEVERAGED");
        treasury.marginTerms(FUTURE, new MarginTerms(tiers(200_000), 30_000, ClearingTerms.ABSENT));
        treasury.budget(FUTURE, BigDecimal.TEN);
        treasury.index(FUTURE, new BigDecimal(100));
        treasury.priceGuard(FUTURE, BigDecimal.TEN);
        assertThrows(MoneyRefusedException.class, () -> treasury.index(FUTURE, BigDecimal.ONE));
        order("SELL 1 10000 0", STALE);
    }

    /** A released replica cannot change its tiers, so only one that starts later has the new ones. */
    private void assertReaders() {
        try (MarketFeed late = new MarketFeed().connect(exchange.publicFeedConfig())) {
            var listed = treasury.ledger().instrument(1).safeguards();
            assertTrue(late.pollUntil(
                    () -> late.isCaughtUp()
                            && listed.equals(late.ledger().instrument(1).safeguards()),
                    Polling.TIMEOUT));
        }
        String first = "99.00 100000";
        String present = "99.00 200000";
        String closed = "[CLOSE_OUT] [0]";
        readers.get(0).send("old").expect("[ORDER_QUANTITY]", present, first, first, closed, present, present, closed);
        String exact = "[DELEVERAGED] [0]";
        readers.get(1)
                .send("new")
                .expect("[ORDER_QUANTITY, POSITION]", present, present, present, exact, present, present, exact);
    }

    private void start(List<String> classPaths) throws IOException {
        cluster = clusters.start(3);
        exchange = open(RemoteExchange.at(cluster.members())
                .key(ClientKey.read(cluster.folder().resolve(LocalCluster.DEVELOPMENT_KEY)))
                .feeds(List.of(feedAddress))
                .timeout(Polling.TIMEOUT)
                .open());
        defineMarket();
        ClientKey key = ClientKey.generate("FIRM4");
        Path keyFile = clusters.folder().resolve("firm.key");
        key.write(keyFile);
        apply(() -> operator.session().registerKey("FIRM4", "reader", key.publicKey(), Set.of(KeyRole.TRADE)));
        open(FeedServer.launch(FeedConfig.of(exchange, clusters.folder().resolve("feed"), feedAddress)
                        .build()))
                .ready()
                .join();
        String driver = exchange.aeronFolder();
        String ingress = Member.ingressEndpoints(cluster.members());
        String archive = exchange.eventStreamConfig().archives().get(0);
        for (int firm = 1; firm <= FIRMS; firm++) {
            clients.add(open(new ReleasedProgram(
                    classPaths.get(firm - 1),
                    "OrderClient",
                    driver,
                    ingress,
                    "FIRM" + firm,
                    Integer.toString(firm),
                    firm == FIRMS ? keyFile.toString() : "")));
        }
        for (String classPath : classPaths.subList(2, FIRMS)) {
            readers.add(open(new ReleasedProgram(
                    classPath, "MarketReader", driver, ingress, archive, feedAddress, keyFile.toString())));
        }
        readers.forEach(reader -> reader.expect("following"));
    }

    private void defineMarket() {
        try (MarketSetup market = MarketSetup.on(
                exchange, GenesisParameters.of(7, ClockMode.LOG, OPERATOR).rulesVersion(3))) {
            int usd = market.asset("USD", 2).id();
            market.instrument(FUTURE, ClearingTerms.derivative(ClearingKind.FUTURE, usd, 0, 0, tiers(100_000)));
            for (int firm = 1; firm <= FIRMS; firm++) {
                market.participant("FIRM" + firm);
            }
            market.participant(OPERATOR, "long");
        }
        operator = open(new BlockingClient<>(
                exchange.connect(OPERATOR, new ConnectionListener() {}),
                exchange.idleStrategy()::idle,
                Polling.TIMEOUT,
                IllegalStateException::new));
        operator.attach(SessionConfig.of(OPERATOR, "desk"), new SessionListener() {});
        treasury = new Treasury<>(operator);
        treasury.mark(FUTURE, new BigDecimal(100));
        for (int account = 1; account <= FIRMS + 1; account++) {
            treasury.deposit("USD", account, new BigDecimal(200), Treasury.NO_REFERENCE);
        }
    }

    private static List<ClearingTerms.Tier> tiers(int initialPpm) {
        return List.of(new ClearingTerms.Tier(0, initialPpm, 50_000));
    }

    private <T extends AutoCloseable> T open(T part) {
        opened.push(part);
        return part;
    }

    private void apply(LongSupplier request) {
        assertEquals(RejectReason.NONE, operator.request(request).reason());
    }

    private void limit(String kind, String value) {
        for (int firm = 1; firm <= FIRMS; firm++) {
            OperatorCommand limit = OperatorCommand.of("LimitRequest").set("participantId", firm + 1);
            limit.set("instrumentId", 1).set("limitKind", kind).set("limitValue", value);
            apply(() -> operator.session().command(limit));
        }
    }

    private void order(String order, String answers) {
        clients.forEach(client -> client.send(order));
        expect(answers);
    }

    private void expect(String answers) {
        for (int i = 0; i < FIRMS; i++) {
            clients.get(i).expect(answers.split(" ")[i]);
        }
    }
}
