package org.tallystick.perf.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.tallystick.node.Durability;
import org.tallystick.node.Threading;
import org.tallystick.perf.echo.EchoSizes;
import org.tallystick.perf.mix.MixChoice;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.ClosedLoop;
import org.tallystick.perf.rig.Round;
import org.tallystick.perf.rig.RoundResult;

/**
 * The throughput of three nodes with default settings and a feed process, while eight participants trade with each
 * other, beside that of an echo with the same settings.
 *
 * @param mainClass of {@code tally}, which runs the feed process
 */
public record DefaultsBenchmark(int rounds, Duration warmUp, Duration steady, boolean hasEcho, String mainClass)
        implements Benchmark {
    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        RigTerms terms = terms();
        try (Contest contest = new Contest(terms, folder, notes, listener)) {
            contest.describeLoad();
            notes.remark(
                    "%d participants trade with each other, each on its own connection; a feed process reads the events",
                    Crowd.PARTICIPANTS);
            notes.remark(
                    "genesis, sessions and nodes have their defaults, except stallTimeout for the waits between turns");
            contest.expectGreatLoad();
            contest.keepSnapshots();
            ClusterDeployment nodes = new ClusterDeployment(
                    contest.cluster(BenchRun.EXCHANGE, terms.durability()).build(), terms.threading());
            Crowd crowd = new Crowd();
            contest.add(Entrant.of(BenchRun.EXCHANGE, nodes, access -> new CrowdClient(access, crowd)));
            if (hasEcho) {
                contest.addEcho(Contest.ECHO, false, EchoSizes.Bundles.NONE);
            }
            WatchedFeed feed = new WatchedFeed(nodes.cluster(), mainClass);
            Map<String, Integer> windows = new HashMap<>();
            contest.turns((entrant, number) -> {
                Round round = entrant.fit(terms.round());
                if (entrant.peer() instanceof CrowdClient traders) {
                    int window = windows.computeIfAbsent(entrant.name, any -> traders.window());
                    feed.awaitCaughtUp(entrant);
                    contest.measureLegs(entrant, number, peer -> {
                        RoundResult result = ClosedLoop.run(peer, entrant.idle(), round, window);
                        note(result, entrant, traders, feed, notes);
                        return result;
                    });
                } else {
                    int window = windows.computeIfAbsent(
                            entrant.name, any -> ThroughputBenchmark.findWindow(entrant, round));
                    contest.measureLegs(entrant, number, peer -> ClosedLoop.run(peer, entrant.idle(), round, window));
                }
            });
            windows.forEach((name, window) -> notes.remark("%s: up to %,d messages in flight", name, window));
            notes.throughputRatio(BenchRun.EXCHANGE, Contest.ECHO);
            notes.processorRatio(BenchRun.EXCHANGE, Contest.ECHO);
        }
    }

    private RigTerms terms() {
        return new RigTerms(
                Topology.THREE,
                Durability.DISK,
                Threading.LOCAL,
                "",
                MixChoice.of("equity"),
                1,
                0,
                rounds,
                warmUp,
                steady,
                hasEcho,
                false,
                true,
                null);
    }

    /** Lets the feed process catch up, so that the echo does not pay for it, and notes a round that has just ended. */
    private void note(RoundResult result, Entrant entrant, CrowdClient traders, WatchedFeed feed, BenchNotes notes) {
        long endedNs = System.nanoTime();
        long lag;
        try {
            lag = feed.lag();
            feed.awaitCaughtUp(entrant);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        long catchUpNs = lag == 0 ? 0 : System.nanoTime() - endedNs;
        if (result.isGood()) {
            double loadNs = warmUp.plus(steady).toNanos();
            notes.figure("commands a second", "1/s").add(result.achievedPerSecond());
            notes.figure("commands a second, with the feed's time to catch up", "1/s")
                    .add(result.achievedPerSecond() * loadNs / (loadNs + catchUpNs));
            notes.figure("feed process: lag after a round", "events").add(lag);
            notes.figure("feed process: time to catch up", "ms").add(catchUpNs / 1e6);
            notes.figure("trades for 100 commands", "trades").add(100.0 * traders.trades() / traders.sent());
            notes.figure("rejects for 100 commands", "rejects").add(100.0 * traders.rejects() / traders.sent());
        }
    }
}
