package org.tallystick.archive.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.reconcile.StoreCheck;
import org.tallystick.archive.scenario.ClearedDay;
import org.tallystick.archive.scenario.FairDay;
import org.tallystick.archive.scenario.OrderTypesDay;
import org.tallystick.archive.scenario.QuotingDay;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.scenario.SolventDay;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.store.FileFormat;
import org.tallystick.archive.store.RowStore;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.testing.Golden;

/** A day with money gives the same rows in both databases, and exact files. */
@Tag("slow")
final class MoneyExportTest {
    private static final Map<ExportTable, Integer> COLUMNS_OF_VERSION_7 =
            Map.of(ExportTable.REJECTIONS, 46, ExportTable.TRADES, 29);
    private static final String QUERIES = """
            SELECT seq, asset, kind, amount, balance, hold, symbol, trade_id, reference FROM statements WHERE account_id = 11 ORDER BY seq
            SELECT account, asset, balance, hold FROM current_balances ORDER BY account_id, asset
            SELECT asset, ledger, accounts, balance, booked FROM trial_balance ORDER BY asset, ledger
            SELECT asset, sum(balance), sum(booked) FROM trial_balance GROUP BY 1 ORDER BY 1
            SELECT symbol, account, position, mark, cost, unrealised, unsettled FROM current_positions WHERE symbol <> 'WIDE' ORDER BY account_id
            SELECT symbol, kind, mark, losses, collected, from_pool, gains, paid, pool FROM run_report WHERE symbol <> 'WIDE' ORDER BY mark_seq
            SELECT account, mark, position, paid, unpaid, backing, maintenance, to_pool FROM close_out_report WHERE symbol <> 'WIDE' ORDER BY seq
            SELECT symbol, payer, account, amount FROM loss_shares WHERE symbol <> 'WIDE' ORDER BY seq
            SELECT account_id, position_units, backing_units, maintenance_units FROM close_outs ORDER BY seq
            SELECT account_id, settled_value_units FROM position_changes WHERE instrument_id = 14 ORDER BY seq
            SELECT symbol, from_value, initial_ppm, maintenance_ppm FROM margin_tiers ORDER BY 1, 2
            SELECT symbol, price, qty, buy_account, sell_account, fee_asset, buy_fee, sell_fee FROM trade_tape ORDER BY seq
            SELECT symbol, account, participant, status, cum_qty FROM order_status WHERE session_id = 0 ORDER BY order_id
            SELECT symbol, orders, trades FROM activity(3600) WHERE account = 'the house' ORDER BY 1
            SELECT reason, asset_id, shortfall_units, bad_field, bad_field_bound FROM rejections ORDER BY seq
            """;

    private static final String SOLVENCY_QUERIES = """
            SELECT symbol, account, mark, position, previous_position, unpaid, backing, to_pool FROM close_out_report WHERE asset = 'EUR' ORDER BY seq
            SELECT position_units, previous_position_units, charge_units FROM close_outs WHERE instrument_id > 20 ORDER BY seq
            SELECT symbol, account, mark, price, position, previous_position, spare FROM deleveraging_report WHERE asset = 'EUR' ORDER BY seq
            SELECT symbol, position, traded, deleveraged, deleveraging_price, charges, spent, spent_today FROM liquidation_report WHERE asset = 'EUR' ORDER BY seq
            SELECT symbol, from_value, initial_ppm, maintenance_ppm FROM margin_tiers WHERE asset = 'EUR' ORDER BY 1, 2
            SELECT symbol, mark, index_price, anchor, house_range_ppm, max_price_age_ms, max_jump, held_price, budget FROM current_derivatives WHERE symbol <> 'WIDE' ORDER BY 1
            SELECT symbol FROM current_derivatives WHERE unprotected ORDER BY 1
            SELECT instrument_id, kind, price_units, anchor_price_units FROM held_prices ORDER BY seq
            SELECT participant_id, first_reference, last_reference FROM forgotten_references ORDER BY seq
            SELECT ord_type, flags FROM orders WHERE flags LIKE '%ON_MARK%' ORDER BY seq
            """;

    private static final String FAIR_QUERIES = """
            SELECT symbol, index_price, anchor, held_price, liquidation_fee_ppm, funding_period_ms, funding_interval_ms, basis_ppm, next_funding_time_ns, next_funding_rate FROM current_derivatives WHERE asset IN ('EUR', 'GBP') ORDER BY 1
            SELECT symbol, scheduled_time_ns, mark, rate, per_lot, collected, paid FROM funding_report ORDER BY seq
            SELECT symbol, account, unpaid, to_pool, refund FROM close_out_report WHERE asset = 'GBP' ORDER BY seq
            SELECT account, kind, amount, balance, symbol FROM statements WHERE account_id IN (51, 53) ORDER BY account_id, seq
            SELECT account_id, instrument_id, kind, debt_units FROM debts ORDER BY seq
            SELECT account, asset, debt, fund FROM current_debts
            SELECT symbol, account, price, position FROM expiry_report WHERE symbol <> 'WIDE' ORDER BY seq
            SELECT account_id, price_units, position_units FROM expiries ORDER BY seq
            SELECT reference_price_units FROM protections WHERE anchored ORDER BY seq
            """;

