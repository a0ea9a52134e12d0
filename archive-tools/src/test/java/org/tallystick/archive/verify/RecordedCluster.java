package org.tallystick.archive.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.IoUtil;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.GenesisParameters;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.FlowWriter;
import org.tallystick.flow.InstrumentsFile;
import org.tallystick.flow.generate.FlowGenerator;
import org.tallystick.flow.generate.FlowProfile;
import org.tallystick.flow.run.ClusterAccess;
import org.tallystick.flow.run.FlowGenesis;
import org.tallystick.flow.run.FlowRun;
import org.tallystick.flow.run.SessionRunner;
import org.tallystick.node.Durability;
import org.tallystick.node.ExchangeNode;
import org.tallystick.node.KeylessNode;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.LocalNode;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;
import org.tallystick.testing.NodeThread;
import org.tallystick.testing.Polling;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.StoredRecording;

/**
 * The folders of three nodes of this process through which a flow went, with two snapshots and two changes of the leader on
 * the way; stopped. Made once for all tests, never written to by them.
 */
final class RecordedCluster {
    static final int NODES = 3;

    private static final int ROWS = 30_000;
    private static final long SEED = 5;
    private static final int RULES_WITHOUT_BUNDLES = 2;

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static RecordedCluster made;

    private final Path folder;
    private final LocalCluster local;
    private final List<NodeThread> runs = new ArrayList<>();
    private volatile double share;
    private volatile double heldAt;

    private RecordedCluster(Path folder) {
        this.folder = folder;
        this.local = LocalCluster.prepare(LocalClusterConfig.builder(folder.resolve("cluster"))
                .nodes(NODES)
                .durability(Durability.MEMORY)
                .setting(NodeSettings.Key.HEARTBEAT_TIMEOUT.text, "1s")
                .setting(NodeSettings.Key.LOG_TERM_LENGTH.text, "256k")
                .setting(NodeSettings.Key.TERM_LENGTH.text, "256k")
                .setting(NodeSettings.Key.SEGMENT_LENGTH.text, "4m")
                .setting(NodeSettings.Key.SNAPSHOTS_KEPT.text, "0")
                .build());
    }

