package org.tallystick.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.AeronCounters;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.HashReportDecoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.run.ClusterAccess;
import org.tallystick.node.Durability;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.RunningFile;
import org.tallystick.node.counters.CounterValues;
import org.tallystick.node.counters.CountersFile;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.LocalNode;
import org.tallystick.node.local.SnapshotTaken;
import org.tallystick.node.storage.ArchiveCatalog;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.RecordsComparison;
import org.tallystick.node.storage.StoredSnapshot;
import org.tallystick.testing.Polling;

/**
 * A cascade of stops and a close, on three nodes in clock mode LOG. Neither causes an election, and a node that starts from
 * a snapshot in the middle of either comes to the same end. Sizes: {@code -Dtallystick.system.stops} and {@code
 * -Dtallystick.system.orders}; {@code -Dtallystick.system.step} is {@code maxWorkPerStep}. A large snapshot is long work too.
 */
@Timeout(900)
@Tag("process")
class LongWorkTest implements ConnectionListener, SessionListener {
    private static final int STOPS = Integer.getInteger("tallystick.system.stops", 100_000);
    private static final int ORDERS = Integer.getInteger("tallystick.system.orders", 1_000_000);
    private static final String OPERATOR = TestClient.OPERATOR;
    private static final int ABC = 1;
    private static final long PRICE = 10_000;
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(20);
    private static final Duration USUAL_HEARTBEAT_TIMEOUT = NodeConfig.defaultHeartbeatTimeout(Durability.MEMORY);
    /** The small sizes run beside other tests, which can keep a leader from the CPU for the usual timeout. */
    private static final Duration SHARED_HEARTBEAT_TIMEOUT = Duration.ofSeconds(5);

    @RegisterExtension
    final TestClusters clusters = new TestClusters();

    private LocalCluster cluster;
    private ClusterAccess access;
    private IdleStrategy idle;
    private ExchangeConnection connection;
    private ExchangeSession session;
    private int leader;
    private long hashEventSeq;

    @AfterEach
    void close() {
        CloseHelper.closeAll(connection, access, cluster);
    }

    @Test
    void shouldRunAShortCascadeOfStops() {
        cascade(5_000, 50, SHARED_HEARTBEAT_TIMEOUT);
    }

    @Test
    @Tag("campaign")
    @EnabledIfSystemProperty(
            named = "tallystick.system.long",
            matches = "true",
            disabledReason = "long: runs with -Dtallystick.system.long=true")
    void shouldRunACascadeOfStops() {
        cascade(STOPS, Integer.getInteger("tallystick.system.step", STOPS / 10), USUAL_HEARTBEAT_TIMEOUT);
    }

    /** Each stop buys the one ask whose price elects the next. */
    private void cascade(int stops, int step, Duration heartbeatTimeout) {
        openMarket(step, heartbeatTimeout);
        send(session.order(ABC).sell(1).limit(PRICE)::send);
        for (int i = 0; i < stops; i++) {
            send(session.order(ABC).sell(1).limit(PRICE + i + 1)::send);
            send(session.order(ABC).buy(1).stop(PRICE + i)::send);
        }
        await("all orders live", () -> liveOrders() == 2L * stops + 1);
        work(
                "cascade of " + stops + " stops",
                2L * stops,
                () -> send(session.order(ABC).buy(1).market()::send));
    }

