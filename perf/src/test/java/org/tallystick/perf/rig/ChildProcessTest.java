package org.tallystick.perf.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a child process is awaited and stopped. */
@Tag("process")
final class ChildProcessTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    private Path dir;

    private static List<String> shell(String script) {
        return List.of("sh", "-c", script);
    }

    @Test
    void shouldReturnMoreOutputThanAPipeHolds() throws IOException {
        ChildProcess child = new ChildProcess(ChildProcess.command(shell("head -c 200000 /dev/zero")));

        assertEquals(200_000, child.finish("head", LIMIT).length());
    }

    @Test
    void shouldThrowWhatAFailedProcessHasLogged() throws IOException {
        ChildProcess child = ChildProcess.start(shell("echo no port >&2; exit 3"), dir.resolve("log"));

        IOException failure = assertThrows(IOException.class, () -> child.finish("the gateway", LIMIT));

        assertEquals("the gateway failed: no port", failure.getMessage());
    }

    @Test
    void shouldStopAProcessThatOutlastsItsLimit() throws IOException {
        ChildProcess child =
                ChildProcess.start(shell("exec sleep 60"), dir.resolve("log")).endWithParent();

        IOException failure = assertThrows(IOException.class, () -> child.finish("sleep", Duration.ZERO));

        assertEquals("sleep did not end within 0 s", failure.getMessage());
        assertFalse(child.process().isAlive());
    }
}
