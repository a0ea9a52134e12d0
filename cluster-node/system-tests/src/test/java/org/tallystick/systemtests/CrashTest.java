package org.tallystick.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.tallystick.archive.export.StoreExport;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.store.RowStore;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.verify.RecordVerification;
import org.tallystick.archive.verify.ReportText;
import org.tallystick.archive.verify.VerifyReport;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.flow.generate.CrashOptions;
import org.tallystick.flow.generate.FlowGenerator;
import org.tallystick.flow.report.ClearingReport;
import org.tallystick.flow.report.Liquidations;
import org.tallystick.flow.run.ClusterAccess;
import org.tallystick.flow.run.EngineRunner;
import org.tallystick.flow.run.FlowRun;
import org.tallystick.flow.run.RoundTrips;
import org.tallystick.flow.run.RunSummary;
import org.tallystick.flow.run.SessionRunner;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.testing.Polling;

/**
 * The crash of the profile {@code liquidation} on three processes. Two leaders are killed during the fall, with a snapshot
 * between them. {@code -Dtallystick.crash.accounts=10000} makes it large.
 */
@Timeout(1800)
@Tag("process")
class CrashTest {
    private static final int ACCOUNTS = Integer.getInteger("tallystick.crash.accounts", 200);
    private static final int ROWS = 3_000 + 6 * ACCOUNTS;
    private static final FlowRun.Listener SILENT = (stage, done, total) -> {};

    /** The runner asks its disruption once for so many rows. */
    private static final int ROWS_A_STEP = 64;

    @RegisterExtension
    final TestClusters clusters = new TestClusters();

    private final RoundTrips client = new RoundTrips();
    private TestCluster cluster;

    @Test
    void shouldBalanceTheBooksAlikeEverywhereThroughTwoLeaderKillsAndASnapshot() throws IOException, SQLException {
        BigDecimal budget = BigDecimal.valueOf(50L * ACCOUNTS);

        BigDecimal spent = new BigDecimal(crash(budget).budgetSpent());

        assertTrue(spent.signum() > 0 && spent.compareTo(budget) <= 0, spent::toString);
    }

    @Test
    void shouldDoTheSameWithoutABudget() throws IOException, SQLException {
        assertEquals("0.00", crash(BigDecimal.ZERO).budgetSpent());
    }

    private Liquidations crash(BigDecimal budget) throws IOException, SQLException {
        CrashOptions options = new CrashOptions(ACCOUNTS, MessageLimits.MAX_RULES_VERSION, budget);
        Path flow = clusters.folder().resolve("crash.csv");
        List<Long> markRows = new ArrayList<>();
        Path instruments = FlowGenerator.ofLiquidation(options, ROWS, 1).write(flow, row -> {
            if (row.actionWord().equals("MARK")) {
                markRows.add(row.number);
            }
        });
        FlowRun run = new FlowRun(flow, instruments, clusters.folder(), 0);
        RunSummary engine = new EngineRunner(run.into("engine"), SILENT).run();

        cluster = clusters.ofProcesses(3, how -> how).start();
        Faults faults = new Faults(markRows);
        RunSummary found = new SessionRunner(
                        run.into("cluster"),
                        () -> ClusterAccess.quiet(LocalCluster.open(cluster.folder())),
                        0,
                        SILENT,
                        faults,
                        client)
                .run();

        assertTrue(faults.isOver(), "all faults were made");
        assertEquals(engine.marketHash(), found.marketHash());
        assertEquals(engine.accepted(), found.accepted());
        for (String file : List.of("balances.csv", "positions.csv", "trades.csv", "book.csv", ClearingReport.FILE)) {
            assertEquals(
                    -1,
                    Files.mismatch(
                            run.into("engine").out().resolve(file),
                            run.into("cluster").out().resolve(file)),
                    file);
        }
        assertOneCleanRecord(found.lastEventSeq());
        assertSameBooksInDuckDb(
                cluster.folder(faults.killed), run.into("cluster").out().resolve("balances.csv"));
        assertEquals(engine.liquidations(), found.liquidations());
        Liquidations sums = found.liquidations().get("OAK-PERP");
        assertTrue(Long.parseLong(sums.tradedLots()) > 0 && Long.parseLong(sums.deleveragedLots()) > 0, sums::toString);
        return sums;
    }

    private void assertOneCleanRecord(long lastSeq) {
        cluster.awaitReady();
        cluster.awaitAllHave(lastSeq);
        cluster.assertSameRecords();
        List<Path> folders =
                IntStream.range(0, cluster.size()).mapToObj(cluster::folder).toList();
        VerifyReport report = new RecordVerification(folders, false, JobProgress.NONE).run();
        assertEquals(VerifyReport.Verdict.CLEAN, report.verdict(), () -> String.join("\n", ReportText.lines(report)));
    }

