package org.tallystick.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.AeronCounters;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.Genesis;
import org.tallystick.flow.run.ClusterAccess;
import org.tallystick.node.Durability;
import org.tallystick.node.RunningFile;
import org.tallystick.node.counters.CounterValues;
import org.tallystick.node.counters.CountersFile;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.LocalClusterException;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.memory.MemoryLimits;
import org.tallystick.testing.Page;
import org.tallystick.testing.Polling;

/** One session enters resting orders until the bound of the genesis refuses them, or until the heap is full. */
@Timeout(900)
@Tag("process")
class MemoryTest implements ConnectionListener, SessionListener {
    private static final String OPERATOR = TestClient.OPERATOR;
    private static final GenesisParameters DEFAULTS = GenesisParameters.of(1, ClockMode.LOG, OPERATOR);
    private static final int ABC = 1;
    private static final int REFUSED = 1_000;
    private static final int MOST_UNANSWERED = 500;
    private static final Duration LONGEST_START = Duration.ofMinutes(5);
    private static final String ADVICE = "set -Xmx4g (tally cluster start --heap 4g)";

    @RegisterExtension
    final TestClusters clusters = new TestClusters();

    private LocalCluster cluster;
    private ClusterAccess access;
    private IdleStrategy idle;
    private ExchangeConnection connection;
    private ExchangeSession session;

    @AfterEach
    void close() {
        CloseHelper.closeAll(connection, access, cluster);
    }

    @ParameterizedTest(name = "costly orders: {0}")
    @ValueSource(booleans = {false, true})
    @Tag("campaign")
    @EnabledIfSystemProperty(
            named = "tallystick.system.long",
            matches = "true",
            disabledReason = "long: runs with -Dtallystick.system.long=true")
    void shouldHoldTheDefaultBoundWithDefaultSettings(boolean isCostly) {
        fillAndRestart(
                LocalClusterConfig.builder(clusters.folder().resolve("c3"))
                        .nodes(3)
                        // So that the first restart replays the whole log.
                        .setting("snapshotLogLength", "0")
                        .build(),
                DEFAULTS,
                isCostly);
    }

    @Test
    void shouldHoldSmallBoundsInTheHeapThatTheEstimateNames() {
        int orders = 1 << 15;
        int ring = 1 << 20;
        Genesis bounds = new Genesis(1, 0, 2, ClockMode.LOG, OPERATOR, orders, 1, 1, 1, ring, ring, 1, 1, 1, 1, 8);
        GenesisParameters genesis = new GenesisParameters(
                1, 0, 2, ClockMode.LOG, ExchangeSession.ABSENT, OPERATOR, orders, 1, 1, 1, ring, ring, 1, 1, 1, 1, 8);
        fillAndRestart(alone(Long.toString(new MemoryLimits(3, 2, 0, 0).heapFor(bounds))), genesis, true);
    }

    @Test
    void shouldNameTheFlagBeforeAndAfterItRunsOutOfMemory() {
        open(alone("48m"), DEFAULTS);
        await("a warning in the status", () -> status(0).warning() != null);
        assertTrue(status(0).warning().endsWith(ADVICE), status(0).warning());
        await("a warning in the log", () -> logLine("WARN the heap of 48 MiB").endsWith(ADVICE));
        int port = Integer.parseInt(logLine("metrics page on port").replaceAll(".* ", ""));
        await(
                "a warning in /ready",
                () -> ready(port)
                        .equals(new Page.Answer(200, "ok\nwarning: " + status(0).warning() + "\n")));

        long[] sent = {0};
        await("the node ends", () -> {
            while (session.unacknowledged() < MOST_UNANSWERED && order(sent[0], true) > 0) {
                sent[0]++;
            }
            return !status(0).isRunning();
        });
        long answered = sent[0] - session.unacknowledged();
        assertEndedWithAdvice();
        CloseHelper.closeAll(connection, access);

        restart(alone("4g"));
        await("the answered orders", () -> status(0).market().orders() >= answered);
        assertNull(status(0).warning());
        cluster.snapshot(Polling.TIMEOUT);

        assertThrows(LocalClusterException.class, () -> restart(alone("24m")));
        assertEndedWithAdvice();
    }

