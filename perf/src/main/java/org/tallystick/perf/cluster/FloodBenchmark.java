package org.tallystick.perf.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.tallystick.client.ExchangeSession;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.session.Participant;
import org.tallystick.node.ClientDriver;
import org.tallystick.node.Threading;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.perf.mix.TradedBook;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.RoundResult;
import org.tallystick.perf.rig.SteadyLoad;
import org.tallystick.perf.rig.Turns;

/**
 * Round trips of a quiet trader: alone, while another participant floods, and while that one floods under a limit.
 *
 * @param floodRate orders a second that the flooder tries to send
 * @param limit     its {@code MESSAGE_RATE} in the rounds with a limit
 */
public record FloodBenchmark(LoadTerms load, long floodRate, long limit) implements Benchmark {
    private ClusterTerms terms() {
        return load.cluster();
    }

    private enum Turn {
        ALONE("alone"),
        FLOOD("flood"),
        LIMITED("limited flood");

        private final String series;

        Turn(String series) {
            this.series = series;
        }
    }

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        try (LocalCluster cluster = LocalCluster.start(
                        terms().config(folder.resolve("cluster")).build());
                ClientDriver driver = ClientDriver.launch(Threading.AUTO);
                ExchangeClient quiet = new ExchangeClient(
                        ClusterDeployment.access(cluster, driver),
                        new Market(new TradedBook(0, Side.BUY, Side.SELL), 1),
                        1)) {
            terms().describe(notes, cluster);
            notes.remark(
                    "another participant tries to send %,d orders a second: not at all (alone), with the nodes' defaults"
                            + " (flood), and with a MESSAGE_RATE of %,d (limited flood)",
                    floodRate, limit);
            quiet.begin(null, 0);
            defineFlooder(quiet);
            List<String> doubts = new CopyOnWriteArrayList<>();
            try (Flooder flooder = new Flooder(cluster);
                    AgentRunner runner = new AgentRunner(
                            new SleepingMillisIdleStrategy(1), e -> doubts.add("flooder: " + e), null, flooder)) {
                AgentRunner.startOnThread(runner);
                new Run(this, cluster, quiet, flooder, notes, doubts).measure(listener);
            }
            notes.doubt(doubts.stream().distinct().toList());
        }
        for (Turn turn : List.of(Turn.FLOOD, Turn.LIMITED)) {
            notes.percentileRatio(turn.series, Turn.ALONE.series, "50", "99");
        }
    }

    private static void defineFlooder(ExchangeClient client) throws IOException {
        ExchangeSession operator = client.session();
        int id = Flooder.ID;
        client.administer(() -> operator.defineParticipant(id, Flooder.NAME, Participant.TRADER));
        client.administer(() -> operator.defineAccount(id, id, ""));
        client.administer(
                () -> operator.defineInstrument(id, Flooder.NAME, "", InstrumentKind.SPOT, 2, 1, 0, 1, 1, 1_000_000));
        client.administer(() -> operator.tradingPhase(id, TradingPhase.CONTINUOUS));
    }

    private record Run(
            FloodBenchmark plan,
            LocalCluster cluster,
            ExchangeClient quiet,
            Flooder flooder,
            BenchNotes notes,
            List<String> doubts) {
        void measure(Listener listener) throws IOException {
            warmUp();
            Turn[] turns = Turn.values();
            for (int round = 1; round <= plan.terms().rounds(); round++) {
                listener.onProgress(
                        "trading", "rounds", round - 1L, plan.terms().rounds());
                long[] logBytes = new long[turns.length];
                for (Turn turn : Turns.order(List.of(turns), round)) {
                    logBytes[turn.ordinal()] = measure(turn, round);
                }
                for (Turn turn : List.of(Turn.FLOOD, Turn.LIMITED)) {
                    notes.figure(turn.series + ": log added in a second", "bytes")
                            .add(perSecond(
                                    logBytes[turn.ordinal()] - logBytes[Turn.ALONE.ordinal()],
                                    plan.load.steady().toNanos()));
                }
                notes.sample();
            }
        }

        /** Also shows what the flooder can do where nobody else trades. */
        private void warmUp() throws IOException {
            long quarterNs = plan.load.warmUp().toNanos() / 4;
            flooder.start(plan.floodRate);
            rest(quarterNs);
            long answered = flooder.answered();
            rest(quarterNs);
            notes.figure("flooder's orders answered while nobody else trades", "1/s")
                    .add(perSecond(flooder.answered() - answered, quarterNs));
            trade(quarterNs);
            limit(Long.toString(plan.limit));
            trade(quarterNs);
            stopFlood();
        }

        private void rest(long durationNs) {
            long untilNs = System.nanoTime() + durationNs;
            while (System.nanoTime() - untilNs < 0) {
                quiet.connection().poll();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            }
        }

        /** Returns the bytes by which the log grew. */
        private long measure(Turn turn, int round) throws IOException {
            limit(turn == Turn.LIMITED ? Long.toString(plan.limit) : null);
            long position = NodeReadings.greatest(cluster, NodeStatus::commitPosition);
            long answered = flooder.answered();
            if (turn != Turn.ALONE) {
                flooder.start(plan.floodRate);
            }
            Histogram times = trade(plan.load.steady().toNanos());
            long passed = flooder.answered() - answered;
            long logBytes = NodeReadings.greatest(cluster, NodeStatus::commitPosition) - position;
            notes.round(
                    turn.series,
                    round,
                    RoundResult.ofTimes(
                            plan.terms().ratePerSecond(), plan.load.steady().toNanos(), times));
            if (turn != Turn.ALONE) {
                notes.figure(turn.series + ": flooder's orders answered", "1/s")
                        .add(perSecond(passed, plan.load.steady().toNanos()));
                notes.figure(turn.series + ": wait of the flooder's mass cancel", "ms")
                        .add(stopFlood() / 1e6);
            }
            return logBytes;
        }

        /**
         * Null removes the limit. The leader learns of it with the next timer event, so the trader continues meanwhile.
         */
        private void limit(String value) throws IOException {
            OperatorCommand command = OperatorCommand.of("LimitRequest")
                    .set("participantId", Flooder.ID)
                    .set("limitKind", LimitKind.MESSAGE_RATE.value());
            OperatorCommand complete = value == null ? command : command.set("limitValue", value);
            quiet.administer(() -> quiet.session().command(complete));
            trade(TimeUnit.MILLISECONDS.toNanos(250));
        }

        private Histogram trade(long durationNs) {
            return SteadyLoad.round(quiet, quiet.idle, plan.terms().ratePerSecond(), durationNs, doubts);
        }

        /** Returns how long it took until the flooder's mass cancel got its response. */
        private long stopFlood() throws IOException {
            long beganNs = System.nanoTime();
            flooder.stop();
            quiet.connection().await("the flooder's mass cancel is answered", flooder::isAtRest);
            return System.nanoTime() - beganNs;
        }

        private static double perSecond(long count, long durationNs) {
            return count * 1e9 / durationNs;
        }
    }
}
