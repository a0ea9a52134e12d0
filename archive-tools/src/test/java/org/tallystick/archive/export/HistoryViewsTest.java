package org.tallystick.archive.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.archive.export.StoreExportContract.rows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.feed.ExportFeed;
import org.tallystick.archive.history.Conversion;
import org.tallystick.archive.history.ExportViews;
import org.tallystick.archive.history.HistoryFolder;
import org.tallystick.archive.history.SegmentStore;
import org.tallystick.archive.reconcile.StoreCheck;
import org.tallystick.archive.scenario.ClearedDay;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.scenario.SolventDay;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.store.RowStore;
import org.tallystick.archive.store.ShardedStore;
import org.tallystick.archive.store.ViewFile;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.RowSink;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.ClockMode;

/** A DuckDB file of views of a history, held against an export of the same events. */
@Tag("slow")
final class HistoryViewsTest {
    private static final String SUFFIX = "_before_1";

    private final Scenario day = new ClearedDay(ClockMode.LOG).node;
    private final List<String> log = new ArrayList<>();

    @TempDir
    private Path folder;

    /** The history of one cluster, and its views. */
    private final class Gateway implements AutoCloseable {
        final HistoryFolder history;
        final SegmentStore store;
        final ExportViews views;

        Gateway(Path file, int shard) throws IOException {
            history = new HistoryFolder(Files.createDirectories(file.resolveSibling("gateway" + shard))
                    .toRealPath());
            history.load();
            store = new SegmentStore(history, SegmentStore.MEMORY_MB, log::add);
            views = new ExportViews(file, shard, history, new Conversion(history, () -> false, log::add), log::add);
        }

        /** Commits every few events, and passes on the last event of each commit. */
        Gateway feed(Scenario node, Commit after) {
            RowSink sink = batch -> {
                store.write(batch);
                store.commit();
                try {
                    after.at(batch.checkpoint().lastSeq());
                } catch (IOException | SQLException e) {
                    throw new IllegalStateException(e);
                }
            };
            try (ExportFeed feed = new ExportFeed(ExportOptions.ALL, new Names(), ExportCheckpoint.START, sink, 10)) {
                new RecordedEvents(node).read(feed, JobProgress.NONE, () -> false);
                feed.finish();
            }
            return this;
        }

        @Override
        public void close() {
            store.close();
            history.close();
        }
    }

    @FunctionalInterface
    private interface Commit {
        void at(long seq) throws IOException, SQLException;
    }

    @Test
    void shouldAnswerLikeAnExportWhereverTheVenueIsMoved() throws Exception {
        Path file = Files.createDirectory(folder.resolve("it's [a] v*=1")).resolve("export.duckdb");
        try (Gateway gateway = new Gateway(file, ViewFile.NO_SHARD).feed(day, seq -> {})) {
            gateway.views.update(null, false);
        }
        assertIsClean(day, RowStore.at("duckdb:" + file));
        try (Connection attached = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = attached.createStatement()) {
            statement.execute("ATTACH '" + file.toString().replace("'", "''") + "' AS v (READ_ONLY)");
            assertFalse(rows(attached, "FROM v.trade_tape").isEmpty());
        }
        Path moved = Files.move(file.getParent(), folder.resolve("[moved]")).resolve("export.duckdb");
        OlderDuckDbTest.assertHasOlderFormat(moved);

        try (Connection views = connect(moved);
                Connection tables = connect(export(day, folder.resolve("own.duckdb")))) {
            List<String> relations = new ArrayList<>(rows(
                    tables, "SELECT table_name FROM information_schema.tables WHERE table_name <> 'export_row_count'"));
            String columns = "SELECT table_name, column_name, data_type FROM information_schema.columns"
                    + " WHERE table_name <> 'export_row_count' ORDER BY table_name, ordinal_position";
            assertEquals(rows(tables, columns), rows(views, columns));
            relations.addAll(List.of("candles(60)", "activity(60)"));
            for (String relation : relations) {
                String all = "FROM " + relation + " ORDER BY ALL";
                assertEquals(rows(tables, all), rows(views, all), relation);
            }
        }

        try (Stream<Path> files = Files.walk(moved.resolveSibling("gateway-1/history-views"))) {
            Path lost = files.filter(each -> each.toString().matches(".*/\\d+-\\d+/orders.parquet"))
                    .findAny()
                    .orElseThrow();
            Files.delete(lost);
            try (Connection views = connect(moved)) {
                String message = assertThrows(SQLException.class, () -> rows(views, "FROM orders"))
                        .getMessage();
                assertTrue(message.contains(lost.getParent().getFileName() + "/orders.parquet"), message);
            }
        }
    }

    @Test
    void shouldShowEveryCommitOnceToAnOpenConnection() throws Exception {
        Path file = folder.resolve("export.duckdb");
        Path own = export(day, folder.resolve("own.duckdb"));
        Connection[] analyst = new Connection[1];
        try (Connection tables = connect(own);
                Gateway gateway = new Gateway(file, ViewFile.NO_SHARD)) {
            gateway.feed(day, seq -> {
                if (analyst[0] == null) {
                    gateway.views.update(null, false);
                    analyst[0] = connect(file);
                }
                String query = "SELECT seq FROM transfers WHERE seq <= " + seq + " ORDER BY seq";
                assertEquals(rows(tables, query), rows(analyst[0], query));
                assertEquals(List.of("" + seq), rows(analyst[0], "SELECT next_seq - 1 FROM export_checkpoint"));
            });
            assertTrue(gateway.history.state().segments().get(0).events() > 40, "segments were merged meanwhile");

            gateway.views.withdraw();
            assertThrows(SQLException.class, () -> rows(analyst[0], "FROM transfers"));
        } finally {
            analyst[0].close();
        }
    }

