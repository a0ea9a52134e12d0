package org.tallystick.flow.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.generate.FlowGenerator;
import org.tallystick.flow.generate.FlowProfile;
import org.tallystick.flow.imports.RandomRecording.Book;
import org.tallystick.flow.imports.RandomRecording.Tables;
import org.tallystick.flow.imports.china.ChinaExchange;
import org.tallystick.flow.imports.china.ChinaImporter;
import org.tallystick.flow.run.LobsterRecorder;
import org.tallystick.testing.Seeded;

/** Damages the side files of the order-by-order formats. Each import gives the clean flow, or names the cause. */
final class OrderSideFilesTest {
    private final Random random = new Random(Seeded.seed(1));

    @TempDir
    private Path folder;

    private Path main;
    private Path side;
    private Supplier<Importer> importer;
    private List<String> header = List.of();
    private List<String> cleanFlow;

    /** The flow, which is empty after a rejection, and all that the import says of the side file. */
    private record Result(List<String> flow, String said) {}

    private Result imported(List<String> rows, Importer by) throws IOException {
        Files.write(side, joined(header, rows));
        Path flow = folder.resolve("flow.csv");
        try {
            List<String> remarks = new FlowImport(by, main, flow, (stage, done, total) -> {})
                    .run()
                    .counts()
                    .remarks;
            return new Result(
                    Files.readAllLines(flow),
                    String.join(
                            "\n",
                            remarks.stream()
                                    .filter(line -> line.contains(side.toString()))
                                    .toList()));
        } catch (FlowFormatException e) {
            return new Result(List.of(), e.getMessage());
        }
    }

    private void assertClean(List<String> rows) throws IOException {
        Result result = imported(rows, importer.get());
        assertEquals("", result.said);
        cleanFlow = result.flow;
    }

    private void assertRepaired(String remark, List<String> rows) throws IOException {
        Result result = imported(rows, importer.get());
        assertTrue(result.said.contains(remark) && !result.said.contains("warning"), result::said);
        assertEquals(cleanFlow, result.flow);
    }

    private void assertNamed(String cause, List<String> rows) throws IOException {
        String said = imported(rows, importer.get()).said;
        assertTrue(said.contains(cause) && said.contains("--trust " + side), () -> cause + " is not in: " + said);
        Result trusted = imported(rows, importer.get().trusting(side));
        assertEquals("", trusted.said);
        assertNotEquals(List.of(), trusted.flow);
    }

