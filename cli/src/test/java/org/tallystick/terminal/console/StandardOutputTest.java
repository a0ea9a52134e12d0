package org.tallystick.terminal.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.terminal.Tally;

/** The exit code of a command whose standard output cannot be written. */
@Timeout(120)
@Tag("process")
final class StandardOutputTest {
    private static ProcessBuilder help() {
        return new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Tally.class.getName(),
                "log",
                "verify",
                "--help");
    }

    @Test
    void shouldFailWhereTheDiskIsFull() throws IOException, InterruptedException {
        File full = new File("/dev/full");
        assumeTrue(full.exists(), "this system has no /dev/full");

        Process process = help().redirectOutput(full).start();

        String errors = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(ExitCodes.FAILED, process.waitFor());
        assertTrue(errors.contains("tally: cannot write the standard output: "), errors);
    }

    @Test
    void shouldEndWellWhereTheReaderHasLeft() throws IOException, InterruptedException {
        Process process = help().start();

        process.getInputStream().close();

        assertEquals(ExitCodes.DONE, process.waitFor());
    }
}