    @Test
    void shouldTakeThePurgedEventsOfAnExportAndGiveThemToAnExportAgain() throws Exception {
        Path file = folder.resolve("export.duckdb");
        try (Gateway gateway = new Gateway(file, ViewFile.NO_SHARD).feed(day, seq -> {})) {
            long lastNs = gateway.store.manifest().checkpoint().engineTimeNs();
            gateway.store.retain(retention -> retention.deleteBefore(lastNs));
            assertFalse(gateway.store.manifest().start().isWhole());
            String why = assertThrows(ExportException.class, () -> gateway.views.update(SUFFIX, false))
                    .getMessage();
            assertTrue(why.startsWith("the history begins with event"), why);

            export(day, file);
            gateway.views.update(null, false);
            assertEquals(List.of(), log, "it waits until the history has caught up");
            gateway.views.update(SUFFIX, false);

            assertTrue(gateway.history.state().manifest().start().isWhole());
            assertEquals(List.of("VIEW"), typeOfOrders(file));
            assertFalse(Files.exists(folder.resolve("export_before_1.duckdb")));
            assertIsClean(day, RowStore.at("duckdb:" + file));

            assertEquals(file.toRealPath(), ExportViews.leftOver(gateway.history), "retention must wait");
            export(day, file);
            assertNull(ExportViews.leftOver(gateway.history));
        }

        assertEquals(List.of("BASE TABLE"), typeOfOrders(file));
        Files.move(folder.resolve("gateway-1"), folder.resolve("gone"));
        assertIsClean(day, RowStore.at("duckdb:" + file));
    }

    @Test
    void shouldKeepAnExportThatHasMoreThanTheHistory() throws Exception {
        Path file = export(new SolventDay(ClockMode.LOG).node, folder.resolve("export.duckdb"));
        try (Gateway gateway = new Gateway(file, ViewFile.NO_SHARD).feed(day, seq -> {})) {
            gateway.views.update(SUFFIX, false);

            assertEquals(List.of("BASE TABLE"), typeOfOrders(folder.resolve("export_before_1.duckdb")));
            assertEquals(List.of("VIEW"), typeOfOrders(file));
            try (Connection analyst = DriverManager.getConnection("jdbc:duckdb:" + file);
                    Statement statement = analyst.createStatement()) {
                statement.execute("CREATE TABLE notes AS SELECT 'mine' AS note");
                statement.execute("CREATE TABLE samples AS SELECT hash(range) FROM range(3000000)");
            }
        }
        assertTrue(Files.size(file) > 20 << 20, "as large as a store");
        try (Gateway again = new Gateway(file, ViewFile.NO_SHARD)) {
            again.views.update(SUFFIX, false);
        }
        try (Connection analyst = connect(file)) {
            assertEquals(List.of("mine"), rows(analyst, "FROM notes"));
        }
    }

    @Test
    void shouldConvertAnExportOnceItHasTheViewsOfAllShards() throws Exception {
        Path file = folder.resolve("export.duckdb");
        Map<Integer, Scenario> shards = Map.of(0, ShardedExportTest.day(0), 7, ShardedExportTest.day(7));
        ShardedExportTest.feed("duckdb:" + file, shards, Long.MAX_VALUE);
        List<String> statements = query(file, "FROM statements ORDER BY ALL");

        for (Map.Entry<Integer, Scenario> shard : shards.entrySet()) {
            assertEquals(
                    List.of("BASE TABLE"),
                    typeOfOrders(file).stream()
                            .filter(type -> !"VIEW".equals(type))
                            .distinct()
                            .toList());
            try (Gateway gateway = new Gateway(file, shard.getKey()).feed(shard.getValue(), seq -> {})) {
                gateway.views.update(SUFFIX, false);
            }
        }

        assertEquals(List.of("VIEW", "VIEW", "VIEW"), typeOfOrders(file));
        assertEquals(List.of(file.toRealPath() + " now has views of the history"), log);
        assertEquals(statements, query(file, "FROM statements ORDER BY ALL"));
        try (ShardedStore whole = new ShardedStore("duckdb:" + file)) {
            whole.openForReading().forEach((shard, store) -> assertIsClean(shards.get(shard), store));
        }
        ShardedExportTest.feed("duckdb:" + file, shards, Long.MAX_VALUE);
        assertTrue(typeOfOrders(file).contains("BASE TABLE"));
        assertEquals(statements, query(file, "FROM statements ORDER BY ALL"));
    }

    private static Path export(Scenario node, Path file) {
        new StoreExport(RowStore.at("duckdb:" + file), ExportOptions.ALL, JobProgress.NONE)
                .recorded(node, Long.MAX_VALUE, () -> false);
        return file;
    }

    private static void assertIsClean(Scenario node, RowStore store) {
        assertEquals(
                List.of(),
                new StoreCheck(node, store, false, JobProgress.NONE).run().differences());
    }

    private static List<String> typeOfOrders(Path file) throws SQLException {
        return query(file, "SELECT table_type FROM information_schema.tables WHERE table_name = 'orders'");
    }

    private static List<String> query(Path file, String sql) throws SQLException {
        try (Connection connection = connect(file)) {
            return rows(connection, sql);
        }
    }

    private static Connection connect(Path file) throws SQLException {
        Properties properties = new Properties();
        properties.setProperty("duckdb.read_only", "true");
        return DriverManager.getConnection("jdbc:duckdb:" + file, properties);
    }
}
