package org.tallystick.perf.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.ThisMachine;
import org.tallystick.perf.rig.Turns;

/** Processor time of nodes that have nothing to do, while a client is connected and sends nothing. */
public record IdleBenchmark(RigTerms terms) implements Benchmark {
    private static final long SETTLE_NS = TimeUnit.SECONDS.toNanos(2);
    /** Before the first round: what runs when nothing happens is compiled in the first seconds. */
    private static final long FIRST_SETTLE_NS = TimeUnit.SECONDS.toNanos(8);

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        try (Contest contest = new Contest(terms, folder, notes, listener)) {
            notes.remark(
                    "a client is connected and sends nothing; rounds of %d s",
                    terms.steady().toSeconds());
            contest.addAll();
            contest.turns((entrant, round) -> {
                DoubleSummaryStatistics shares = measure(entrant, round == 1 ? FIRST_SETTLE_NS : SETTLE_NS);
                notes.cost(entrant.name + ": share of a core, of the node that takes most", "share")
                        .add(shares.getMax());
                means(notes, entrant.name).add(shares.getAverage());
            });
            contest.entrants().stream()
                    .map(entrant -> entrant.name)
                    .filter(name -> !BenchRun.EXCHANGE.equals(name))
                    .forEach(name -> noteRatio(notes, name));
        }
    }

    private static BenchNotes.Readings means(BenchNotes notes, String name) {
        return notes.figure(name + ": share of a core, mean of the nodes", "share");
    }

    private static void noteRatio(BenchNotes notes, String other) {
        Turns.ratios(
                        means(notes, BenchRun.EXCHANGE).readings(),
                        means(notes, other).readings())
                .forEach(
                        notes.cost(BenchRun.PROCESSOR_TIME + " of " + BenchRun.EXCHANGE + " to " + other, "ratio")
                                ::add);
    }

    /** The shares of a core that the nodes take. */
    private DoubleSummaryStatistics measure(Entrant entrant, long settleNs) {
        entrant.peer().begin(null, 1);
        poll(entrant, settleNs);
        List<Long> processes = entrant.deployment.processes();
        List<Long> before = processes.stream().map(ThisMachine::processorNs).toList();
        long beganNs = System.nanoTime();
        poll(entrant, terms.steady().toNanos());
        List<Long> after = processes.stream().map(ThisMachine::processorNs).toList();
        long tookNs = System.nanoTime() - beganNs;
        DoubleSummaryStatistics shares = new DoubleSummaryStatistics();
        for (int i = 0; i < before.size(); i++) {
            shares.accept((double) (after.get(i) - before.get(i)) / tookNs);
        }
        return shares;
    }

    private static void poll(Entrant entrant, long durationNs) {
        long untilNs = System.nanoTime() + durationNs;
        while (System.nanoTime() - untilNs < 0) {
            entrant.idle().idle(entrant.peer().poll());
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }
}
