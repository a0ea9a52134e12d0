package org.tallystick.terminal.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.codecs.internal.Pulse;
import org.tallystick.testing.Polling;

/** The test's own thread is the one that is watched. It uses CPU time, as in an endless loop or a replay. */
final class HangDetectorTest {
    @TempDir
    private Path tasks;

    private boolean hangs(Pulse pulse) {
        HangDetector detector = new HangDetector(tasks);
        assertEquals(List.of(), detector.stalled(List.of(pulse)));
        detector.stalled(List.of(pulse));
        Polling.pause();
        return !detector.stalled(List.of(pulse)).isEmpty();
    }

    @Test
    void shouldTellAnEndlessRoundFromALongOneAndFromAnExcusedWait() {
        try (Pulse pulse = Pulse.open()) {
            pulse.beat(false);
            assertFalse(hangs(pulse));
            pulse.beat();
            assertTrue(hangs(pulse));
            Pulse.excuseWait();
            assertFalse(hangs(pulse));
            pulse.beat();
            assertTrue(hangs(pulse));
        }
    }

    @Test
    void shouldBlameNoThreadWhileADiskHoldsOneUp() throws IOException {
        Path stat = Files.createDirectory(tasks.resolve("7")).resolve("stat");
        try (Pulse pulse = Pulse.open()) {
            pulse.beat();
            Files.writeString(stat, "7 (archive) D 1 7");
            assertFalse(hangs(pulse));
            Files.writeString(stat, "7 (a) D) S 1 7");
            assertTrue(hangs(pulse));
        }
    }
}
