package org.tallystick.archive.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.archive.feed.ExportFeed;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.store.RowStore;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.RowBatch;

/** Feeding a DuckDB file. */
@Tag("slow")
final class DuckDbExportTest extends StoreExportContract {
    @TempDir
    private static Path shared;

    @TempDir
    private Path folder;

    private int files;

    @Override
    String newAddress() {
        return "duckdb:" + folder.resolve("store-" + ++files + ".duckdb");
    }

    @Override
    Connection connect(String to) throws SQLException {
        Connection connection = DriverManager.getConnection("jdbc:" + to);
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET TimeZone = 'UTC'");
        }
        return connection;
    }

    /** Exports once, and gives each test a copy of that file. */
    @Override
    void fill() {
        Path full = shared.resolve("full.duckdb");
        if (!Files.exists(full)) {
            export("duckdb:" + full, ExportOptions.ALL);
        }
        copy(full);
    }

    @Override
    void createEmpty() {
        Path empty = shared.resolve("empty.duckdb");
        if (!Files.exists(empty)) {
            try (RowStore store = RowStore.at("duckdb:" + empty)) {
                store.open(ExportOptions.ALL);
            }
        }
        copy(empty);
    }

    private void copy(Path store) {
        try {
            Files.copy(store, Path.of(address().substring("duckdb:".length())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    @Tag("process")
    void shouldRefuseAFileThatAnotherProcessFeeds() throws Exception {
        try (ExportProcess other = ExportProcess.start(recorded(), address(), ExportOptions.ALL, 1)) {
            // It has the file then, and keeps it until it is killed.
            assertTrue(other.awaitBatches(1));
            ExportException failure = assertThrows(ExportException.class, () -> export(address(), ExportOptions.ALL));

            assertTrue(failure.getMessage().endsWith("one at a time can open a DuckDB file"), failure::getMessage);
            assertTrue(other.process().isAlive());
        }
    }

    @Test
    void shouldRefuseAFileThatIsNoStore() throws SQLException {
        try (Connection connection = connect(address());
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE orders (id INTEGER)");
        }

        ExportException failure = assertThrows(ExportException.class, () -> export(address(), ExportOptions.ALL));

        assertTrue(failure.getMessage().contains("was not created by an export"), failure::getMessage);
    }

    @Test
    void shouldLeaveOnlyAFileThatOlderToolsCanOpen() throws Exception {
        export(address(), ExportOptions.ALL);

        try (Stream<Path> left = Files.list(folder)) {
            assertEquals(
                    List.of("store-1.duckdb"),
                    left.map(path -> path.getFileName().toString()).toList());
        }
        OlderDuckDbTest.assertHasOlderFormat(folder.resolve("store-1.duckdb"));
    }

    @Test
    void shouldRefuseViewsThatHaveTooFewDecimals() throws SQLException {
        fill();
        try (Connection connection = connect(address());
                Statement statement = connection.createStatement()) {
            statement.execute("UPDATE instruments SET price_decimals = 4 WHERE instrument_id = 1");

            SQLException failure =
                    assertThrows(SQLException.class, () -> rows(connection, "SELECT sum(price) FROM trade_tape"));

            assertTrue(failure.getMessage().contains("fewer decimals"), failure::getMessage);
        }
        assertFalse(Files.exists(folder.resolve("store-1.duckdb.unfinished")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"x.duckdb", "a;b/c;d=e.duckdb", "it's \"a\" #1 %20 [*]{x}$/what?.duckdb "})
    void shouldMakeAWholeStoreBesideTheLogOfADeletedOne(String name) throws IOException {
        Path file = folder.resolve(name);
        leaveLog(file, ExportOptions.ALL);
        Files.delete(file);

        assertEquals(0, export("duckdb:" + file, ExportOptions.ALL).from().lastSeq());

        assertClean("duckdb:" + file);
        try (Stream<Path> left = Files.list(file.getParent())) {
            assertEquals(List.of(file), left.toList());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tables=all", "tables=orders"})
    void shouldDropTheLogOfAFileThatWasReplaced(String text) throws IOException {
        ExportOptions options = ExportOptions.parse(text);
        Path file = folder.resolve("x.duckdb");
        long backedUp = exportUntil(file, options, 5);
        Path backup = Files.copy(file, folder.resolve("backup"));
        exportUntil(file, options, 10);
        leaveLog(file, options);
        Files.copy(backup, file, StandardCopyOption.REPLACE_EXISTING);
        List<String> notices = new ArrayList<>();

        try (RowStore store = RowStore.at("duckdb:" + file).tell(notices::add)) {
            assertEquals(backedUp, store.open(options).lastSeq());
        }

        assertEquals(List.of("duckdb:" + file + ": removed x.duckdb.wal, which does not belong to this file"), notices);
        export("duckdb:" + file, options);
        assertClean("duckdb:" + file);
    }

    @Test
    void shouldCountTheRowsOfAStoreThatAnOlderReleaseFed() throws SQLException {
        fill();
        run("DROP TABLE export_row_count");
        assertEquals(0, export(address(), ExportOptions.ALL).events());
        run("UPDATE export_row_count SET next_seq = 5, row_count = 4");
        assertEquals(0, export(address(), ExportOptions.ALL).events());
        run("DROP TABLE export_row_count; DELETE FROM orders");

        ExportException failure = assertThrows(ExportException.class, () -> export(address(), ExportOptions.ALL));

        assertTrue(failure.getMessage().contains("is incomplete"), failure::getMessage);
    }

    @Test
    void shouldStopWhenItsFileIsDeleted() throws IOException {
        Path file = folder.resolve("x.duckdb");
        try (RowStore store = RowStore.at("duckdb:" + file)) {
            store.open(ExportOptions.ALL);
            Files.delete(file);

            ExportException failure =
                    assertThrows(ExportException.class, () -> store.write(new RowBatch(ExportTable.OF_EVENTS)));

            assertTrue(failure.getMessage().contains("was deleted or replaced"), failure::getMessage);
        }
    }

    @Test
    void shouldRefuseAFolderInWhichDuckDbCannotWriteItsLog() {
        String to = "duckdb:" + folder.resolve("why?/x.duckdb");

        ExportException failure = assertThrows(ExportException.class, () -> export(to, ExportOptions.ALL));

        assertTrue(failure.getMessage().contains("has a '?'"), failure::getMessage);
    }

    private void run(String sql) throws SQLException {
        try (Connection connection = connect(address());
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static long exportUntil(Path file, ExportOptions options, int minutes) {
        long untilNs = RecordedMarket.BEGIN_NS + TimeUnit.MINUTES.toNanos(minutes);
        return new StoreExport(RowStore.at("duckdb:" + file), options, JobProgress.NONE)
                .recorded(NodeFolder.open(recorded()), untilNs, () -> false)
                .to()
                .lastSeq();
    }

    /** Exports the rest, and puts the log back as a killed export leaves it. */
    private void leaveLog(Path file, ExportOptions options) throws IOException {
        Path log;
        byte[] bytes;
        try (RowStore store = RowStore.at("duckdb:" + file)) {
            ExportCheckpoint from = store.open(options);
            try (ExportFeed feed = new ExportFeed(options, store.owners(), from, store)) {
                new RecordedEvents(NodeFolder.open(recorded())).read(feed, JobProgress.NONE, () -> false);
                feed.finish();
            }
            try (Stream<Path> files = Files.list(file.getParent())) {
                log = files.filter(each -> each.toString().contains(".wal"))
                        .findFirst()
                        .orElseThrow();
            }
            bytes = Files.readAllBytes(log);
        }
        Files.write(log, bytes);
    }
}