    private static final String QUOTING_QUERIES = """
            SELECT kind, participant_id, instrument_id, mmp_group, quantity_limit, net_limit, window_ms, freeze_ms FROM mmp_events ORDER BY seq
            SELECT mmp_limit, bought, sold, frozen_until_ns - engine_time_ns FROM mmp_events WHERE kind = 'TRIGGERED' ORDER BY seq
            SELECT price_units, CASE WHEN traded THEN 'traded' ELSE 'given' END FROM current_prices WHERE instrument_id = 61 ORDER BY seq
            SELECT flags FROM orders WHERE flags LIKE '%MMP%' ORDER BY seq
            """;

    @TempDir
    private Path folder;

    @Test
    void shouldShowMoneyInDuckDb() throws Exception {
        String address = "duckdb:" + folder.resolve("day.duckdb");
        assertShowsMoney(address, () -> DriverManager.getConnection("jdbc:" + address));

        try (Connection connection = DriverManager.getConnection("jdbc:" + address)) {
            assertEquals(
                    List.of("null 212676479325586539618492269460581253120000"),
                    StoreExportContract.rows(
                            connection,
                            "SELECT (SELECT max(losses) FROM run_report WHERE symbol = 'WIDE' AND positions > 0), CAST(sum(CAST(losses_units AS BIGNUM)) AS TEXT) FROM runs WHERE instrument_id = 14"));
        }
    }

    @Test
    @Tag("process")
    void shouldShowMoneyInPostgres() throws Exception {
        String address = TestPostgres.newAddress();
        assertShowsMoney(address, () -> TestPostgres.connect(address));
    }

    /** The store is migrated before the first asset and before each upgrade, and the export is resumed in the middle of the day. */
    private static void assertShowsMoney(String address, Callable<Connection> user) throws Exception {
        Scenario node = new Scenario(ClockMode.LOG).open(ClearedDay::withClearing);
        feed(node, address, Long.MAX_VALUE);
        try (Connection connection = user.call();
                Statement statement = connection.createStatement()) {
            StoreExportContract.goBack(statement, 7, COLUMNS_OF_VERSION_7);
        }
        assertEquals(List.of(), differences(node, address));
        new ClearedDay(node);
        feed(node, address, Scenario.START_NS + TimeUnit.MILLISECONDS.toNanos(40));
        feed(node, address, Long.MAX_VALUE);
        assertEquals(List.of(), differences(node, address));

        assertAnswers(user, QUERIES, "export/money.txt");

        try (Connection connection = user.call();
                Statement statement = connection.createStatement()) {
            StoreExportContract.goBack(statement, 8, Map.of(ExportTable.CLOSE_OUTS, 13));
        }
        SolventDay upgraded = new SolventDay(node);
        feed(node, address, Long.MAX_VALUE);
        assertEquals(List.of(), differences(node, address));
        feed(upgraded.withForgottenReferences().node, address, Long.MAX_VALUE);
        assertAnswers(user, SOLVENCY_QUERIES, "export/solvency.txt");
        try (Connection connection = user.call();
                Statement statement = connection.createStatement()) {
            StoreExportContract.goBack(statement, 10, Map.of(ExportTable.MARKS, 10, ExportTable.PROTECTIONS, 15));
        }
        OrderTypesDay.upgradeMembers(node, upgraded.ops, 5);
        feed(new FairDay(node).node, address, Long.MAX_VALUE);
        assertAnswers(user, FAIR_QUERIES, "export/fair.txt");
        try (Connection connection = user.call();
                Statement statement = connection.createStatement()) {
            StoreExportContract.goBack(statement, 11, Map.of());
        }
        feed(new QuotingDay(node).node, address, Long.MAX_VALUE);
        assertAnswers(user, QUOTING_QUERIES, "export/quoting.txt");

        try (Connection connection = user.call();
                Statement statement = connection.createStatement()) {
            statement.execute("UPDATE haircuts SET due_units = '7' WHERE account_id = 11");
            statement.execute("UPDATE deleveragings SET spare_units = '8' WHERE instrument_id = 21");
            statement.execute("UPDATE forgotten_references SET last_reference = 9");
            statement.execute("UPDATE marks SET funding_fraction = 5 WHERE funding_fraction < 0");
            statement.execute("UPDATE debts SET debt_units = 6 WHERE debt_units = 0");
            statement.execute("UPDATE mmp_events SET freeze_ms = 4 WHERE freeze_ms = 2000");
            statement.execute("UPDATE current_prices SET price_units = 3 WHERE instrument_id = 61");
        }
        String found = differences(node, address).toString();
        assertTrue(found.contains("funding_fraction is 5 in the store"), found);
        assertTrue(found.contains("debt_units is 6 in the store"), found);
        assertTrue(found.contains("freeze_ms is 4 in the store"), found);
        assertTrue(found.contains("price_units is 3 in the store"), found);
        assertTrue(found.contains("last_reference is 9 in the store"), found);
        assertTrue(
                found.contains("due_units is 7 in the store") && found.contains("spare_units is 8 in the store"),
                found);
    }

