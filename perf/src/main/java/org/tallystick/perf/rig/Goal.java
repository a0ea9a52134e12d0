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
    /** The rate of {@code bench defaults} with the feed's time to catch up, as a ratio. */
    public static final String TO_BEST_ECHO = "throughput with the feed keeping up, to the echo at its best threading";

    /** A figure is judged by the first goal that is about it. */
    public static final List<Goal> ALL = List.of(
            new Goal("rtt", "3", "disk", 2_000, "p50 of tallystick to floor", "ratio", true, 1.25),
            new Goal("rtt", "3", "disk", 2_000, "p99 of tallystick to floor", "ratio", true, 2.5),
            new Goal("rtt", "3", "memory", 2_000, "p50 of tallystick to floor", "ratio", true, 2),
            new Goal("rtt", "3", "memory", 2_000, "p99 of tallystick to floor", "ratio", true, 5),
            new Goal("rtt", "3", "disk", 20_000, "p99 of tallystick to floor", "ratio", true, 4),
            new Goal("rtt", "3", "memory", 10_000, "p50 of tallystick to echo", "ratio", true, 1.15),
            new Goal("rtt", "3", "memory", 10_000, "p99 of tallystick to echo", "ratio", true, 1.25),
            new Goal("rtt", "embedded", "memory", 10_000, "p50 of tallystick to echo", "ratio", true, 1.5),
            new Goal("rtt", "3", "memory", 10_000, "p50 of tallystick to baseline", "ratio", true, 1),
            new Goal("rtt", "3", "memory", 100_000, "p99 of tallystick to echo", "ratio", true, 2),
            new Goal("rtt", "3", "disk", 0, "p50 of tallystick to echo", "ratio", true, 1.25),
            new Goal("throughput", "3", "memory", 0, "throughput of tallystick to baseline", "ratio", false, 0.97),
            new Goal("throughput", "3", "memory", 0, "throughput of tallystick to echo", "ratio", false, 2),
            new Goal("throughput", "3", "memory", 0, "throughput of tallystick to echo+bundles", "ratio", false, 0.3),
            new Goal(
                    "throughput",
                    "3",
                    "memory",
                    0,
                    "throughput of tallystick to echo+bundles+record",
                    "ratio",
                    false,
                    0.3),
            new Goal("defaults", "", "", 0, TO_BEST_ECHO, "ratio", false, 0.75),
            new Goal("defaults", "", "", 0, "throughput of tallystick to echo", "ratio", false, 1),
            new Goal("defaults", "", "", 0, "commands a second", "1/s", false, 100_000),
            new Goal("throughput", "3", "memory", 0, "throughput of tallystick-disk", "ratio", false, 0.2),
            new Goal("throughput", "", "", 0, "tallystick: disk a command", "bytes", true, 130),
            new Goal("failover", "", "", 0, "first answer after the kill", "ms", true, 1_000),
            new Goal("cold", "", "", 0, "first to later p50", "ratio", true, 1.5),
            new Goal("snapshot", "", "", 0, "pause, 1,000,000 orders", "ms", true, 250),
            new Goal("snapshot", "", "", 0, "restore, 1,000,000 orders", "ms", true, 1_000),
            new Goal("flood", "", "", 0, "flood: flooder's orders answered", "1/s", false, 27_500),
            new Goal("flood", "", "", 0, "p99 of", "ratio", true, 2),
            new Goal("feed", "", "", 0, "p50 of the own report to baseline", "ratio", true, 1.03),
            new Goal("feed", "", "", 0, "p50 of the public feed to the own report", "ratio", true, 3),
            new Goal("feed", "", "", 0, "p50 of the WebSocket to the own report", "ratio", true, 6),
            new Goal("age", "", "", 0, "old to young", "ratio", true, 1.5),
            new Goal("start", "", "", 0, "order to a bare JVM", "ratio", true, 30),
            new Goal("start", "", "", 0, "--version to a bare JVM", "ratio", true, 10),
            new Goal("start", "", "", 0, "--help to a bare JVM", "ratio", true, 10),
            new Goal("seal", "", "", 0, "sealing to replay", "ratio", false, 0.5),
            new Goal("fix", "", "", 0, "throughput of tallystick by FIX to QuickFIX/J", "ratio", false, 0.6),
            new Goal("fix", "", "", 0, "sessions with fills in a round", "sessions", false, 500),
            new Goal("binary", "", "", 0, "added p50 of the gateway to the bare relay", "ratio", true, 1.5),
            new Goal(
                    "binary", "", "", 0, "throughput of tallystick by TLS to tallystick directly", "ratio", false, 0.6),
            new Goal("binary", "", "", 0, "throughput of tallystick by TLS to tallystick by FIX", "ratio", false, 3),
            new Goal("venue", "3", "", 0, "p99, tallystick to nodes and feeds", "ratio", true, 2),
            new Goal("venue", "3", "", 0, "tallystick burst: unanswered", "commands", true, 0),
            new Goal("venue", "3", "", 0, "tallystick burst: HTTP gateway not ready", "probes", true, 0),
            new Goal("venue", "3", "", 0, "tallystick burst: HTTP orders that failed", "orders", true, 0),
            new Goal("shards", "", "", 0, "processor time of two shards to one", "ratio", true, 1.15),
            new Goal("runs", "3", "", 0, "pause of a snapshot", "ms", true, 50),
            new Goal("runs", "3", "", 0, "elections in all rounds", "elections", true, 0),
            new Goal("steps", "", "", 0, "longest step", "ms", true, 50),
            new Goal(
                    "idle", "", "", 0, "tallystick: share of a core, of the node that takes most", "share", true, 0.05),
            new Goal("idle", "", "", 0, "processor time of tallystick to baseline", "ratio", true, 1),
            new Goal("engine", "", "", 0, "our market to exchange-core's", "ratio", false, 1.4),
            new Goal("engine", "", "", 0, "the whole engine to exchange-core's", "ratio", false, 0.7),
            new Goal("engine", "", "", 0, "the cleared engine to exchange-core's pipeline", "ratio", false, 1.1),
            new Goal("engine", "", "", 0, "our market to version 3", "ratio", false, 0.8),
            new Goal("engine", "", "", 0, "the whole engine to version 3", "ratio", false, 0.8),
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
        // A plus makes it another participant, as in echo+record.
        return name.startsWith(figure) && !name.startsWith("+", figure.length());
    }

    /** A single reading decides only a target of 0: that is a count, which the speed of the machine does not change. */
    Verdict judge(double median, Interval interval) {
        if (interval == null && target != 0) {
            return Verdict.UNDECIDED;
        }
        Interval known = interval == null ? new Interval(median, median) : interval;
        if (isReached(known.low()) != isReached(known.high())) {
            return Verdict.UNDECIDED;
        }
        return isReached(known.low()) ? Verdict.MET : Verdict.MISSED;
    }

    private boolean isReached(double value) {
        return isMost ? value <= target : value >= target;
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