    private static Page.Answer ready(int port) {
        try {
            return Page.get(port, "/ready");
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private void assertEndedWithAdvice() {
        String last = cluster.lastLines(0, 1).get(0);
        System.out.println(last);
        assertTrue(last.contains(" ERROR ") && last.contains("MiB is full") && last.contains(ADVICE), last);
    }

    private String logLine(String part) {
        return cluster.lastLines(0, 100).stream()
                .filter(line -> line.contains(part))
                .findFirst()
                .orElse("");
    }

    private LocalClusterConfig alone(String heap) {
        return LocalClusterConfig.builder(clusters.folder().resolve("c1"))
                .nodes(1)
                .durability(Durability.MEMORY)
                .heap(heap)
                .setting("metrics", "127.0.0.1:0")
                .setting("diskWarning", "0")
                .build();
    }

    private void fillAndRestart(LocalClusterConfig config, GenesisParameters genesis, boolean isCostly) {
        long bound = genesis.maxOpenOrders();
        open(config, genesis);
        if (new Rules(genesis.rulesVersion()).has(Rules.Feature.SHARES)) {
            send(() -> session.command(TestClient.noReserve()));
        }
        step("filled", bound, () -> {
            for (long i = 0; i < bound + REFUSED; i++) {
                long number = i;
                send(() -> session.unacknowledged() < MOST_UNANSWERED ? order(number, isCostly) : 0);
            }
            await("all is answered", () -> session.unacknowledged() == 0);
        });
        Map<Integer, Long> refusals = Map.of((int) RejectReason.BOUND_REACHED.value(), (long) REFUSED);
        await("the refusals", () -> counters(0).rejects().equals(refusals));
        CloseHelper.closeAll(connection, access);
        connection = null;

        step("started from the log", bound, () -> restart(config));
        assertEquals(NodeCounter.UNKNOWN, counters(0).get(NodeCounter.SNAPSHOT_LOAD_DURATION));
        step("took a snapshot", bound, () -> cluster.snapshot(LONGEST_START));
        step("started from the snapshot", bound, () -> restart(config));
        assertTrue(counters(0).get(NodeCounter.SNAPSHOT_LOAD_DURATION) > 0);
    }

    /** Does something after which every node must have so many orders, and prints what it took. */
    private void step(String what, long orders, Runnable action) {
        long beganNs = System.nanoTime();
        action.run();
        for (int id = 0; id < cluster.nodes().size(); id++) {
            int node = id;
            await(
                    what + ": the orders on node " + id,
                    () -> status(node).market().orders() == orders);
            assertTrue(counters(id).get(NodeCounter.HEAP_NEEDED) <= counters(id).get(NodeCounter.HEAP_MAX));
        }
        CounterValues first = counters(0);
        System.out.printf(
                Locale.ROOT,
                "%s: %,d orders, %.1f s; node 0: %d MiB of heap in use, %d needed, %d at most; term %d%n",
                what,
                orders,
                (System.nanoTime() - beganNs) / 1e9,
                first.get(NodeCounter.HEAP_USED) >> 20,
                first.get(NodeCounter.HEAP_NEEDED) >> 20,
                first.get(NodeCounter.HEAP_MAX) >> 20,
                first.ofAeron(AeronCounters.CLUSTER_LEADERSHIP_TERM_ID_TYPE_ID));
    }

    /** A costly order has terms, a text id and an expiry, and its price takes a level and two nodes of the trie. */
    private long order(long number, boolean isCostly) {
        if (!isCostly) {
            return session.order(ABC)
                    .buy(1)
                    .limit(1 + number % 1_000)
                    .goodTillCancel()
                    .send();
        }
        long price = number >> 7 << 48 | 1;
        for (int bit = 0; bit < 7; bit++) {
            price |= (number >> bit & 1) << 6 * (bit + 1);
        }
        long expiryNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) + TimeUnit.DAYS.toNanos(1);
        return session.order(ABC)
                .buy(2)
                .display(1)
                .limit(price)
                .text("order " + number)
                .goodTill(expiryNs)
                .send();
    }

    private void open(LocalClusterConfig config, GenesisParameters genesis) {
        cluster = LocalCluster.start(config);
        access = ClusterAccess.quiet(cluster);
        idle = access.idleStrategy();
        connection = access.connect(OPERATOR, this);
        send(() -> connection.sendGenesis(genesis));
        session = connection.openSession(SessionConfig.of(OPERATOR, "main"), this);
        send(() -> session.defineAccount(1, 1, ""));
        send(() -> session.defineInstrument(ABC, "ABC", "", InstrumentKind.SPOT, 2, 1, 0, 1, 1, 1000));
        send(() -> session.tradingPhase(ABC, TradingPhase.CONTINUOUS));
    }

    private void restart(LocalClusterConfig config) {
        connection = null;
        access = null;
        cluster.close();
        cluster = LocalCluster.prepare(config);
        cluster.startMissing();
        cluster.awaitReady(LONGEST_START);
    }

    private NodeStatus status(int id) {
        return cluster.glance().nodes().get(id);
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
        Polling.await(() -> what, condition, () -> Polling.within(Duration.ofMillis(5), () -> false, this::poll));
    }

    private void poll() {
        idle.idle(connection == null ? 0 : connection.poll());
    }
}
