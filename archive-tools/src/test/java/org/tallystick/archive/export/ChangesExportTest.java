package org.tallystick.archive.export;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.reconcile.StoreCheck;
import org.tallystick.archive.scenario.ChangingDay;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.scenario.ScenarioClient;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.store.RowStore;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.codecs.schema.Name;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.ClockMode;

/** Views follow the changes of a venue, and keep a reused name apart from its predecessor. */
@Tag("slow")
final class ChangesExportTest {
    private static final ExportOptions WITH_BOOKS = new ExportOptions(ExportTable.OF_EVENTS, 1_000_000, 2);

    private static final String AFTER_AMENDMENTS = """
            symbol, tick_size, lot_size, taker_fee_ppm FROM current_instruments = NOV 2 2 1000, ZINC 5 1 2000
            mark, index_price, anchor FROM current_derivatives = 102 102 102
            participant, position, unrealised FROM current_positions = NED 8 6, OLA -8 -6
            symbol FROM current_limits = NOV
            """;

    private static final String AT_THE_END = """
            instrument_id, symbol FROM current_instruments = 41 ZINC, 43 TIN, 44 NOV
            symbol, trades FROM candles(3600) = NOV #42 2, NOV 1, TIN 1, ZINC 2
            symbol, trades FROM market_stats = NOV #42 2, NOV 1, TIN 1, ZINC 2
            buy_participant, count(*) FROM trade_tape GROUP BY 1 = NED #41 4, NED 2
            DISTINCT participant, account_id FROM statements = NED #41 41, NED 43, OLA 42
            name FROM account_names WHERE participant = 'OLA' = main, savings, savings #45
            DISTINCT account_id FROM current_balances = 42, 43
            symbol, account_id FROM current_positions = NOV 42, NOV 43
            instrument_id FROM current_derivatives = 44
            instrument_id FROM margin_tiers = 44
            participant_id, roles, represents FROM current_participants WHERE name <> 'OPS' = 42 TRADER GATEWAY null, 43 TRADER null
            account_id FROM current_accounts WHERE NOT frozen = 42, 46
            participant_id, account_id FROM current_freezes = 43 null
            count(*) FROM current_limits = 0
            count(*) FROM current_protections = 0
            count(*) FROM blocked_traders = 0
            asset, sum(balance) FROM trial_balance GROUP BY 1 = CHF 0, METAL 0
            side, orders FROM book_levels WHERE seq = (SELECT max(seq) FROM book_levels WHERE instrument_id = 42) = BUY 0, SELL 0
            """;

    @Test
    void shouldFollowChangesInDuckDb(@TempDir Path folder) throws SQLException {
        assertFollows("duckdb:" + folder.resolve("day.duckdb"));
    }

    @Test
    @Tag("process")
    void shouldFollowChangesInPostgres() throws SQLException {
        assertFollows(TestPostgres.newAddress());
    }

    @Test
    void shouldResumeWithTheOwnersThatAnUnbrokenExportKnows(@TempDir Path folder) {
        String address = "duckdb:" + folder.resolve("day.duckdb");
        Scenario node = new Scenario(ClockMode.LOG).open(genesis -> {
            genesis.rulesVersion = 4;
        });
        ScenarioClient ops = node.client(Scenario.OPERATOR, "main");
        List<Integer> sessions = new ArrayList<>();
        for (int id = 2; id < Names.MOST_ENDED + 50; id++) {
            ops.defineParticipant(id, "NED", 1);
            ops.defineAccount(id, id, "main");
            ScenarioClient ned = node.client("NED", "desk");
            sessions.add(ned.sessionId());
            node.disconnect(ned.connection());
            ops.command("ParticipantClosureRequest participantId=" + id);
            if (id == Names.MOST_ENDED + 20) {
                export(node, address, node.timeNs());
            }
        }
        sessions.forEach(id -> ops.sessionId(id).hash());

        export(node, address, node.timeNs());

        assertAgrees(node, address);
        try (RowStore store = RowStore.at(address)) {
            store.openForReading();
            Names owners = store.owners();
            assertEquals(Name.UNKNOWN, owners.account(2));
            assertEquals(
                    Names.MOST_ENDED,
                    sessions.stream()
                            .filter(id -> owners.session(id).text() != null)
                            .count());
        }
    }

    private static void assertFollows(String address) throws SQLException {
        ChangingDay day = new ChangingDay(ClockMode.LOG);
        export(day.node, address, day.amendedNs);
        assertRows(address, AFTER_AMENDMENTS);
        // The last sample of the delisted book is due when the export resumes.
        export(day.node, address, day.delistedNs);
        export(day.node, address, day.node.timeNs());
        assertRows(address, AT_THE_END);
        assertAgrees(day.node, address);
    }

    private static void export(Scenario node, String address, long lastNs) {
        new StoreExport(RowStore.at(address), WITH_BOOKS, JobProgress.NONE).recorded(node, lastNs + 1, () -> false);
    }

    private static void assertAgrees(Scenario node, String address) {
        assertEquals(
                List.of(),
                new StoreCheck(node, RowStore.at(address), true, JobProgress.NONE)
                        .run()
                        .differences());
    }

    private static void assertRows(String address, String expected) throws SQLException {
        StringBuilder found = new StringBuilder();
        try (RowStore store = RowStore.at(address)) {
            store.openForReading();
            for (String line : expected.lines().toList()) {
                String query = line.substring(0, line.lastIndexOf(" = "));
                found.append(StoreExportContract.rows(store.connection(), "SELECT " + query).stream()
                        .map(row -> row.replaceAll("\\.0+\\b", ""))
                        .sorted()
                        .collect(Collectors.joining(", ", query + " = ", "\n")));
            }
        }
        assertEquals(expected, found.toString());
    }
}
