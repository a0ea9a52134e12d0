package org.tallystick.perf.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;
import org.tallystick.perf.floor.Floor;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.LoadDriver;
import org.tallystick.perf.rig.NodeAllocation;
import org.tallystick.perf.rig.Round;

/** Round trips at a steady rate, from when each message was due, beside those of the echo and, unless embedded, the floor. */
public record RttBenchmark(RigTerms terms, boolean hasFloor) implements Benchmark {
    public static final String ANSWERED = ": answered a second";
    static final List<String> PERCENTILES = List.of("50", "99", "99.9");
    private static final long GREAT_RATE = 50_000;

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        try (Contest contest = new Contest(terms, folder, notes, listener)) {
            contest.describeLoad();
            if (terms.round().ratePerSecond() >= GREAT_RATE) {
                contest.expectGreatLoad();
            }
            contest.addAll();
            Floor floor = hasFloor && terms.topology().isProcesses() ? contest.addFloor() : null;
            List<Long> intervalsUs = new ArrayList<>();
            contest.turns((entrant, round) -> {
                if (Contest.FLOOR.equals(entrant.name)) {
                    intervalsUs.add(floor.batchIntervalNs() / 1_000);
                    contest.measure(entrant, entrant.name, round, peer -> floor.measure(peer, terms.round()));
                } else {
                    contest.measureLegs(entrant, round, peer -> LoadDriver.atRate(peer, entrant.idle(), terms.round()));
                }
            });
            if (floor != null) {
                notes.remark("%s: batch interval of each round, in microseconds: %s", Contest.FLOOR, intervalsUs);
            }
            for (Entrant other : contest.entrants()) {
                if (!other.name.equals(BenchRun.EXCHANGE)) {
                    PERCENTILES.forEach(each -> notes.percentileRatio(BenchRun.EXCHANGE, other.name, each));
                    notes.processorRatio(BenchRun.EXCHANGE, other.name);
                }
            }
            notes.goodRounds(BenchRun.EXCHANGE)
                    .forEach(each ->
                            notes.figure(BenchRun.EXCHANGE + ANSWERED, "1/s").add(each.achievedPerSecond()));
            if (terms.topology().isProcesses()) {
                noteAllocation(contest, notes, listener);
            }
        }
    }

    /** Where it cannot be found out, what was measured before still counts. */
    private void noteAllocation(Contest contest, BenchNotes notes, Listener listener) {
        for (Entrant entrant : contest.entrants()) {
            if (Contest.BASELINE.equals(entrant.name) || Contest.FLOOR.equals(entrant.name)) {
                continue;
            }
            listener.onProgress("looking at allocation", "turns", 0, 0);
            try {
                AllocationPass.run(entrant, terms, notes);
            } catch (IOException | RuntimeException e) {
                notes.remark(entrant.name + ": the allocation of its nodes is not known: " + e.getMessage());
            }
        }
    }

    /** A turn after all others that finds what the nodes' threads allocate; it is not timed, since it asks through an agent. */
    static final class AllocationPass {
        /** A longer load gives the same bytes a message. */
        private static final Duration LONGEST = Duration.ofSeconds(8);

        private AllocationPass() {}

        /** Notes the figures of the node that allocates most. */
        static void run(Entrant entrant, RigTerms terms, BenchNotes notes) throws IOException {
            Duration steady = terms.steady().compareTo(LONGEST) < 0 ? terms.steady() : LONGEST;
            List<NodeAllocation> nodes = new ArrayList<>();
            entrant.enter(terms.sessions());
            try {
                for (long process : entrant.deployment.processes()) {
                    nodes.add(new NodeAllocation(process));
                }
                LoadDriver.atRate(entrant.peer(), entrant.idle(), terms.round().lasting(terms.warmUp(), steady));
                List<Map<Long, Long>> first = read(nodes);
                Contest.poll(entrant, steady.toNanos());
                List<Map<Long, Long>> calm = read(nodes);
                Round load = terms.round().lasting(Duration.ZERO, steady);
                long messages =
                        LoadDriver.atRate(entrant.peer(), entrant.idle(), load).answered();
                List<Map<Long, Long>> loaded = read(nodes);
                double greatestWithTime = 0;
                double greatestOfMessage = 0;
                for (int i = 0; i < nodes.size(); i++) {
                    long withTime = NodeAllocation.between(first.get(i), calm.get(i));
                    long underLoad = NodeAllocation.between(calm.get(i), loaded.get(i));
                    greatestWithTime = Math.max(greatestWithTime, withTime * 1e9 / steady.toNanos());
                    greatestOfMessage =
                            Math.max(greatestOfMessage, Contest.bytesAMessage(underLoad - withTime, messages));
                }
                String name = entrant.name + ": allocated by the node, ";
                notes.figure(name + "while nothing is sent, a second, of the node with most", "bytes")
                        .add(greatestWithTime);
                notes.figure(name + "a message, above that, of the node with most", "bytes")
                        .add(greatestOfMessage);
            } finally {
                CloseHelper.quietCloseAll(nodes);
                entrant.leave();
            }
        }

        private static List<Map<Long, Long>> read(List<NodeAllocation> nodes) {
            return nodes.stream().map(NodeAllocation::bytes).toList();
        }
    }
}
