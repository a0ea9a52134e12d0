package org.tallystick.terminal.venue;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.backup.BackupWriter;
import org.tallystick.venue.ConfFile;
import org.tallystick.venue.KnownStores;
import org.tallystick.venue.Venue;

final class KnownStoresTest {
    @TempDir
    private Path disk;

    private Path home;

    @BeforeEach
    void createHome(@TempDir Path dir) throws IOException {
        home = Files.createDirectory(dir.toRealPath().resolve("venue"));
    }

    @Test
    void shouldMissTheBackupOfAVenueThatHasNoList() throws IOException {
        String conf = "backup = " + disk.resolve("b");
        startedWith(conf);
        assertMissing(conf, disk.resolve("b"));

        BackupWriter.open(disk.resolve("b")).close();
        assertDoesNotThrow(() -> check(conf));
    }

    @Test
    void shouldLetAStartThatWasInterruptedBeginTheBackup() throws IOException {
        new KnownStores(home).create();
        startedWith("backup = b");
        assertDoesNotThrow(() -> check("backup = b"));
    }

    @Test
    void shouldTakeAnotherPathOnlyWhileOneOfTheTwoHasTheBackup() throws IOException {
        startedWith("backup = b");
        assertMissing("backup = c", home.resolve("b"));

        BackupWriter.open(home.resolve("b")).close();
        assertDoesNotThrow(() -> check("backup = c"));
        Files.move(home.resolve("b"), home.resolve("c"));
        assertDoesNotThrow(() -> check("backup = c"));
    }

    @Test
    void shouldMissAnSqlFileOnlyOutsideTheVenue() throws IOException {
        startedWith("export = duckdb:e.duckdb");
        assertDoesNotThrow(() -> check("export = duckdb:e.duckdb"));

        String conf = "export = duckdb:" + disk.resolve("e.duckdb");
        startedWith(conf);
        assertMissing(conf, disk.resolve("e.duckdb"));
        Files.writeString(home.resolve(KnownStores.FILE), "");
        assertDoesNotThrow(() -> check(conf));
    }

    @Test
    void shouldFollowADirectoryThatIsMoved() throws IOException {
        new KnownStores(home).add(home.resolve("seal"), Assertions::fail);
        Path moved = Files.move(home, home.resolveSibling("moved"));
        assertTrue(new KnownStores(moved).has(moved.resolve("seal")));
        assertFalse(new KnownStores(moved).has(moved.resolve("backup")));
    }

    private void startedWith(String conf) throws IOException {
        Files.writeString(home.resolve(Venue.APPLIED), "nodes = 1\n" + conf);
        Files.writeString(home.resolve(Venue.BEGUN), "");
    }

    private void assertMissing(String conf, Path store) {
        String message =
                assertThrows(IllegalStateException.class, () -> check(conf)).getMessage();
        assertTrue(message.contains(store + " is missing"), message);
    }

    private void check(String conf) throws IOException {
        Path applied = home.resolve(Venue.APPLIED);
        new KnownStores(home)
                .check(
                        new Venue(home, new ConfFile(applied, "nodes = 1\n" + conf)),
                        new Venue(home, ConfFile.read(applied)));
    }
}
