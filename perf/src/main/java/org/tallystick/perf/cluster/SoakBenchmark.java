package org.tallystick.perf.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.node.local.ProcessUse;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.LoadDriver;
import org.tallystick.perf.rig.Peer;
import org.tallystick.perf.rig.Round;

/** A steady load for hours, in rounds that follow one another; the run is written after each. */
public record SoakBenchmark(RigTerms terms) implements Benchmark {
    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        try (Contest contest = new Contest(terms, folder, notes, listener)) {
            contest.describeLoad();
            notes.remark("the rounds follow one another on one connection, with one warm-up before the first");
            Entrant entrant = contest.addExchange(BenchRun.EXCHANGE, terms.durability(), terms.sessions());
            Peer peer = entrant.enter(terms.sessions());
            if (!terms.warmUp().isZero()) {
                LoadDriver.atRate(peer, entrant.idle(), terms.round().lasting(Duration.ZERO, terms.warmUp()));
            }
            Round steady = terms.round().lasting(Duration.ZERO, terms.steady());
            List<Long> first = memory(entrant);
            for (int i = 1; i <= terms.rounds(); i++) {
                listener.onProgress("soaking", "rounds", i - 1L, terms.rounds());
                contest.measureLegs(entrant, i, each -> LoadDriver.atRate(each, entrant.idle(), steady));
                notes.sample();
                noteChange(notes, first, memory(entrant));
                notes.finish();
            }
        }
    }

    private static void noteChange(BenchNotes notes, List<Long> firstMemory, List<Long> lastMemory) {
        List<BenchRun.Series> rounds =
                notes.series().stream().filter(BenchRun.Series::isGood).toList();
        for (String percentile : rounds.isEmpty() ? List.<String>of() : List.of("50", "99")) {
            notes.figure("p" + percentile + " of the first round", "ns")
                    .set(rounds.get(0).percentilesNs().get(percentile));
            notes.figure("p" + percentile + " of the last round", "ns")
                    .set(rounds.get(rounds.size() - 1).percentilesNs().get(percentile));
        }
        for (int i = 0; i < firstMemory.size(); i++) {
            notes.figure("memory of its own that node " + i + " has more than at the beginning", "bytes")
                    .set(lastMemory.get(i) - firstMemory.get(i));
        }
    }

    private static List<Long> memory(Entrant entrant) throws IOException {
        List<Long> bytes = new ArrayList<>();
        for (long process : entrant.deployment.processes()) {
            bytes.add(ProcessUse.of(process).ownBytes());
        }
        return bytes;
    }
}
