package org.tallystick.terminal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.terminal.console.ExitCodes.DONE;
import static org.tallystick.terminal.console.ExitCodes.FAILED;
import static org.tallystick.terminal.console.ExitCodes.WRONG_USAGE;

import java.io.IOException;
import java.io.StringWriter;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.replay.FrameHandler;
import org.tallystick.archive.replay.LogReplay;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.GenesisParameters;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.engine.block.Blocks;
import org.tallystick.node.ExchangeNode;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.TestPorts;
import org.tallystick.node.storage.MemberCount;
import org.tallystick.node.storage.Reseed;
import org.tallystick.node.storage.StorageException;
import org.tallystick.testing.Polling;

/** {@code tally cluster resize} on a cluster of processes that trades. */
@Timeout(900)
@Tag("process")
final class ResizeTest {
    @TempDir
    private Path dir;

    private FolderOfNodes nodes;
    private Path folder;

    @BeforeEach
    void prepare() {
        folder = TestPorts.clusterFolder(dir);
        nodes = new FolderOfNodes(
                dir,
                LocalClusterConfig.builder(folder)
                        .nodes(1)
                        .jvmFlag("-XX:TieredStopAtLevel=1")
                        .setting("logTermLength", "128k")
                        .setting("segmentLength", "128k"));
    }

    @AfterEach
    void stop() throws InterruptedException {
        nodes.stopLaunched();
        cluster().close();
    }

    @Test
    void shouldGrowToThreeAndSurviveTheLossOfTheFirst() throws Exception {
        cluster(DONE, "start --no-feed");
        SteadyTrading trading = new SteadyTrading(nodes);
        NodeConfig alone = cluster().nodes().get(0).config();
        cluster(WRONG_USAGE, "start --nodes 3", "tally cluster resize --nodes 3");
        cluster(WRONG_USAGE, "resize --nodes 2", "1, 3 or 5");
        try (DatagramSocket taken =
                new DatagramSocket(alone.self().basePort() + 20, InetAddress.getLoopbackAddress())) {
            cluster(FAILED, "resize --nodes 3", taken.getLocalPort() + " on, and one is in use");
        }

        trading.through("1 to 3", () -> resize(3));
        trading.through("loss of the first node", () -> {
            cluster().kill(0);
            String refusal = assertThrows(StorageException.class, new ExchangeNode(alone)::onStart)
                    .getMessage();
            assertTrue(refusal.contains("belongs to a cluster of 3"), refusal);
            IoUtil.delete(data(0).toFile(), false);
        });

        trading.assertNothingLost();
        cluster(DONE, "stop");
        nodes.expect(DONE, "log verify --dir " + data(1) + " --dir " + data(2), "verdict: clean");
    }

    @Test
    void shouldKeepReadersOfAPurgedRecordUpToThreeNodes() throws Exception {
        resizeWithReaders(3, 1);
    }

    @Test
    @Tag("campaign")
    void shouldKeepReadersOfAPurgedRecordWithoutAGap() throws Exception {
        resizeWithReaders(3, 5, 3, 1);
    }

    private void resizeWithReaders(int... sizes) throws Exception {
        cluster(DONE, "start");
        SteadyTrading trading = new SteadyTrading(nodes);
        String export = "--dir @/b --to duckdb:@/store.duckdb";
        List<String> readers = List.of("backup create --to @/b --cluster " + folder, "seal run --cluster " + folder);
        while (NodeFolder.open(data(0)).log().startPosition() == 0) {
            trading.through("purge", () -> {
                cluster(DONE, "snapshot");
                readers.forEach(line -> nodes.expect(DONE, line));
                cluster(DONE, "purge --backup @/b");
            });
        }
        for (int size : sizes) {
            trading.through("to " + size, () -> resize(size));
            readers.forEach(line -> nodes.expect(DONE, line));
            nodes.expect(DONE, "log export " + export);
            cluster(DONE, "verify");
            assertTrue(cluster().feed().pid().isPresent());
        }
        trading.assertNothingLost();
        nodes.expect(DONE, "log export check " + export);
        nodes.expect(DONE, "log verify --seal " + folder + "/seal --dir @/b --dir " + data(0), "verdict: clean");
    }

    @Test
    void shouldFinishOrUndoAResizeThatWasKilled() throws Exception {
        cluster(DONE, "start --no-feed");
        SteadyTrading trading = new SteadyTrading(nodes);
        trading.through("undone", () -> {
            killResize(3, () -> Files.exists(folder.resolve("node-2.pid")));
            cluster(FAILED, "status", "from 1 to 3 nodes has not finished");
            cluster(DONE, "resize --nodes 1", "is undone");
            assertFalse(Files.exists(data(1)));
        });
        trading.through("killed while growing", () -> {
            killResize(3, () -> Reseed.hasStartedEmpty(data(1)));
            killResize(3, () -> !cluster().glance().nodes().get(0).isRunning());
            killResize(3, () -> MemberCount.read(data(0)).orElseThrow().members() == 3);
            cluster(DONE, "kill --all");
            resize(3);
        });
        trading.through("killed while shrinking", () -> {
            killResize(1, () -> Files.exists(data(2).resolve("retired.txt")));
            cluster(DONE, "kill --all");
            killResize(1, () -> cluster().nodes().size() == 1);
            resize(1);
        });
        trading.assertNothingLost();
        nodes.expect(DONE, "log verify --dir " + data(0), "verdict: clean");
    }

