package org.tallystick.perf.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.node.Durability;
import org.tallystick.node.Threading;
import org.tallystick.perf.mix.MixChoice;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.LoadDriver;
import org.tallystick.perf.rig.Round;
import org.tallystick.perf.rig.RoundResult;
import org.tallystick.perf.rig.ThisMachine;

/**
 * The throughput of three nodes with default settings and a feed process, while eight participants trade with each
 * other, beside that of an echo with the same settings and of one at its best threading.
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
            Map<String, Integer> windows = new HashMap<>();
            if (hasEcho) {
                BestEcho.add(contest, notes, echo -> {
                    int window = ThroughputBenchmark.findWindow(echo, terms.round());
                    windows.put(echo.name, window);
                    return LoadDriver.atFullLoad(echo.peer(), echo.idle(), terms.round(), window)
                            .achievedPerSecond();
                });
            }
            WatchedFeed feed = new WatchedFeed(nodes.cluster(), mainClass);
            Map<Integer, Double> ratesWithFeed = new HashMap<>();
            contest.turns((entrant, number) -> {
                Round round = entrant.fit(terms.round());
                if (entrant.peer() instanceof CrowdClient traders) {
                    int window = windows.computeIfAbsent(entrant.name, any -> traders.window());
                    feed.awaitCaughtUp(entrant);
                    contest.measureLegs(entrant, number, peer -> {
                        int leader = nodes.leader();
                        Map<String, Long> beforeNs = processorNsByRole(nodes, leader);
                        RoundResult result = LoadDriver.atFullLoad(peer, entrant.idle(), round, window);
                        double rate = note(result, entrant, traders, feed, notes);
                        if (result.isGood()) {
                            ratesWithFeed.put(number, rate);
                            processorNsByRole(nodes, leader)
                                    .forEach((role, timeNs) -> notes.figure("CPU time per command: " + role, "ns")
                                            .add((double) (timeNs - beforeNs.get(role)) / traders.sent()));
                        }
                        return result;
                    });
                } else {
                    int window = windows.get(entrant.name);
                    contest.measureLegs(
                            entrant, number, peer -> LoadDriver.atFullLoad(peer, entrant.idle(), round, window));
                }
            });
            windows.forEach((name, window) -> notes.remark("%s: up to %,d messages in flight", name, window));
            BestEcho.noteRatio(notes, ratesWithFeed);
            notes.throughputRatio(BenchRun.EXCHANGE, Contest.ECHO);
            notes.processorRatio(BenchRun.EXCHANGE, Contest.ECHO);
        }
    }

    private static Map<String, Long> processorNsByRole(ClusterDeployment nodes, int leader) {
        List<Long> processes = new ArrayList<>(nodes.processes());
        Collections.swap(processes, 0, leader);
        Map<String, Long> byRole = new LinkedHashMap<>();
        byRole.put("leader", ThisMachine.processorNs(processes.get(0)));
        byRole.put("each follower", ThisMachine.processorNs(processes.subList(1, 3)) / 2);
        byRole.put("feed process", ThisMachine.processorNs(processes.get(3)));
        byRole.put("client", ThisMachine.ownProcessorNs());
        return byRole;
    }

    private RigTerms terms() {
        return new RigTerms(
                Topology.THREE,
                Durability.DISK,
                Threading.AUTO,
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

    /**
     * Lets the feed process catch up, so that the echo does not pay for it, and notes a round that has just ended. Returns
     * the rate that includes this time.
     */
    private double note(RoundResult result, Entrant entrant, CrowdClient traders, WatchedFeed feed, BenchNotes notes) {
        long endedNs = System.nanoTime();
        long lag;
        try {
            lag = feed.lag();
            feed.awaitCaughtUp(entrant);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        long catchUpNs = lag == 0 ? 0 : System.nanoTime() - endedNs;
        double loadNs = warmUp.plus(steady).toNanos();
        double rate = result.achievedPerSecond() * loadNs / (loadNs + catchUpNs);
        if (result.isGood()) {
            notes.figure("commands a second", "1/s").add(result.achievedPerSecond());
            notes.figure("commands a second, with the feed's time to catch up", "1/s")
                    .add(rate);
            notes.figure("feed process: lag after a round", "events").add(lag);
            notes.figure("feed process: time to catch up", "ms").add(catchUpNs / 1e6);
            notes.figure("trades for 100 commands", "trades").add(50.0 * traders.fills() / traders.sent());
            notes.figure("rejects for 100 commands", "rejects").add(100.0 * traders.rejects() / traders.sent());
        }
        return rate;
    }
}
