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
import org.tallystick.venue.VenueFolder;

/** The tour and the runbook: every command works in order, and prints what the page shows. */
@Tag("process")
final class TourTest {
    private static final Pattern COMMAND = Pattern.compile("(seq=\\$\\()?scripts/tally (.*?)( \\| cut -d' ' -f3\\))?");
    private static final Pattern TOKEN_LOOKUP =
            Pattern.compile("id=\\$\\((.*) \\| awk '\\$2 == \"(\\w+)\" \\{ print \\$1 }'\\)");
    private static final Pattern NEEDS_NO_CLUSTER = Pattern.compile("--dir |--cluster |--from |keys new ");

    /** No recipe needs these parts. {@code scripts/check-venue.sh} starts them all. */
    private static final String SMALL_VENUE =
            "venue init --set http=off --set fix=off --set backup=off --set seal=off --set export=off";

    @TempDir
    private Path dir;

    private String cluster;
    private String seq = "";
    private String tokenId = "";

    @AfterEach
    void stopWhatRuns() {
        if (cluster != null && VenueFolder.owns(Path.of(cluster))) {
            Typed.alone("venue down --dir " + cluster);
        }
        if (cluster != null && Files.exists(Path.of(cluster, "cluster.properties"))) {
            LocalCluster.open(Path.of(cluster)).close();
        }
    }

    @Test
    @Timeout(280)
    void shouldWorkAsWritten() throws IOException {
        follow(page("docs/start.md").split("\n## The tour\n")[1].split("\n## ")[0]);
    }

    @Test
    @Timeout(280)
    void shouldRunTheRunbookAsWritten() throws IOException {
        follow(page("docs/operating/runbook.md"));
    }

    private static String page(String name) throws IOException {
        return Files.readString(Path.of(System.getProperty("tallystick.root"), name));
    }

    /** Skips the code blocks marked {@code sh}, which start servers that never return. */
    private void follow(String text) throws IOException {
        String[] parts = text.replaceAll("(?s)```sh\n.*?```\n", "")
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

    /** Does what a shell does with the variables of these pages. */
    private String run(String line) throws IOException {
        if (line.startsWith("export TALLY_CLUSTER=")) {
            cluster = line.split("=")[1];
            return "";
        }
        Matcher lookup = TOKEN_LOOKUP.matcher(line);
        if (lookup.matches()) {
            tokenId = run(lookup.group(1))
                    .lines()
                    .map(row -> row.split(" +"))
                    .filter(cells -> cells[1].equals(lookup.group(2)))
                    .findFirst()
                    .orElseThrow()[0];
            return "";
        }
        Matcher call = COMMAND.matcher(line);
        assertTrue(call.matches(), line);
        String command = call.group(2).replace("$seq", seq).replace("$id", tokenId)
                + (NEEDS_NO_CLUSTER.matcher(line).find() ? "" : " --dir " + cluster);
        if (call.group(1) == null) {
            return Typed.alone(command.replace("venue init", SMALL_VENUE)).done();
        }
        Typed.alone(command + " --out " + dir.resolve("row")).done();
        seq = Files.readString(dir.resolve("row")).split(" ")[2];
        return "";
    }
}
