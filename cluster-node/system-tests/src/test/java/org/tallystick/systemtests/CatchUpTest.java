package org.tallystick.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.node.Durability;
import org.tallystick.node.local.NodeHost;

/** A member returns while the orders never pause. */
@Timeout(300)
@Tag("slow")
class CatchUpTest {
    /** Ten of them exceed the heartbeat timeout. */
    private static final Duration LONG_ROUND_TRIP = Duration.ofMillis(200);

    @RegisterExtension
    final DistantHost network = new DistantHost();

    @RegisterExtension
    final TestClusters clusters = new TestClusters();

    private TestCluster cluster;
    private TestClient client;
    private TestSession session;
    private int member;
    private long intervalNs;
    private long dueNs = System.nanoTime();
    private int sent;

    @Test
    void shouldRejoinFromAfarAfterAPartitionARestartAndALostDisk() {
        start("4m");
        setRate(500);
        // The former leader has uncommitted log to cut, and the empty member a whole term to copy.
        moveAway(cluster.awaitLeader(), LONG_ROUND_TRIP);
        network.cut();
        tradeUntil("the leader steps down", () -> !cluster.node(member).isReady());
        trade(200);
        network.heal();
        awaitReturn();

        restartAfter(200);

        cluster.stopNode(member);
        cluster.reseed(member);
        restartAfter(200);
        assertNothingLost();
    }

    @Test
    void shouldRejoinAtFullRate() {
        start("16m");
        member = cluster.follower();
        restartAfter(150_000);
        assertNothingLost();
    }

    @Test
    void shouldSlowTheLeaderForAMemberWhoseWindowIsTooSmall() {
        // The replay moves at most 128 KiB in a round trip, and the orders add more.
        start("256k");
        int leader = cluster.awaitLeader();
        moveAway(cluster.follower(), LONG_ROUND_TRIP);
        cluster.stopNode(member);
        setRate(6_000);
        trade(3_000);
        cluster.node(member).start();

        tradeUntil(
                "the member logs its progress",
                () -> cluster.node(member).said().contains("bytes behind"));
        awaitReturn();

        assertTrue(cluster.node(leader).said().contains("limits its intake"));
        tradeUntil("the limit ends", () -> cluster.node(leader).said().contains("is lifted"));
        assertNothingLost();
    }

    private void setRate(int ordersPerSecond) {
        intervalNs = 1_000_000_000L / ordersPerSecond;
        dueNs = System.nanoTime();
    }

    private void start(String logTermLength) {
        List<NodeHost> hosts = Stream.of("127.0.0.2", "127.0.0.3", "127.0.0.4")
                .map(address -> new NodeHost(address, List.of(), List.of()))
                .toList();
        cluster = clusters.start(
                hosts.size(),
                config -> config.hosts(hosts).durability(Durability.DISK).setting("logTermLength", logTermLength));
        client = cluster.client();
        session = client.openMarket();
    }

    private void moveAway(int id, Duration roundTrip) {
        member = id;
        network.place(cluster.members().get(id).host(), roundTrip);
    }

    private void restartAfter(int orders) {
        cluster.stopNode(member);
        trade(orders);
        cluster.node(member).start();
        awaitReturn();
    }

    private void awaitReturn() {
        tradeUntil("the member rejoins", cluster.node(member)::isReady);
    }

    private void trade(int orders) {
        int total = sent + orders;
        tradeUntil(total + " orders are accepted", () -> session.accepted().size() >= total);
    }

    private void tradeUntil(String what, BooleanSupplier condition) {
        client.await(what, () -> {
            while (System.nanoTime() - dueNs >= 0 && offer()) {
                sent++;
                dueNs += intervalNs;
            }
            return condition.getAsBoolean();
        });
    }

    private boolean offer() {
        long result = session.session()
                .newOrder(
                        TestClient.ACCOUNT,
                        sent + 1L,
                        TestClient.INSTRUMENT,
                        Side.BUY,
                        OrdType.LIMIT,
                        TimeInForce.IOC,
                        TestClient.PRICE,
                        TestClient.QUANTITY,
                        0);
        return result > 0;
    }

    private void assertNothingLost() {
        cluster.awaitAllHave(client.hash(session));
        assertEquals(sent, session.accepted().size());
        cluster.assertSameRecords();
    }
}
