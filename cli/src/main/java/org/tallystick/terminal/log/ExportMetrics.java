package org.tallystick.terminal.log;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.gateway.common.StreamLag;
import org.tallystick.metrics.Metrics;

/** How far a running export has written each stream that it follows. Thread-safe. */
final class ExportMetrics {
    /** An idle exchange has an event every second, but a large batch may take several to write. */
    private static final long SILENT_NS = TimeUnit.SECONDS.toNanos(30);

    private final Map<List<String>, StreamLag> streams = new ConcurrentHashMap<>();
    private volatile String shardFailure;
    private volatile boolean isStandby;
    private volatile long readyUntilNs = System.nanoTime();

    /** Adds a stream with these labels, and returns the listener for its writes. */
    Consumer<ExportCheckpoint> follow(String... labels) {
        StreamLag lag = new StreamLag(Clock.systemUTC());
        streams.put(List.of(labels), lag);
        return written -> {
            lag.advance(written.lastSeq(), written.engineTimeNs());
            readyUntilNs = System.nanoTime() + SILENT_NS;
        };
    }

    /** Notes why the export of one shard has ended while the others continue; null when all begin. */
    void onShardFailure(String why) {
        shardFailure = why;
    }

    /** Notes whether another export feeds the store, while this one follows nothing. */
    void onStandby(boolean isFed) {
        streams.clear();
        shardFailure = null;
        isStandby = isFed;
    }

    String obstacle() {
        if (isStandby) {
            return null;
        }
        if (shardFailure != null) {
            return shardFailure;
        }
        return System.nanoTime() - readyUntilNs < 0 ? null : "no events are reaching the store";
    }

    String text() {
        Metrics metrics =
                new Metrics("export").add("standby", "1 while another export feeds the store.", isStandby ? 1 : 0);
        streams.forEach((labels, lag) -> lag.addTo(metrics, labels.toArray(String[]::new)));
        return metrics.text();
    }
}
