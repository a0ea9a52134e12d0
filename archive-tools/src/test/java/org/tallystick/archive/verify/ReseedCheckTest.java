package org.tallystick.archive.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.restore.ReseedCheck;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.node.storage.Recording;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.StoredRecording;

@Tag("slow")
final class ReseedCheckTest {
    @TempDir
    private Path folder;

    @Test
    void shouldPassADamagedNodeWhoseLogAllOthersHave() {
        StoredNode node = copy("node");
        StoredRecording.flip(node.log(), node.log().stopPosition() - 40, 3);

        assertEquals(List.of(), obstacles(node, copy("stopped"), copy("killed").killed()));
    }

    @Test
    void shouldPassATailThatNoOtherMemberHasAcknowledged() {
        assertEquals(List.of(), obstacles(longer("node"), copy("one"), copy("other")));
    }

    @Test
    void shouldPassAMemberThatLacksOnlyWhatTheNodeLacksToo() {
        assertEquals(List.of(), obstacles(copy("node"), longer("ahead"), copy("level")));
    }

    @Test
    void shouldNameAMemberThatLacksWhatTheNodeMayHaveAcknowledged() {
        StoredNode ahead = longer("ahead");
        StoredNode behind = copy("behind");

        for (StoredNode node : List.of(longer("node"), new StoredNode(folder.resolve("lost")))) {
            List<String> obstacles = obstacles(node, ahead, behind);

            assertEquals(1, obstacles.size(), obstacles::toString);
            assertTrue(obstacles.get(0).startsWith(behind.path + " has the log up to"), obstacles::toString);
        }
    }

    @Test
    void shouldNameAllMembersThatLackWhatTheNodeKnewToBeCommitted() {
        StoredNode node = copy("node");
        StoredNode behind = copy("behind");
        behind.catalog().writeStopPosition(behind.log(), node.mark().logPosition() - 32);

        assertEquals(2, obstacles(node, behind, behind).size());
    }

    private static List<String> obstacles(StoredNode node, StoredNode... others) {
        return ReseedCheck.obstacles(
                node.path,
                () -> Stream.of(others)
                        .map(other -> NodeFolder.open(other.path))
                        .toList(),
                Duration.ZERO);
    }

    private StoredNode copy(String name) {
        return new StoredNode(RecordedCluster.get().node(0)).copyTo(folder.resolve(name));
    }

    /** A copy whose log has one more entry. */
    private StoredNode longer(String name) {
        StoredNode node = copy(name);
        Recording log = node.log();
        StoredRecording.Frame last = StoredRecording.frame(log, log.stopPosition() - 2_000);
        StoredRecording.Frame tail = new StoredRecording.Frame(log.stopPosition(), last.data());
        StoredRecording.writeFrame(log, tail);
        node.catalog().writeStopPosition(log, tail.end());
        return node;
    }
}
