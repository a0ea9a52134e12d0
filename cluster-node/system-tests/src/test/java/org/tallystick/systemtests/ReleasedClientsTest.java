package org.tallystick.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayDeque;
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
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.clearing.MoneyRefusedException;
import org.tallystick.client.clearing.Treasury;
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

/** The client jars of release 0.5.0 at the servers of this build, before and after the upgrade of the rules. */
@Tag("process")
@Timeout(1_200)
final class ReleasedClientsTest {
    private static final String FUTURE = "FUT";
    private static final String OPERATOR = "OPERATOR";
    private static final String FIRM = "FIRM";

    @RegisterExtension
    final TestClusters clusters = new TestClusters();

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final String feedAddress = "127.0.0.1:" + TestPorts.next();
    private ReleasedProgram client;
    private ReleasedProgram reader;
    private TestCluster cluster;
    private RemoteExchange exchange;
    private BlockingClient<IllegalStateException> operator;
    private Treasury<IllegalStateException> treasury;

    @AfterEach
    void close() {
        CloseHelper.closeAll(opened);
    }

    @Test
    void shouldServeTheClientsOfTheOldestSupportedRelease() throws Exception {
        start(ReleasedProgram.classPath());
        limit("ORDER_QUANTITY", "50");
        client.send("SELL 60 10000 0").expect("LIMIT_EXCEEDED");
        client.send("SELL 40 10000 0").expect("INSUFFICIENT_FUNDS");
        client.send("SELL 5 10000 0").expect("NEW");
        client.send("BUY 1 5000 0").expect("NEW");

        Polling.await(
                () -> treasury.ledger().follows(Rules.Feature.ORDER_FEES),
                () -> operator.connection().sendRulesUpgrade(Rules.NEWEST.version()));
        apply(operator.session().order(1).account(2).buy(5).limit(100_00)::send);
        client.expect("TRADE");
        limit("POSITION", "6");
        treasury.mark(FUTURE, new BigDecimal(90));
        treasury.marginTerms(FUTURE, new MarginTerms(tiers(200_000), 30_000, ClearingTerms.ABSENT));
        treasury.index(FUTURE, new BigDecimal(100));
        treasury.priceGuard(FUTURE, BigDecimal.TEN);
        assertThrows(MoneyRefusedException.class, () -> treasury.index(FUTURE, BigDecimal.ONE));
        client.send("SELL 1 10000 0").expect("STALE_PRICE");
        client.send("bundle").expect("STALE_PRICE", "LIMIT_EXCEEDED");
        client.send("cancel").expect("MASS_CANCEL");
        assertReader();

        cluster.stopLeader();
        client.send("SELL 60 10000 0").expect("LIMIT_EXCEEDED");
        client.send("replay").expect(client.printed().split(" "));
    }

    /** The reader prints the listed instrument, and then what an early and a late pair of feeds know. */
    private void assertReader() {
        String instrument = treasury.ledger().instrument(1).mark() + " 200000";
        String own = "[MASS_CANCEL] [-1]";
        reader.send("lists")
                .expect(
                        "[ORDER_QUANTITY, POSITION]",
                        instrument,
                        instrument,
                        instrument,
                        own,
                        instrument,
                        instrument,
                        own);
    }

    private void start(String classPath) throws IOException {
        cluster = clusters.start(3);
        exchange = open(RemoteExchange.at(cluster.members())
                .key(ClientKey.read(cluster.folder().resolve(LocalCluster.DEVELOPMENT_KEY)))
                .feeds(List.of(feedAddress))
                .timeout(Polling.TIMEOUT)
                .open());
        defineMarket();
        ClientKey key = ClientKey.generate(FIRM);
        Path keyFile = clusters.folder().resolve("firm.key");
        key.write(keyFile);
        apply(() -> operator.session().registerKey(FIRM, "reader", key.publicKey(), Set.of(KeyRole.TRADE)));
        open(FeedServer.launch(FeedConfig.of(exchange, clusters.folder().resolve("feed"), feedAddress)
                        .build()))
                .ready()
                .join();
        String driver = exchange.aeronFolder();
        String ingress = Member.ingressEndpoints(cluster.members());
        String archive = exchange.eventStreamConfig().archives().get(0);
        client = open(new ReleasedProgram(classPath, "OrderClient", driver, ingress, FIRM, "1", keyFile.toString()));
        reader = open(new ReleasedProgram(
                classPath, "MarketReader", driver, ingress, archive, feedAddress, keyFile.toString()));
        reader.expect("following");
    }

    private void defineMarket() {
        try (MarketSetup market = MarketSetup.on(
                exchange, GenesisParameters.of(7, ClockMode.LOG, OPERATOR).rulesVersion(6))) {
            int usd = market.asset("USD", 2).id();
            market.instrument(FUTURE, ClearingTerms.derivative(ClearingKind.FUTURE, usd, 0, 0, tiers(100_000)));
            market.participant(FIRM);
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
        for (int account = 1; account <= 2; account++) {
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
        OperatorCommand limit = OperatorCommand.of("LimitRequest").set("participantId", 2);
        limit.set("instrumentId", 1).set("limitKind", kind).set("limitValue", value);
        apply(() -> operator.session().command(limit));
    }
}
