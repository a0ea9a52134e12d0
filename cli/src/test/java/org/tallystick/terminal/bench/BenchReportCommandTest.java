package org.tallystick.terminal.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.shell.Typed;

/** The commands that tell of benchmark runs: what they write and print, and what they end with. */
final class BenchReportCommandTest {
    @TempDir
    private Path dir;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int tally(Object... arguments) {
        String[] texts = new String[arguments.length];
        for (int i = 0; i < texts.length; i++) {
            texts[i] = arguments[i].toString();
        }
        return Typed.execute(out, err, texts);
    }

    /** A run of three rounds, the middle one of this median. */
    private Path run(String name, int p50Us) throws IOException {
        StringBuilder rounds = new StringBuilder();
        for (int i = 0; i < 3; i++) {
            rounds.append(i == 0 ? "" : ", ")
                    .append("{\"name\": \"tallystick\", \"round\": ")
                    .append(i + 1)
                    .append(", \"verdict\": \"ok\", \"answered\": 1000, \"percentilesNs\": {\"50\": ")
                    .append((p50Us + i) * 1000)
                    .append("}}");
        }
        Path folder = Files.createDirectories(dir.resolve(name));
        Files.writeString(
                folder.resolve("run.json"), "{\"format\": 1, \"bench\": \"rtt\", \"series\": [" + rounds + "]}");
        return folder;
    }

    @Test
    void shouldWriteAPageBesideTheRunsAndMakeMarkedPartsAnew() throws IOException {
        Path run = run("a", 100);
        Path markdown = Files.writeString(
                dir.resolve("performance.md"), "by hand\n<!-- generated: rtt -->\n<!-- end of generated -->\n");

        assertEquals(ExitCodes.DONE, tally("bench", "report", run, "--markdown", markdown), err::toString);

        assertTrue(Files.readString(run.resolve("report/index.html")).contains("101 µs"), "no figure");
        assertTrue(Files.exists(run.resolve("report/report.md")));
        assertTrue(Files.readString(markdown).startsWith("by hand\n"), "text is lost");
        assertTrue(Files.readString(markdown).contains("101 µs"), "no figure");
        assertEquals("page: " + run.resolve("report/index.html"), out.toString().strip());
    }

    @Test
    void shouldFailWhereARunOfASuiteCannotBeReadButReportTheOthers() throws IOException {
        run("suite/good", 100);
        Files.writeString(Files.createDirectories(dir.resolve("suite/bad")).resolve("run.json"), "{");

        assertEquals(ExitCodes.FAILED, tally("bench", "report", dir.resolve("suite"), "--out", dir.resolve("page")));

        assertTrue(err.toString().contains("tally: not read: bad/run.json is not JSON"), err::toString);
        assertTrue(Files.exists(dir.resolve("page/index.html")));
    }

    @Test
    void shouldFailInOneLineWithoutARun() {
        assertEquals(ExitCodes.FAILED, tally("bench", "report", dir));
        assertTrue(err.toString().contains(dir + " holds no run: a run.json was expected"), err::toString);
        assertEquals(1, err.toString().lines().count(), err::toString);
    }

    @Test
    void shouldTellWhatChangedAndEndWellUnlessAskedNotTo() throws IOException {
        Path before = run("before", 100);
        Path after = run("after", 200);
        Path json = dir.resolve("change.json");

        assertEquals(ExitCodes.DONE, tally("bench", "compare", before, after, "--json", json), err::toString);
        assertEquals(ExitCodes.FAILED, tally("bench", "compare", before, after, "--fail-on-worse"));
        assertEquals(ExitCodes.DONE, tally("bench", "compare", after, before, "--fail-on-worse"));

        assertTrue(out.toString().contains("rtt: tallystick, p50  101 µs  100 µs … 102 µs  201 µs"), out::toString);
        assertTrue(out.toString().contains("1 worse, 0 better, "), out::toString);
        assertTrue(Files.readString(json).contains("\"change\" : \"worse\""), "no change");
    }

    @Test
    void shouldNotPassARunWhoseRoundsFailedOrThatHasOtherFigures() throws IOException {
        Path before = run("before", 100);
        String text = Files.readString(before.resolve("run.json"));
        Path after = run("after", 100);

        Files.writeString(after.resolve("run.json"), text.replaceFirst("\"ok\"", "\"FAIL: late\""));
        assertEquals(ExitCodes.DONE, tally("bench", "compare", before, after, "--fail-on-worse"), err::toString);
        Files.writeString(after.resolve("run.json"), text.replace("\"ok\"", "\"FAIL: late\""));
        assertEquals(ExitCodes.FAILED, tally("bench", "compare", before, after, "--fail-on-worse"));
        Files.writeString(after.resolve("run.json"), text.replace("tallystick", "another"));
        assertEquals(ExitCodes.FAILED, tally("bench", "compare", before, after));

        assertTrue(err.toString().contains("too few rounds of B succeeded: 1"), err::toString);
        assertTrue(err.toString().contains("nothing was compared"), err::toString);
    }

    @Test
    void shouldCallACompareOfOneWrongUsage() {
        assertEquals(ExitCodes.WRONG_USAGE, tally("bench", "compare", dir));
    }
}
