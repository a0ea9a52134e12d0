package org.tallystick.terminal.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.tallystick.archive.backup.BackupJob;
import org.tallystick.terminal.console.MetricsPages;
import org.tallystick.testing.MonitoringFiles;
import picocli.CommandLine;

/** The alert rules and the dashboard agree with what a backup serves. */
final class BackupAlertsTest {
    @Test
    void shouldServeTheMetricsThatRulesAndPanelsName() throws IOException {
        try (MetricsPages pages = CommandLine.populateCommand(new MetricsPages(), "--metrics=127.0.0.1:0")) {
            pages.metrics(() -> BackupMetrics.of(new BackupJob.Status(null, null, 0, 0, 0)));
            try (InputStream in = URI.create(pages.open().url()).toURL().openStream()) {
                String page = new String(in.readAllBytes(), StandardCharsets.UTF_8);

                assertEquals(Set.of(), MonitoringFiles.missingFrom(page, "(backup|process)_.*"));
            }
        }
    }
}
