package org.tallystick.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.NodeStateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.storage.DataCheck;
import org.tallystick.node.storage.DataFolder;
import org.tallystick.node.storage.HighWaterMarkFile;
import org.tallystick.node.storage.Reseed;
import org.tallystick.node.storage.ReseedNote;
import org.tallystick.node.storage.StorageConfig;
import org.tallystick.node.storage.StorageException;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.StoredRecording;
import org.tallystick.testing.TestNode;

/** A folder is emptied so that the other members can fill it again. */
@Timeout(120)
class ReseedTest {
    @TempDir
    static Path folder;

    private static StoredNode original;

    @BeforeAll
    static void run() {
        original = new StoredNode(folder.resolve("original"));
        try (TestNode node = TestNode.start(original.path)) {
            node.open().bid(1, 100).snapshot();
        }
    }

    @Test
    void shouldMoveAllAsideButTheVote(TestInfo test) throws IOException {
        StoredNode copy = original.copyTo(folder.resolve("aside"));

        Path aside = Reseed.moveAside(copy.path, 2);

        assertEquals(copy.path, aside.getParent());
        assertFalse(Files.exists(copy.archive()));
        assertFalse(Files.exists(copy.markFile()));
        try (Stream<Path> left = Files.list(copy.cluster())) {
            assertEquals(
                    NodeStateFile.FILENAME,
                    left.map(f -> f.getFileName().toString()).toList().get(0));
        }
        assertTrue(Files.exists(new StoredNode(aside).markFile()));
        assertTrue(StoredRecording.end(new StoredNode(aside).log()) > 0);
        DataCheck check = check(copy);
        assertTrue(check.run().isEmpty(), "an emptied folder is like a new one");
        assertEquals(original.mark().logPosition(), ReseedNote.read(copy.path).logPosition());
    }

    @Test
    void shouldDeleteWhereThatIsAsked() throws IOException {
        StoredNode copy = original.copyTo(folder.resolve("deleted"));

        Reseed.delete(copy.path, 2);

        try (Stream<Path> left = Files.list(copy.path)) {
            assertEquals(4, left.count(), "the lock, the vote's folder, the member count and the note");
        }
    }

    @Test
    void shouldNoticeWhenItWasCutOffHalfWay() throws IOException {
        StoredNode copy = original.copyTo(folder.resolve("halfway"));
        Files.move(copy.archive(), folder.resolve("halfway-archive"));

        String message =
                assertThrows(StorageException.class, () -> check(copy).run()).getMessage();

        assertTrue(message.contains("tally cluster reseed"), message);
    }

    @Test
    void shouldNotEmptyANodeThatIsAlone() {
        StoredNode copy = original.copyTo(folder.resolve("alone"));

        assertThrows(StorageException.class, () -> Reseed.moveAside(copy.path, 0));

        assertTrue(Files.exists(copy.archive()));
    }

    @Test
    void shouldNotEmptyANodeThatRuns() {
        Path path = folder.resolve("running");
        try (TestNode node = TestNode.start(path)) {
            node.open();
            assertThrows(IllegalStateException.class, () -> Reseed.moveAside(path, 2));
        }
    }

    private static DataCheck check(StoredNode copy) {
        try (DataFolder taken = DataFolder.take(copy.path)) {
            return new DataCheck(
                    taken, 0, StorageConfig.alone(StorageConfig.NO_LOSS, 2), HighWaterMarkFile.read(copy.path, false));
        }
    }
}
