package org.tallystick.archive.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.store.OldStores;
import org.tallystick.archive.store.RowStore;
import org.tallystick.archive.store.StoreLock;
import org.tallystick.archive.store.StoredTakeovers;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;

/** Feeding a PostgreSQL schema, of a real server. */
@Order(1)
@Tag("process")
final class PostgresExportTest extends StoreExportContract {
    @Override
    String newAddress() {
        return TestPostgres.newAddress();
    }

    @Override
    Connection connect(String to) throws SQLException {
        return TestPostgres.connect(to);
    }

    @Test
    void shouldRefuseASchemaThatAnotherFeeds() {
        try (RowStore other = RowStore.at(address())) {
            other.open(ExportOptions.ALL);
            String holder = StoreLock.holderOf(address()).orElseThrow();
            String impatient = address() + "&options=-c%20lock_timeout=100";

            ExportException failure = assertThrows(ExportException.class, () -> export(impatient, ExportOptions.ALL));

            assertTrue(
                    failure.getMessage()
                            .endsWith(
                                    "is being fed by another process (" + holder + "): only one at a time can do that"),
                    failure::getMessage);
            assertTrue(holder.matches("backend \\d+ for [\\d.:]+, connected since 20.*"), holder);
            assertTrue(StoreLock.isOutOfReach(failure));
            assertEquals(Optional.empty(), StoreLock.holderOf(newAddress()));
        }
        export(address(), ExportOptions.ALL);
        assertClean(address());
    }

    @Test
    void shouldFeedANewAndAnOlderStoreOfADatabaseThatPublishesAllTables() throws SQLException {
        ExportOptions withBooks = new ExportOptions(ExportTable.OF_EVENTS, 60_000_000_000L, 1);
        // A database of its own, because other tests change rows meanwhile.
        String to = address().replaceFirst("/postgres\\?.*", "/published");
        String url;
        try (Connection admin = connect(address());
                Statement statement = admin.createStatement()) {
            statement.execute("CREATE DATABASE published");
            url = admin.getMetaData().getURL().replaceFirst("/postgres$", "/published");
        }
        try (Connection owner = DriverManager.getConnection(url, "postgres", "");
                Statement statement = owner.createStatement()) {
            statement.execute("CREATE PUBLICATION copies FOR ALL TABLES");
            new StoreExport(RowStore.at(to), withBooks, JobProgress.NONE)
                    .recorded(NodeFolder.open(recorded()), RecordedMarket.BEGIN_NS + 600_000_000_000L, () -> false);
            // The tables as older releases made them.
            statement.execute("ALTER TABLE tallystick.export_checkpoint REPLICA IDENTITY DEFAULT");
            statement.execute("ALTER TABLE tallystick.export_books REPLICA IDENTITY DEFAULT");
        }

        assertTrue(export(to, withBooks).events() > 0);
        assertClean(to);
    }

    @Test
    void shouldRefuseASchemaWithTablesOfOthers() throws SQLException {
        String schema = schema();
        try (Connection connection = connect(address());
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE SCHEMA " + schema);
            statement.execute("CREATE TABLE " + schema + ".trades (id INTEGER)");
        }

        ExportException failure = assertThrows(ExportException.class, () -> export(address(), ExportOptions.ALL));

        assertTrue(failure.getMessage().contains("has a table trades that no export made"), failure::getMessage);
    }

    @Test
    void shouldKeepAStoreUnderAnotherName() {
        export(address(), ExportOptions.ALL);
        OldStores.setAside(address(), false, "_before_7");
        export(address(), ExportOptions.ALL);

        assertClean(address() + "_before_7");
        assertThrows(ExportException.class, () -> OldStores.setAside(address(), false, "_before_7"));
    }

    @Test
    void shouldKeepTheTakeoverAtTheAddressOfARenamedStore() {
        try (RowStore store = RowStore.at(address())) {
            store.open(ExportOptions.ALL);
            StoredTakeovers takeovers = new StoredTakeovers(store);
            takeovers.seen().add(-9, 5);
            takeovers.save();
        }
        OldStores.setAside(address(), false, "_before_7");
        try (RowStore store = RowStore.at(address())) {
            store.open(ExportOptions.ALL);
            assertEquals(Map.of(-9L, 5L), new StoredTakeovers(store).seen().all());
        }
    }

    @Test
    void shouldNeverShowThePassword() {
        String secret = address().replace("postgres:secret@", "nobody:hidden@");

        ExportException failure =
                assertThrows(ExportException.class, () -> export(secret + "&sslmode=disable", ExportOptions.ALL));

        assertFalse(failure.toString().contains("hidden"), failure::toString);
        assertTrue(failure.getMessage().contains("nobody@localhost"), failure::getMessage);
    }

    @Test
    void shouldHaveAnIndexForEveryQuestion() throws SQLException {
        export(address(), ExportOptions.ALL);

        try (Connection connection = connect(address());
                Statement statement = connection.createStatement()) {
            for (ExportTable table : ExportTable.values()) {
                long expected = table.indexes().size() + (table.id() == null ? 2 : 3);
                assertEquals(
                        List.of(Long.toString(expected)),
                        rows(
                                connection,
                                "SELECT count(*) FROM pg_indexes WHERE schemaname = current_schema() AND tablename = '"
                                        + table.tableName() + "'"));
            }
            statement.execute("SET enable_seqscan TO off");
            String plan = String.join(
                    "\n", rows(connection, "EXPLAIN SELECT * FROM order_life WHERE order_id = 17 ORDER BY seq"));
            for (String index : List.of(
                    "orders_id", "order_events_by_order_id", "trades_by_buy_order_id", "trades_by_sell_order_id")) {
                assertTrue(plan.contains(index), plan);
            }
        }
    }

