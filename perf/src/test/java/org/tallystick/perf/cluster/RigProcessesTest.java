package org.tallystick.perf.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.perf.rig.BenchRun;

/** The rig on nodes that are processes. */
@Tag("process")
final class RigProcessesTest extends TinyRuns {
    @Test
    void shouldHoldClustersOfProcessesWhileOthersAreMeasured() throws Exception {
        BenchRun run = run("rtt", new RttBenchmark(terms(Topology.ONE, "orders", 1, false, true), true));

        assertEquals(List.of("echo+record", "floor", "tallystick"), names(run));
        assertNothingLost(run);
        assertTrue(run.conditions().stream().anyMatch(line -> line.startsWith("floor: batch interval")));
        assertTrue(run.java().flags().contains("-XX:+UseSerialGC"), () -> "" + run.java());
        assertNotNull(value(run, "tallystick: allocated by the node"));
        assertNotNull(value(run, "echo+record: allocated by the node"));
    }
}
