package org.tallystick.archive.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.node.RunningFile;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.TestNode;

/** A large snapshot is written while the node goes on. Until it is whole, it is neither damage nor a snapshot. */
@Timeout(180)
@Tag("slow")
class UnfinishedSnapshotTest {
    private static final int ORDERS = 140_000;

    @TempDir
    Path folder;

    @Test
    void shouldPassItOverUntilItIsWhole() {
        StoredNode running = new StoredNode(folder.resolve("running"));
        Path dead = folder.resolve("dead");
        try (TestNode node = TestNode.start(running.path)) {
            node.open().bid(1, ORDERS).await(node.node::requestSnapshot);
            node.await(() -> node.node.snapshots() == 1);
            node.bid(ORDERS + 1, 1);
            running.copyTo(dead);
            RunningFile.delete(dead);
        }

        assertClean(dead, 0);
        assertClean(running.path, 1);
    }

    private static void assertClean(Path node, int snapshots) {
        VerificationTest.assertClean(new RecordVerification(List.of(node), false, JobProgress.NONE).run());
        assertEquals(snapshots, NodeFolder.open(node).snapshots().size());
    }
}
