package org.tallystick.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.testing.Polling;
import org.tallystick.testing.TestNode;

@Tag("slow")
final class OwnFilesTest {
    @Test
    void shouldCloseItsDirectoriesAndStopWithoutItsSharedMemory(@TempDir Path folder) throws IOException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        try (TestNode started = TestNode.start(folder)) {
            ExchangeNode node = started.node;
            for (Path each : List.of(folder, folder.resolve("archive"), Path.of(node.aeronFolder()))) {
                assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(each)));
            }

            IoUtil.delete(new File(node.aeronFolder()), false);

            Polling.await(() -> node.failure() != null);
            String message =
                    assertThrows(NodeFailedException.class, node::doWork).getMessage();
            assertTrue(message.contains(node.aeronFolder() + " was removed"), message);
        }
    }
}
