package org.tallystick.gateway.common;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.tallystick.metrics.Metrics;

/** What a server returns at {@code /live} and {@code /ready}: null for yes, or the reason why not. Thread-safe. */
public final class Probes {
    public static final String LIVE = "/live";
    public static final String READY = "/ready";

    /** The page with a line for each problem that does not keep the process from serving yet. */
    public static final String WARNINGS = "/warnings";

    /** The page of a sealer with its newest checkpoint. */
    public static final String CHECKPOINT = "/checkpoint";

    public static final String NO_LEADER = "the exchange has no leader";

    private final List<Supplier<String>> conditions = new CopyOnWriteArrayList<>();
    private volatile Supplier<CompletableFuture<String>> obstacle;
    private volatile Supplier<String> stall = () -> null;

    /** Live, and not ready for this reason. */
    public Probes(String why) {
        notReady(why);
    }

    /** Sets the check of whether the server can do its job now. It must complete within a few seconds. */
    public void readiness(Supplier<CompletableFuture<String>> why) {
        obstacle = why;
    }

    /** Adds a lasting check, whose reason comes before that of {@link #readiness}. */
    public void require(Supplier<String> why) {
        conditions.add(why);
    }

    public void notReady(String why) {
        readiness(() -> CompletableFuture.completedFuture(why));
    }

    /** Sets the check of whether only a restart can help. An unavailable cluster is no such case. */
    public void liveness(Supplier<String> why) {
        stall = why;
    }

    public static boolean isProbe(String path) {
        return LIVE.equals(path) || READY.equals(path);
    }

    /** {@return the answer of the probe at this path} */
    public CompletableFuture<String> ask(String path) {
        String why = stall.get();
        if (why != null || LIVE.equals(path)) {
            return CompletableFuture.completedFuture(why);
        }
        return conditions.stream()
                .map(Supplier::get)
                .filter(Objects::nonNull)
                .findFirst()
                .map(CompletableFuture::completedFuture)
                .orElseGet(obstacle);
    }

    /** {@return readiness in Prometheus' text format} */
    public String metrics() {
        return new Metrics("process")
                .add("ready", "1 while /ready answers 200.", ask(READY).join() == null ? 1 : 0)
                .text();
    }
}
