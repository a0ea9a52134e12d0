package org.tallystick.perf.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.flow.report.Block;
import org.tallystick.perf.rig.BenchRun;
import org.xml.sax.InputSource;

/** The report of a suite in which some runs are good, some have failed rounds, and one cannot be read. */
final class BenchReportTest {
    private static BenchReport report;

    @TempDir
    private Path dir;

    @BeforeAll
    static void read() throws Exception {
        report = BenchReport.read(
                Path.of(BenchReportTest.class.getResource("suite").toURI()));
    }

    @Test
    void shouldShowOnlyWhatWasMeasuredOfRunsThatWereSavedWithTargets() throws Exception {
        report.writeTo(dir);

        for (String file : List.of("index.html", "report.md")) {
            String text = Files.readString(dir.resolve(file));
            assertTrue(text.contains("p50 of tallystick to echo"), file);
            assertFalse(text.matches("(?is).*\\b(met|missed|wanted|targets|not measured|Benchmark flood)\\b.*"), text);
        }
    }

    @Test
    void shouldCallTheGreatestOfAllRoundsTheGreatest() throws Exception {
        String round = "{\"verdict\": \"ok\", \"answered\": 100, \"percentilesNs\": {\"50\": %d, \"100\": %d}}";
        String rounds = String.join(",", round.formatted(1, 10), round.formatted(9, 900), round.formatted(2, 20));
        Files.writeString(dir.resolve(BenchRun.FILE), "{\"format\": 1, \"series\": [" + rounds + "]}");

        List<List<String>> table = RunTables.series(BenchRun.read(dir));

        assertEquals("2 ns", table.get(1).get(table.get(0).indexOf("p50")));
        assertEquals("900 ns", table.get(1).get(table.get(0).indexOf("greatest")));
    }

    @Test
    void shouldNameWhatCannotBeRead() {
        assertEquals(1, report.unread().size());
        assertTrue(report.unread().get(0).startsWith("broken/run.json is not JSON"), () -> "" + report.unread());
        assertTrue(report.missing().contains("soak-3-memory: soak-1.csv is missing"), () -> "" + report.missing());
    }

    @Test
    void shouldWriteOnePageAndMarkdownWithThreeCharts() throws Exception {
        report.writeTo(dir);

        String page = Files.readString(dir.resolve("index.html"));
        String markdown = Files.readString(dir.resolve("report.md"));
        for (String part : List.of("Sample CPU, made up for tests", "first answer after the kill", "run.json")) {
            assertTrue(page.contains(part) && markdown.contains(part), part);
        }
        assertFalse(page.contains("<script") || page.contains("src=") || page.contains("href="), "loads something");
        assertTrue(page.contains("9,538 a second of 10,000 were sent"), "no reason of a failed round");
        for (String chart : List.of("rtt", "run-rtt-3-memory", "throughput", "failover")) {
            assertTrue(markdown.contains("](plots/" + chart + ".svg)"), chart);
            String svg = Files.readString(dir.resolve("plots/" + chart + ".svg"));
            assertFalse(svg.contains("NaN") || svg.contains("Infinity"), svg);
            DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new InputSource(new StringReader(svg)));
        }
    }

    @Test
    void shouldReplaceTheMarkedPartsOfAPage() throws Exception {
        Path page = dir.resolve("speed.md");
        Files.writeString(page, "by hand\n<!-- generated: rtt -->\nold\n<!-- end of generated -->\nby hand, too\n");

        report.writeMarkdown(page);

        String text = Files.readString(page);
        assertTrue(text.startsWith("by hand\n<!-- generated: rtt -->\n\n![Round trips"), text);
        assertTrue(text.endsWith("<!-- end of generated -->\nby hand, too\n"), text);
        assertFalse(text.contains("old"), text);
        assertTrue(Files.exists(dir.resolve("speed/rtt.svg")));
    }

    @Test
    void shouldRefuseAPageWithoutPartsOrWithUnknownOnes() throws Exception {
        for (String text : List.of(
                "by hand\n",
                "<!-- generated: nothing -->\n<!-- end of generated -->\n",
                "<!-- generated: rtt -->\n<!-- generated: knee -->\n<!-- end of generated -->\n")) {
            Path page = Files.writeString(dir.resolve("page.md"), text);

            assertThrows(IOException.class, () -> report.writeMarkdown(page), text);
            assertEquals(text, Files.readString(page));
        }
    }

    @Test
    void shouldWriteTextOfRunsAsText() {
        assertEquals("&lt;b&gt; &amp; &quot;", Block.escaped("<b> & \""));
        assertEquals("&lt;b> \\*a\\* \\| c", Block.plain("<b> *a* | c"));
    }
}
