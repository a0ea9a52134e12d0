package org.tallystick.terminal.console;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.base.Pulse;
import org.tallystick.testing.Polling;

/** The test's own thread is the one that is watched. It uses CPU time, as in an endless loop or a replay. */
final class WatchdogTest {
    private static boolean hangs(Pulse pulse) {
        Watchdog watchdog = new Watchdog();
        assertEquals(List.of(), watchdog.stalled(List.of(pulse)));
        Polling.pause();
        return !watchdog.stalled(List.of(pulse)).isEmpty();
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
    @Tag("process")
    @EnabledOnOs(OS.LINUX)
    void shouldSendForASilentProcessOnlyWhileADiskHoldsItUp(@TempDir Path dir) throws IOException {
        Path stat = Files.createDirectories(dir.resolve("pid/task/7")).resolve("stat");
        Files.writeString(stat, "7 (archive) D 1 7\n");
        Path said = dir.resolve("said");
        Path fakes = Files.writeString(dir.resolve("fakes"), "systemd-notify() { echo $1; }; kill() { echo $*; }");
        ProcessBuilder command = Watchdog.sender(dir.resolve("pid"), 100_000).redirectOutput(said.toFile());
        command.environment().put("BASH_ENV", fakes.toString());
        Supplier<String> calls = () -> assertDoesNotThrow(() -> Files.readString(said));
        Process sender = command.start();
        try {
            Polling.until(calls, text -> text.startsWith("WATCHDOG=1\n".repeat(6)));
            Files.writeString(stat, "7 (a) D) S 1 7\n");
            Polling.until(calls, text -> text.contains("-QUIT pid"));
            sender.getOutputStream().close();
            Polling.await(() -> !sender.isAlive());
        } finally {
            sender.destroy();
        }
    }
}
