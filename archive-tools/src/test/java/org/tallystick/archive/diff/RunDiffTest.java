package org.tallystick.archive.diff;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.archive.replay.RecordedMarket.ALPHA;
import static org.tallystick.archive.replay.RecordedMarket.BETA;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.replay.RecordedMarket;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.Side;

/** Two runs of the same sessions, brought together by the commands that caused their events. */
@Timeout(120)
class RunDiffTest {
    private static final int MOST = 10;

    @TempDir
    private Path folder;

    private Path run(String name, Consumer<RecordedMarket> commands) {
        Path path = folder.resolve(name);
        try (RecordedMarket market = new RecordedMarket(path, ClockMode.FLOW)) {
            commands.accept(market);
            market.answered();
        }
        return path;
    }

    private static RunDiffResult compare(Path first, Path second, int mostHeld) {
        try (NodeFolder a = NodeFolder.open(first);
                NodeFolder b = NodeFolder.open(second)) {
            return RunDiff.compare(a, b, MOST, mostHeld, JobProgress.NONE);
        }
    }

    private static RunDiffResult compare(Path first, Path second) {
        return compare(first, second, CauseAlignment.MAX_HELD);
    }

    private static void bids(RecordedMarket market) {
        for (int id = 1; id <= 50; id++) {
            market.limit(ALPHA, id, Side.BUY, 900, 10);
        }
        market.answered();
    }

    private static void offers(RecordedMarket market) {
        for (int id = 1; id <= 50; id++) {
            market.limit(BETA, id, Side.SELL, 1_000, 10);
        }
        market.answered();
    }

    @Test
    void shouldAlignRunsWhoseSessionsCameInAnotherOrder() {
        Path first = run("first", market -> {
            bids(market);
            offers(market);
        });
        Path second = run("second", market -> {
            offers(market);
            bids(market);
        });

        RunDiffResult result = compare(first, second);

        assertTrue(result.isSame(), result::toString);
        assertEquals(105, result.same());
        assertEquals(0, result.givenUp());
        assertEquals(List.of(), result.volumes());
        assertEquals(List.of(), result.examples());
    }

    @Test
    void shouldHoldNoMoreThanItMay() {
        Path first = run("first", market -> {
            bids(market);
            offers(market);
        });
        Path second = run("second", market -> {
            offers(market);
            bids(market);
        });

        RunDiffResult result = compare(first, second, 20);

        assertFalse(result.isSame());
        assertTrue(result.givenUp() > 10, result::toString);
        assertEquals(
                result.different(),
                result.changes().get(RunDiffResult.Change.FIRST_ONLY)
                        + result.changes().get(RunDiffResult.Change.SECOND_ONLY));
        assertTrue(String.join("\n", result.lines())
                .contains(" may have a counterpart further away than the search went"));
    }

    @Test
    void shouldTellWhatBecameOfTheSameCommand() {
        Path first = run("first", market -> {
            market.limit(ALPHA, 1, Side.SELL, 1_000, 10);
            market.answered();
            market.limit(BETA, 1, Side.BUY, 1_000, 4);
            market.answered();
            market.limit(ALPHA, 2, Side.SELL, 1_100, 10);
            market.limit(ALPHA, 2, Side.SELL, 1_100, 10);
            market.cancel(ALPHA, 2);
            market.cancel(ALPHA, 9);
            market.limit(ALPHA, 3, Side.BUY, 500, 10);
        });
        Path second = run("second", market -> {
            market.limit(ALPHA, 1, Side.SELL, 1_001, 10);
            market.answered();
            market.limit(BETA, 1, Side.BUY, 1_000, 4);
            market.answered();
            market.limit(ALPHA, 2, Side.SELL, 1_100, 0);
            market.limit(ALPHA, 2, Side.SELL, 1_100, 10);
            market.cancel(ALPHA, 2);
            market.limit(ALPHA, 9, Side.SELL, 1_100, 0);
            market.alpha.indicative(RecordedMarket.INSTRUMENT);
        });

        RunDiffResult result = compare(first, second);

        assertEquals(
                Map.of(
                        RunDiffResult.Change.OTHER_EVENTS, 1L,
                        RunDiffResult.Change.OTHER_TRADES, 1L,
                        RunDiffResult.Change.REJECTED, 1L,
                        RunDiffResult.Change.NOT_REJECTED, 1L,
                        RunDiffResult.Change.OTHER_REASON, 1L,
                        RunDiffResult.Change.FIRST_ONLY, 1L),
                result.changes());
        assertEquals(2, result.ordersFilled());
        assertEquals(
                List.of(
                        new RunDiffResult.Volume("ALPHA", "ABC", new BigDecimal(4), BigDecimal.ZERO),
                        new RunDiffResult.Volume("BETA", "ABC", new BigDecimal(4), BigDecimal.ZERO)),
                result.volumes());
        RunDiffResult.Example trade = result.examples().stream()
                .filter(example -> example.change() == RunDiffResult.Change.OTHER_TRADES)
                .findFirst()
                .orElseThrow();
        assertEquals("BETA/desk #1 NEW ABC B 4 @ 10.00 LIMIT GTC cl=1", trade.command());
        assertEquals(2, trade.first().size());
        assertEquals(List.of("ACCEPTED #2 ABC B 4 @ 10.00 LIMIT GTC cl=1"), trade.second());
    }

    @Test
    void shouldFindNothingBetweenARunAndItself() {
        Path first = run("first", market -> market.trade(1, 50).hash());

        RunDiffResult result = compare(first, first);

        assertTrue(result.isSame(), result::toString);
        assertTrue(result.first().trades() > 5);
        assertEquals(result.first(), result.second());
    }

    @Test
    void shouldTellAnIcebergFromAnOrderWithoutTerms() {
        Path plain = run(
                "plain",
                market -> market.alpha
                        .order(RecordedMarket.INSTRUMENT)
                        .account(ALPHA)
                        .id(1)
                        .buy(10)
                        .limit(900)
                        .send());
        Path iceberg = run(
                "iceberg",
                market -> market.alpha
                        .order(RecordedMarket.INSTRUMENT)
                        .account(ALPHA)
                        .id(1)
                        .buy(10)
                        .limit(900)
                        .display(2)
                        .send());

        assertEquals(
                Map.of(RunDiffResult.Change.OTHER_EVENTS, 1L),
                compare(plain, iceberg).changes());
    }
}
