package org.tallystick.perf.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.perf.rig.BenchRun;

/** The benchmarks of the rig on an embedded exchange: nothing is lost, and what came of it is in the folder. */
@Tag("process")
final class RigBenchmarksTest extends TinyRuns {
    @ParameterizedTest
    @ValueSource(strings = {"trades", "equity"})
    void shouldHoldAnEmbeddedExchangeAgainstTheEcho(String mix) throws Exception {
        BenchRun run = run("rtt", new RttBenchmark(terms(Topology.EMBEDDED, mix, 1, true, false), true));

        assertEquals(List.of("echo", "tallystick"), names(run));
        assertNothingLost(run);
        assertEquals("embedded", run.topology());
        assertTrue(run.series().stream().allMatch(series -> series.sent() == 100), () -> "" + run.series());
    }

    @Test
    void shouldSendThroughManySessions() throws Exception {
        BenchRun run = run(
                "sessions", new SessionsBenchmark(terms(Topology.EMBEDDED, "orders", 1, true, false), List.of(1, 50)));

        assertEquals(List.of("tallystick, 1 session", "tallystick, 50 sessions"), names(run));
        assertNothingLost(run);
    }

    @Test
    void shouldFindTheMostMessagesASecond() throws Exception {
        BenchRun run =
                run("throughput", new ThroughputBenchmark(terms(Topology.EMBEDDED, "orders", 1, true, true), true));

        assertEquals(
                List.of("echo", "echo+bundles", "echo+bundles+record", "echo+record", "tallystick", "tallystick-disk"),
                names(run));
        assertTrue(run.isGood(), () -> "" + run.series());
        assertEquals(
                5,
                run.ratios().stream()
                        .filter(ratio -> ratio.what().equals(BenchRun.THROUGHPUT))
                        .count());
        assertTrue(value(run, "tallystick: processor time of all processes").value() > 0);
        assertTrue(value(run, "tallystick: disk a command").value()
                > value(run, "echo+bundles: disk a command").value());
        double diskBytes = value(run, "tallystick: disk a command").value();
        assertEquals(
                diskBytes, value(run, "echo+bundles+record: disk a command").value(), diskBytes / 4);
        assertTrue(run.ratios().stream().anyMatch(ratio -> ratio.of().equals("tallystick-disk")));
    }

    @Test
    void shouldClimbUntilARateIsMissed() throws Exception {
        BenchRun run = run(
                "knee",
                new KneeBenchmark(terms(Topology.EMBEDDED, "orders", 1, false, false), List.of(100L, 10_000_000L)));

        assertNothingLost(run);
        BenchRun.Series last = run.series().get(run.series().size() - 1);
        assertFalse(last.isGood(), last::toString);
        assertEquals(1, run.values().size());
    }

    @Test
    void shouldCompareTheEndOfASoakWithItsBeginning() throws Exception {
        BenchRun run = run("soak", new SoakBenchmark(terms(Topology.EMBEDDED, "equity", 2, true, false)));

        assertEquals(2, run.series().size());
        assertNothingLost(run);
    }
}
