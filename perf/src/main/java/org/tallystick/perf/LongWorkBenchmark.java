package org.tallystick.perf;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.EgressSink;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.flow.run.EngineSession;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.Benchmark;

/**
 * How long one step of long work holds the engine's thread, in clock mode {@code LOG} with the default bounds. Half-way
 * through each piece of work a second engine starts from a snapshot, and must come to the same end.
 */
public record LongWorkBenchmark(int stops, int orders, int rounds) implements Benchmark {
    private static final int ABC = 1;
    private static final long PRICE = 100_000;
    private static final int LEVELS = 1_000;
    private static final long TIMER_NS = 100_000_000;
    private static final long CLOSE_NS = 1_000 * TIMER_NS;

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) {
        notes.remark("%,d stops, %,d orders; wall times, the first round with cold code", stops, orders);
        notes.row("work|steps|events|longest step ms|same end");
        List<String> doubts = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            listener.onProgress("working", "rounds", round, rounds);
            new Trial("cascade", notes, doubts).cascade();
            new Trial("close", notes, doubts).close();
            new Trial("mass cancel", notes, doubts).massCancel();
            new Trial("kill", notes, doubts).kill();
            notes.sample();
        }
        notes.doubt(doubts);
    }

    private final class Trial {
        private final EngineSession session = new EngineSession((buffer, offset, length) -> {});
        private final ExchangeEngine engine = session.engine();
        private final SplittableRandom random = new SplittableRandom(1);
        private final String name;
        private final BenchNotes notes;
        private final List<String> doubts;
        private long longestNs;
        private int steps;

        Trial(String name, BenchNotes notes, List<String> doubts) {
            this.name = name;
            this.notes = notes;
            this.doubts = doubts;
            session.open(GenesisParameters.of(1, ClockMode.LOG, "BENCH").maxOpenOrders(MessageLimits.MAX_OPEN_ORDERS));
            session.defineAccount(1, 1, "");
            session.defineInstrument(ABC, "ABC", "", InstrumentKind.SPOT, 2, 1, 0, 1, 1, 1);
            session.tradingPhase(ABC, TradingPhase.CONTINUOUS);
        }

        /** The trade of each stop elects the next. */
        void cascade() {
            for (int i = 0; i < stops; i++) {
                session.order(ABC).sell(1).limit(PRICE + i + 1).send();
                session.order(ABC).buy(1).stop(PRICE + i).send();
            }
            session.order(ABC).sell(1).limit(PRICE).send();
            measure(() -> session.order(ABC).buy(1).market().send());
        }

        /** Every second order is good till the close. */
        void close() {
            for (int i = 0; i < orders; i++) {
                (i % 2 == 0 ? bid() : bid().goodTill(CLOSE_NS)).send();
            }
            measure(() -> session.tradingPhase(ABC, TradingPhase.CLOSED));
        }

        void massCancel() {
            for (int i = 0; i < orders; i++) {
                bid().send();
            }
            measure(() -> session.massCancel(1, 1, ABC, null));
        }

        void kill() {
            for (int i = 0; i < orders; i++) {
                bid().send();
            }
            OperatorCommand kill = OperatorCommand.of("KillRequest").set("participantId", 1);
            measure(() -> session.command(kill));
        }

        private OrderBuilder bid() {
            return session.order(ABC).buy(1).limit(PRICE - random.nextInt(LEVELS));
        }

        private void measure(Runnable command) {
            int live = engine.orders().liveCount();
            long eventsBefore = engine.eventSeq();
            ExchangeEngine restored = new ExchangeEngine((buffer, offset, length) -> {}, new EgressSink() {}, 1);
            System.gc();
            time(command);
            do {
                if (!restored.hasGenesis() && engine.orders().liveCount() <= live / 2) {
                    engine.writeSnapshot(restored::loadSnapshotMessage);
                }
                long nowNs = CLOSE_NS + steps * TIMER_NS;
                time(() -> engine.onTimer(nowNs, nowNs));
                if (restored.hasGenesis()) {
                    restored.onTimer(nowNs, nowNs);
                }
            } while ((engine.orders().liveCount() > 0 || !restored.hasGenesis()) && steps <= live);
            boolean isSame = engine.orders().liveCount() == 0 && restored.stateHash() == engine.stateHash();
            if (!isSame) {
                doubts.add(name + ": orders are left, or the restored engine has a different final state");
            }
            notes.figure("longest step, " + name, "ms").add(longestNs / 1e6);
            notes.row(
                    "%s|%d|%,d|%.1f|%s",
                    name, steps, engine.eventSeq() - eventsBefore, longestNs / 1e6, isSame ? "yes" : "no");
        }

        private void time(Runnable step) {
            long began = System.nanoTime();
            step.run();
            longestNs = Math.max(longestNs, System.nanoTime() - began);
            steps++;
        }
    }
}
