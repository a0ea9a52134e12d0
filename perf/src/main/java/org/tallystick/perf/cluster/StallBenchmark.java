package org.tallystick.perf.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.RoundResult;
import org.tallystick.perf.rig.Schedule;

/**
 * Round trips of a quiet trader, while another one repeats the sequences that cause the most work. The exchange has the default
 * capacity limits.
 *
 * @param repeats of a sequence in each round
 */
public record StallBenchmark(ClusterTerms terms, List<StallSequence> sequences, int repeats) implements Benchmark {
    private static final String ALONE = "alone";
    private static final String QUIET = "QUIET";
    private static final String HEAVY = "HEAVY";
    private static final int DIGITS = 3;

    /** Timer events refill a whole allowance in this time, so each repetition is as heavy as the rules permit. */
    private static final long REFILL_NS = TimeUnit.MILLISECONDS.toNanos(1_500);

    private static final long NAP_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private record Sent(long dueNs, CompletableFuture<Dialog> answer) {}

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        try (LocalCluster cluster = LocalCluster.start(
                        terms.config(folder.resolve("cluster")).build());
                RemoteExchange near = RemoteExchange.at(cluster).open();
                RemoteExchange far = RemoteExchange.at(cluster).open();
                MarketSetup market =
                        MarketSetup.on(near).instrument(QUIET).instrument(HEAVY).participant(HEAVY);
                Trader heavy = Trader.connect(
                        far,
                        TraderConfig.of(SessionConfig.of(HEAVY, "heavy").maxUnacknowledged(StallSequence.BURST)))) {
            terms.describe(notes, cluster);
            notes.remark("another trader sends each sequence %d times a round, in an instrument of its own", repeats);
            Trader quiet = market.trader(QUIET);
            long term = NodeReadings.term(cluster);
            // The quiet trader's own first orders are slow, whatever the other one does.
            trade(quiet, () -> read(heavy));
            for (StallSequence sequence : sequences) {
                listener.onProgress("warming up", "sequences", sequences.indexOf(sequence), sequences.size());
                notes.figure(nameOf(sequence) + ": longest wait, not compiled yet", "ms")
                        .add(trade(quiet, () -> repeat(heavy, sequence)).getMaxValue() / 1e6);
            }
            for (int round = 1; round <= terms.rounds(); round++) {
                listener.onProgress("trading", "rounds", round - 1L, terms.rounds());
                measure(quiet, () -> read(heavy), ALONE, round, notes);
                for (StallSequence sequence : sequences) {
                    String series = nameOf(sequence);
                    long position = NodeReadings.greatest(cluster, NodeStatus::eventPosition);
                    measure(quiet, () -> repeat(heavy, sequence), series, round, notes);
                    notes.figure(series + ": events of one repetition", "MB")
                            .add((NodeReadings.greatest(cluster, NodeStatus::eventPosition) - position)
                                    / 1e6
                                    / repeats);
                }
                notes.sample();
            }
            long elections = NodeReadings.term(cluster) - term;
            notes.figure("elections", "").add(elections);
            notes.doubt(elections == 0 ? List.of() : List.of("the leader has changed"));
        }
    }

    private static String nameOf(StallSequence sequence) {
        return sequence.name().toLowerCase(Locale.ROOT);
    }

    private void repeat(Trader heavy, StallSequence sequence) {
        for (int i = 0; i < repeats; i++) {
            sequence.send(heavy, HEAVY);
            heavy.catchUp();
            heavy.await(heavy.cancel(heavy.cancelWhere()));
            read(heavy);
        }
    }

    private static void read(Trader heavy) {
        long untilNs = System.nanoTime() + REFILL_NS;
        while (System.nanoTime() - untilNs < 0) {
            nap(heavy.poll());
        }
    }

    private void measure(Trader quiet, Runnable other, String series, int round, BenchNotes notes) throws IOException {
        Histogram times = trade(quiet, other);
        // The round ends when its last order was due. Any delay is in the times.
        long lengthNs = TimeUnit.SECONDS.toNanos(times.getTotalCount()) / terms.ratePerSecond();
        notes.round(series, round, RoundResult.ofTimes(terms.ratePerSecond(), lengthNs, times));
        notes.figure(series + ": longest wait", "ms").add(times.getMaxValue() / 1e6);
    }

    /**
     * Times each order from when it was due, for as long as the other trader is busy. The orders go through a {@link Trader},
     * and not through the rig's bare sessions.
     */
    private Histogram trade(Trader quiet, Runnable other) {
        CompletableFuture<Void> busy = CompletableFuture.runAsync(other, task -> new Thread(task, "heavy").start());
        Histogram times = new Histogram(DIGITS);
        Queue<Sent> unanswered = new ArrayDeque<>();
        Schedule schedule = new Schedule(System.nanoTime(), terms.ratePerSecond());
        long sent = 0;
        while (!busy.isDone() || !unanswered.isEmpty()) {
            if (!busy.isDone() && System.nanoTime() - schedule.dueNs(sent) >= 0) {
                unanswered.add(new Sent(
                        schedule.dueNs(sent),
                        quiet.place(quiet.order(QUIET).buy(1).limit(1).immediateOrCancel())));
                sent++;
            }
            int work = quiet.poll();
            while (!unanswered.isEmpty() && unanswered.peek().answer.isDone()) {
                Sent order = unanswered.remove();
                order.answer.join();
                times.recordValue(System.nanoTime() - order.dueNs);
            }
            nap(work);
        }
        busy.join();
        return times;
    }

    /** Real traders have machines of their own, so these two leave the cores to the nodes. */
    private static void nap(int work) {
        if (work == 0) {
            LockSupport.parkNanos(NAP_NS);
        }
    }
}
