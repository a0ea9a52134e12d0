package org.tallystick.archive.backup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.base.Sha256;
import org.tallystick.testing.Seeded;

final class DiskTest {
    private final byte[] bytes = new byte[1_300_001];

    @TempDir
    private Path folder;

    @Test
    void shouldWriteEveryByteOfAFileThatIsSyncedInSteps() throws IOException {
        new Random(Seeded.seed(1)).nextBytes(bytes);
        Disk disk = new Disk();
        disk.syncInSteps();

        String sha256 = disk.write(folder.resolve("draft"), out -> {
            out.write(bytes, 0, 7);
            out.flush();
            out.write(bytes, 7, bytes.length - 7);
        });

        assertArrayEquals(bytes, Files.readAllBytes(folder.resolve("draft")));
        assertEquals(Sha256.of(bytes, 0), sha256);
    }

    @Test
    void shouldRejectAFileThatReadsBackWithOneWrongBit() {
        Disk faulty = new Disk() {
            @Override
            void finish(Path file, long length) throws IOException {
                bytes[777] ^= 1;
                Files.write(file, bytes);
            }
        };

        IOException failure =
                assertThrows(IOException.class, () -> faulty.write(folder.resolve("draft"), out -> out.write(bytes)));

        assertTrue(failure.getMessage().endsWith("does not read back as it was written"), failure::getMessage);
    }
}
