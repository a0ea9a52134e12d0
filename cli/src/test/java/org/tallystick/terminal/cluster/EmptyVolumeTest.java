package org.tallystick.terminal.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.terminal.console.ExitCodes.DONE;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.node.RunningFile;
import org.tallystick.node.local.LocalNode;
import org.tallystick.node.storage.CopyNote;
import org.tallystick.node.storage.Reseed;
import org.tallystick.testing.Polling;

/** {@code tally node run} in a cluster that has purged the beginning of its log. */
@Timeout(600)
@Tag("process")
final class EmptyVolumeTest {
    @TempDir
    private Path dir;

    private final Process[] processes = new Process[3];
    private FolderOfNodes nodes;

    @AfterEach
    void stop() throws InterruptedException {
        nodes.stopLaunched();
    }

    @Test
    void shouldReseedItselfAfterEveryLoss() throws Exception {
        nodes = new FolderOfNodes(dir);
        start(0, 1, 2);
        fillAndPurge();

        lose(1);
        start(1);
        assertTrue(Files.readString(node(1).log()).contains("reseeds itself"));

        // As a copy leaves it that is killed half-way.
        kill(1);
        Reseed.noteEmptyStart(node(1).folder());
        CopyNote.write(node(1).folder());
        Files.delete(node(1).folder().resolve("archive/archive.catalog"));
        start(1);

        lose(1);
        lose(2);
        start(1, 2);
        kill(0);

        nodes.expect(DONE, "order open ALL ADMIN --timeout 60", "10.05");
        start(0);
        nodes.expect(DONE, "cluster verify ALL ADMIN", "the nodes have the same record");
        assertFalse(Reseed.hasStartedEmpty(node(2).folder()));
    }

    private void fillAndPurge() {
        nodes.expect(DONE, "instrument add ABC ALL ADMIN");
        nodes.expect(DONE, "order sell 100 ABC at 10.05 ALL ADMIN");
        try (RemoteExchange exchange = RemoteExchange.at(nodes.cluster).open();
                Trader trader = Trader.connect(exchange, TraderConfig.of("OPERATOR", "filler"))) {
            List<CompletableFuture<?>> placed = new ArrayList<>();
            for (int i = 0; i < 8000; i++) {
                placed.add(trader.place(trader.order("ABC").buy(1).limit(100)));
            }
            placed.forEach(CompletableFuture::join);
        }
        nodes.expect(DONE, "cluster snapshot ALL ADMIN");
        nodes.expect(DONE, "cluster snapshot ALL ADMIN");
        nodes.expect(DONE, "backup create ALL ADMIN --to @/b");
        nodes.expect(DONE, "cluster purge ALL ADMIN --backup @/b", "removed");
        assertTrue(NodeFolder.open(node(0).folder()).log().startPosition() > 0);
    }

    /** Waits until all three take part. */
    private void start(int... ids) throws IOException {
        for (int id : ids) {
            processes[id] = nodes.launch("node run " + node(id).settings(), node(id).log());
        }
        Polling.await(
                () -> "all take part: " + nodes.cluster.lastLines(ids[0], 10),
                () -> nodes.run("cluster status ALL ADMIN", new StringWriter()) == DONE,
                () -> LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(500)));
    }

    private void kill(int id) throws InterruptedException {
        processes[id].destroyForcibly().waitFor();
        RunningFile.read(node(id).folder()).ifPresent(RunningFile::removeSharedMemory);
    }

    private void lose(int id) throws InterruptedException {
        kill(id);
        IoUtil.delete(node(id).folder().toFile(), false);
    }

    private LocalNode node(int id) {
        return nodes.cluster.nodes().get(id);
    }
}