    /** On a busy machine the kill may come behind the snapshot; SlicedSnapshotsTest always ends within one. */
    @Test
    void shouldLoseNothingWhenTheLeaderIsKilledWhileItWritesASnapshot() {
        int orders = 100_000;
        openMarket(orders, TestCluster.HEARTBEAT_TIMEOUT);
        for (int i = 0; i < orders; i++) {
            send(session.order(ABC).buy(1).limit(PRICE - i % 1000)::send);
        }
        await("all orders live", () -> liveOrders() == orders);
        int killed = cluster.awaitLeader(Polling.TIMEOUT);
        LogEntries entries = new LogEntries(cluster.nodes().get(killed).folder().resolve("cluster"));

        CompletableFuture<SnapshotTaken> taking =
                CompletableFuture.supplyAsync(() -> cluster.snapshot(Polling.TIMEOUT));
        Polling.await(
                () -> "the leader writes its copy",
                () -> taking.isDone()
                        || Snapshots.newest(cluster.nodes().get(killed).folder()) > 0,
                this::poll);
        cluster.kill(killed);
        System.out.println("killed " + (entries.hasUnfinished() ? "within" : "behind") + " the snapshot");
        send(session.order(ABC).sell(1000).market()::send);
        await("the others have the snapshot", taking::isDone);
        cluster.startMissing();
        await(
                "it has the snapshot too",
                () -> cluster.glance().takesPart(killed) && !entries.snapshots().isEmpty());

        leader = cluster.awaitLeader(Polling.TIMEOUT);
        await("the last order has traded", () -> liveOrders() == orders - 1000);
        assertSameEndFrom(taking.join(), killed);
    }

    @Test
    void shouldCloseWithFewDatedAndDayOrders() {
        closeWith(10_000, 100, SHARED_HEARTBEAT_TIMEOUT);
    }

    @Test
    @Tag("campaign")
    @EnabledIfSystemProperty(
            named = "tallystick.system.long",
            matches = "true",
            disabledReason = "long: runs with -Dtallystick.system.long=true")
    void shouldCloseWithDatedAndDayOrders() {
        closeWith(ORDERS, Integer.getInteger("tallystick.system.step", ORDERS / 100), USUAL_HEARTBEAT_TIMEOUT);
    }

    /** Half of the orders are for the day, the others expire at the time of the close. */
    private void closeWith(int orders, int step, Duration heartbeatTimeout) {
        openMarket(step, heartbeatTimeout);
        send(() -> session.command(TestClient.noReserve()));
        long beganMs = System.currentTimeMillis();
        for (int i = 0; i < orders / 2; i++) {
            send(session.order(ABC).buy(1).limit(PRICE - i % 1000)::send);
        }
        // The close comes when the second half has had three times as long as the first.
        long closeMs = beganMs + 4 * (System.currentTimeMillis() - beganMs) + 3_000;
        long closeNs = TimeUnit.MILLISECONDS.toNanos(closeMs);
        for (int i = orders / 2; i < orders; i++) {
            send(session.order(ABC).sell(1).limit(PRICE + 1 + i % 1000).goodTill(closeNs)::send);
        }
        await("all orders live", () -> liveOrders() == orders);
        work("close with " + orders + " orders", orders, () -> {
            while (System.currentTimeMillis() < closeMs) {
                poll();
            }
            send(() -> session.tradingPhase(ABC, TradingPhase.CLOSED));
        });
    }

