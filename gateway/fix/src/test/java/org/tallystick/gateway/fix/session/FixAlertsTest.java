package org.tallystick.gateway.fix.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.tallystick.testing.MonitoringFiles;

/** The alert rules and the dashboard agree with what a FIX gateway serves. */
final class FixAlertsTest {
    @Test
    void shouldServeTheMetricsThatRulesAndPanelsName() throws IOException {
        assertEquals(Set.of(), MonitoringFiles.missingFrom(new FixMetrics().text(List.of(), 0, true), "fix_.*"));
    }
}
