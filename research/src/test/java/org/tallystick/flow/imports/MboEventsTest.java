package org.tallystick.flow.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.flow.imports.FlowImport.Verification;
import org.tallystick.flow.run.EngineRunner;
import org.tallystick.flow.run.FlowRun;
import org.tallystick.testing.Seeded;

/** Market by order is mapped event by event. Each row here is second, action, side, price, size, order and flags. */
final class MboEventsTest {
    private static final long DAY_SECONDS = 86_400;
    private static final String CROSSED = """
            1,A,B,100.00,5,1,128
            2,A,B,101.00,3,2,128
            3,A,A,100.25,3,4,128
            """;

    @TempDir
    private Path folder;

    private Imported imported;

    private void importRows(String rows) throws IOException {
        StringBuilder table = new StringBuilder("ts_event,action,side,price,size,order_id,flags,symbol\n");
        rows.lines().forEach(row -> {
            String[] parts = row.split(",", 2);
            table.append(1_704_672_000 + Long.parseLong(parts[0])).append(',').append(parts[1]);
            table.append(row.split(",").length > 7 ? "\n" : ",FUT\n");
        });
        importFile(Imported.bytes(table.toString()));
    }

    private void importFile(byte[] bytes) throws IOException {
        imported = Imported.verified(
                folder, "mbo", bytes, file -> new MboImporter(file, Set.of(), MboImporter.PriceFormat.DECIMAL, 2));
        Verification verification = imported.summary().verification();
        assertEquals(0, verification.rejectedRows());
        assertEquals(0, verification.otherTrades());
        FlowRun run = new FlowRun(
                folder.resolve("flow.csv"), folder.resolve("flow.instruments.csv"), folder.resolve("run"), 0);
        new EngineRunner(run, (stage, done, total) -> {}).run();
    }

    /** Trades as quantity@price buyer/seller, with x for an aggressor of the import. */
    private void assertTrades(String... expected) throws IOException {
        assertEquals(
                List.of(expected), lines("trades.csv", row -> row[4] + "@" + row[3] + " " + row[5] + "/" + row[6]));
    }

    private void assertBook(String... expected) throws IOException {
        assertEquals(List.of(expected), lines("book.csv", row -> row[1] + row[3] + " " + row[4] + "@" + row[2]));
    }

    private List<String> lines(String file, Function<String[], String> text) throws IOException {
        return Files.readAllLines(folder.resolve("run").resolve(file)).stream()
                .skip(1)
                .map(line -> text.apply(line.split(",")).replaceAll("\\d{19}", "x"))
                .toList();
    }

    private void assertReproduced(long reproduced, long recorded) {
        assertEquals(recorded, imported.summary().verification().recorded());
        assertEquals(reproduced, imported.summary().verification().reproduced());
    }

