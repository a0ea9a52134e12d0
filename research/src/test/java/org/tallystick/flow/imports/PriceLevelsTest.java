package org.tallystick.flow.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.flow.CsvRows;
import org.tallystick.flow.InstrumentsFile;
import org.tallystick.flow.imports.crypto.CryptoFormat;
import org.tallystick.flow.imports.crypto.CryptoImporter;
import org.tallystick.flow.run.EngineRunner;
import org.tallystick.flow.run.FlowRun;
import org.tallystick.testing.Seeded;

/** Late snapshots and trades among price levels. Levels are written like {@code 5@100}, and times in milliseconds. */
final class PriceLevelsTest {
    private static final long START_MS = 1_767_607_200_000L;
    private static final String BOOK = book(10, "5@100 1@99", "4@103");

    static final String LOG = update(0, 11, "6@100", "")
            + BOOK
            + trade(5, 1, 3, 100, true)
            + aggregate(5, 1, 2, 4)
            + trade(6, 3, 9, 104, false)
            + update(9, 12, "2@100", "0@103");
    static final String TRADES = "id,price,qty,quote_qty,time,is_buyer_maker\n1,100,3,300,1767607200005,true\n";

    @TempDir
    private Path folder;

    private Imported imported;

    private static String levels(String text) {
        return "[" + text.replaceAll("(\\d+)@(\\d+)", "[\"$2\",\"$1\"]").replace(' ', ',') + "]";
    }

    private static String book(int id, String bids, String asks) {
        return "{\"lastUpdateId\":%d,\"bids\":%s,\"asks\":%s}\n".formatted(id, levels(bids), levels(asks));
    }

    private static String message(String type, int ms, String rest) {
        return "{\"e\":\"%s\",\"E\":%d,\"s\":\"C\",%s}\n".formatted(type, START_MS + ms, rest.replace('\'', '"'));
    }

    private static String update(int ms, int id, String bids, String asks) {
        return message("depthUpdate", ms, "'U':%d,'u':%d,'b':%s,'a':%s".formatted(id, id, levels(bids), levels(asks)));
    }

    private static String trade(int ms, int id, int qty, int price, boolean isAtBid) {
        return message("trade", ms, "'t':%d,'p':'%d','q':'%d','m':%b".formatted(id, price, qty, isAtBid));
    }

    private static String aggregate(int ms, int first, int last, int qty) {
        return message("aggTrade", ms, "'a':7,'f':%d,'l':%d,'p':'100','q':'%d','m':true".formatted(first, last, qty));
    }

    private String outcome(String... lines) throws IOException {
        return outcome(CryptoFormat.BINANCE, String.join("", lines), null);
    }

    /** The engine's trades, and its last book. */
    private String outcome(CryptoFormat format, String text, Path trades) throws IOException {
        imported = Imported.of(
                folder, text, file -> new CryptoImporter(format, file, null, Set.of(), null).withTrades(trades));
        Path flow = folder.resolve("flow.csv");
        Path out = Files.createTempDirectory(folder, "run");
        FlowRun run = new FlowRun(flow, InstrumentsFile.beside(flow), out, 0);
        assertEquals(0, new EngineRunner(run, (stage, done, total) -> {}).run().rejected());
        return (rows(out.resolve("trades.csv"), "aggressor", "qty", "price") + " / "
                        + rows(out.resolve("book.csv"), "side", "open_qty", "price"))
                .strip();
    }

    private static String rows(Path file, String... columns) throws IOException {
        List<String> found = new ArrayList<>();
        try (CsvRows rows = CsvRows.open(file)) {
            rows.readHeaderWith(List.of(columns), List.of(columns));
            while (rows.next()) {
                found.add(rows.text(0) + rows.text(1) + "@" + rows.text(2));
            }
        }
        return String.join(" ", found);
    }

    @Test
    void shouldKeepUpdatesThatAreNewerThanASnapshot() throws IOException {
        assertEquals(
                "/ B7@103 B5@100 S6@104",
                outcome(
                        update(0, 10, "8@98", ""),
                        update(1, 11, "7@103 0@99", ""),
                        update(2, 12, "", ""),
                        BOOK,
                        book(9, "1@90", ""),
                        update(3, 13, "", "6@104")));
        assertEquals(0, imported.summary().counts().sequenceGaps);
    }

    @Test
    void shouldCountTheGapBetweenALateSnapshotAndTheFirstUpdate() throws IOException {
        assertEquals("/ B2@100 B1@99 S4@103", outcome(update(0, 12, "2@100", ""), BOOK));
        assertEquals(1, imported.summary().counts().sequenceGaps);
    }

    @Test
    void shouldFollowAVenueThatRestartsItsNumbers() throws IOException {
        assertEquals("/ B5@100 S4@103", outcome(book(90_000, "1@90", ""), BOOK, update(0, 11, "0@99", "")));
    }

