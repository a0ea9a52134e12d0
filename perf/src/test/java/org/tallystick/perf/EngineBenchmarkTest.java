package org.tallystick.perf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.flow.generate.FlowGenerator;
import org.tallystick.flow.generate.FlowProfile;
import org.tallystick.perf.report.BenchReport;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;

/** The compared books do the same work, and the figures of the benchmarks without a cluster are plausible. */
@Tag("process")
final class EngineBenchmarkTest {
    private static final int OPERATIONS = 10_000;

    @TempDir
    private Path dir;

    @Test
    void shouldMakeTheSameTradesAsThePeerAndAllocateNothing() throws Exception {
        List<FlowProfile> profiles = List.of(FlowProfile.EQUITY, FlowProfile.CRASH);
        BenchNotes notes = BenchNotes.begin("engine", null);

        new EngineBenchmark(profiles, List.of(), List.of(), OPERATIONS, 1, 3, true, 64, 1_000, 16, true, true)
                .run(null, notes, (stage, unit, done, total) -> {});

        BenchRun run = notes.finish();
        assertTrue(run.isGood(), () -> "" + run.failures());
        ObjectNode details = notes.details();
        assertTrue(details.path("same_trades").asBoolean(), details::toPrettyString);
        for (FlowProfile profile : profiles) {
            assertTrue(details.at("/profiles/" + profile.label() + "/trades").asLong() > 500, profile::label);
            assertTrue(
                    details.at("/profiles/" + profile.label() + "/resting").asLong() > StreamMaker.resting(profile) / 2,
                    profile::label);
        }
        assertTrue(details.at("/profiles/equity/protected_ratio").asDouble() > 0, details::toPrettyString);
        assertTrue(details.at("/engine/events").asLong() > OPERATIONS, details::toPrettyString);
        assertTrue(details.at("/engine/bytes_per_command").asDouble() < 1, details::toPrettyString);
        assertTrue(
                details.at("/cleared/equity/cleared_engine/bytes_per_operation").asDouble() < 1,
                details::toPrettyString);
        assertTrue(
                details.at("/cleared/equity/cleared_engine/events").asLong() > 2 * OPERATIONS,
                "each order moves money");
        assertTrue(details.at("/cleared/crash/pipeline_ratio").asDouble() > 0, details::toPrettyString);
        assertTrue(details.at("/cleared/crash/pipeline/ns_per_operation").asDouble() > 0, details::toPrettyString);
        assertEquals(details.at("/profiles/equity/digest"), details.at("/profiles/perpetual/digest"));
        assertTrue(details.at("/profiles/perpetual/engine/runs").asLong() > 2, details::toPrettyString);
        assertTrue(details.at("/profiles/perpetual/engine_ratio").asDouble() > 0, details::toPrettyString);
        assertEquals(1 + 10 * profiles.size() + 4, notes.table().size());
    }

    @Test
    void shouldCompareTheMarketOfAProfileAndDrawTheCostOfDepth() throws Exception {
        BenchNotes notes = BenchNotes.begin("engine", dir);

        new EngineBenchmark(
                        List.of(FlowProfile.EQUITY),
                        List.of(100L, 3_000L),
                        List.of(1L, 5L),
                        2_000,
                        1,
                        3,
                        false,
                        0,
                        EngineBenchmark.ACCOUNTS,
                        MessageLimits.MAX_BUNDLE_COUNT,
                        false,
                        false)
                .run(null, notes, (stage, unit, done, total) -> {});

        BenchRun run = notes.finish();
        assertTrue(run.isGood(), () -> "" + run.failures());
        assertEquals(
                List.of("our market to exchange-core's, equity", "the whole engine to exchange-core's, equity"),
                run.figures().stream()
                        .filter(each -> ">=".equals(each.relation()))
                        .map(BenchRun.Value::name)
                        .toList());
        assertEquals(3_000, notes.details().at("/by_resting/3000/resting").asDouble(), 300);
        assertEquals(5_000, notes.details().at("/by_instruments/5/resting").asDouble(), 500);
        assertTrue(notes.details().at("/by_instruments/5/market_ratio").isNumber());
        assertEquals(
                notes.details().at("/profiles/equity/market"), notes.details().at("/profiles/equity/book"));
        BenchReport.read(dir).writeTo(dir.resolve("report"));
        String page = Files.readString(dir.resolve("report").resolve(BenchReport.PAGE));
        assertEquals(1 + 2, page.split("<polyline ").length, "no line each for market and peer");
    }

    @Test
    void shouldGiveEachContenderItsOwnClassesAndKeepThem() {
        IsolatedBooks books = new IsolatedBooks();
        BookTerms terms = new BookTerms(1, 2, 1, 0, 1, 2, false, 1);
        Function<Contender, Class<?>> classOf = contender ->
                books.factory(contender, new BookOperations(), terms).get().getClass();

        Class<?> market = classOf.apply(Contender.MARKET);

        assertEquals(MarketBook.class.getName(), market.getName());
        assertNotEquals(MarketBook.class, market);
        assertNotEquals(classOf.apply(Contender.CLEARED_MARKET), market);
        assertEquals(classOf.apply(Contender.MARKET), market);
    }

    @Test
    void shouldMakeTheSameStreamFromTheSameSeed() {
        assertEquals(tradesOfMarkets(1), tradesOfMarkets(1));
        assertNotEquals(tradesOfMarkets(1), tradesOfMarkets(2));
    }

    private static long tradesOfMarkets(long seed) {
        FlowGenerator flow = FlowGenerator.ofMarkets(3, 50, seed);
        BookOperations operations = StreamMaker.make(flow, 100, 1_000);
        MarketBook market = new MarketBook(3, 5, 10);
        market.apply(operations, 0, operations.count());
        return market.trades().value();
    }

    @Test
    void shouldTellTradesApartByTheirOrder() {
        TradeDigest one = new TradeDigest();
        one.trade(1, 2, 3, 4);
        one.trade(5, 6, 7, 8);
        TradeDigest other = new TradeDigest();
        other.trade(5, 6, 7, 8);
        other.trade(1, 2, 3, 4);
        assertNotEquals(one.value(), other.value());
    }

    @Test
    void shouldReadTheMemoryOfOrders() throws Exception {
        BenchNotes notes = BenchNotes.begin("memory", null);

        new MemoryBenchmark(20_000).run(null, notes, (stage, unit, done, total) -> {});

        ObjectNode sizes = notes.details().withObject("/by_orders");
        assertEquals(3, sizes.size());
        assertTrue(sizes.at("/20000/stated_bytes").asLong() > 64L * 20_000, sizes::toString);
    }
}
