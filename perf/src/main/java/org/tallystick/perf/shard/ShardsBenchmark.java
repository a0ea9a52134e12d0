package org.tallystick.perf.shard;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.tallystick.perf.cluster.ClusterTerms;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.Turns;

/**
 * CPU time for an order with one shard and with two. Both exchanges get the same orders at full load, in turns. Nodes
 * and client sleep when they have nothing to do, so waiting costs little; what a shard takes without any order is shown
 * apart.
 */
public record ShardsBenchmark(ClusterTerms terms, int orders, int inFlight, int warmUpRounds, Duration idle)
        implements Benchmark {
    private static final List<String> NAMES = List.of("one shard", "two shards");

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        try (ShardedMarket one = new ShardedMarket(folder.resolve("one"), 1, terms);
                ShardedMarket two = new ShardedMarket(folder.resolve("two"), 2, terms)) {
            List<ShardedMarket> markets = List.of(one, two);
            terms.describe(notes, one.first());
            notes.remark(
                            "%,d orders a round in two instruments, %d in flight in all; every second one trades",
                            orders, inFlight)
                    .remark("full load through one Router; CPU time of all nodes and of this process,"
                            + " idle time included")
                    .remark(
                            "each round measures both, and they take turns to be first; %d rounds of warm-up do not count",
                            warmUpRounds);
            int all = warmUpRounds + terms.rounds();
            for (int round = 0; round < all; round++) {
                listener.onProgress("trading", "rounds", round, all);
                ShardedMarket.Cost[] costs = new ShardedMarket.Cost[2];
                for (int turn : Turns.order(List.of(0, 1), round + 1)) {
                    costs[turn] = markets.get(turn).trade(orders, inFlight);
                }
                notes.sample();
                if (round >= warmUpRounds) {
                    note(notes, costs);
                }
            }
            for (int i = 0; i < markets.size(); i++) {
                notes.figure(NAMES.get(i) + ": share of a core that the nodes take without orders", "share")
                        .add(markets.get(i).idleShare(idle));
            }
        }
    }

    private void note(BenchNotes notes, ShardedMarket.Cost... costs) {
        for (int i = 0; i < costs.length; i++) {
            notes.figure(NAMES.get(i) + ": processor time for an order", "ns")
                    .add((double) costs[i].totalNs() / orders);
            notes.figure(NAMES.get(i) + ": of that, in the nodes", "ns").add((double) costs[i].nodesNs() / orders);
            notes.figure(NAMES.get(i) + ": orders a second", "1/s").add(orders * 1e9 / costs[i].elapsedNs());
        }
        notes.cost(BenchRun.PROCESSOR_TIME + " of two shards to one", "ratio")
                .add((double) costs[1].totalNs() / costs[0].totalNs());
    }
}
