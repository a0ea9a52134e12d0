package org.tallystick.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.Durability;
import org.tallystick.node.local.LocalCluster;

/** Real nodes with the default threading, whose main threads sync the log, on disks that stop for a while. */
@Timeout(300)
@Tag("process")
@EnabledOnOs(OS.LINUX)
class StalledDiskTest {
    private static final int NODES = 3;
    private static final Duration LONGER_THAN_HEARTBEAT = Duration.ofSeconds(4);

    @RegisterExtension
    final TestClusters clusters = new TestClusters();

    @TempDir
    Path folder;

    @Test
    void shouldAcknowledgeOnlyWhatAMajorityHasSyncedAndKeepItsLeader() throws Exception {
        String preload = "LD_PRELOAD=" + compile();
        TestCluster cluster = clusters.ofProcesses(
                NODES, how -> how.durability(Durability.DISK).setting("heartbeatTimeout", "3s"));
        for (int id = 0; id < NODES; id++) {
            cluster.process(id).launcher(List.of("env", preload, "STALL_FILE=" + stall(id)));
        }
        cluster.start();
        TestClient client = cluster.client();
        TestSession session = client.openMarket();
        int leader = cluster.awaitLeader();
        long term = term(cluster);

        Files.createFile(stall(leader + 1));
        client.bids(session, 1, 10);

        for (int second : List.of(leader + 2, leader)) {
            int accepted = session.accepted().size();
            Files.createFile(stall(second));
            client.sendBids(session, accepted + 1L, 10);
            assertFalse(client.within(
                    LONGER_THAN_HEARTBEAT, () -> session.accepted().size() > accepted));
            Files.delete(stall(second));
            client.awaitAnswers(session);
        }

        Files.delete(stall(leader + 1));
        assertEquals(LongStream.rangeClosed(1, 30).boxed().toList(), session.accepted());
        cluster.awaitAllHave(client.hash(session));
        assertEquals(term, term(cluster), "the leadership term");
        cluster.assertSameRecords();
    }

    private static long term(TestCluster cluster) {
        return LocalCluster.open(cluster.folder())
                .glance()
                .leader()
                .orElseThrow()
                .term();
    }

    private Path stall(int id) {
        return folder.resolve("stall-" + id % NODES);
    }

    private Path compile() throws IOException, InterruptedException {
        String named = System.getenv("TALLYSTICK_CXX");
        assumeTrue(
                named != null || Files.isExecutable(Path.of("/usr/bin/g++")),
                "needs g++, or a compiler in TALLYSTICK_CXX");
        Path library = folder.resolve("stalled_disk.so");
        Process build = new ProcessBuilder(
                        Objects.requireNonNullElse(named, "g++"),
                        "-shared",
                        "-fPIC",
                        "src/test/cpp/stalled_disk.cpp",
                        "-o",
                        library.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, build.waitFor(), output);
        return library;
    }
}