    private void assertSameBooksInDuckDb(Path node, Path balances) throws IOException, SQLException {
        String address = "duckdb:" + clusters.folder().resolve("crash.duckdb");
        try (NodeFolder source = NodeFolder.open(node)) {
            new StoreExport(RowStore.at(address), ExportOptions.ALL, JobProgress.NONE)
                    .recorded(source, Long.MAX_VALUE, () -> false);
        }
        Map<String, BigDecimal> accounts = new TreeMap<>();
        Map<String, BigDecimal> ledgers = new TreeMap<>();
        List<String> lines = Files.readAllLines(balances);
        for (String line : lines.subList(1, lines.size())) {
            String[] cells = line.split(",");
            BigDecimal balance = new BigDecimal(cells[3]);
            if (balance.signum() != 0) {
                boolean isAccount = cells[0].equals("ACCOUNT");
                String ledger = isAccount ? "CASH" : line.startsWith("POOL,,") ? "COMMON_POOL" : cells[0];
                ledgers.merge(ledger, balance, BigDecimal::add);
                ledgers.merge("OUTSIDE", balance.negate(), BigDecimal::add);
                if (isAccount) {
                    accounts.put(cells[1], balance);
                }
            }
        }
        try (Connection store = DriverManager.getConnection("jdbc:" + address)) {
            assertEquals(accounts, figures(store, "SELECT account, balance FROM current_balances"));
            assertEquals(ledgers, figures(store, "SELECT ledger, balance FROM trial_balance"));
            assertEquals(ledgers, figures(store, "SELECT ledger, booked FROM trial_balance"));
            Map<String, BigDecimal> crash = figures(store, """
                    SELECT 'accounts', count(DISTINCT account_id) FROM position_changes
                    UNION ALL SELECT 'close-outs', count(*) FROM close_outs
                    UNION ALL SELECT 'haircuts', count(*) FROM haircuts""");
            assertTrue(
                    crash.get("accounts").intValue() > ACCOUNTS
                            && crash.get("close-outs").intValue() > ACCOUNTS / 5
                            && !crash.containsKey("haircuts"),
                    crash::toString);
        }
    }

    /** The rows of a name and an amount in cents that is not 0. */
    private static Map<String, BigDecimal> figures(Connection store, String query) throws SQLException {
        Map<String, BigDecimal> figures = new TreeMap<>();
        try (Statement statement = store.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                if (rows.getBigDecimal(2).signum() != 0) {
                    figures.put(rows.getString(1), rows.getBigDecimal(2).setScale(2));
                }
            }
        }
        return figures;
    }

    /**
     * Before each fault the flow waits until all responses have arrived and all nodes take part. Then it sends the rows
     * around a mark price, and the fault comes while they are in flight.
     */
    private final class Faults implements SessionRunner.Disruption {
        private final Deque<Fault> plan = new ArrayDeque<>();
        private CompletableFuture<Void> making = CompletableFuture.completedFuture(null);
        private CompletableFuture<Void> calm;
        private long step;
        private int killed;

        private record Fault(long step, Runnable action) {}

        Faults(List<Long> markRows) {
            IntToLongFunction stepAt = percent -> (markRows.get(markRows.size() * percent / 100) - 1) / ROWS_A_STEP;
            plan.add(new Fault(stepAt.applyAsLong(44), this::killLeader));
            plan.add(new Fault(stepAt.applyAsLong(50), this::snapshot));
            plan.add(new Fault(stepAt.applyAsLong(56), this::killLeader));
        }

        private void snapshot() {
            making = CompletableFuture.runAsync(cluster::snapshot);
        }

        private void killLeader() {
            killed = cluster.killLeader();
            making = CompletableFuture.runAsync(() -> {
                // Otherwise the killed node might lead again.
                cluster.awaitLeader();
                cluster.node(killed).start();
            });
        }

        @Override
        public boolean isHolding(long sent, long total) {
            if (!plan.isEmpty() && step > plan.peek().step) {
                plan.remove().action.run();
                calm = null;
            }
            if (!plan.isEmpty() && step == plan.peek().step) {
                if (calm == null) {
                    calm = making.thenRunAsync(() -> {
                        assertTrue(client.awaitAnswers(Polling.TIMEOUT), "all rows so far are answered");
                        cluster.awaitReady();
                    });
                }
                if (!calm.isDone()) {
                    return true;
                }
                calm.join();
            }
            step++;
            return false;
        }

        @Override
        public boolean isOver() {
            making.join();
            return plan.isEmpty();
        }
    }
}