    @Test
    void shouldSkipASnapshotThatIsOlderThanAllItRemembers() throws IOException {
        String removals =
                IntStream.range(200, 31_000).mapToObj(price -> "0@" + price).collect(Collectors.joining(" "));

        assertEquals("/ B2@100", outcome(update(0, 9_011, "2@100", removals), book(9_010, "5@100", "1@200")));
    }

    @Test
    void shouldGoByTimeWhereUpdatesHaveNoNumbers() throws IOException {
        Path trades = Files.writeString(folder.resolve("trades.csv"), """
                exchange,symbol,timestamp,local_timestamp,id,side,price,amount
                venue,C,1767607203000000,,x-1,unknown,103,1
                other,C,1767607203000000,,x-2,buy,103,2
                """);

        assertEquals("B1@103 / B2@100 S3@103", outcome(CryptoFormat.TARDIS, """
                exchange,symbol,timestamp,is_snapshot,side,price,amount
                venue,C,1767607202000000,false,bid,100,2
                venue,C,1767607201000000,true,bid,100,5
                venue,C,1767607201000000,true,ask,103,4
                venue,C,1767607203000000,false,ask,103,3
                """, trades));
    }

    @Test
    void shouldWriteTheSameFlowWhereverATradeIsRecorded() throws IOException {
        String update = update(9, 11, "2@100", "");
        assertEquals("S3@100 / B2@100 B1@99 S4@103", outcome(BOOK, trade(5, 1, 3, 100, true), update));
        List<String> rows = imported.rows();
        assertEquals(5, rows.size());

        outcome(BOOK, update, aggregate(5, 1, 1, 3), trade(5, 1, 3, 100, true));
        assertEquals(rows, imported.rows());
        for (String table : List.of(
                TRADES,
                "1,100,3,300,1767607200005000,True,True\n",
                "7,100,3,1,2,1767607200005,true\n",
                aggregate(5, 1, 1, 3))) {
            outcome(CryptoFormat.BINANCE, BOOK + update, Files.writeString(folder.resolve("trades"), table));
            assertEquals(rows, imported.rows(), table);
        }
    }

    @Test
    void shouldTakeFromAnAggregateOnlyWhatNoTradeHasReported() throws IOException {
        assertEquals("S3@100 S1@100 B9@104 / B2@100 B1@99", outcome(LOG, trade(7, 2, 1, 100, true)));
        assertEquals(1, imported.count("t", Outcome.REPEATED));
    }

    @Test
    void shouldDoubtALogWhoseTradesOutlastItsLevels() throws IOException {
        String log = update(0, 10, "5@100", "4@103")
                + trade(5, 1, 3, 100, true)
                + update(9, 11, "2@100", "4@103")
                + trade(90_000, 2, 1, 95, true);
        String doubt = assertThrows(IOException.class, () -> outcome(log)).getMessage();
        assertTrue(doubt.contains("give the log as --trades too"), doubt);
        assertEquals("S3@100 / B2@100 S4@103", outcome(CryptoFormat.BINANCE, log, folder.resolve("data")));
    }

    @Test
    void shouldSkipTradesOutsideTheBookAndBetweenTicks() throws IOException {
        String bids = IntStream.rangeClosed(1, 20).mapToObj(i -> "1@" + 5 * i).collect(Collectors.joining(" "));

        String outcome = outcome(
                book(1, bids, ""),
                trade(1, 1, 1, 102, true),
                message("trade", 2, "'t':2,'p':'50','q':'1','X':'INSURANCE_FUND','m':true"));

        assertTrue(outcome.startsWith("/ B1@100 "), outcome);
        assertEquals("5", imported.summary().counts().instrumentTerms.get(0).tick());
    }

    @Test
    void shouldMakeEveryTradeAndEndAsRecordedHoweverLateTheyCome() throws IOException {
        Random random = new Random(Seeded.seed(1));
        StringBuilder depth = new StringBuilder();
        StringBuilder all = new StringBuilder();
        List<String> trades = new ArrayList<>();
        for (int id = 11; id < 400; id++) {
            String update = update(
                    100 * id,
                    id,
                    random.nextInt(4) + "@" + (100 - random.nextInt(9)),
                    random.nextInt(4) + "@" + (101 + random.nextInt(9)));
            int qty = 1 + random.nextInt(5);
            int price = 90 + random.nextInt(20);
            boolean isAtBid = random.nextBoolean();
            depth.append(update);
            all.append(update).append(trade(100 * id + 500 - random.nextInt(8000), id, qty, price, isAtBid));
            trades.add((isAtBid ? "S" : "B") + qty + "@" + price);
        }
        String book = book(10, "5@100 1@80", "4@103 1@120");

        String[] outcome = outcome(all + book).split(" / ");

        assertEquals(outcome(book + depth), "/ " + outcome[1]);
        assertEquals(
                trades.stream().sorted().toList(),
                Stream.of(outcome[0].split(" ")).sorted().toList());
    }
}
