package org.tallystick.archive.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.archive.export.StoreExport.ExportResult;
import org.tallystick.archive.reconcile.CheckReport;
import org.tallystick.archive.reconcile.StoreCheck;
import org.tallystick.archive.scenario.OrderTypesDay;
import org.tallystick.archive.scenario.ProtectedDay;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.scenario.ScenarioClient;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.store.RowStore;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.codecs.schema.Name;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.testing.Seeded;

/** What holds for every store that is fed. */
@Timeout(300)
abstract class StoreExportContract {
    private static final Map<ExportTable, Integer> COLUMNS_OF_VERSION_1 = Map.of(
            ExportTable.ORDERS,
            17,
            ExportTable.ORDER_EVENTS,
            21,
            ExportTable.REJECTIONS,
            27,
            ExportTable.TRADES,
            26,
            ExportTable.PHASES,
            8,
            ExportTable.CONTROLS,
            15);

    /** Version 4 had no tagged terms yet. */
    private static final Map<ExportTable, Integer> COLUMNS_OF_VERSION_4 =
            Map.of(ExportTable.ORDERS, 33, ExportTable.REJECTIONS, 38, ExportTable.PHASES, 8);

    private static final long CLUSTER_ID = 711;
    private static final ExportOptions WITH_BOOKS =
            new ExportOptions(ExportTable.OF_EVENTS, TimeUnit.MINUTES.toNanos(1), 3);

    private static Path recorded;
    private static long lastSeq;

    private String address;

    @BeforeAll
    static void record() {
        recorded = RecordedMarket.shared();
        try (EventReader reader =
                new EventReader(NodeFolder.open(recorded), (seq, topic, templateId, buffer, offset, length) -> {})) {
            reader.seekSeq(Long.MAX_VALUE);
            lastSeq = reader.nextSeq() - 1;
        }
    }

    @BeforeEach
    void chooseStore() {
        address = newAddress();
    }

    /** Address of a store that does not exist yet. */
    abstract String newAddress();

    /** A connection of somebody who asks. */
    abstract Connection connect(String to) throws SQLException;

    /** May prepare an empty store with all tables, where that is quicker than letting the export create it. */
    void createEmpty() {}

    /** Gives the store all of the recording, for a test that begins with a full one. */
    void fill() {
        export(address, ExportOptions.ALL);
    }

    @Test
    void shouldHoldEveryEventOnce() throws SQLException {
        ExportResult result = export(address, ExportOptions.ALL);

        assertEquals(lastSeq, result.to().lastSeq());
        assertEquals(lastSeq, result.events());
        assertClean(address);
        try (Connection connection = connect(address)) {
            List<String> all = new ArrayList<>();
            ExportTable.OF_EVENTS.forEach(table -> all.add("SELECT seq FROM " + table.tableName()));
            String every = String.join(" UNION ALL ", all);
            assertEquals(
                    List.of(lastSeq + " " + lastSeq + " 1 " + lastSeq),
                    rows(
                            connection,
                            "SELECT count(*), count(DISTINCT seq), min(seq), max(seq) FROM (" + every + ") e"));
        }
    }

    @Test
    void shouldGoOnWhereItWasLeft() throws SQLException {
        createEmpty();
        Random random = new Random(Seeded.seed(3));
        int exports = 0;
        long reached = 0;
        while (reached < lastSeq) {
            long limit = reached + 1 + random.nextInt(1_000);
            AtomicBoolean isStopped = new AtomicBoolean();
            ExportResult result = new StoreExport(
                            RowStore.at(address),
                            ExportOptions.ALL,
                            (stage, unit, done, total) -> isStopped.set(done >= limit),
                            500)
                    .recorded(NodeFolder.open(recorded), Long.MAX_VALUE, isStopped::get);
            assertEquals(reached, result.from().lastSeq());
            reached = result.to().lastSeq();
            exports++;
        }

        assertTrue(exports > 2, "in " + exports + " pieces");
        assertEquals(0, export(address, ExportOptions.ALL).events());
        assertClean(address);
    }

    @Test
    @Tag("process")
    void shouldLoseAndRepeatNothingWhenKilled() throws Exception {
        shouldSurviveKills(ExportOptions.ALL);
    }