    private static void assertAnswers(Callable<Connection> user, String queries, String golden) throws Exception {
        StringBuilder text = new StringBuilder();
        try (Connection connection = user.call()) {
            for (String query : queries.lines().toList()) {
                text.append(query).append('\n');
                StoreExportContract.rows(connection, query)
                        .forEach(row ->
                                text.append("  ").append(withoutZeros(row)).append('\n'));
            }
        }
        Golden.check(golden, text.toString());
    }

    /** The databases differ in their zeros behind the point. */
    private static String withoutZeros(String row) {
        return Pattern.compile("\\d+(\\.\\d+)?E-\\d+|\\d+\\.\\d+")
                .matcher(row)
                .replaceAll(number ->
                        new BigDecimal(number.group()).stripTrailingZeros().toPlainString());
    }

    private static void feed(Scenario node, String address, long untilNs) {
        new StoreExport(RowStore.at(address), ExportOptions.ALL, JobProgress.NONE).recorded(node, untilNs, () -> false);
    }

    private static List<?> differences(Scenario node, String address) {
        return new StoreCheck(node, RowStore.at(address), true, JobProgress.NONE)
                .run()
                .differences();
    }

    @Test
    void shouldWriteFilesWithExactDecimals() throws IOException {
        List<String> names = List.of(
                "position_changes",
                "marks",
                "transfers",
                "rejections",
                "statements",
                "trial_balance",
                "current_positions",
                "current_balances",
                "close_out_report",
                "close_outs",
                "deleveraging_report",
                "liquidation_report",
                "current_derivatives",
                "loss_shares");
        FileExport.Request request =
                new FileExport.Request(FileFormat.CSV, names, 0, 0, 60, Long.MIN_VALUE, Long.MAX_VALUE);
        new FileExport(folder, request, JobProgress.NONE)
                .run(new SolventDay(new ClearedDay(ClockMode.LOG).node).node, () -> false);

        String wide =
                new BigDecimal(BigInteger.ONE.shiftLeft(124), 14).setScale(18).toPlainString();
        assertHas(
                "position_changes",
                ",CLOSE_OUT,,461168601842.7387904,461168601842.7387904,461168601842.7387904," + wide + "," + wide);
        assertHas("position_changes", ",100.0000000,-7,-7,-700.00,-700.00");
        assertHas("position_changes", ",-461168601842.7387904,0.0000000,0.000000000000000000,");
        assertHas("close_outs", ",94.0000000,7,40.000000000000000000,40.00,47.00,10,7.000000000000000000,");
        assertHas("close_outs", ",40.00,47.00,,,\n");
        assertHas("deleveraging_report", ",FUND,kim,94.0000000,93.0000000,-4.0000000,");
        assertHas("current_derivatives", ",OLD,FUTURE,EUR,false,true,");
        assertHas("marks", ",FUNDING,100.0000000,20000000,1.00");
        assertHas("transfers", ",FEE,99,0.100000000000000000,CASH,11,9,899.660000000000000000,FEES,");
        assertHas("rejections", ",99,104.340000000000000000");
        assertHas("trial_balance", "GOLD,OUTSIDE,1,-9.000000000000000000,");
    }

    @Test
    void shouldWriteFilesOfFundingDebtsAndExpiries() throws IOException {
        List<String> names = List.of("funding_report", "expiry_report", "current_debts", "current_derivatives");
        FileExport.Request request =
                new FileExport.Request(FileFormat.CSV, names, 0, 0, 60, Long.MIN_VALUE, Long.MAX_VALUE);
        new FileExport(folder, request, JobProgress.NONE).run(new FairDay(ClockMode.LOG).node, () -> false);

        assertHas("funding_report", ",FAIR,,1000,-0.000012500,GBP,-0.01250000000,0.20,0.19");
        assertHas("expiry_report", ",CLUB,dan,600,-4");
        assertHas("current_debts", ",CLUB,cat,GBP,200.00,,");
        assertHas("current_derivatives", ",10000,28800000,3600000,,1709290800000000000,-0.03124");
    }

    private void assertHas(String table, String part) throws IOException {
        String text = Files.readString(folder.resolve(table + ".csv"));
        assertTrue(text.contains(part), text);
    }
}
