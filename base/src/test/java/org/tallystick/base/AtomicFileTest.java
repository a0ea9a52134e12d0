package org.tallystick.base;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AtomicFileTest {
    @TempDir
    private Path folder;

    @Test
    void shouldKeepTheOldContentWithoutACommit() throws IOException {
        Path file = Files.writeString(folder.resolve("state"), "old");

        try (AtomicFile next = AtomicFile.of(file, AtomicFile.DRAFT)) {
            Files.writeString(next.draft(), "half");
        }

        assertEquals("old", Files.readString(file));
        assertArrayEquals(new String[] {"state"}, folder.toFile().list());
    }

    @Test
    void shouldLetWritersOfAPrivateFileOverlap() throws IOException {
        Path file = Files.writeString(folder.resolve("state"), "old");

        try (AtomicFile slow = AtomicFile.ownerOnly(file).forced()) {
            Files.writeString(slow.draft(), "last");
            AtomicFile.ownerOnly(file).write(new byte[] {'x'});
            assertEquals("x", Files.readString(file));
            slow.commit();
        }

        assertEquals("last", Files.readString(file));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        assertArrayEquals(new String[] {"state"}, folder.toFile().list());
    }
}