    @Test
    void shouldResumeBooksWithoutTheEarlierEvents() throws SQLException {
        List<String> told = new ArrayList<>();
        exportPart(told, lastSeq / 4);
        execute("DROP TABLE export_books");
        exportPart(told, 0);
        assertEquals("rebuilding the books", told.get(0), "as a store of an earlier release");
        exportPart(told, lastSeq / 2);
        execute("UPDATE export_books SET state = 'damaged'");
        exportPart(told, 3 * lastSeq / 4);
        assertTrue(told.get(0).startsWith("the saved books are rebuilt"), told::toString);
        exportPart(told, Long.MAX_VALUE);
        assertEquals(List.of("exporting"), told.stream().distinct().toList());
        assertClean(address);
    }

    /** Stops at an event, and notes the stages and notices of this export. */
    private void exportPart(List<String> told, long stopSeq) {
        told.clear();
        AtomicBoolean isStopped = new AtomicBoolean();
        JobProgress progress = new JobProgress() {
            @Override
            public void onProgress(String stage, String unit, long done, long total) {
                if (!unit.isEmpty()) {
                    told.add(stage);
                    isStopped.set(done >= stopSeq);
                }
            }

            @Override
            public void onNotice(String text) {
                told.add(text);
            }
        };
        new StoreExport(RowStore.at(address), WITH_BOOKS, progress)
                .recorded(NodeFolder.open(recorded), Long.MAX_VALUE, isStopped::get);
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = connect(address);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Test
    @Tag("process")
    void shouldSampleTheSameBooksWhenKilled() throws Exception {
        shouldSurviveKills(WITH_BOOKS);

        String unbroken = newAddress();
        export(unbroken, WITH_BOOKS);
        String query = "SELECT seq, sample_time_ns, instrument_id, side, level, price_units, qty_units, orders"
                + " FROM book_levels ORDER BY 1, 3, 4, 5";
        try (Connection killed = connect(address);
                Connection whole = connect(unbroken)) {
            List<String> expected = rows(whole, query);
            assertTrue(expected.size() > 500, () -> expected.size() + " rows");
            assertEquals(expected, rows(killed, query));
        }
    }

    /**
     * Kills processes that feed the store, each at some moment after a number of batches, or at any moment of its life, and
     * lets another end what they began.
     */
    private void shouldSurviveKills(ExportOptions options) throws Exception {
        long seed = Seeded.seed(1);
        Random random = new Random(seed);
        long reached = 0;
        for (int i = 0; i < 2; i++) {
            boolean isWithinBatches = i % 2 == 0;
            try (ExportProcess export = ExportProcess.start(recorded, address, options, 50)) {
                if (isWithinBatches) {
                    assertTrue(export.awaitBatches(1 + random.nextInt(10)), "seed " + seed);
                } else {
                    export.process().waitFor(random.nextInt(100), TimeUnit.MILLISECONDS);
                }
                export.process().destroyForcibly().waitFor();
            }
            long now = checkpoint(options);
            assertTrue(isWithinBatches ? now > reached : now >= reached, "seed " + seed);
            reached = now;
        }
        assertTrue(reached < lastSeq, "the last process was to have something left to do");
        export(address, options);
        assertClean(address);
    }

    private long checkpoint(ExportOptions options) {
        try (RowStore store = RowStore.at(address)) {
            return store.open(options).lastSeq();
        }
    }

    @Test
    void shouldEndBeforeATimeAndGoOnLater() throws SQLException {
        createEmpty();
        long noonNs = RecordedMarket.BEGIN_NS + TimeUnit.MINUTES.toNanos(20);
        new StoreExport(RowStore.at(address), ExportOptions.ALL, JobProgress.NONE)
                .recorded(NodeFolder.open(recorded), noonNs, () -> false);
        try (Connection connection = connect(address)) {
            assertEquals(
                    List.of("0"), rows(connection, "SELECT count(*) FROM orders WHERE engine_time_ns >= " + noonNs));
            assertTrue(Long.parseLong(
                            rows(connection, "SELECT count(*) FROM orders").get(0))
                    > 0);
        }
        assertClean(address);

        export(address, ExportOptions.ALL);
        assertClean(address);
    }

    @Test
    void shouldRefuseAnotherCluster() {
        fill();
        Path other = RecordedMarket.shared(CLUSTER_ID + 1, 1, 200, false);

        ExportException failure = assertThrows(ExportException.class, () -> export(other, address, ExportOptions.ALL));

        assertTrue(
                failure.getMessage()
                        .startsWith("the store was fed from cluster 00000000000002c7, this is the stream of cluster"
                                + " 00000000000002c8"),
                failure::getMessage);
    }

    @Test
    void shouldRefuseAnotherHistoryOfTheSameCluster() {
        createEmpty();
        long soonNs = RecordedMarket.BEGIN_NS + TimeUnit.MINUTES.toNanos(10);
        new StoreExport(RowStore.at(address), ExportOptions.ALL, JobProgress.NONE)
                .recorded(NodeFolder.open(recorded), soonNs, () -> false);
        Path other = RecordedMarket.shared(CLUSTER_ID, 2, 1_500, false);

        ExportException failure = assertThrows(ExportException.class, () -> export(other, address, ExportOptions.ALL));

        assertTrue(failure.getMessage().startsWith("the store was fed from a diverged history"), failure::getMessage);
    }

    @Test
    void shouldRefuseANodeThatHasRecordedLess() {
        fill();
        Path less = RecordedMarket.shared(CLUSTER_ID, 1, 100, false);

        ExportException failure = assertThrows(ExportException.class, () -> export(less, address, ExportOptions.ALL));

        assertTrue(
                failure.getMessage().contains("the store was fed up to event " + lastSeq + ": name a node"),
                failure::getMessage);
    }

    @Test
    void shouldRefuseAStoreThatHasLessThanItsCheckpointSays() throws SQLException {
        fill();
        try (Connection connection = connect(address);
                Statement statement = connection.createStatement()) {
            statement.execute("DELETE FROM trades WHERE trade_id = 7");
        }

        ExportException failure = assertThrows(ExportException.class, () -> export(address, ExportOptions.ALL));

        assertTrue(failure.getMessage().contains("is incomplete"), failure::getMessage);
    }

    @Test
    void shouldRefuseOtherOptions() {
        fill();

        ExportException failure = assertThrows(ExportException.class, () -> export(address, WITH_BOOKS));

        assertTrue(
                failure.getMessage()
                        .contains("was begun with \"tables=all\", this export has \"tables=all books=60000000000ns"
                                + " depth=3\""),
                failure::getMessage);
    }

    @Test
    void shouldRefuseTablesOfAnotherVersion() throws SQLException {
        fill();
        try (Connection connection = connect(address);
                Statement statement = connection.createStatement()) {
            statement.execute("UPDATE export_checkpoint SET schema_version = 99");
        }

        ExportException failure = assertThrows(ExportException.class, () -> export(address, ExportOptions.ALL));

        assertTrue(failure.getMessage()
                .contains("has tables of version 99, this release those of version " + ExportTable.VERSION));
    }

    @Test
    void shouldFillOnlyTheTablesThatAreWanted() throws SQLException {
        export(address, new ExportOptions(EnumSet.of(ExportTable.TRADES), 0, 0));

        try (Connection connection = connect(address)) {
            assertEquals(List.of("0"), rows(connection, "SELECT count(*) FROM orders"));
            assertEquals(List.of("2"), rows(connection, "SELECT count(*) FROM instruments"));
            assertFalse(rows(connection, "SELECT * FROM candles_1m").isEmpty());
        }
        CheckReport report = assertClean(address);
        assertEquals(-1, report.openOrders());
    }

    @Test
    void shouldGiveTheCandlesThatAPlainComputationGives() throws SQLException {
        fill();
        PlainFigures plain = PlainFigures.of(recorded);

        try (Connection connection = connect(address)) {
            for (int seconds : new int[] {60, 3_600}) {
                assertEquals(
                        plain.candles(seconds),
                        candles(connection, seconds == 60 ? "candles_1m" : "candles(" + seconds + ")"));
            }
        }
    }

    private static List<PlainFigures.Candle> candles(Connection connection, String from) throws SQLException {
        List<PlainFigures.Candle> candles = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT CAST(extract(epoch FROM start) AS BIGINT), symbol, open,"
                        + " high, low, close, volume, notional, trades FROM " + from + " ORDER BY 1, 2")) {
            while (row.next()) {
                candles.add(new PlainFigures.Candle(
                        row.getLong(1),
                        row.getString(2),
                        plain(row.getBigDecimal(3)),
                        plain(row.getBigDecimal(4)),
                        plain(row.getBigDecimal(5)),
                        plain(row.getBigDecimal(6)),
                        plain(row.getBigDecimal(7)),
                        plain(row.getBigDecimal(8)),
                        row.getLong(9)));
            }
        }
        return candles;
    }

    private static BigDecimal plain(BigDecimal value) {
        return value.stripTrailingZeros();
    }

    @Test
    void shouldGiveTheActivityThatAPlainCountGives() throws SQLException {
        fill();
        PlainFigures plain = PlainFigures.of(recorded);

        try (Connection connection = connect(address)) {
            assertEquals(
                    plain.activity(),
                    new TreeSet<>(rows(
                            connection,
                            "SELECT participant, account, session, symbol, sum(orders), sum(trades), sum(replaces),"
                                    + " sum(reduces), sum(cancels), sum(expiries), sum(rejects) FROM"
                                    + " participant_activity GROUP BY 1, 2, 3, 4")));
        }
    }

    @Test
    void shouldTellTheLifeOfAnOrder() throws SQLException {
        fill();

        try (Connection connection = connect(address)) {
            // Every order's steps lead from what was entered to what is open.
            assertEquals(
                    List.of("0"),
                    rows(
                            connection,
                            "SELECT count(*) FROM (SELECT order_id, sum(open_change) AS open FROM order_life GROUP BY 1) l"
                                    + " JOIN order_status s ON s.order_id = l.order_id WHERE l.open <> s.leaves_qty"));
            List<String> states = rows(connection, "SELECT DISTINCT status FROM order_status ORDER BY 1");
            assertEquals(List.of("CANCELED", "EXPIRED", "FILLED", "NEW", "PARTIALLY_FILLED"), states);
        }
    }

    @Test
    void shouldShowOrdersOfEveryType() throws SQLException {
        Scenario day = new OrderTypesDay(ClockMode.FLOW).node;
        feed(day, new ExportOptions(ExportTable.OF_EVENTS, 1_000_000, 3), Long.MAX_VALUE);
        assertAgrees(day);
        try (Connection connection = connect(address)) {
            assertEquals(
                    List.of(
                            "ENTERED 10 HELD",
                            "ENTRY_FILLED -6 SLEEPING",
                            "ENTRY_FILLED 3 SLEEPING",
                            "CANCELLED -7 null"),
                    rows(
                            connection,
                            "SELECT what, open_change, standing FROM order_life WHERE cl_ord_text = 'loss' ORDER BY seq"));
            assertEquals(
                    List.of("ACTIVE", "ACTIVE", "SLEEPING", "PARKED"),
                    rows(connection, "SELECT standing FROM order_status WHERE leaves_qty > 0 ORDER BY order_id"));
            assertEquals(
                    List.of("null"),
                    rows(connection, "SELECT limit_price FROM order_status WHERE cl_ord_text = 'peg'"));
            assertEquals(
                    List.of(
                            "1 SET AT_OR_ABOVE null",
                            "2 SET AT_OR_BELOW null",
                            "2 CANCELLED AT_OR_BELOW null",
                            "1 TRIGGERED AT_OR_ABOVE 1010"),
                    rows(connection, "SELECT alert_id, kind, condition, last_price_units FROM alerts ORDER BY seq"));
            assertEquals(
                    List.of("DARK_ABOVE 1010 1008"),
                    rows(
                            connection,
                            "SELECT ord_type, stop_price_units, price_units FROM orders WHERE cl_ord_text = 'dark'"));
            assertEquals(
                    List.of("wash null"),
                    rows(connection, "SELECT buy_cl_ord_text, sell_cl_ord_text FROM trade_tape WHERE self_trade"));
            assertEquals(
                    List.of("DISPLAY_QTY 2"),
                    rows(
                            connection,
                            "SELECT reject_field, display_qty_units FROM rejections WHERE cl_ord_text = 'refused'"));
            assertEquals(
                    List.of("17 2"),
                    rows(connection, "SELECT max(qty), max(orders) FROM book_samples WHERE price = 10.50"));
        }
    }

    @Test
    void shouldShowBustsLimitsBlocksAndSchedules() throws SQLException {
        createEmpty();
        Scenario day = new ProtectedDay(ClockMode.LOG).node;
        feed(day, ExportOptions.ALL, Long.MAX_VALUE);

        assertAgrees(day);
        try (Connection connection = connect(address)) {
            assertRows(connection, "SELECT trade_id, price FROM trade_tape WHERE busted", "3 11.00");
            assertRows(connection, "SELECT count(*) FROM order_life WHERE busted", "2");
            assertRows(connection, "SELECT high, volume, trades FROM candles(86400)", "10.20 16 3");
            assertRows(connection, "SELECT high, volume, trades FROM market_stats WHERE symbol = 'ABC'", "10.20 16 3");
            assertRows(connection, "SELECT sum(traded_qty) FROM activity(86400)", "32");
            assertRows(
                    connection,
                    "SELECT participant, account, symbol, limit_kind, limit_value FROM current_limits ORDER BY changed_seq",
                    "BOB b ABC OPEN_VALUE 100.0001",
                    "BOB null null DAY_VALUE 100000000000000.0000");
            assertRows(connection, "SELECT participant, account, status FROM blocked_traders", "ALICE a KILLED");
            assertRows(
                    connection, "SELECT symbol, collar, dynamic_band FROM current_protections", "ABC 20.0000 2.5000");
            assertRows(
                    connection,
                    "SELECT phase, extract(hour FROM step_time AT TIME ZONE 'UTC') FROM calendar_steps ORDER BY step_time",
                    "OPENING_AUCTION 10",
                    "CONTINUOUS 11",
                    "HALTED 12",
                    "CLOSING_AUCTION 13",
                    "CLOSED 15");
            assertRows(
                    connection,
                    "SELECT phase, trigger_price_units FROM phases WHERE phase_reason = 'PRICE_BAND'",
                    "VOLATILITY_AUCTION 1100");
            assertRows(
                    connection,
                    "SELECT limit_scope, limit_value, limit_asked FROM rejections WHERE limit_kind = 'OPEN_VALUE'",
                    "ACCOUNT 100.0001 100.1000");
            assertRows(connection, "SELECT collar_price_units FROM rejections WHERE reason = 'PRICE_COLLAR'", "1200");
            assertRows(
                    connection,
                    "SELECT reason, cancelled, too_late FROM mass_cancel_jobs ORDER BY seq",
                    "MASS_CANCEL 1 1",
                    "KILLED 3 0");
            assertRows(
                    connection,
                    "SELECT details FROM controls WHERE kind = 'SHARES_SET'",
                    "{\"reserve_percent\":12.5,\"guaranteed_percent\":2}");
        }
    }

    @Test
    void shouldResumeWithoutTheSessionsThatWereRemovedLongAgo() throws SQLException {
        createEmpty();
        feed(new ProtectedDay(ClockMode.LOG).node, ExportOptions.ALL, Long.MAX_VALUE);
        int oldest = 1_000_000;
        boolean computesTime = address.startsWith("duckdb:");
        String rows = "INSERT INTO %s, session_id, seq, participant_id, log_position, engine_time_ns"
                + (computesTime ? ") SELECT '%s', i, i, 2, 0, 0" : ", engine_time) SELECT '%s', i, i, 2, 0, 0, now()")
                + " FROM generate_series(" + oldest + ", " + (oldest + Names.MOST_REMOVED_SESSIONS) + ") AS g(i)";

        try (RowStore store = RowStore.at(address)) {
            store.open(ExportOptions.ALL);
            try (Statement statement = store.connection().createStatement()) {
                statement.execute(rows.formatted("sessions (name", "brief"));
                statement.execute(rows.formatted("session_events (kind", "REMOVED"));
            }
            Names owners = store.owners();

            assertEquals(1, owners.session(1).participantId(), "the operator's session was never removed");
            assertEquals(Name.UNKNOWN, owners.session(oldest));
            assertEquals(2, owners.session(oldest + 1).participantId());
            owners.onSessionRemoved(1);
            assertEquals(Name.UNKNOWN, owners.session(oldest + 1));
            assertEquals(2, owners.session(oldest + 2).participantId());
        }
    }

    private static void assertRows(Connection connection, String query, String... expected) throws SQLException {
        assertEquals(List.of(expected), rows(connection, query), query);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tables=all", "tables=order_events"})
    void shouldKnowWhatWasOpenBeforeARestatementWhenItGoesOn(String options) {
        OrderTypesDay day = new OrderTypesDay(ClockMode.LOG);
        feed(day.node, ExportOptions.parse(options), day.heldNs + 1);
        feed(day.node, ExportOptions.parse(options), Long.MAX_VALUE);
        assertAgrees(day.node);
    }

    @Test
    void shouldCheckAndMigrateTablesOfVersion1() throws SQLException {
        createEmpty();
        OrderTypesDay day = new OrderTypesDay(ClockMode.LOG);
        feed(day.node, ExportOptions.ALL, day.upgradedNs);
        try (Connection connection = connect(address);
                Statement statement = connection.createStatement()) {
            goBack(statement, 1, COLUMNS_OF_VERSION_1);
            // The one view that a check reads, good for orders that have not changed.
            statement.execute(
                    "CREATE OR REPLACE VIEW order_last AS SELECT order_id, seq, '' AS what, '' AS reason, cl_ord_id,"
                            + " price_units AS limit_units, qty_units AS leaves_units, 0 * seq AS cum_units FROM orders");
        }
        assertAgrees(day.node);

        feed(day.node, ExportOptions.ALL, Long.MAX_VALUE);

        assertAgrees(day.node);
    }

    @Test
    void shouldAddColumnsForTaggedTermsToAnOlderStore() throws SQLException {
        createEmpty();
        Scenario node = new Scenario(ClockMode.LOG).open(genesis -> genesis.rulesVersion = 3);
        ScenarioClient client = node.client(Scenario.OPERATOR, "main");
        client.defineAccount(1, 1, "a");
        client.defaultAccount(1);
        client.instrument(1, "ABC").tradingPhase(1, TradingPhase.CONTINUOUS);
        client.order(1).buy(5).limit(900).send();
        feed(node, ExportOptions.ALL, Long.MAX_VALUE);
        try (Connection connection = connect(address);
                Statement statement = connection.createStatement()) {
            goBack(statement, 4, COLUMNS_OF_VERSION_4);
        }
        assertAgrees(node);
        client.order(1).buy(5).limit(900).term(OrderField.ALGO_ID, 7).send();
        client.order(1).buy(-5).limit(900).term(OrderField.ALGO_ID, 8).send();

        feed(node, ExportOptions.ALL, Long.MAX_VALUE);

        assertAgrees(node);
        try (Connection connection = connect(address);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(
                        "SELECT string_agg(coalesce(algo_id, 0) || '', ' ' ORDER BY seq)"
                                + " FROM (SELECT seq, algo_id FROM orders UNION ALL SELECT seq, algo_id FROM rejections) found")) {
            assertTrue(row.next());
            assertEquals("0 7 8", row.getString(1));
        }
    }

    /** Takes away the tables and columns that a version did not have. */
    static void goBack(Statement statement, int version, Map<ExportTable, Integer> columns) throws SQLException {
        statement.execute("BEGIN");
        for (ExportTable table : ExportTable.values()) {
            for (int i = table.columns().size() - 1; i >= columns.getOrDefault(table, Integer.MAX_VALUE); i--) {
                statement.execute("ALTER TABLE " + table.tableName() + " DROP COLUMN "
                        + table.columns().get(i).storeName() + " CASCADE");
            }
            if (table.since() > version) {
                statement.execute("DROP TABLE " + table.tableName() + " CASCADE");
            }
        }
        statement.execute("UPDATE export_checkpoint SET schema_version = " + version);
        statement.execute("COMMIT");
    }

    private void feed(Scenario node, ExportOptions options, long untilNs) {
        new StoreExport(RowStore.at(address), options, JobProgress.NONE).recorded(node, untilNs, () -> false);
    }

    private void assertAgrees(Scenario node) {
        assertEquals(
                List.of(),
                new StoreCheck(node, RowStore.at(address), true, JobProgress.NONE)
                        .run()
                        .differences());
    }

    ExportResult export(String to, ExportOptions options) {
        return export(recorded, to, options);
    }

    static ExportResult export(Path folder, String to, ExportOptions options) {
        return new StoreExport(RowStore.at(to), options, JobProgress.NONE)
                .recorded(NodeFolder.open(folder), Long.MAX_VALUE, () -> false);
    }

    static CheckReport assertClean(String address) {
        CheckReport report =
                new StoreCheck(NodeFolder.open(recorded), RowStore.at(address), true, JobProgress.NONE).run();
        assertEquals(List.of(), report.differences());
        assertTrue(report.engine().startsWith("market hash"), report::engine);
        return report;
    }

    /** Rows of a query, columns separated by blanks. */
    static List<String> rows(Connection connection, String query) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            while (row.next()) {
                List<String> columns = new ArrayList<>();
                for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                    columns.add(row.getString(i));
                }
                rows.add(String.join(" ", columns));
            }
        }
        return rows;
    }

    static Path recorded() {
        return recorded;
    }

    String address() {
        return address;
    }
}