    private static List<String> joined(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private static List<String> changed(List<String> rows, Consumer<List<String>> damage) {
        List<String> copy = new ArrayList<>(rows);
        damage.accept(copy);
        return copy;
    }

    private static List<String> replaced(List<String> rows, String regex, String by) {
        return rows.stream().map(row -> row.replaceAll(regex, by)).toList();
    }

    private static List<String> scaled(List<String> rows, IntPredicate columns, int power) {
        return changed(
                rows,
                copy -> copy.replaceAll(row -> {
                    String[] fields = row.split(",");
                    for (int i = 0; i < fields.length; i++) {
                        if (columns.test(i)) {
                            fields[i] = new BigDecimal(fields[i])
                                    .movePointRight(power)
                                    .toPlainString();
                        }
                    }
                    return String.join(",", fields);
                }));
    }

    /** An index in the middle half. */
    private int within(List<?> rows) {
        return rows.size() / 4 + random.nextInt(rows.size() / 2);
    }

    private List<String> recordLobster(int levels) throws IOException {
        Path flow = folder.resolve("generated.csv");
        new FlowGenerator(FlowProfile.EQUITY, 1500, random.nextInt(1000)).write(flow);
        LobsterRecorder.record(flow, folder.resolve("generated.instruments.csv"), levels, main, side);
        return Files.readAllLines(side);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void shouldCheckTheOrderbookOfLobster(int levels) throws IOException {
        main = folder.resolve("ABC_2024-01-02_message.csv");
        side = folder.resolve("ABC_2024-01-02_orderbook.csv");
        importer = () -> new LobsterImporter(main, side, "ABC", LocalDate.of(2024, 1, 2), ZoneOffset.UTC);
        List<String> other = recordLobster(levels);
        List<String> rows = recordLobster(levels);
        int at = within(rows);

        assertClean(replaced(rows, "^((?:[^,]+,){3}[^,]+),.*", "$1"));
        assertClean(rows);
        assertRepaired(
                "repeated rows, left out: 2, the first is row " + (at + 2),
                changed(rows, copy -> copy.addAll(at, Collections.nCopies(2, rows.get(at)))));
        assertRepaired("left out: 7, the first is row " + (rows.size() + 1), joined(rows, other.subList(0, 7)));
        assertNamed("row " + at + ": the file ends here", rows.subList(0, at));
        assertNamed("lost", changed(rows, copy -> copy.remove(at)));
        assertNamed("repeated", joined(rows.subList(0, at), rows.subList(at - 9, rows.size())));
        assertNamed("out of order", changed(rows, copy -> Collections.swap(copy, at, at + 1)));
        assertNamed("unit", scaled(rows, column -> column % 2 == 0, 2));
        assertNamed("unit", scaled(rows, column -> column % 2 == 1, 2));
        assertNamed("another symbol, day", other);

        side = folder.resolve("XYZ_2024-01-03_orderbook.csv");
        assertNamed("name says XYZ 2024-01-03, not ABC 2024-01-02", other);
        assertClean(rows);
    }

    @ParameterizedTest
    @ValueSource(strings = {"szse", "sse", "wind"})
    void shouldCheckTheTradesOfChina(String layout) throws IOException {
        Tables tables = tables(layout, new RandomRecording(random, 1000, 1));
        List<String> rows = tables.trades();
        main = Files.write(folder.resolve("orders.csv"), joined(List.of(tables.orderHeader()), tables.orders()));
        side = folder.resolve("trades.csv");
        header = List.of(tables.tradeHeader());
        ChinaExchange exchange = "szse".equals(layout) ? ChinaExchange.SHENZHEN : ChinaExchange.SHANGHAI;
        importer = () -> new ChinaImporter(exchange, main, side, Set.of(), null);
        List<String> nextDay = replaced(rows, "20240102", "20240103");
        List<String> otherSymbol = replaced(rows, ",(000001|600000)", ",600001").stream()
                .map(row -> row.replace(",600001,", ",000002,"))
                .toList();
        int at = within(rows);

        assertClean(rows);
        assertRepaired("repeated rows, left out: 5,", joined(rows, rows.subList(at, at + 5)));
        assertRepaired("out of order, sorted: 1,", changed(rows, copy -> Collections.swap(copy, at, at + 1)));
        assertRepaired("out of order, sorted", changed(rows, copy -> Collections.shuffle(copy, random)));
        assertRepaired("time of the book, left out: " + rows.size(), joined(nextDay, rows));
        assertRepaired("symbols without orders, left out: " + rows.size(), joined(rows, otherSymbol));
        assertNamed("end early", rows.subList(0, at));
        assertNamed("trades missing", rows.subList(rows.size() / 4, rows.size()));
        assertNamed("units", scaled(rows, column -> column == 3, 2));
        assertNamed("units", scaled(rows, column -> column == 3, -1));
        assertNamed("units", scaled(rows, column -> column == 4, 2));
        assertNamed("another unit", scaled(rows, column -> column == 4, -2));
        assertNamed(
                "unknown orders",
                tables(layout, new RandomRecording(random, 1000, 5000)).trades());
        for (List<String> foreign : List.of(nextDay, otherSymbol)) {
            assertTrue(imported(foreign, importer.get()).said.contains("row 1: no row has the symbol and day"));
        }

        Files.write(
                main,
                joined(
                        List.of(tables.orderHeader()),
                        tables.orders().subList(0, tables.orders().size() * 3 / 4)));
        assertNamed("orders end early", rows);
    }

    private static Tables tables(String layout, RandomRecording recording) {
        return switch (layout) {
            case "szse" -> recording.shenzhen;
            case "sse" -> recording.shanghai;
            default -> recording.wind;
        };
    }

    @Test
    void shouldCheckTheOrderbookOfCoinbase() throws IOException {
        RandomRecording recording = new RandomRecording(random, 1000, 1000);
        Book other = new RandomRecording(random, 50_000, 1000).books.get(100);
        int at = within(recording.books);
        Book book = recording.books.get(at);
        main = Files.write(folder.resolve("full.jsonl"), recording.log.subList(book.messages(), recording.log.size()));
        side = folder.resolve("book.json");
        importer = () -> new CoinbaseImporter(main, side, Set.of());

        for (String inFront : List.of("", "BTC-USD book: ")) {
            assertClean(List.of(inFront + recording.books.get(at + 20).json(1, 1)));
            assertClean(List.of(inFront + book.json(1, 1)));
            assertNamed(
                    "misses the messages",
                    List.of(inFront + recording.books.get(at - 20).json(1, 1)));
            assertNamed("has the price", List.of(inFront + book.json(100, 1)));
            assertNamed("has the size", List.of(inFront + book.json(1, 100)));
            assertNamed("another product", List.of(inFront + new Book(book.sequence(), 0, other.orders()).json(1, 1)));
            List<String> later = List.of(inFront + new Book(1_000_000, 0, book.orders()).json(1, 1));
            assertTrue(imported(later, importer.get()).said.contains("of another product or time"));
        }
        assertNamed("has no book", List.of("ETH-USD book: " + book.json(1, 1)));
    }
}
