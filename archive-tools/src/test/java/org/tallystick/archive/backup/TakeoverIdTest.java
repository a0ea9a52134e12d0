package org.tallystick.archive.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.restore.Restore;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.codecs.types.ClockMode;

final class TakeoverIdTest {
    @Test
    void shouldExceedAGenerationThatIsLaterThanTheRecord(@TempDir Path dir) throws IOException {
        Scenario site = new Scenario(ClockMode.LOG)
                .open(genesis -> {
                    genesis.rulesVersion = 5;
                })
                .takeOver(1)
                .timer(10);
        try (BackupWriter writer = BackupWriter.open(dir)) {
            writer.add(site, JobProgress.NONE);
        }
        Backup backup = Backup.open(dir);
        long recordMs = backup.manifest().recordTime().toEpochMilli();
        long generation = site.engine().venue().generation();
        assertTrue(generation > recordMs, "a scenario's clock is before the first generation");

        assertEquals(generation + 1, Restore.leastTakeoverId(backup, true));
        assertEquals(recordMs, Restore.leastTakeoverId(backup, false));

        Files.delete(backup.events().segment(0));
        assertEquals(recordMs, Restore.leastTakeoverId(backup, true), "damage must not prevent a takeover");
    }
}
