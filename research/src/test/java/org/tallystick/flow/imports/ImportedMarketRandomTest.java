package org.tallystick.flow.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.InstrumentsFile;
import org.tallystick.flow.run.EngineRunner;
import org.tallystick.flow.run.FlowRun;
import org.tallystick.flow.run.RunSummary;
import org.tallystick.testing.Seeded;

/** Any recording, with executions in and out of turn: the engine ends with the recorded book, order by order. */
final class ImportedMarketRandomTest {
    private static final int STEPS = 3000;
    private static final int INSTRUMENTS = 3;
    private static final int PRICES = 12;
    private static final Side[] SIDES = {Side.BUY, Side.SELL};

    @TempDir
    private Path folder;

    private Random random;
    private ImportedMarket market;
    private long lastId;

    static long[] seeds() {
        return Seeded.seeds(8);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldEndWithTheRecordedBook(final long seed) throws IOException {
        random = new Random(seed);
        final Path flow = folder.resolve("flow.csv");
        final List<String> recorded;
        try (ImportedMarket recording = new ImportedMarket(flow, null, ImportTerms.NONE)) {
            market = recording;
            for (int i = 0; i < INSTRUMENTS; i++) {
                market.define("I" + i, 0);
            }
            for (int i = 0; i < STEPS; i++) {
                market.at(i);
                step(random.nextInt(INSTRUMENTS));
            }
            recorded = book();
            InstrumentsFile.write(InstrumentsFile.beside(flow), market.instrumentsWithKinds());
        }

        final FlowRun run = new FlowRun(flow, InstrumentsFile.beside(flow), folder.resolve("run"), 0);
        final RunSummary summary = new EngineRunner(run, (stage, done, total) -> {}).run();

        final List<String> engine = Files.readAllLines(folder.resolve("run/book.csv"));
        assertEquals(recorded, engine.subList(1, engine.size()));
        assertEquals(0, summary.rejected(), summary::toString);
        final ImportCounts counts = market.counts;
        assertTrue(counts.executionsOutOfTurn > 0, "no execution out of turn");
        assertEquals(
                counts.executions - counts.executionsOutOfTurn - counts.executionsOfUnknownOrders, summary.trades());
    }

    private void step(final int instrument) {
        final long id = 1 + random.nextInt((int) lastId + 1);
        final Side side = SIDES[random.nextInt(2)];
        switch (random.nextInt(20)) {
            case 0, 1, 2, 3, 4, 5, 6 -> market.add(instrument, ++lastId, side, price(instrument, side), qty());
            case 7, 8 -> market.cancel(instrument, id);
            case 9 -> market.reduce(instrument, id, qty());
            case 10, 11, 12 -> {
                final Side now = market.book(instrument).side(id);
                if (now != null) {
                    final boolean isSamePrice = random.nextBoolean();
                    final long price = isSamePrice ? market.book(instrument).price(id) : price(instrument, now);
                    market.modify(instrument, id, now, price, qty());
                }
            }
            case 13, 14 ->
                market.execute(instrument, id, market.book(instrument).price(id), qty());
            case 15, 16, 17 -> {
                final long best = market.book(instrument).bestPrice(side);
                if (best != RecordedBook.NO_LEVEL) {
                    market.execute(instrument, market.book(instrument).ordersAt(side, best)[0], best, qty());
                }
            }
            case 18 -> {
                final long qty = qty();
                market.fill(instrument, id, market.book(instrument).price(id), qty);
                market.settle(instrument, id, qty);
            }
            default -> rareStep(instrument, side);
        }
    }

    private void rareStep(final int instrument, final Side side) {
        switch (random.nextInt(16)) {
            case 0 -> market.clear(instrument);
            case 1 -> market.clear(instrument, side);
            case 2, 3 -> market.phase(instrument, TradingPhase.HALTED);
            default -> market.phase(instrument, TradingPhase.CONTINUOUS);
        }
    }

    /** A price that does not cross the book, which the recorded exchange would not have let rest. */
    private long price(final int instrument, final Side side) {
        final boolean isBuy = side == Side.BUY;
        final long other = market.book(instrument).bestPrice(isBuy ? Side.SELL : Side.BUY);
        final long limit = other == RecordedBook.NO_LEVEL ? middle(instrument) : other;
        return limit + (isBuy ? -1 : 1) * (1 + random.nextInt(PRICES));
    }

    /** The first instrument is a spread. */
    private static long middle(final int instrument) {
        return 1000L * instrument;
    }

    private long qty() {
        return 1 + random.nextInt(20);
    }

    /** The recorded orders as the engine writes its own. */
    private List<String> book() {
        final List<String> rows = new ArrayList<>();
        for (int i = 0; i < INSTRUMENTS; i++) {
            for (final Side side : SIDES) {
                for (long price = market.book(i).bestPrice(side);
                        price != RecordedBook.NO_LEVEL;
                        price = market.book(i).nextPrice(side, price)) {
                    for (final long id : market.book(i).ordersAt(side, price)) {
                        final long qty = market.book(i).qty(id);
                        rows.add(String.format(
                                "I%d,%s,%d,%d,%d,%d", i, side == Side.BUY ? "B" : "S", price, id, qty, qty));
                    }
                }
            }
        }
        return rows;
    }
}
