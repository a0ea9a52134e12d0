package org.tallystick.node.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.testing.MonitoringFiles.find;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.node.counters.CounterTable;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.storage.DiskRoom;
import org.tallystick.testing.MonitoringFiles;

/** The alert rules agree with the manual, and with what a node serves. */
final class AlertRulesTest {
    private static final Path DOCS = Path.of(System.getProperty("tallystick.root"), "docs");

    @Test
    void shouldNameOnlyMetricsThatANodeServes(@TempDir Path folder) throws IOException {
        CounterTable table = new CounterTable();
        for (NodeCounter counter : NodeCounter.values()) {
            table.with(counter, 0, counter == NodeCounter.REJECTS ? RejectReason.BLOCKED.value() : 0, 1);
        }
        StringBuilder page =
                new StringBuilder(new MetricsPage(0, new DiskRoom(folder, 7, 3)).render(table.read(0), true, true));
        for (MetricsPage.AeronMetric metric : MetricsPage.AeronMetric.values()) {
            page.append("\ntallystick_").append(metric.text);
        }

        // The tests of the other processes check theirs.
        assertEquals(
                Set.of(),
                MonitoringFiles.missingFrom(
                        page.toString(), "(?!backup_|binary_|export_|feed_|fix_|gateway_|seal_|process_).*"));
    }

    @Test
    void shouldHaveARuleOrAReasonForEachMetricOfTheManual() throws IOException {
        Set<String> listed = new TreeSet<>(metricsOfTable("operating/monitoring.md", "| metric | worry when |"));
        metricsOfTable("operating/backup.md", "| `tallystick_backup_…` |")
                .forEach(name -> listed.add("backup_" + name));
        assertTrue(listed.size() > 70, () -> "found only " + listed);

        String rules = MonitoringFiles.alerts();
        listed.removeAll(find("tallystick_(\\w+?)(?:_bucket)?\\b", rules));
        listed.removeAll(find("(\\w+)", String.join(",", find("(?m)^#   ([\\w, ]+): \\w", rules))));

        assertEquals(Set.of(), listed);
    }

    /** The names in the first column. */
    private static Set<String> metricsOfTable(String page, String heading) throws IOException {
        String cells = Files.readString(DOCS.resolve(page))
                .lines()
                .dropWhile(line -> !line.startsWith(heading))
                .skip(2)
                .takeWhile(line -> line.startsWith("|"))
                .map(line -> line.split("\\|")[1])
                .collect(Collectors.joining());
        return find("`([a-z]\\w+)[`{]", cells);
    }
}
