package org.tallystick.archive.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.store.FileFormat;
import org.tallystick.archive.table.Column;
import org.tallystick.archive.table.ColumnKind;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.client.EventStreamConfig.Checkpoint;

/** Tables as files. */
@Timeout(120)
@Tag("slow")
final class FileExportTest {
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);

    @TempDir
    private static Path shared;

    private static Connection duckdb;
    private static Path recorded;
    private static Path csv;
    private static Path jsonl;
    private static Path parquet;

    @TempDir
    private Path folder;

    @BeforeAll
    static void exportInEveryFormat() throws SQLException {
        duckdb = DriverManager.getConnection("jdbc:duckdb:");
        recorded = RecordedMarket.shared();
        csv = shared.resolve("csv");
        jsonl = shared.resolve("jsonl");
        parquet = shared.resolve("parquet");
        export(csv, request(FileFormat.CSV, List.of()));
        export(jsonl, request(FileFormat.JSONL, List.of()));
        export(parquet, request(FileFormat.PARQUET, List.of()));
    }

    @AfterAll
    static void disconnect() throws SQLException {
        duckdb.close();
    }

    private static FileExport.Request request(FileFormat format, List<String> tables) {
        return new FileExport.Request(format, tables, MINUTE_NS, 3, 60, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    private static List<FileExport.Written> export(Path to, FileExport.Request request) {
        return new FileExport(to, request, JobProgress.NONE).run(NodeFolder.open(recorded), () -> false);
    }

    @ParameterizedTest
    @EnumSource
    void shouldHoldTheSameInEveryFormat(ExportTable table) throws SQLException {
        String name = table.tableName();
        try (Statement statement = duckdb.createStatement()) {
            statement.execute("SET TimeZone = 'UTC'");
            String types = types(statement, parquet.resolve(name + ".parquet"));
            String fromParquet = "SELECT * FROM '" + parquet.resolve(name + ".parquet") + "'";
            String fromCsv = "SELECT * FROM read_csv('" + csv.resolve(name + ".csv") + "', header = true, columns = {"
                    + types + "}, auto_detect = false, nullstr = '', allow_quoted_nulls = false)";
            String fromJson = "SELECT * FROM read_json('" + jsonl.resolve(name + ".jsonl")
                    + "', format = 'newline_delimited', columns = {" + types + "})";

            List<String> expected = cells(statement, fromParquet);

            assertEquals(expected, cells(statement, fromCsv));
            assertEquals(expected, cells(statement, fromJson));
        }
    }

    /** Columns and types of a Parquet file, as the readers of texts want them. */
    private static String types(Statement statement, Path file) throws SQLException {
        List<String> types = new ArrayList<>();
        try (ResultSet row = statement.executeQuery("DESCRIBE SELECT * FROM '" + file + "'")) {
            while (row.next()) {
                types.add("'" + row.getString("column_name") + "': '" + row.getString("column_type") + "'");
            }
        }
        return String.join(", ", types);
    }

    /** All values in the order of the file, as text or null. */
    private static List<String> cells(Statement statement, String query) throws SQLException {
        List<String> cells = new ArrayList<>();
        try (ResultSet row = statement.executeQuery(query)) {
            while (row.next()) {
                for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                    cells.add(row.getString(i));
                }
            }
        }
        return cells;
    }

    @Test
    void shouldWriteForTheOwnerAlone() throws IOException {
        for (Path file :
                List.of(csv.resolve("orders.csv"), jsonl.resolve("orders.jsonl"), parquet.resolve("orders.parquet"))) {
            assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        }
    }

    @Test
    void shouldHeadTheColumnsAsTheTableSays() throws IOException {
        for (ExportTable table : ExportTable.values()) {
            String expected =
                    table.columns().stream().map(FileExportTest::headings).collect(Collectors.joining(","));
            assertEquals(
                    expected, lines(csv.resolve(table.tableName() + ".csv")).get(0));
        }
    }

    private static String headings(Column column) {
        return column.kind() == ColumnKind.TIME ? column.timestampName() + "," + column.name() : column.name();
    }

    @Test
    void shouldWriteDecimalsAsTheyAre() throws IOException {
        // Both instruments have the decimals of the one with more.
        List<String> instruments = lines(csv.resolve("instruments.csv"));
        assertTrue(instruments.get(1).endsWith(",1,ABC,\"\",SPOT,2,0,0.05,10.000,10.000,1000000000.000"));
        assertTrue(instruments.get(2).endsWith(",2,XYZ,\"a \"\"b\"\", c\",SPOT,1,3,0.10,0.001,0.001,1000000.000"));
        assertTrue(lines(jsonl.resolve("instruments.jsonl"))
                .get(0)
                .endsWith("\"symbol\":\"ABC\",\"description\":\"\",\"instrument_kind\":\"SPOT\",\"price_decimals\":2,"
                        + "\"qty_decimals\":0,\"tick_size\":\"0.05\",\"lot_size\":\"10.000\",\"min_qty\":\"10.000\","
                        + "\"max_qty\":\"1000000000.000\"}"));
    }

    @Test
    void shouldWriteRowsInTheOrderOfTheirEvents() throws IOException {
        long last = 0;
        for (String line : lines(csv.resolve("orders.csv")).subList(1, 1_000)) {
            long seq = Long.parseLong(line.substring(0, line.indexOf(',')));
            assertTrue(seq > last, line);
            last = seq;
        }
    }

    @Test
    void shouldWriteCandlesOfTheWantedLength() throws IOException {
        List<PlainFigures.Candle> expected = PlainFigures.of(recorded).candles(300);
        export(
                folder,
                new FileExport.Request(FileFormat.CSV, List.of("candles"), 0, 1, 300, Long.MIN_VALUE, Long.MAX_VALUE));

        List<String> candles = lines(folder.resolve("candles_5m.csv"));
        assertEquals(expected.size(), candles.size() - 1);
        assertEquals(
                "start,symbol,open,high,low,close,volume,notional,trades,first_trade_id,last_trade_id", candles.get(0));
        assertEquals(List.of("candles_5m.csv"), names(folder));
    }

    @Test
    void shouldWriteOnlyWhatLiesBetweenTwoTimes() throws IOException {
        long fromNs = RecordedMarket.BEGIN_NS + 20 * MINUTE_NS;
        long untilNs = RecordedMarket.BEGIN_NS + 30 * MINUTE_NS;
        export(
                folder,
                new FileExport.Request(FileFormat.CSV, List.of("orders", "accounts"), 0, 1, 60, fromNs, untilNs));

        List<String> all = lines(csv.resolve("orders.csv"));
        List<String> wanted = new ArrayList<>(List.of(all.get(0)));
        for (String line : all.subList(1, all.size())) {
            long timeNs = Long.parseLong(line.split(",")[3]);
            if (timeNs >= fromNs && timeNs < untilNs) {
                wanted.add(line);
            }
        }
        assertTrue(wanted.size() > 100);
        assertEquals(wanted, lines(folder.resolve("orders.csv")));
        // What numbers stand for is always there.
        assertEquals(lines(csv.resolve("accounts.csv")), lines(folder.resolve("accounts.csv")));
    }

    @Test
    void shouldLeaveNothingButWholeFiles() throws IOException {
        Files.writeString(folder.resolve("trades.csv"), "of an earlier export\n");
        Files.writeString(folder.resolve("trades.csv.unfinished"), "of an export that was killed");
        Files.writeString(folder.resolve(".export.duckdb"), "of an export that was killed");

        export(folder, request(FileFormat.CSV, List.of("trades", "book_levels")));

        assertEquals(List.of("book_levels.csv", "trades.csv"), names(folder));
        assertEquals(lines(csv.resolve("trades.csv")), lines(folder.resolve("trades.csv")));
    }

    @Test
    void shouldKeepFilesWithEventsThatTheirClusterHasLost() throws IOException {
        assumeTrue(Files.getFileStore(folder).supportsFileAttributeView("user"));
        export(folder, request(FileFormat.CSV, List.of("trades")));
        Path file = folder.resolve("trades.csv");
        NodeFolder node = NodeFolder.open(recorded);
        FileOrigin.checkReplaceable(file, node);
        assertEquals(
                List.of("tallystick.events"),
                Files.getFileAttributeView(file, UserDefinedFileAttributeView.class)
                        .list());
        Files.writeString(file, "lost trades\n");

        for (long nextSeq : new long[] {100, 1_000_000}) {
            FileOrigin.of(node, new Checkpoint(0, nextSeq, 42)).writeTo(file);
            ExportException failure = assertThrows(
                    ExportException.class, () -> export(folder, request(FileFormat.CSV, List.of("trades"))));
            assertTrue(failure.getMessage().contains("Export into another folder"), failure::getMessage);
            assertEquals(List.of("lost trades"), lines(file));
        }
        // Files of another cluster are replaced, as when a flow is run again.
        new FileOrigin(1, 1_000_000, 42).writeTo(file);
        FileOrigin.checkReplaceable(file, node);
    }

    @Test
    void shouldWriteNoFileWhenItIsStopped() throws IOException {
        List<FileExport.Written> files = new FileExport(folder, request(FileFormat.CSV, List.of()), JobProgress.NONE)
                .run(NodeFolder.open(recorded), () -> true);

        assertEquals(List.of(), files);
        assertEquals(List.of(), names(folder));
    }

    @Test
    void shouldSayWhichTablesThereAre() {
        IllegalArgumentException failure = assertThrows(
                IllegalArgumentException.class, () -> export(folder, request(FileFormat.CSV, List.of("quotes"))));

        assertTrue(failure.getMessage().startsWith("there is no table quotes; there are orders, order_events, "));
    }

    private static List<String> lines(Path file) throws IOException {
        return Files.readAllLines(file, StandardCharsets.UTF_8);
    }

    private static List<String> names(Path of) throws IOException {
        try (Stream<Path> files = Files.list(of)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }
}
