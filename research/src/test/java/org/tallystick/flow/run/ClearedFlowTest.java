package org.tallystick.flow.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.InstrumentsFile;
import org.tallystick.node.Durability;

/** The files that a flow with assets leaves, in the engine alone and in a whole exchange. */
@Timeout(300)
final class ClearedFlowTest {
    private static final Path SHARED = Path.of(System.getProperty("tallystick.cases", "../../shared"));
    private static final Path GOLDEN = Path.of("src/test/resources/golden/clearing");
    private static final List<String> FILES =
            List.of("balances.csv", "positions.csv", "trades.csv", "refusals.csv", "book.csv");
    private static final String INSTRUMENTS = """
    symbol,kind,price_decimals,tick_size,qty_decimals,lot_size,quote_asset,initial_ppm,maintenance_ppm,mark_interval_ms
    USD,ASSET,,,2
    FUT,FUTURE,0,1,0,1,USD,100000,50000,1
    """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"clearing-cases, 3, true", "solvency-cases, 4, false"})
    @Tag("slow")
    void shouldAgreeWithTheSharedCases(String set, int rules, boolean inBothModes) throws IOException {
        RunFixture fixture = new RunFixture(folder).rules(rules);
        for (Path flow : sharedFlows(set)) {
            if (inBothModes) {
                runBoth(fixture, flow, flow.resolveSibling("instruments.csv"));
            } else {
                fixture.runEngine(flow, flow.resolveSibling("instruments.csv"), 0);
            }
            for (String name : List.of("balances.csv", "positions.csv")) {
                assertEquals(
                        Files.readString(flow.resolveSibling(name)),
                        Files.readString(fixture.engineFile(name)),
                        flow::toString);
            }
        }
    }

    private static List<Path> sharedFlows(String set) throws IOException {
        Path cases = SHARED.resolve(set);
        assumeTrue(
                Files.isDirectory(cases),
                () -> "the cases are not part of the repository, and " + cases + " is missing");
        List<Path> flows;
        try (Stream<Path> all = Files.walk(cases)) {
            flows = all.filter(file -> file.endsWith("flow.csv")).sorted().toList();
        }

        assertFalse(flows.isEmpty());
        return flows;
    }

    @ParameterizedTest
    @ValueSource(strings = {"solvency-cases", "money-cases"})
    @Tag("slow")
    void shouldKeepThePromisesOfTheSharedCases(String set) throws IOException {
        RunFixture fixture = new RunFixture(folder);
        for (Path flow : sharedFlows(set)) {
            fixture.runEngine(flow, flow.resolveSibling("instruments.csv"), 0);
            Map<String, BigDecimal> equities =
                    equities(fixture, InstrumentsFile.read(flow.resolveSibling("instruments.csv")));
            Path file = flow.resolveSibling("promise.csv");
            for (String[] promise : Files.exists(file) ? rows(file) : List.<String[]>of()) {
                BigDecimal has = equities.getOrDefault(owner(promise, promise[2]), BigDecimal.ZERO);
                assertTrue(
                        (promise[3].isEmpty() || has.compareTo(new BigDecimal(promise[3])) >= 0)
                                && (promise[4].isEmpty() || has.compareTo(new BigDecimal(promise[4])) <= 0),
                        () -> file + ": " + has + " breaks " + List.of(promise));
            }
        }
    }

    /** Balances plus unsettled amounts. All insurance funds and the liquidation account are one owner. */
    private static Map<String, BigDecimal> equities(RunFixture run, Instruments instruments) throws IOException {
        Map<String, BigDecimal> sums = new HashMap<>();
        for (String[] balance : rows(run.engineFile("balances.csv"))) {
            sums.merge(owner(balance, balance[2]), new BigDecimal(balance[3]), BigDecimal::add);
        }
        for (String[] position : rows(run.engineFile("positions.csv"))) {
            int assetId =
                    instruments.get(instruments.find(position[2])).clearing().quoteAssetId();
            sums.merge(
                    owner(position, instruments.get(assetId - 1).symbol()),
                    new BigDecimal(position[6]),
                    BigDecimal::add);
        }
        return sums;
    }

    private static String owner(String[] row, String asset) {
        return asset + " " + (List.of("POOL", "HOUSE").contains(row[0]) ? "POOL" : row[0] + " " + row[1]);
    }

    private static List<String[]> rows(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .skip(1)
                .map(line -> line.split(",", -1))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"scheduled-funding", "rejected-delisting"})
    @Tag("slow")
    void shouldDoInAnExchangeWhatTheEngineDoes(String name) throws IOException {
        Path cases = GOLDEN.resolveSibling("fairness");
        runBoth(new RunFixture(folder), cases.resolve(name + ".flow.csv"), cases.resolve("instruments.csv"));
    }

    @Test
    @Tag("slow")
    void shouldListManyAccountsAndBringNoMarkAfterTheLastRow() throws IOException {
        StringBuilder rows =
                new StringBuilder(RunFixture.HEADER + "1,MARK,FUT,,,,,,100\n1,PHASE,FUT,,,,OPENING_AUCTION\n");
        for (int i = 2500; i > 0; i--) {
            rows.append("1,DEPOSIT,USD,a").append(i).append(",,,,,,100\n");
        }
        rows.append("""
    1,DEPOSIT,USD,,,,,,,100
    1,DEPOSIT,USD,=x,,,,,,1
    1,NEW,FUT,,1,B,,,105,1
    1,NEW,FUT,a1,2,S,,,105,1
    1,UNCROSS,FUT
    1,NEW,FUT,a2,3,S,,,106,1
    2,DEPOSIT,USD,a1,,,,,,0.001
    9000000,PHASE,FUT,,,,CONTINUOUS
    """);
        RunFixture fixture = new RunFixture(folder).files(rows.toString(), INSTRUMENTS);

        runBoth(fixture, fixture.flow(), fixture.instruments());

        List<String> balances = fixture.engine("balances.csv");
        assertEquals(2502, balances.size());
        assertEquals(
                List.of(
                        "ACCOUNT,,USD,100.00,0.00,15.00,85.00",
                        "ACCOUNT,'=x,USD,1.00,0.00,0.00,1.00",
                        "ACCOUNT,a1,USD,100.00,0.00,10.00,90.00",
                        "ACCOUNT,a10,USD,100.00,0.00,0.00,100.00"),
                balances.subList(0, 4));
        assertEquals(
                List.of(
                        "ACCOUNT,,FUT,1,100,-5.00,-5.00,10.00,5.00,5",
                        "ACCOUNT,a1,FUT,-1,100,5.00,5.00,10.00,5.00,196"),
                fixture.engine("positions.csv"));
        assertEquals(
                List.of("2509,BAD_VALUE,DEPOSIT USD: qty 0.001 has more than 2 decimals"),
                fixture.engine("refusals.csv"));
    }

    @Test
    void shouldCountAWaitAfterAnExpiryAsAcceptedAndRemoveTheFilesOfAnEarlierRun() throws IOException {
        RunFixture fixture = new RunFixture(folder)
                .files(RunFixture.HEADER + "1,FINAL,FUT,,,,,,100\n2,WAIT\n3,MARK,FUT,,,,,,0.5\n", INSTRUMENTS);

        assertEquals(
                Map.of(RejectReason.PRICE_OFF_TICK, 1L), fixture.runEngine(0).rejectedByReason());
        assertEquals(
                List.of("3,PRICE_OFF_TICK,MARK FUT: price 0.5 has more than 0 decimals"),
                fixture.engine("refusals.csv"));

        fixture.rows("PHASE,ABC,,,,CONTINUOUS,,,").runEngine(0);
        for (String name : List.of("balances.csv", "positions.csv", "refusals.csv")) {
            assertFalse(Files.exists(fixture.engineFile(name)), name);
        }
    }

    @Test
    @Tag("slow")
    void shouldLetALaterFlowUseTheAssetsOfAnEarlierOne() throws IOException {
        Path instruments = GOLDEN.resolve("instruments.csv");
        Path other = Files.writeString(
                folder.resolve("other.csv"), Files.readString(instruments).replace("GOLD,1000,2500", "GOLD,1000,3000"));

        runInFolder("example-spot", instruments);
        runInFolder("fees-and-rebates", instruments);

        assertEquals("""
    kind,account,asset,balance,hold,margin,available
    ACCOUNT,ann,GOLD,10,0,0,10
    ACCOUNT,ann,USD,799.82,0.00,0.00,799.82
    ACCOUNT,bob,USD,200.02,0.00,0.00,200.02
    FEES,,USD,0.30,0.00,0.00,0.30
    """, Files.readString(folder.resolve("out/balances.csv")));
        String message = assertThrows(IOException.class, () -> runInFolder("ledger", other))
                .getMessage();
        assertTrue(message.contains("XAU otherwise; this one has taker_fee_ppm 3000 instead of 2500"), message);
    }

    private void runInFolder(String name, Path instruments) throws IOException {
        EmbeddedConfig config = EmbeddedConfig.defaults()
                .folder(folder.resolve("exchange"))
                .durability(Durability.MEMORY)
                .threading(EmbeddedConfig.Threading.CALLER);
        new SessionRunner(
                        new FlowRun(GOLDEN.resolve(name + ".flow.csv"), instruments, folder.resolve("out"), 0),
                        () -> new EmbeddedAccess(config),
                        0,
                        (stage, done, total) -> {})
                .run();
    }

    private static void runBoth(RunFixture fixture, Path flow, Path instruments) throws IOException {
        RunSummary engine = fixture.runEngine(flow, instruments, 0);
        RunSummary embedded = fixture.runEmbedded(flow, instruments, 0);

        assertEquals(engine.rejectedByReason(), embedded.rejectedByReason(), flow::toString);
        assertEquals(engine.marketHash(), embedded.marketHash(), flow::toString);
        for (String name : FILES) {
            assertEquals(
                    Files.readString(fixture.engineFile(name)),
                    Files.readString(fixture.embeddedFile(name)),
                    () -> flow + ": " + name);
        }
    }
}