    @Test
    void shouldAnswerFromEveryViewAndFunctionWithoutASearchPath() throws SQLException {
        Path folder = RecordedMarket.shared(711, 1, 1_000, true);
        export(folder, address(), new ExportOptions(ExportTable.OF_EVENTS, 60_000_000_000L, 1));

        try (Connection connection = connect(address());
                Statement statement = connection.createStatement()) {
            List<String> sources = viewsAndFunctions(connection);
            List<List<String>> expected = new ArrayList<>();
            for (String source : sources) {
                expected.add(rows(connection, "SELECT count(*) FROM " + source));
            }
            statement.execute("ALTER SCHEMA " + schema() + " RENAME TO renamed_" + schema());
            statement.execute("RESET search_path");

            assertTrue(sources.containsAll(List.of("candles_1m", "candles(60)", "activity(60)")), sources::toString);
            assertFalse(expected.contains(List.of("0")));
            for (int i = 0; i < sources.size(); i++) {
                assertEquals(
                        expected.get(i),
                        rows(connection, "SELECT count(*) FROM renamed_" + schema() + "." + sources.get(i)));
            }
        }
    }

    @Test
    void shouldUpgradeFunctionsWhileAReaderHasATransactionOpen() throws SQLException {
        new StoreExport(RowStore.at(address()), ExportOptions.ALL, JobProgress.NONE)
                .recorded(NodeFolder.open(recorded()), RecordedMarket.BEGIN_NS + 600_000_000_000L, () -> false);
        try (Connection reader = connect(address());
                Statement statement = reader.createStatement()) {
            // Waits until the server has released the lock of that export.
            statement.execute("SELECT pg_advisory_xact_lock(7110, hashtext(current_schema()))");
            // The functions as older releases made them.
            for (String definition : rows(
                    reader,
                    "SELECT pg_get_functiondef(oid) FROM pg_proc WHERE pronamespace = to_regnamespace(current_schema())")) {
                statement.execute(definition.replace("BEGIN ATOMIC", "AS $$").replaceFirst("END\\s*$", "\\$\\$"));
            }
            reader.setAutoCommit(false);
            for (String source : viewsAndFunctions(reader)) {
                rows(reader, "SELECT count(*) FROM " + source);
            }
            for (ExportTable table : ExportTable.values()) {
                // What a vacuum holds.
                statement.execute("LOCK " + table.tableName() + " IN SHARE UPDATE EXCLUSIVE MODE");
            }

            assertTrue(export(address() + "&options=-c%20lock_timeout=1", ExportOptions.ALL)
                            .events()
                    > 0);

            reader.commit();
            statement.execute("RESET search_path");
            assertFalse(
                    rows(reader, "SELECT * FROM " + schema() + ".candles_1m").isEmpty());
            assertFalse(rows(reader, "SELECT * FROM " + schema() + ".participant_activity")
                    .isEmpty());
        }
    }

    @Test
    void shouldNeedNothingButItsOwnSchema() throws SQLException {
        String schema = "Day; \"one\" 'a' & $$?";
        String encoded = URLEncoder.encode(schema, StandardCharsets.UTF_8).replace("+", "%20");
        String to =
                address().replace("postgres:secret", "tenant:secret").replaceFirst("/postgres\\?.*", "/closed?schema=")
                        + encoded;
        try (Connection admin = connect(address());
                Statement statement = admin.createStatement()) {
            statement.execute("CREATE ROLE tenant LOGIN");
            statement.execute("CREATE DATABASE closed");
            statement.execute("REVOKE ALL ON DATABASE closed FROM PUBLIC; GRANT CONNECT ON DATABASE closed TO tenant");
            ExportException failure = assertThrows(ExportException.class, () -> export(to, ExportOptions.ALL));
            assertTrue(failure.getMessage().contains("this role may not create one"), failure::getMessage);
            String url = admin.getMetaData().getURL().replaceFirst("/postgres$", "/closed");
            try (Connection owner = DriverManager.getConnection(url, "postgres", "");
                    Statement creation = owner.createStatement()) {
                creation.execute("CREATE SCHEMA \"" + schema.replace("\"", "\"\"") + "\" AUTHORIZATION tenant");
            }
        }

        export(to, ExportOptions.ALL);

        assertEquals(0, export(to, ExportOptions.ALL).events());
        assertClean(to);
    }

    private String schema() {
        return address().substring(address().indexOf("schema=") + 7);
    }

    private static List<String> viewsAndFunctions(Connection connection) throws SQLException {
        return rows(
                connection,
                "SELECT CAST(viewname AS TEXT) FROM pg_views WHERE schemaname = current_schema() UNION ALL"
                        + " SELECT proname || '(60)' FROM pg_proc WHERE proretset AND pronamespace = to_regnamespace(current_schema())");
    }
}
