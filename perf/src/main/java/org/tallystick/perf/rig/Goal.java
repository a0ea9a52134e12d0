package org.tallystick.perf.rig;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A target for figures whose names begin so. Empty texts and a rate of 0 stand for any. */
public record Goal(
        String bench,
        String topology,
        String durability,
        long rate,
        String figure,
        String unit,
        boolean isMost,
        double target) {
    /** A figure is judged by the first goal that is about it. */
    public static final List<Goal> ALL = List.of(
            new Goal("rtt", "3", "memory", 10_000, "p50 of tallystick to echo", "ratio", true, 1.15),
            new Goal("rtt", "3", "memory", 10_000, "p99 of tallystick to echo", "ratio", true, 1.25),
            new Goal("rtt", "embedded", "memory", 10_000, "p50 of tallystick to echo", "ratio", true, 1.5),
            new Goal("rtt", "3", "memory", 100_000, "tallystick: answered a second", "1/s", false, 99_500),
            new Goal("throughput", "3", "memory", 0, "throughput of tallystick to echo+record", "ratio", false, 0.85),
            new Goal("throughput", "3", "memory", 0, "throughput of tallystick to echo", "ratio", false, 0.8),
            new Goal("throughput", "3", "memory", 0, "throughput of tallystick-disk", "ratio", false, 0.2),
            new Goal("failover", "", "", 0, "first answer after the kill", "ms", true, 1_000),
            new Goal("snapshot", "", "", 0, "pause, 1,000,000 orders", "ms", true, 250),
            new Goal("snapshot", "", "", 0, "restore, 1,000,000 orders", "ms", true, 1_000),
            new Goal("flood", "", "", 0, "p99 of", "ratio", true, 2),
            new Goal("steps", "", "", 0, "longest step", "ms", true, 50),
            new Goal("idle", "", "", 0, "tallystick: share of a core", "share", true, 0.05),
            new Goal("replay", "", "", 0, "commands replayed a second", "1/s", false, 3_000_000),
            new Goal("engine", "", "", 0, "our market to exchange-core's", "ratio", false, 2),
            new Goal("engine", "", "", 0, "the whole engine to exchange-core's", "ratio", false, 0.7),
            new Goal("engine", "", "", 0, "heap that a command takes", "bytes", true, 0),
            new Goal("", "", "", 0, "tallystick: allocated by the node, a message", "bytes", true, 0),
            new Goal("", "", "", 0, "tallystick: allocated by the client", "bytes", true, 0),
            new Goal("", "", "", 0, "tallystick-disk: allocated by the client", "bytes", true, 0));

    /** Whether runs of this kind are to reach it. */
    boolean isFor(String ofBench, String ofTopology, String ofDurability, List<BenchRun.Series> series) {
        return isOne(bench, ofBench)
                && isOne(topology, ofTopology)
                && isOne(durability, ofDurability)
                && (rate == 0 || series.stream().anyMatch(each -> each.ratePerSecond() == rate));
    }

    public boolean isFor(BenchRun run) {
        return isFor(run.bench(), run.topology(), run.durability(), run.series());
    }

    private static boolean isOne(String wanted, String found) {
        return wanted.isEmpty() || wanted.equals(found);
    }

    public boolean isAbout(String name) {
        return name.startsWith(figure);
    }

    boolean isMet(double median) {
        return isMost ? median <= target : median >= target;
    }

    /** The benchmark that measures it: {@code rtt, nodes 3, memory, 10,000/s}. */
    public String where() {
        List<String> parts = new ArrayList<>(List.of(bench, durability));
        parts.add(1, topology.isEmpty() ? "" : "nodes " + topology);
        parts.add(rate == 0 ? "" : String.format(Locale.ROOT, "%,d/s", rate));
        parts.removeIf(String::isEmpty);
        return String.join(", ", parts);
    }
}
