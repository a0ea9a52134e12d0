package org.tallystick.archive.verify;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** docs/reference/verification.md lists every problem that a verification can find, with its severity. */
class DamagesPageTest {
    private final List<String> lines;

    DamagesPageTest() throws IOException {
        lines = Files.readAllLines(
                Path.of(System.getProperty("tallystick.root")).resolve("docs/reference/verification.md"));
    }

    @Test
    void shouldTellOfEveryProblem() {
        for (Problem problem : Problem.values()) {
            String severity = problem.severity().name().toLowerCase(Locale.ROOT);
            assertTrue(
                    lines.stream()
                            .anyMatch(line ->
                                    line.contains("`" + problem.id() + "`") && line.contains("| " + severity + " |")),
                    () -> problem.id() + ", " + severity);
        }
    }
}
