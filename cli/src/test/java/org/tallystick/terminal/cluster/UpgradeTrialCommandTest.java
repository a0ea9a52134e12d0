package org.tallystick.terminal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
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

/** {@code tally cluster upgrade-trial}, from release 0.5.0 in this repository's history. */
final class UpgradeTrialCommandTest {
    private static final String OLD_COMMIT = "31c79363";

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

        int exitCode = trial(built == null ? buildOldCommit() : Path.of(built));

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

    private Path buildOldCommit() throws IOException, InterruptedException {
        String kept = System.getenv().getOrDefault("TALLYSTICK_RELEASES", dir.toString());
        Path old = Files.createDirectories(Path.of(kept, "checkout-" + OLD_COMMIT));
        String export = "cd \"$(git rev-parse --show-toplevel)\" && git archive " + OLD_COMMIT + " | tar -x -C \"$0\"";
        assumeTrue(run("sh", "-c", export, old.toString()), "this checkout lacks commit " + OLD_COMMIT);
        assertTrue(run(old.resolve("scripts/tally").toString(), "--version"), "the old commit builds");
        return old;
    }

    private static boolean run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getInputStream().transferTo(System.err);
        return process.waitFor() == 0;
    }

    @Test
    void shouldRefuseAFolderWithoutABuild() {
        assertEquals(ExitCodes.WRONG_USAGE, trial(dir));

        assertTrue(out.toString().contains("has no tally.jar"), out::toString);
        assertTrue(Files.notExists(dir.resolve("trial")));
    }
}
