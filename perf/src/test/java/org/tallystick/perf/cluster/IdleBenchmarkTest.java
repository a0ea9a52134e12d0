package org.tallystick.perf.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.node.Durability;
import org.tallystick.node.Threading;
import org.tallystick.perf.mix.MixChoice;
import org.tallystick.perf.rig.BenchRun;

@Tag("process")
final class IdleBenchmarkTest extends TinyRuns {
    @Test
    void shouldReadWhatIdleNodesTake() throws Exception {

        BenchRun run = run(
                "idle",
                new IdleBenchmark(new RigTerms(
                        Topology.ONE,
                        Durability.MEMORY,
                        Threading.AUTO,
                        "",
                        MixChoice.of("orders"),
                        1,
                        1,
                        1,
                        Duration.ZERO,
                        Duration.ofSeconds(1),
                        false,
                        false,
                        true,
                        null)));

        double share = value(run, "tallystick: share of a core").value();
        assertTrue(share > 0 && share < 1, () -> "" + share);
    }
}
