package org.tallystick.archive.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.FlowWriter;
import org.tallystick.flow.InstrumentsFile;
import org.tallystick.flow.generate.FlowGenerator;
import org.tallystick.flow.generate.FlowProfile;
import org.tallystick.flow.run.ClusterAccess;
import org.tallystick.flow.run.FlowRun;
import org.tallystick.flow.run.RunSummary;
import org.tallystick.flow.run.SessionRunner;
import org.tallystick.node.Durability;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.local.TestPorts;
import org.tallystick.node.storage.HighWaterMarkFile;
import org.tallystick.testing.Polling;

/** A day through three node processes: each node's own log gives each node's own record. */
@Timeout(240)
@Tag("process")
class ThreeNodesReplayTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int ROWS = 4_000;

    @TempDir
    private Path folder;

    private LocalCluster cluster;

    @AfterEach
    void stop() {
        if (cluster != null) {
            cluster.stop(List.of(0, 1, 2), TIMEOUT);
        }
    }

    @Test
    void shouldRegenerateTheRecordOfEachNode() throws IOException, InterruptedException {
        Path flow = generate();
        cluster = LocalCluster.start(LocalClusterConfig.builder(TestPorts.clusterFolder(folder))
                .nodes(3)
                .durability(Durability.MEMORY)
                // Three other classes of tests use the cores, too: with the defaults, election follows election.
                .setting(NodeSettings.Key.HEARTBEAT_TIMEOUT.text, "2s")
                .heap("256m")
                .build());
        cluster.awaitLeader(TIMEOUT);
        RunSummary ran = run(flow);
        awaitMarks();
        stop();

        List<ReplayRuns.Outcome> outcomes = ReplayRuns.run(nodes(), node -> plan(node), JobProgress.NONE);

        assertEquals(3, outcomes.size());
        for (ReplayRuns.Outcome outcome : outcomes) {
            assertTrue(outcome.isGood(), outcome::toString);
            ReplayResult result = outcome.result();
            assertEquals(
                    ran.marketHash(), String.format("%016x", result.hashes().market()));
            assertEquals(ran.trades(), result.work().trades());
            assertEquals(
                    ran.stateHash(),
                    String.format("%016x", result.hashRequests().state()));
            assertTrue(result.areHashesAsRecorded());
            assertTrue(result.record().events() > ROWS, outcome::toString);
            for (String name : List.of("trades.csv", "book.csv")) {
                assertEquals(
                        -1,
                        Files.mismatch(
                                folder.resolve("ran").resolve(name),
                                out(result.node()).resolve(name)),
                        name);
            }
        }
    }

    /** A follower that is stopped at once need not know yet that the last commands are committed. */
    private void awaitMarks() throws InterruptedException {
        long end = cluster.glance().nodes().stream()
                .mapToLong(NodeStatus::commitPosition)
                .max()
                .orElseThrow();
        Polling.await(
                "all nodes note " + end + " as committed",
                () -> cluster.nodes().stream().noneMatch(node -> markOf(node.folder()) < end));
    }

    private static long markOf(Path node) {
        HighWaterMark mark = HighWaterMarkFile.read(node, false).mark();
        return mark == null ? 0 : mark.logPosition();
    }

    private ReplayPlan plan(NodeSource node) {
        return ReplayPlan.all().writing(out(node.name()), false);
    }

    private Path out(String node) {
        return folder.resolve("replayed").resolve(Path.of(node).getFileName());
    }

    private List<NodeSource> nodes() {
        List<NodeSource> nodes = new ArrayList<>();
        cluster.nodes().forEach(node -> nodes.add(NodeFolder.open(node.folder())));
        return nodes;
    }

    private RunSummary run(Path flow) {
        SessionRunner runner = new SessionRunner(
                new FlowRun(flow, InstrumentsFile.beside(flow), folder.resolve("ran"), 0),
                () -> new ClusterAccess(cluster),
                0,
                (stage, done, total) -> {});
        try {
            return runner.run();
        } catch (IOException e) {
            return fail(e.getMessage() + "; the nodes said last:\n" + lastLines(), e);
        }
    }

    private String lastLines() {
        return cluster.nodes().stream()
                .flatMap(node -> cluster.lastLines(node.id(), 5).stream())
                .collect(Collectors.joining("\n"));
    }

    private Path generate() throws IOException {
        Path flow = folder.resolve("flow.csv");
        FlowGenerator generator = new FlowGenerator(FlowProfile.AUCTION_DAY, ROWS, 711);
        InstrumentsFile.write(InstrumentsFile.beside(flow), generator.instruments());
        FlowRow row = new FlowRow();
        try (FlowWriter writer = FlowWriter.create(flow, generator.instruments(), generator.columns())) {
            while (generator.next(row)) {
                writer.write(row);
            }
        }
        return flow;
    }
}