    private void assertPhases(String... expected) {
        assertEquals(
                List.of(expected),
                imported.deeds().stream()
                        .filter(row -> row.startsWith("PHASE"))
                        .map(row -> row.split(",")[4])
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldFirstCancelAnOrderInFrontThatEndsInTheSameEvent(boolean hasFlags) throws IOException {
        importRows("""
                1,A,A,100.25,1,1,128
                2,A,A,100.25,2,2,128
                3,A,A,100.25,4,3,128
                4,T,B,100.25,6,9,0
                4,F,A,100.25,2,2,0
                4,A,B,7.00,1,8,128,OTHER
                4,F,A,100.25,4,3,0
                4,C,A,100.25,2,2,0
                4,C,A,100.25,4,3,0
                4,C,A,100.25,1,1,128
                5,C,B,7.00,1,8,128,OTHER
                """.replace(",128", hasFlags ? ",128" : ",0"));

        assertTrades("2@100.25 x/2", "4@100.25 x/3");
        assertBook();
        assertReproduced(2, 2);
    }

    @Test
    void shouldNotTakeACancelFromTheNextEvent() throws IOException {
        importRows("""
                1,A,A,100.25,1,1,128
                2,A,A,100.25,2,2,128
                4,T,B,100.25,2,9,0
                4,F,A,100.25,2,2,0
                4,C,A,100.25,2,2,0
                4,N,N,,0,0,128
                4,C,A,100.25,1,1,128
                """);

        assertTrades();
        assertReproduced(0, 1);
    }

    @Test
    void shouldNotTradeTheOldPriceOfARepricedAggressor() throws IOException {
        importRows("""
                0,A,B,100.00,1,11,128
                1,A,A,101.00,3,12,128
                2,T,A,100.00,1,12,0
                2,F,A,100.00,1,12,0
                2,F,B,100.00,1,11,0
                2,C,B,100.00,1,11,0
                2,M,A,100.00,2,12,128
                """);

        assertTrades("1@100.00 11/x");
        assertBook("S12 2@100.00");
        assertReproduced(1, 1);
        assertEquals(1, imported.count("F", Outcome.AGGRESSOR));
    }

    @Test
    void shouldTradeOnlyTheDisplayedSideOfImpliedTrades() throws IOException {
        importRows("""
                0,A,B,100.00,4,11,128
                1,A,A,101.00,3,12,128
                2,T,N,100.00,1,0,0
                2,F,N,100.00,1,11,0
                2,M,B,100.00,3,11,128
                3,T,A,100.50,2,12,0
                3,F,A,100.50,2,12,0
                3,M,A,100.50,1,12,128
                4,T,A,100.00,9,13,0
                4,F,B,100.00,3,11,0
                4,C,B,100.00,3,11,128
                """);

        assertTrades("1@100.00 11/x", "3@100.00 11/x");
        assertBook("S12 1@100.50");
        assertReproduced(2, 2);
        assertEquals(1, imported.count("T", Outcome.NO_RESTING_ORDER));
        assertPhases("CONTINUOUS");
    }

    @Test
    void shouldTradeReserveOrdersWithTheirWholeFill() throws IOException {
        importRows("""
                1,A,A,100.25,2,1,128
                2,A,A,100.25,1,2,128
                3,T,B,100.25,3,8,0
                3,F,A,100.25,1,2,0
                3,F,A,100.25,2,1,0
                3,C,A,100.25,1,2,0
                3,M,A,100.25,4,1,128
                4,A,A,100.25,1,3,128
                5,T,B,100.25,11,9,0
                5,F,A,100.25,1,3,0
                5,F,A,100.25,10,1,0
                5,T,B,100.25,5,10,0
                5,F,A,100.25,5,1,0
                5,C,A,100.25,1,3,0
                5,M,A,100.25,1,1,128
                """);

        assertTrades("2@100.25 x/1", "1@100.25 x/2", "1@100.25 x/3", "10@100.25 x/1", "5@100.25 x/1");
        assertBook("S1 1@100.25");
        assertReproduced(5, 5);
    }

    @Test
    void shouldKeepAnAggressorThatIsPublishedFirstOutOfTheBook() throws IOException {
        importRows("""
                1,A,A,100.25,2,1,128
                2,A,B,101.00,5,2,0
                2,T,B,100.25,2,0,0
                2,F,A,100.25,2,1,0
                2,C,A,100.25,2,1,0
                2,C,B,101.00,2,2,128
                """);

        assertTrades("2@100.25 x/1");
        assertBook("B2 3@101.00");
        assertPhases("CONTINUOUS");
    }

    @Test
    void shouldNotTradeACrossedBookBeforeItsOpening() throws IOException {
        importRows("""
                1,A,B,100.00,5,1,128
                10,A,A,99.00,5,3,128
                20,C,A,99.00,5,3,128
                30,A,B,101.00,3,2,128
                40,A,A,100.25,3,4,128
                50,T,N,100.25,3,0,0
                50,F,N,100.25,3,2,0
                50,F,N,100.25,3,4,0
                50,C,B,101.00,3,2,0
                50,C,A,100.25,3,4,128
                """);

        assertTrades("3@100.25 2/4");
        assertBook("B1 5@100.00");
        assertReproduced(2, 2);
        assertPhases("CONTINUOUS", "PRE_OPEN", "CONTINUOUS");
    }

    @Test
    void shouldGoOnTradingAfterABookWasCrossedForAMoment() throws IOException {
        importRows(CROSSED + "3,C,B,101.00,3,2,128\n");

        assertTrades();
        assertPhases("CONTINUOUS", "PRE_OPEN", "CONTINUOUS");
    }

    @Test
    void shouldEnterOrdersThatOnlyTheAuctionShows() throws IOException {
        importRows(CROSSED + """
                4,A,A,100.25,9,5,128
                9,T,N,100.25,8,0,0
                9,F,N,100.25,3,2,0
                9,F,N,100.25,3,4,0
                9,F,N,100.25,1,6,0
                9,F,N,100.25,5,7,0
                9,F,N,100.25,4,5,0
                9,C,B,101.00,3,2,0
                9,C,A,100.25,3,4,0
                9,M,A,100.25,5,5,128
                """);

        assertTrades("1@100.25 2/6", "2@100.25 2/4", "1@100.25 7/4", "4@100.25 7/5");
        assertBook("B1 5@100.00", "S5 5@100.25");
        assertReproduced(5, 5);
    }

    @Test
    void shouldMakeOneAuctionOfSeveralEventsOfOneTime() throws IOException {
        importRows(CROSSED + """
                9,T,A,100.50,1,0,0
                9,F,B,100.50,1,2,0
                9,M,B,101.00,2,2,128
                9,T,A,100.50,2,0,0
                9,F,B,100.50,2,2,0
                9,C,B,101.00,2,2,128
                9,T,B,100.50,3,0,0
                9,F,A,100.50,3,4,0
                9,C,A,100.25,3,4,128
                """);

        assertTrades("3@100.50 2/4");
        assertBook("B1 5@100.00");
        assertReproduced(2, 2);
    }

    @Test
    void shouldOnlyTakeOffWhatAnAuctionAllocatedProRata() throws IOException {
        importRows(CROSSED + """
                4,A,A,100.25,6,5,128
                9,T,N,100.25,3,0,0
                9,F,N,100.25,3,2,0
                9,F,N,100.25,1,4,0
                9,F,N,100.25,2,5,0
                9,C,B,101.00,3,2,0
                9,M,A,100.25,2,4,0
                9,M,A,100.25,4,5,128
                """);

        assertTrades("1@100.25 2/4");
        assertBook("B1 5@100.00", "S4 2@100.25", "S5 4@100.25");
        assertReproduced(1, 3);
    }

    @Test
    void shouldCancelTheOlderOfTwoCrossingOrdersWhenTheVenueTradesOn() throws IOException {
        importRows(CROSSED + """
                9,T,A,100.00,1,0,0
                9,F,B,100.00,1,1,0
                9,C,B,100.00,1,1,128
                """);

        assertTrades("1@100.00 1/x");
        assertBook("B1 4@100.00", "S4 3@100.25");
        assertEquals(1, imported.summary().counts().staleOrders);
    }

    @Test
    void shouldWaitForTheAuctionWhenTheStatusComesFirst() throws IOException {
        long price = 1_000_000_000;
        importFile(DbnFile.of(3, DbnFile.NO_SCHEMA)
                .status(1)
                .order('A', 'B', price, 3, 1)
                .order('A', 'A', price, 3, 2)
                .status(7)
                .order('T', 'N', price, 3, 0)
                .order('F', 'N', price, 3, 1)
                .order('F', 'N', price, 3, 2)
                .bytes());

        assertTrades("3@1.00 1/2");
        assertPhases("PRE_OPEN", "CONTINUOUS");
    }

    @Test
    void shouldOpenEachDayFromItsOwnSnapshot() throws IOException {
        String day = """
                %1$d,A,B,101.00,3,2,32
                %1$d,A,A,100.25,3,4,160
                %2$d,T,N,100.25,3,0,0
                %2$d,F,N,100.25,3,2,0
                %2$d,F,N,100.25,3,4,0
                %2$d,C,B,101.00,3,2,0
                %2$d,C,A,100.25,3,4,128
                %3$d,A,B,102.00,1,%3$d,128
                """;
        importRows(day.formatted(0, 50, 60) + day.formatted(DAY_SECONDS, DAY_SECONDS + 50, DAY_SECONDS + 60));

        assertTrades("3@100.25 2/4", "3@100.25 2/4");
        assertBook("B86460 1@102.00");
        assertReproduced(4, 4);
    }

    @Test
    void shouldReadJoinedFilesAndEmptyTheBookOfASymbolThatRolls() throws IOException {
        long price = 1_000_000_000;
        long tomorrow = DbnFile.NOON + TimeUnit.DAYS.toNanos(1);
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        joined.writeBytes(DbnFile.of(2).order('A', 'B', 2 * price, 3, 1).bytes());
        joined.writeBytes(DbnFile.of(3).bytes());
        joined.writeBytes(DbnFile.of(3)
                .symbolMapping(8, "ABC")
                .order('A', 'A', price, 3, 2, 128, 8, tomorrow, 2)
                .bytes());

        importFile(joined.toByteArray());

        assertBook("S2 3@1.00");
        assertEquals(1, imported.summary().instrumentCount());
    }

    /** Records that no venue would write: the flow must still run without a reject or a trade of its own. */
    static long[] seeds() {
        return Seeded.seeds(3);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldInventNoTradeWhateverTheRecordsAre(long seed) throws IOException {
        Random random = new Random(seed);
        StringBuilder rows = new StringBuilder();
        long second = 0;
        int records = 10_000;
        for (int i = 0; i < records; i++) {
            second += random.nextInt(8) == 0 ? random.nextInt(500) : 0;
            char action = "AAAAMMCCTFFFFFN".charAt(random.nextInt(15));
            char side = "ABN".charAt(random.nextInt(action == 'A' || action == 'M' ? 2 : 3));
            int price = (side == 'A' ? 11 : 10) + random.nextInt(3);
            int flags = random.nextInt(6) == 0 ? 128 : 0;
            rows.append("%d,%s,%s,%d,%d,%d,%d,S%d%n"
                    .formatted(second, action, side, price, random.nextInt(5), random.nextInt(12), flags, i / 7 % 2));
        }

        importRows(rows.toString());

        ImportCounts counts = imported.summary().counts();
        assertEquals(records, counts.messages());
        assertTrue(counts.executionsInAuctions > 0 && counts.executionsOfReserves > 0 && counts.staleOrders > 0);
    }
}
