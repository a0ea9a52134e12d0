package org.tallystick.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.flow.fault.ClusterTorture;
import org.tallystick.flow.fault.FaultKind;
import org.tallystick.flow.fault.FaultResult;
import org.tallystick.flow.generate.FlowProfile;
import org.tallystick.node.Durability;

/** Nodes are killed (kill -9) under load and started again: nothing is lost, nothing happens twice. */
@Timeout(600)
@Tag("process")
class TortureTest {
    @RegisterExtension
    final TestClusters clusters = new TestClusters();

    private void torture(int nodes, int kills, boolean areAllKilled, int rows, long ratePerSecond, ClockMode clock)
            throws IOException {
        TestFlow flow = TestFlow.generate(clusters.folder(), FlowProfile.AUCTION_DAY, rows, 5);
        ClusterTorture.Terms terms = new ClusterTorture.Terms(
                Set.of(),
                kills,
                areAllKilled,
                nodes,
                Durability.DISK,
                ratePerSecond,
                flow.to("").flow(),
                flow.to("").instruments(),
                Map.of("heartbeatTimeout", TestCluster.HEARTBEAT_TIMEOUT.toMillis() + "ms"),
                clock);
        List<FaultResult> faults = Collections.synchronizedList(new ArrayList<>());
        try (ClusterTorture torture =
                new ClusterTorture(terms, clusters.folder().resolve("torture"), new Recorder(faults))) {
            assertTrue(torture.prepare());

            ClusterTorture.Outcome outcome = torture.run();

            assertEquals(List.of(), outcome.doubts());
            assertEquals(clock == ClockMode.LOG, outcome.joined().frames() > 0, outcome.joined()::toString);
        }
        assertEquals(kills, faults.size());
        faults.forEach(fault -> assertEquals(List.of(), fault.doubts()));
    }

    private record Recorder(List<FaultResult> faults) implements ClusterTorture.Listener {
        @Override
        public void onProgress(String stage, long done, long total) {}

        @Override
        public void onSkipped(FaultKind kind, String why) {}

        @Override
        public void onFault(FaultResult result) {
            faults.add(result);
        }
    }

    @Test
    void shouldLoseNothingWhenTheLeaderIsKilled() throws IOException {
        torture(3, 1, false, 3_000, 0, ClockMode.FLOW);
    }

    @Test
    void shouldLoseNothingWhenAllAreKilledAtOnce() throws IOException {
        torture(3, 1, true, 3_000, 0, ClockMode.LOG);
    }

    @Test
    @Tag("campaign")
    @EnabledIfSystemProperty(
            named = "tallystick.system.long",
            matches = "true",
            disabledReason = "long: runs with -Dtallystick.system.long=true")
    void shouldLoseNothingInAHundredThousandRowsWithTenKills() throws IOException {
        torture(5, 10, false, 100_000, 2_000, ClockMode.LOG);
    }
}