    /** The folders, made at the first call. */
    static synchronized RecordedCluster get() {
        if (made == null) {
            try {
                Path folder = Files.createTempDirectory("tallystick-verify-");
                Runtime.getRuntime().addShutdownHook(new Thread(() -> IoUtil.delete(folder.toFile(), true)));
                RecordedCluster cluster = new RecordedCluster(folder);
                cluster.record();
                made = cluster;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return made;
    }

    /** Folder of a node's data. */
    Path node(int id) {
        return local.nodes().get(id).folder();
    }

    private void record() throws IOException {
        local.nodes().forEach(node -> runs.add(start(node)));
        try {
            await("all nodes take part", () -> runs.stream().allMatch(NodeThread::isReady));
            beginWithoutBundles();
            Thread sender = send(writeFlow());
            sendUpTo(0.2);
            snapshot();
            sendUpTo(0.6);
            snapshot();
            sendUpTo(0.8);
            awaitBlocks();
            NodeThread leader = awaitLeader();
            leader.stop();
            share = 1;
            replaceLeader(leader);
            await("the flow is through", () -> !sender.isAlive());
            leader = awaitLeader();
            leader.stop();
            replaceLeader(leader);
            awaitBlocks();
            await("all nodes have it", () -> recorded(0) == recorded(1) && recorded(1) == recorded(2));
        } finally {
            runs.forEach(NodeThread::requestStop);
            runs.forEach(NodeThread::stop);
        }
        runs.forEach(NodeThread::assertNoFailure);
        local.nodes().forEach(node -> dropTail(new StoredNode(node.folder())));
    }

    /** The last entries may have reached some nodes only; where that matters, a test adds them. */
    private static void dropTail(StoredNode node) {
        Recording log = node.log();
        long committed = node.mark().logPosition();
        if (log.stopPosition() > committed) {
            StoredRecording.cut(log, committed);
            node.catalog().writeStopPosition(log, committed);
        }
    }

    /** Until all members have stated their hashes of one more block. */
    private void awaitBlocks() {
        int before = agreedBlocks();
        await("a block has ended", () -> agreedBlocks() > before);
    }

    private int agreedBlocks() {
        return Planting.wholeReports(new StoredNode(node(0)), Long.MAX_VALUE).size();
    }

    /** The damages are planted in single commands, and need a log of more than one segment. */
    private void beginWithoutBundles() throws IOException {
        GenesisParameters usual = FlowGenesis.parameters(1);
        try (ClusterAccess access = new ClusterAccess(RemoteExchange.at(local.members()), Durability.MEMORY);
                BlockingClient<IOException> client = new BlockingClient<>(
                        access.connect(FlowGenesis.OPERATOR, new ConnectionListener() {}),
                        access.idleStrategy()::idle,
                        TIMEOUT,
                        IOException::new)) {
            RejectReason answer = client.sendGenesis(new GenesisParameters(
                    usual.clusterId(),
                    usual.shard(),
                    RULES_WITHOUT_BUNDLES,
                    usual.clockMode(),
                    usual.transactTimeNs(),
                    usual.operator(),
                    usual.maxOpenOrders(),
                    usual.maxFillsPerCommand(),
                    usual.maxAuctionOrders(),
                    usual.maxWorkPerStep(),
                    usual.ringBytesPerSession(),
                    usual.ringBytesTotal(),
                    usual.maxInstruments(),
                    usual.maxParticipants(),
                    usual.maxAccounts(),
                    usual.maxSessions(),
                    usual.maxConnections()));
            assertEquals(RejectReason.NONE, answer);
        }
    }

    private Path writeFlow() throws IOException {
        FlowGenerator generator = new FlowGenerator(FlowProfile.EQUITY, ROWS, SEED);
        Path flow = folder.resolve("flow.csv");
        InstrumentsFile.write(folder.resolve("flow.instruments.csv"), generator.instruments());
        FlowRow row = new FlowRow();
        try (FlowWriter writer = FlowWriter.create(flow, generator.instruments(), generator.columns())) {
            while (generator.next(row)) {
                writer.write(row);
            }
        }
        return flow;
    }

    /** Sends the flow on a thread of its own, which stops where it may not go on. */
    private Thread send(Path flow) {
        FlowRun run = new FlowRun(flow, folder.resolve("flow.instruments.csv"), folder.resolve("run"), 0);
        FlowRun.Listener held = (stage, done, total) -> {
            for (double part = share; stage.equals(SessionRunner.SENDING) && done > part * total; part = share) {
                heldAt = part;
                LockSupport.parkNanos(PAUSE_NS);
            }
        };
        Thread sender = new Thread(
                () -> {
                    try {
                        new SessionRunner(
                                        run,
                                        () -> new ClusterAccess(RemoteExchange.at(local.members()), Durability.MEMORY),
                                        0,
                                        held)
                                .run();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                "sender");
        sender.start();
        return sender;
    }

    private void sendUpTo(double part) {
        share = part;
        await("the flow has come so far", () -> heldAt == part);
    }

    private void snapshot() {
        int before = snapshots();
        NodeThread leader = awaitLeader();
        await("the leader takes the request", leader::requestSnapshot);
        await("all nodes have a snapshot", () -> snapshots() == before + 1);
    }

    /** Snapshots that every node has. */
    private int snapshots() {
        return local.nodes().stream()
                .mapToInt(node -> new LogEntries(node.folder().resolve("cluster"))
                        .snapshots()
                        .size())
                .min()
                .orElse(0);
    }

    private void replaceLeader(NodeThread stopped) {
        await("another leads", () -> runs.stream().anyMatch(run -> run != stopped && run.isLeader()));
        NodeThread again = start(local.nodes().get(runs.indexOf(stopped)));
        runs.set(runs.indexOf(stopped), again);
        await("it takes part again", again::isReady);
    }

    private NodeThread awaitLeader() {
        await("there is a leader", () -> runs.stream().anyMatch(NodeThread::isLeader));
        return runs.stream().filter(NodeThread::isLeader).findFirst().orElseThrow();
    }

    /** Position of the event stream that a node's mark tells. */
    private long recorded(int node) {
        var mark = new StoredNode(node(node)).mark();
        return mark == null ? 0 : mark.eventPosition();
    }

    private void await(String what, BooleanSupplier condition) {
        assertTrue(
                Polling.within(TIMEOUT, condition, () -> {
                    runs.forEach(NodeThread::assertNoFailure);
                    Polling.pause();
                }),
                () -> "in time: " + what);
    }

    private static NodeThread start(LocalNode node) {
        return NodeThread.ofMember(() -> new ExchangeNode(KeylessNode.read(node.settings())))
                .start();
    }
}
