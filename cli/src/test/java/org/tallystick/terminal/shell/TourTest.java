package org.tallystick.terminal.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.local.LocalCluster;

/** The tour of the README: every command works in its order, and prints what the page shows. */
@Tag("process")
final class TourTest {
    private static final Pattern COMMAND = Pattern.compile("(seq=\\$\\()?scripts/tally (.*?)( \\| cut -d' ' -f3\\))?");

    @TempDir
    private Path dir;

    private String cluster;
    private String seq = "";

    @AfterEach
    void stopWhatRuns() {
        if (cluster != null && Files.exists(Path.of(cluster, "cluster.properties"))) {
            LocalCluster.open(Path.of(cluster)).close();
        }
    }

    @Test
    @Timeout(280)
    void shouldWorkAsWritten() throws IOException {
        String readme = Files.readString(Path.of(System.getProperty("tallystick.root"), "README.md"));
        String[] parts = readme.split("\n## The tour\n")[1]
                .split("\n## ")[0]
                .replace("target/", dir + "/")
                .split("(?m)^```\n");
        String printed = "";
        int shown = 0;
        for (int i = 1; i < parts.length; i += 2) {
            if (parts[i].contains("scripts/tally")) {
                for (String line : parts[i].lines().toList()) {
                    printed = run(line);
                }
            } else {
                assertEquals(timeless(parts[i].replace('\u2587', '#')), timeless(printed));
                shown++;
            }
        }
        assertTrue(shown >= 2);
    }

    private static String timeless(String text) {
        return text.replaceAll("\\d\\d:\\d\\d:\\d\\d", "time");
    }

    /** Does what a shell does with the two variables of the tour. */
    private String run(String line) throws IOException {
        if (line.startsWith("export TALLY_CLUSTER=")) {
            cluster = line.split("=")[1];
            return "";
        }
        Matcher call = COMMAND.matcher(line);
        assertTrue(call.matches(), line);
        String command = call.group(2).replace("$seq", seq) + (line.contains("--dir") ? "" : " --dir " + cluster);
        if (call.group(1) == null) {
            return Typed.alone(command.replace("--nodes 3", "--nodes 3 --threading quiet"))
                    .done();
        }
        Typed.alone(command + " --out " + dir.resolve("row")).done();
        seq = Files.readString(dir.resolve("row")).split(" ")[2];
        return "";
    }
}
