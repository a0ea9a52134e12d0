package org.tallystick.archive.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.history.Conversion;
import org.tallystick.archive.history.HistoryFolder;
import org.tallystick.archive.store.DuckDb;
import org.tallystick.archive.store.RowStore;
import org.tallystick.archive.store.ShardedStore;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;

/**
 * Files that release 0.2.0 wrote with DuckDB 1.4.4. Its process was killed, so most rows are in write-ahead logs. The
 * expected figures are what that DuckDB reads.
 */
@Tag("slow")
final class OlderDuckDbTest {
    private static final long LAST_SEQ = 1_633;
    private static final int VERSION_OFFSET = 12;

    @TempDir
    private Path folder;

    @Test
    void shouldOpenAnExportWithItsStoredViews() throws IOException, SQLException {
        Path file = unpack("export.duckdb");
        try (RowStore store = RowStore.at("duckdb:" + file)) {
            assertEquals(LAST_SEQ, store.openForReading().lastSeq());
            assertViewsAnswer(store);
        }

        try (RowStore store = RowStore.at("duckdb:" + file)) {
            assertEquals(LAST_SEQ, store.open(ExportOptions.ALL).lastSeq());
            assertViewsAnswer(store);
        }
        assertHasOlderFormat(file);
    }

    private static void assertViewsAnswer(RowStore store) throws SQLException {
        assertCounts(store, Map.of("order_status", 332, "candles(60)", 19, "statements", 544, "margin_tiers", 2));
        // A user's own view and macro, with the lambda syntax that DuckDB 2.0 no longer parses.
        assertEquals(
                List.of("[4, 6]"), StoreExportContract.rows(store.connection(), "SELECT doubled(l) FROM users_own"));
    }

    @Test
    void shouldConvertTheHistoryOfAGatewayAgainAfterAnInterruption() throws IOException {
        Path old = Files.move(unpack("history.duckdb"), folder.resolve("history-0.duckdb"));
        if (Files.exists(folder.resolve("history.duckdb.wal"))) {
            Files.move(folder.resolve("history.duckdb.wal"), DuckDb.logOf(old));
        }
        try (HistoryFolder history = new HistoryFolder(folder)) {
            history.load();
            assertThrows(
                    CancellationException.class, new Conversion(history, () -> true, text -> {})::fillEmptyHistory);
            assertEquals(0, history.load().manifest().lastSeq());

            Conversion conversion = new Conversion(history, () -> false, text -> {});
            conversion.fillEmptyHistory();
            conversion.retireOldHistories("_kept");

            HistoryFolder.State state = history.load();
            assertEquals(LAST_SEQ, state.manifest().lastSeq());
            assertEquals(800, state.manifest().start().afterSeq());
            assertEquals(
                    List.of(161L, 48L, 116L),
                    Stream.of(ExportTable.ORDERS, ExportTable.TRADES, ExportTable.BOOK_LEVELS)
                            .map(state.segments().get(0)::rows)
                            .toList());
            assertEquals(List.of(), List.of(folder.toFile().list((parent, name) -> name.contains("duckdb"))));
        }
    }

    @Test
    void shouldOpenAnExportOfShards() throws IOException, SQLException {
        try (ShardedStore whole = new ShardedStore("duckdb:" + unpack("shards.duckdb"))) {
            Map<Integer, RowStore> shards = whole.open(List.of(0, 1), ExportOptions.ALL, notice -> {});

            assertEquals(89, shards.get(0).open(ExportOptions.ALL).lastSeq());
            assertEquals(83, shards.get(1).open(ExportOptions.ALL).lastSeq());
            assertCounts(shards.get(0), Map.of("store.main.orders", 2));
        }
    }

    /** Every DuckDB 1.x reads storage version 64. */
    static void assertHasOlderFormat(Path file) throws IOException {
        assertEquals(64, Files.readAllBytes(file)[VERSION_OFFSET]);
    }

    private static void assertCounts(RowStore store, Map<String, Integer> expected) throws SQLException {
        for (Map.Entry<String, Integer> each : expected.entrySet()) {
            List<String> rows = StoreExportContract.rows(store.connection(), "SELECT * FROM " + each.getKey());
            assertEquals(each.getValue(), rows.size(), each.getKey());
        }
    }

    private Path unpack(String name) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(getClass().getResourceAsStream("/export/duckdb-1.4.zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.getName().startsWith(name)) {
                    Files.copy(zip, folder.resolve(entry.getName()));
                }
            }
        }
        return folder.resolve(name);
    }
}
