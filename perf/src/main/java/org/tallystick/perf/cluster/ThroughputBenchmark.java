package org.tallystick.perf.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.node.Durability;
import org.tallystick.perf.echo.EchoClient;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.LoadDriver;
import org.tallystick.perf.rig.Peer;
import org.tallystick.perf.rig.Round;
import org.tallystick.perf.rig.RoundResult;

/**
 * Most messages a second with a window of messages under way, the smallest that brings next to the most; beside an exchange
 * that forces everything to the disk, where {@code hasDisk}.
 */
public record ThroughputBenchmark(RigTerms terms, boolean hasDisk) implements Benchmark {
    private static final int LEAST_WINDOW = 512;
    private static final int GREATEST_WINDOW = Market.MAX_UNANSWERED;
    /** All answers must fit the egress buffer: an embedded echo waits for room on the thread that would make it. */
    private static final int GREATEST_EMBEDDED_WINDOW = 8_192;
    /** Share of the greatest rate with which a smaller window is good enough. */
    private static final double GOOD_ENOUGH = 0.97;
    /** A trial of a window lasts this part of a round. */
    private static final int TRIALS_A_ROUND = 8;

    private static final int TRIALS = 2;

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        try (Contest contest = new Contest(terms, folder, notes, listener)) {
            contest.describeLoad();
            contest.expectGreatLoad();
            contest.addAll();
            if (terms.hasEcho() && terms.hasBundles()) {
                contest.addBundlingEcho();
            }
            if (hasDisk) {
                contest.addExchange(Contest.EXCHANGE_ON_DISK, Durability.DISK, terms.sessions());
            }
            Round round = terms.round().rate(0);
            Map<String, Integer> windows = new HashMap<>();
            contest.turns((entrant, number) -> {
                for (String name : namesOf(entrant)) {
                    if (entrant.peer() instanceof EchoClient echo) {
                        echo.recorded(!name.equals(Contest.BUNDLING_ECHO));
                    }
                    // Trials are noisy, and two windows would differ more than two builds.
                    String owner = Contest.BASELINE.equals(name) ? BenchRun.EXCHANGE : name;
                    int window = windows.computeIfAbsent(owner, any -> findWindow(entrant, round));
                    windows.put(name, window);
                    contest.measureLegs(
                            entrant, name, number, peer -> LoadDriver.atFullLoad(peer, entrant.idle(), round, window));
                }
            });
            windows.forEach((name, window) ->
                    notes.remark("%s: %,d messages in flight; more made almost no difference", name, window));
            noteRatios(contest, notes);
        }
    }

    /** The two echoes with bundles share their nodes and their turn. The one that leaves more for the disk comes last. */
    private static List<String> namesOf(Entrant entrant) {
        return entrant.name.equals(Contest.BUNDLING_ECHO)
                ? List.of(Contest.BUNDLING_ECHO, Contest.BUNDLING_RECORDER)
                : List.of(entrant.name);
    }

    static int findWindow(Entrant entrant, Round round) {
        int greatest = entrant.deployment.processes().isEmpty() ? GREATEST_EMBEDDED_WINDOW : GREATEST_WINDOW;
        return findWindow(entrant.peer(), entrant.idle(), round, greatest);
    }

    /** The smallest window, up to {@code greatest}, that gives nearly the highest rate. */
    public static int findWindow(Peer peer, IdleStrategy idle, Round round, int greatest) {
        Duration length = round.steady().dividedBy(TRIALS_A_ROUND);
        // Filling the window must not count, or the greatest would always win.
        Round trial = round.lasting(length.dividedBy(4), length);
        NavigableMap<Integer, Double> rates = new TreeMap<>();
        for (int i = 0; i < TRIALS; i++) {
            int window = 0;
            while (window < greatest) {
                window = Math.min(greatest, Math.max(LEAST_WINDOW, 4 * window));
                RoundResult result = LoadDriver.atFullLoad(peer, idle, trial, window);
                rates.merge(window, result.achievedPerSecond(), Double::sum);
            }
        }
        double most = Collections.max(rates.values());
        return rates.entrySet().stream()
                .filter(tried -> tried.getValue() >= GOOD_ENOUGH * most)
                .findFirst()
                .orElseThrow()
                .getKey();
    }

    private static void noteRatios(Contest contest, BenchNotes notes) {
        for (Entrant entrant : contest.entrants()) {
            switch (entrant.name) {
                case BenchRun.EXCHANGE -> {}
                case Contest.EXCHANGE_ON_DISK -> notes.throughputRatio(entrant.name, BenchRun.EXCHANGE);
                default -> {
                    for (String name : namesOf(entrant)) {
                        notes.throughputRatio(BenchRun.EXCHANGE, name);
                        notes.processorRatio(BenchRun.EXCHANGE, name);
                    }
                }
            }
        }
    }
}
