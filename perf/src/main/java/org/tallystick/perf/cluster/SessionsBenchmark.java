package org.tallystick.perf.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.LoadDriver;
import org.tallystick.perf.rig.Turns;

/** Round trips of the same messages from different numbers of sessions; the first number is what others are compared with. */
public record SessionsBenchmark(RigTerms terms, List<Integer> counts) implements Benchmark {
    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        try (Contest contest = new Contest(terms, folder, notes, listener)) {
            contest.describeLoad();
            contest.addExchange(BenchRun.EXCHANGE, terms.durability(), Collections.max(counts));
            contest.turns((entrant, round) -> take(contest, entrant, round));
            notes.remark("sessions: " + counts + ", all in every turn, each with a new connection to the same market");
            for (int count : counts.subList(1, counts.size())) {
                RttBenchmark.PERCENTILES.forEach(each -> notes.percentileRatio(name(count), name(counts.get(0)), each));
                notes.processorRatio(name(count), name(counts.get(0)));
            }
        }
    }

    private void take(Contest contest, Entrant entrant, int round) throws IOException {
        for (int count : Turns.order(counts, round)) {
            entrant.reconnect(count);
            contest.measure(
                    entrant,
                    name(count),
                    round,
                    peer -> LoadDriver.atRate(
                            peer, entrant.idle(), terms.round().lanes(count)));
        }
    }

    private static String name(int count) {
        return BenchRun.EXCHANGE + ", " + count + (count == 1 ? " session" : " sessions");
    }
}
