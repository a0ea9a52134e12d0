package org.tallystick.perf.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.Durability;
import org.tallystick.node.Threading;
import org.tallystick.perf.mix.MixChoice;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Benchmark;

/** Runs benchmarks of the rig, as small as they can be. */
@Timeout(value = 180, unit = TimeUnit.SECONDS)
abstract class TinyRuns {
    @TempDir
    private Path dir;

    /** Rounds of 100 messages in 200 ms; nodes that are processes sleep when they are idle. */
    static RigTerms terms(Topology topology, String mix, int rounds, boolean hasEcho, boolean hasRecorder) {
        return new RigTerms(
                topology,
                Durability.MEMORY,
                Threading.AUTO,
                "",
                MixChoice.of(mix),
                1,
                500,
                rounds,
                Duration.ZERO,
                Duration.ofMillis(200),
                hasEcho,
                hasRecorder,
                true,
                null);
    }

    BenchRun run(String bench, Benchmark benchmark) throws Exception {
        BenchNotes notes = BenchNotes.begin(bench, dir.resolve("out"));
        benchmark.run(dir.resolve("clusters"), notes, (stage, unit, done, total) -> {});
        return notes.finish();
    }

    /** The rate may be missed where the machine is busy; nothing else may happen. */
    static void assertNothingLost(BenchRun run) {
        for (BenchRun.Series series : run.series()) {
            assertTrue(
                    series.isGood() || series.verdict().matches("FAIL: [0-9,]+ of [0-9,]+ messages a second"),
                    series::toString);
            assertTrue(series.answered() > 0, series::toString);
        }
    }

    static List<String> names(BenchRun run) {
        return run.series().stream().map(BenchRun.Series::name).sorted().toList();
    }

    static BenchRun.Value value(BenchRun run, String begin) {
        return run.values().stream()
                .filter(value -> value.name().startsWith(begin))
                .findFirst()
                .orElse(null);
    }
}
