package org.tallystick.terminal.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.tallystick.terminal.console.ExitCodes.DONE;
import static org.tallystick.terminal.console.ExitCodes.FAILED;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.Polling;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.StoredRecording;

/** A flipped bit in the old log of a running leader, from its discovery to its repair. */
@Timeout(300)
@Tag("process")
final class BitRotTest {
    @TempDir
    private Path dir;

    private FolderOfNodes nodes;

    @AfterEach
    void stop() {
        nodes.cluster.close();
    }

    @Test
    void shouldReportAFlippedBitUntilTheNodeIsReseeded() {
        nodes = new FolderOfNodes(
                dir,
                LocalClusterConfig.builder(TestPorts.clusterFolder(dir))
                        .jvmFlag("-XX:TieredStopAtLevel=1")
                        .setting("heartbeatTimeout", "3s"));
        cluster(DONE, "start --no-feed");
        nodes.expect(DONE, "instrument add ABC ALL ADMIN");
        int id = nodes.cluster.awaitLeader(Polling.TIMEOUT);
        StoredNode leader = new StoredNode(nodes.cluster.nodes().get(id).folder());
        long position = StoredRecording.frames(leader.log(), 0).get(2).position();
        Polling.await(() -> leader.mark() != null && leader.mark().logPosition() > position);
        String damage = "the log is damaged at position " + position;
        cluster(DONE, "verify");

        StoredRecording.flip(leader.log(), position + 40, 3);

        cluster(FAILED, "verify", "node-" + id + ": " + damage);
        Polling.await(() -> nodes.cluster.glance().nodes().get(id).isDamaged());
        cluster(DONE, "status", "node " + id + ": DAMAGED: " + damage, "reseed");
        nodes.expect(DONE, "cluster status --json ALL ADMIN", "\"damaged\" : true");
        cluster(DONE, "logs --node " + id, damage, "-0.rec");
        cluster(DONE, "stop --node " + id);
        cluster(FAILED, "verify", "node-" + id + ": " + damage);

        cluster(DONE, "reseed --node " + id);
        cluster(DONE, "start");
        assertFalse(cluster(DONE, "status").contains("DAMAGED"));
        cluster(DONE, "verify");
    }

    private String cluster(int exitCode, String line, String... parts) {
        return nodes.expect(exitCode, "cluster " + line + " --dir " + nodes.cluster.folder(), parts);
    }
}