    /** Runs work that ends all orders. */
    private void work(String name, long orders, Runnable begin) {
        List<Long> elections = elections();
        begin.run();
        long beganNs = System.nanoTime();
        await("a quarter is done", () -> liveOrders() <= orders * 3 / 4);
        SnapshotTaken snapshot = cluster.snapshot(Polling.TIMEOUT);
        Path folder = cluster.nodes().get(leader).folder();
        LogEntries.Snapshot listed =
                new LogEntries(folder.resolve("cluster")).snapshots().get(0);
        long left = StoredSnapshot.read(ArchiveCatalog.read(folder.resolve("archive"))::find, listed)
                .orders();
        assertTrue(left > 0, "the snapshot is taken before the end");
        await("all is done", () -> liveOrders() == 0);
        System.out.println(name + ": " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNs) + " ms, " + left
                + " orders in the snapshot");
        for (LocalNode node : cluster.nodes()) {
            CounterValues counters = counters(node.id());
            System.out.printf(
                    Locale.ROOT,
                    "node %d: longest timer event %.1f ms, snapshot %.1f ms%n",
                    node.id(),
                    counters.get(NodeCounter.TIMER_TIME_MAX) / 1e6,
                    counters.get(NodeCounter.SNAPSHOT_DURATION) / 1e6);
        }
        assertEquals(elections, elections(), "elections that each node has seen");
        assertSameEndFrom(snapshot, (leader + 1) % 3);
    }

    private void assertSameEndFrom(SnapshotTaken snapshot, int follower) {
        cluster.kill(follower);
        cluster.startMissing();
        await("the node takes part again", () -> cluster.glance().takesPart(follower));
        assertEquals(snapshot.logPosition(), counters(follower).get(NodeCounter.SNAPSHOT_LOG_POSITION));
        send(session::hash);
        await(
                "all nodes have told their hashes",
                () -> hashEventSeq > 0
                        && cluster.glance().nodes().stream()
                                .allMatch(node -> node.market().lastSeq() > hashEventSeq));
        cluster.close();
        RecordsComparison.Result records = RecordsComparison.compare(
                cluster.nodes().stream().map(LocalNode::folder).toList());
        assertEquals(List.of(), records.doubts());
        String stateHash = records.nodes().get(leader).stateHash();
        assertNotNull(stateHash);
        assertEquals(stateHash, records.nodes().get(follower).stateHash());
    }

    /** The full sizes have the usual step; smaller ones get smaller steps, so that their work still has a middle. */
    private void openMarket(long step, Duration heartbeatTimeout) {
        cluster =
                LocalCluster.start(LocalClusterConfig.builder(clusters.folder().resolve("c3"))
                        .nodes(3)
                        .durability(Durability.MEMORY)
                        .setting("heartbeatTimeout", heartbeatTimeout.toMillis() + "ms")
                        .build());
        leader = cluster.awaitLeader(Polling.TIMEOUT);
        access = ClusterAccess.quiet(cluster);
        idle = access.idleStrategy();
        connection = access.connect(OPERATOR, this);
        GenesisParameters usual = GenesisParameters.of(1, ClockMode.LOG, OPERATOR);
        send(() -> connection.sendGenesis(usual.maxWorkPerStep(Math.min(step, usual.maxWorkPerStep()))));
        session = connection.openSession(SessionConfig.of(OPERATOR, "main"), this);
        send(() -> session.defineAccount(1, 1, ""));
        send(() -> session.defineInstrument(ABC, "ABC", "", InstrumentKind.SPOT, 2, 1, 0, 1, 1, 1000));
        send(() -> session.tradingPhase(ABC, TradingPhase.CONTINUOUS));
    }

    private List<Long> elections() {
        return cluster.nodes().stream()
                .map(node -> counters(node.id()).ofAeron(AeronCounters.CLUSTER_ELECTION_COUNT_TYPE_ID))
                .toList();
    }

    private long liveOrders() {
        return counters(leader).get(NodeCounter.LIVE_ORDERS);
    }

    private CounterValues counters(int id) {
        return RunningFile.read(cluster.nodes().get(id).folder())
                .flatMap(run -> CountersFile.read(run.aeronFolder(), counters -> CounterValues.read(counters, id)))
                .orElseThrow();
    }

    private void send(LongSupplier message) {
        Polling.await(() -> "a message is taken", () -> message.getAsLong() > 0, this::poll);
    }

    private void await(String what, BooleanSupplier condition) {
        Polling.await(() -> what, condition, () -> Polling.within(BETWEEN_LOOKS, () -> false, this::poll));
    }

    private void poll() {
        idle.idle(connection.poll());
    }

    @Override
    public void onExecutionReport(ExecutionReportDecoder report) {
        assertEquals(RejectReason.NONE, report.rejectReason());
    }

    @Override
    public void onHashReport(HashReportDecoder report) {
        hashEventSeq = report.eventSeq();
    }
}