    @Test
    void shouldLeaveTheOldNodeAloneIfNewOnesCannotStart() {
        cluster(
                DONE,
                "start --no-feed --set metrics=127.0.0.1:"
                        + (cluster().members().get(0).basePort() + 5));
        long pid = cluster().glance().nodes().get(0).pid();

        cluster(FAILED, "resize --nodes 3", "is undone", "metrics");

        cluster(DONE, "status");
        assertEquals(pid, cluster().glance().nodes().get(0).pid());
    }

    @Test
    void shouldResizeEveryShard() {
        try {
            nodes.expect(DONE, "cluster start --dir @/s --shards 2 --nodes 1 --no-feed");
            nodes.expect(DONE, "instrument add ABC --cluster @/s --shard 1");
            nodes.expect(DONE, "order sell 100 ABC at 10.05 gtc --cluster @/s");
            nodes.expect(DONE, "cluster stop --dir @/s --shard 0");
            nodes.expect(DONE, "cluster resize --dir @/s --nodes 3");
            nodes.expect(DONE, "cluster kill --dir @/s --node 0");
            nodes.expect(DONE, "order open --cluster @/s --timeout 60", "10.05");
        } finally {
            nodes.run("cluster stop --dir @/s", new StringWriter());
        }
    }

    @Test
    void shouldCountTheNewMembersForHashesAndUpgrades() {
        cluster(DONE, "start --no-feed");
        try (RemoteExchange exchange = nodes.exchange();
                ExchangeConnection operator = exchange.connect("OPERATOR", new ConnectionListener() {})) {
            GenesisParameters older =
                    GenesisParameters.of(1, ClockMode.LOG, "OPERATOR").rulesVersion(3);
            Polling.await(() -> operator.sendGenesis(older) > 0, operator::poll);
            Polling.await(
                    "the genesis",
                    () -> cluster().glance().nodes().get(0).market().rulesVersion() == 3);
        }
        resize(5);
        Polling.await("five hashes of a block", () -> hasAgreedBlock(5));
        resize(3);
        Polling.await("three hashes of a block", () -> hasAgreedBlock(3));
        cluster(DONE, "upgrade", "from now on");
    }

    /**
     * A majority judges a block, so a slow member's hash may always be missing from the latest. This replays the log, because
     * during a snapshot the leader takes neither connections nor hashes.
     */
    private boolean hasAgreedBlock(int members) {
        long seq = lastSeq();
        Polling.await("the end of a block", () -> lastSeq() > seq);
        Blocks blocks = replayedBlocks(NodeFolder.open(data(members - 1)));
        assertEquals(Blocks.NONE, blocks.disputedBlock());
        assertEquals(Blocks.NONE, blocks.divergedBlock(members - 1));
        return LongStream.rangeClosed(blocks.firstInWindow(), blocks.judgedBlock())
                .mapToObj(blocks::report)
                .anyMatch(hashes -> hashes != null && hashes.memberCount() == members && hashes.reported() == members);
    }

    private static Blocks replayedBlocks(NodeFolder node) {
        try (LogReplay replay = LogReplay.fromOldest(node, node.committed(), FrameHandler.NONE)) {
            Polling.await(() -> !replay.next(), () -> {});
            return replay.engine().blocks();
        }
    }

    private long lastSeq() {
        return cluster().glance().nodes().get(0).market().lastSeq();
    }

    private void killResize(int size, BooleanSupplier when) throws IOException, InterruptedException {
        Process resize = nodes.launch("cluster resize --nodes " + size + " --dir " + folder, dir.resolve("resize.log"));
        Polling.await(() -> "the moment to kill", () -> when.getAsBoolean() || !resize.isAlive(), Polling::pause);
        assertTrue(resize.isAlive(), Files.readString(dir.resolve("resize.log")));
        resize.destroyForcibly().waitFor();
    }

    private void resize(int size) {
        cluster(DONE, "resize --nodes " + size, "the whole log");
        nodes.use(cluster().members());
        assertEquals(size, cluster().nodes().size());
    }

    private void cluster(int exitCode, String command, String... parts) {
        nodes.expect(exitCode, "cluster " + command + " --dir " + folder, parts);
    }

    private LocalCluster cluster() {
        return LocalCluster.open(folder);
    }

    private Path data(int id) {
        return folder.resolve("node-" + id);
    }
}
