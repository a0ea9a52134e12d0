package org.tallystick.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.counters.TimeMetric;
import org.tallystick.node.metrics.PrometheusChecker;
import org.tallystick.testing.Page;

/** A running node reports where its time goes, whether its parts share a thread or not. */
@Tag("slow")
@Timeout(120)
class LatencyMetricsTest {
    private static final int MESSAGES = 80;

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource(names = {"AUTO", "DEDICATED"})
    void shouldServeSyncsCommitsRoundsAndCpuTime(Threading threading) throws IOException, InterruptedException {
        assumeTrue(Files.exists(Path.of("/proc/thread-self/schedstat")));
        boolean isDedicated = threading == Threading.DEDICATED;
        NodeConfig config = NodeConfig.builder(folder)
                .durability(Durability.DISK)
                .threading(threading, isDedicated ? List.of(0, 0, 0, 1, 1) : List.of())
                .metricsAddress("127.0.0.1:0")
                .build();
        try (RunningNode running = new RunningNode(config).start()) {
            running.sendNonsense(MESSAGES, () -> running.await(() -> count(running, TimeMetric.COMMIT) >= MESSAGES));
            running.await(() -> count(running, TimeMetric.SYNC) > 0);
            assertEquals(isDedicated ? 1 : 0, running.counters().get(NodeCounter.SPINNING));
            running.node.times().spinning(!isDedicated);
            running.node.times().batchIntervalNs(700_000);
            running.await(() -> running.counters().get(NodeCounter.SPINNING) == (isDedicated ? 0 : 1));
            running.await(() -> running.counters().get(NodeCounter.BATCH_INTERVAL) > 0);

            Map<String, BigDecimal> page = PrometheusChecker.read(
                    Page.get(running.node.metricsPort(), "/metrics").text());

            for (String name : List.of("sync_time_seconds_sum", "commit_time_seconds_sum", "longest_round_seconds")) {
                assertEquals(1, page.get(key(name)).signum(), name);
            }
            for (String name : List.of("stolen", "throttled", "run_queue")) {
                assertTrue(page.containsKey(key("cpu_" + name + "_seconds_total")), name);
            }
            assertEquals(new BigDecimal(MESSAGES), page.get(key("commit_time_seconds_count")));
            assertEquals(new BigDecimal("0.0007"), page.get(key("batch_interval_seconds")));
        }
    }

    private static long count(RunningNode running, TimeMetric metric) {
        return Arrays.stream(running.counters().times(metric)).sum();
    }

    private static String key(String name) {
        return "tallystick_" + name + "{member=\"0\"}";
    }
}
