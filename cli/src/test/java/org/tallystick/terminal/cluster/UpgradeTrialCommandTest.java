package org.tallystick.terminal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.shell.Typed;
import org.tallystick.testing.Release;

/** {@code tally cluster upgrade-trial}, from release 0.5.0 in this repository's history. */
final class UpgradeTrialCommandTest {
    private final StringWriter out = new StringWriter();

    @TempDir
    private Path dir;

    private int trial(Path old) {
        return Typed.execute(
                out, out, "cluster", "upgrade-trial", "--old=" + old, "--out=" + dir.resolve("trial"), "--rate=300");
    }

    @Test
    @Timeout(1_200)
    @Tag("process")
    void shouldLoseNothingFromTheOldBuildToTheNewRules() throws Exception {
        String built = System.getenv("TALLYSTICK_OLD_BUILD");

        int exitCode = trial(built == null ? Release.last().folder() : Path.of(built));

        List<String> lines = out.toString().lines().toList();
        assertEquals(ExitCodes.DONE, exitCode, out::toString);
        assertEquals("verdict: nothing lost, nothing twice, all nodes agree", lines.get(lines.size() - 1));
        assertEquals(
                3,
                lines.stream()
                        .filter(line -> line.contains("gets the new build  "))
                        .count(),
                out::toString);
        assertTrue(lines.stream().anyMatch(line -> line.startsWith("longest silence of all: ")), out::toString);
    }

    @Test
    void shouldRefuseAFolderWithoutABuild() {
        assertEquals(ExitCodes.WRONG_USAGE, trial(dir));

        assertTrue(out.toString().contains("has no tally.jar"), out::toString);
        assertTrue(Files.notExists(dir.resolve("trial")));
    }
}
