package org.tallystick.flow.fault;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.tallystick.flow.fault.Faults.Fault;
import org.tallystick.flow.run.AttachedReader;
import org.tallystick.flow.run.RoundTrips;
import org.tallystick.flow.run.SessionRunner;
import org.tallystick.node.local.ClusterStatus;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalNode;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.local.Waiting;

/** Makes one fault after the other while a client trades, each when all nodes take part, and judges its effects. */
final class FaultSeries implements SessionRunner.Disruption {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration ENDLESS = Duration.ofDays(36_500);

    /** Where one node has ended, another may be about to. */
    private static final Duration SETTLING = Duration.ofSeconds(2);

    /** The rest of the trading is kept until the faults are over, so that the client is there to the end. */
    private static final double HELD_FROM = 0.99;

    private final LocalCluster cluster;
    private final RoundTrips client;
    private final AttachedReader reader;
    private final List<Fault> plan;
    private final boolean isEven;
    private final Consumer<FaultResult> listener;
    private final List<FaultResult> results = Collections.synchronizedList(new ArrayList<>());
    private final CompletableFuture<Void> series = new CompletableFuture<>();
    private Thread thread;
    private volatile double share;
    private volatile int begun;
    private boolean hasRunOut;

    /** Plans faults, evenly over the trading or one after the other; the listener is called on another thread. */
    FaultSeries(
            LocalCluster cluster,
            RoundTrips client,
            AttachedReader reader,
            List<Fault> plan,
            boolean isEven,
            Consumer<FaultResult> listener) {
        this.cluster = cluster;
        this.client = client;
        this.reader = reader;
        this.plan = plan;
        this.isEven = isEven;
        this.listener = listener;
    }

    @Override
    public boolean isHolding(long done, long total) {
        share = (double) done / Math.max(1, total);
        if (thread == null) {
            thread = new Thread(this::run, "faults");
            thread.setDaemon(true);
            thread.start();
        }
        if (series.isCompletedExceptionally()) {
            series.join();
        }
        if (series.isDone()) {
            return false;
        }
        hasRunOut |= !isEven && share >= HELD_FROM;
        return share >= HELD_FROM || isEven && begun < plan.size() && share >= due(begun);
    }

    /** Share of the trading after which a fault begins. */
    private double due(int fault) {
        return isEven ? HELD_FROM * (fault + 1) / (plan.size() + 1) : 0;
    }

    @Override
    public boolean isOver() {
        return series.isDone();
    }

    /** Whether the trading was over before the faults were. */
    boolean hasRunOut() {
        return hasRunOut;
    }

    /** Waits for the faults that are left, once the trading is over. */
    void finish() throws IOException {
        hasRunOut |= begun < plan.size();
        isHolding(1, 1);
        try {
            series.join();
        } catch (CompletionException e) {
            throw new IOException(e.getCause().getMessage(), e.getCause());
        }
    }

    List<FaultResult> results() {
        synchronized (results) {
            return List.copyOf(results);
        }
    }

    /** Breaks the series off. */
    void stop() {
        if (thread != null) {
            thread.interrupt();
            series.handle((nothing, failure) -> null).join();
        }
    }

    private void run() {
        try {
            for (Fault fault : plan) {
                Waiting.until(ENDLESS, () -> share >= due(begun));
                begun++;
                FaultResult result = make(fault);
                results.add(result);
                listener.accept(result);
                if (result.back() == null) {
                    // What follows is worth knowing, too, if an operator gets the cluster going.
                    cluster.startMissing();
                }
                cluster.awaitReady(TIMEOUT);
                client.awaitAnswers(TIMEOUT);
            }
            series.complete(null);
        } catch (RuntimeException e) {
            series.completeExceptionally(e);
        }
    }

    private FaultResult make(Fault fault) {
        List<String> doubts = new ArrayList<>();
        String what = fault.kind().label();
        int leader = cluster.awaitLeader(TIMEOUT);
        client.takeLongestWait();
        long beganNs = System.nanoTime();
        try {
            what = fault.strike().apply(leader);
            Waiting.until(fault.lasts(), () -> false);
        } catch (RuntimeException e) {
            doubts.add(e.getMessage());
        }
        fault.heal().accept(leader);
        Duration back = awaitBack(doubts);
        boolean isAnswered = client.awaitAnswers(back == null ? Duration.ZERO : TIMEOUT);
        if (!isAnswered) {
            doubts.add("the client still waits for answers");
        }
        client.doubt().or(reader::doubt).ifPresent(doubts::add);
        Duration longestWait = isAnswered ? client.takeLongestWait() : Duration.ofNanos(System.nanoTime() - beganNs);
        return new FaultResult(fault.kind(), what, longestWait, back, doubts);
    }

    /** Returns how long it took until all nodes took part; null if they do not, or do not go on doing so. */
    private Duration awaitBack(List<String> doubts) {
        long healedNs = System.nanoTime();
        if (!awaitAll(doubts)) {
            return null;
        }
        Duration back = Duration.ofNanos(System.nanoTime() - healedNs);
        Waiting.until(SETTLING, () -> false);
        return awaitAll(doubts) ? back : null;
    }

    /** Waits until all nodes take part, but no longer if one has ended. */
    private boolean awaitAll(List<String> doubts) {
        Waiting.until(TIMEOUT, () -> {
            ClusterStatus status = cluster.glance();
            return status.nodes().stream().allMatch(node -> status.takesPart(node.id()))
                    || status.nodes().stream().anyMatch(node -> !node.isRunning());
        });
        ClusterStatus status = cluster.glance();
        int before = doubts.size();
        for (LocalNode node : cluster.nodes()) {
            NodeStatus.State state = status.nodes().get(node.id()).state();
            if (!status.nodes().get(node.id()).isRunning()) {
                doubts.add("node " + node.id() + " ended: " + lastWords(cluster, node.id()));
            } else if (!status.takesPart(node.id())) {
                doubts.add("node " + node.id() + " does not take part after " + TIMEOUT.toSeconds() + " s: "
                        + state.name().toLowerCase(Locale.ROOT));
            }
        }
        return doubts.size() == before;
    }

    /** The last error in a node's log if one is near the end, which a trace may follow; else the last line. */
    static String lastWords(LocalCluster cluster, int node) {
        List<String> lines = cluster.lastLines(node, 5);
        return lines.stream()
                .filter(line -> line.contains(" ERROR "))
                .reduce((first, second) -> second)
                .orElse(lines.isEmpty() ? "its log is empty" : lines.get(lines.size() - 1));
    }

    /** Of eight rows, four travel alone and four in a bundle, so that faults meet both. */
    @Override
    public long firstOfBurst(long row) {
        return row % 8 < 4 ? row : row - row % 4;
    }
}
