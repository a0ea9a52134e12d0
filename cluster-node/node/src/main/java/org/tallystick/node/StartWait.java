package org.tallystick.node;

import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.tallystick.base.Daemons;
import org.tallystick.base.OwnerOnly;
import org.tallystick.node.log.NodeLog;
import org.tallystick.node.metrics.MetricsServer;

/**
 * Delays the start of a node until a condition is met. Meanwhile the process is alive but not ready, reports why, and
 * stops at once on request. For the node's thread, except for {@link #say}.
 */
final class StartWait implements AutoCloseable {
    private static final long RETRY_MS = 250;
    private static final long STOP_POLL_MS = 20;

    /** How long the first poll may take before the wait is reported. */
    private static final long SILENT_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long REMINDER_NS = TimeUnit.MINUTES.toNanos(1);

    private final NodeConfig config;
    private final NodeLog log;
    private final BooleanSupplier isStopping;
    private final AtomicReference<String> reason = new AtomicReference<>();
    private String said;
    private long saidNs;
    private MetricsServer metrics;

    /** A condition is polled on a separate thread, and so may block. A request to stop interrupts that thread. */
    @FunctionalInterface
    interface Condition {
        /** What the node is still waiting for, or null. Throws an {@link IllegalStateException} to fail the start. */
        String obstacle() throws InterruptedException;

        /** False while this machine lacks the address of the metrics page. */
        default boolean canServeMetrics() {
            return true;
        }
    }

    StartWait(NodeConfig config, NodeLog log, BooleanSupplier isStopping) {
        this.config = config;
        this.log = log;
        this.isStopping = isStopping;
    }

    /**
     * Polls until the condition is met; returns false if the node is asked to stop first. Throws what the condition
     * throws. {@code first} is the reason reported during a slow first poll.
     */
    boolean await(String first, Condition condition) {
        reason.set(null);
        long beganNs = System.nanoTime();
        FutureTask<Void> task = new FutureTask<>(() -> ask(condition));
        Daemons.named("start-wait").newThread(task).start();
        try {
            while (!isStopping.getAsBoolean()) {
                if (isDone(task)) {
                    return true;
                }
                String now = reason.get();
                if (now != null || System.nanoTime() - beganNs > SILENT_NS) {
                    show(now == null ? first : now, condition.canServeMetrics());
                }
            }
            return false;
        } finally {
            task.cancel(true);
        }
    }

    /** Replaces the reported reason, for a condition that takes long to return. Thread-safe. */
    void say(String text) {
        reason.set(text);
    }

    /** Hands over the wait's metrics server, which the caller must close; null if the wait started none. */
    MetricsServer takeMetrics() {
        MetricsServer taken = metrics;
        metrics = null;
        return taken;
    }

    @Override
    public void close() {
        if (metrics != null) {
            takeMetrics().close();
        }
    }

    private Void ask(Condition condition) throws InterruptedException {
        for (String obstacle = condition.obstacle(); obstacle != null; obstacle = condition.obstacle()) {
            say(obstacle);
            Thread.sleep(RETRY_MS);
        }
        return null;
    }

    private static boolean isDone(FutureTask<Void> task) {
        try {
            task.get(STOP_POLL_MS, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while it waited", e);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            throw new IllegalStateException(
                    cause instanceof IllegalStateException ? cause.getMessage() : cause.toString(), e);
        }
    }

    private void show(String text, boolean canServeMetrics) {
        if (said == null) {
            openLogFile();
        }
        if (canServeMetrics && metrics == null && config.metricsAddress() != null) {
            metrics = MetricsServer.launchWaiting(
                    config.metricsAddress(), config.isOpenNetwork(), config.memberId(), config.diskRoom(), text);
            log.info("metrics page on port " + metrics.port());
        }
        if (!text.equals(said) || System.nanoTime() - saidNs > REMINDER_NS) {
            said = text;
            saidNs = System.nanoTime();
            if (metrics != null) {
                metrics.onWaiting(text);
            }
            log.info(text);
        }
    }

    private void openLogFile() {
        try {
            OwnerOnly.claimDirectory(config.folder());
        } catch (IOException e) {
            throw new IllegalStateException("the data folder " + config.folder() + " cannot be used: " + e, e);
        }
        log.openFile(config.logFile());
    }
}
