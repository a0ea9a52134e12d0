package org.tallystick.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.tallystick.client.SessionConfig;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.node.RunningFile;
import org.tallystick.node.Threading;
import org.tallystick.node.counters.CounterValues;
import org.tallystick.node.counters.CountersFile;
import org.tallystick.node.counters.NodeCounter;

/** One command causes many rings of reports, and there is no feed process. {@link TestSession} fails on any gap or repeat. */
@Timeout(600)
@Tag("slow")
class BurstsTest {
    private static final int ORDERS = Integer.getInteger("tallystick.burst", 10_000);

    @RegisterExtension
    final TestClusters clusters = new TestClusters();

    private TestClient taker;
    private TestSession taking;
    private TestClient maker;
    private TestSession making;

    private void rest(TestCluster cluster, SessionConfig config) {
        taker = cluster.client();
        taking = taker.openMarket();
        maker = cluster.client();
        making = maker.attach(config);
        for (int first = 1; first <= ORDERS; first += 1_000) {
            maker.bids(making, first, Math.min(1_000, ORDERS + 1 - first));
            taker.pollQuickly();
        }
    }

    private void rest(TestCluster cluster) {
        rest(cluster, SessionConfig.of(TestClient.OPERATOR, "maker"));
    }

    private void sell(int orders) {
        taker.send(
                "the order",
                () -> taking.session()
                        .newOrder(
                                TestClient.ACCOUNT,
                                ORDERS + 1L,
                                TestClient.INSTRUMENT,
                                Side.SELL,
                                OrdType.LIMIT,
                                TimeInForce.IOC,
                                1,
                                orders * TestClient.QUANTITY,
                                0));
    }

    private void await(String what, BooleanSupplier condition) {
        maker.await(what, () -> {
            taker.pollQuickly();
            return condition.getAsBoolean();
        });
        taking.check();
    }

    private static long liveOrders(TestCluster cluster) {
        Path aeronFolder = RunningFile.read(cluster.folder(0)).orElseThrow().aeronFolder();
        return CounterValues.read(CountersFile.open(aeronFolder), 0).get(NodeCounter.LIVE_ORDERS);
    }

    @Test
    void shouldReportEveryFillOfOneOrderToBothSides() {
        TestCluster cluster = clusters.start(3);
        rest(cluster);

        sell(ORDERS);

        await("all fills", () -> making.trades() == ORDERS && taking.trades() == ORDERS);
        cluster.awaitAllHave(taker.hash(taking));
        cluster.assertSameRecords();
    }

    @Test
    void shouldReportEveryCancelOfAMassCancel() {
        rest(clusters.start(1, how -> how.threading(Threading.LOCAL)));

        maker.send(
                "the cancel",
                () -> making.session().massCancel(TestClient.ACCOUNT, 1, TestClient.INSTRUMENT, Side.BUY));

        await("all cancels", () -> making.cancelled().size() == ORDERS);
    }

    /** Five threads spin, which a small machine bears only for a moment. */
    @Test
    void shouldReportEveryFillWhereTheServiceHasItsOwnThread() {
        rest(clusters.start(1, how -> how.threading(Threading.DEDICATED).setting("cpus", "0,0,0,1,1")));

        sell(ORDERS);

        await("all fills", () -> making.trades() == ORDERS && taking.trades() == ORDERS);
    }

    @Test
    void shouldServeAReaderWhileTheOtherSideReadsNothing() {
        rest(clusters.start(1, how -> how.setting("connectionTimeout", "5m")));

        sell(ORDERS);

        taker.await("the reader's fills", () -> taking.trades() == ORDERS);
        assertEquals(0, making.trades());
        await("the other's fills", () -> making.trades() == ORDERS);
    }

    @Test
    void shouldReportAFillAndTheCancelsOfADisconnectToAClientThatComesBack() {
        TestCluster cluster = clusters.start(1);
        SessionConfig config = SessionConfig.of(TestClient.OPERATOR, "maker");
        rest(
                cluster,
                new SessionConfig(
                        config.participant(),
                        config.session(),
                        config.fromReportSeq(),
                        CancelOnDisconnect.DISCONNECT,
                        config.cancelWindow(),
                        config.maxUnacknowledged(),
                        config.bufferLength(),
                        config.retryAfter(),
                        config.idleInterval(),
                        config.maxAge()));
        sell(1);
        taker.await("the fill", () -> taking.trades() == 1);
        long unread = making.session().nextReportSeq();
        maker.close();
        taker.await("the cancels", () -> liveOrders(cluster) == 0);

        maker = cluster.client();
        making = maker.attach(config.fromReportSeq(unread));

        await("all cancels", () -> making.cancelled().size() == ORDERS - 1);
        assertEquals(List.of(1L, (long) ORDERS), List.of(making.trades(), making.reports()));
    }
}
