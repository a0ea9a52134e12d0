package org.tallystick.archive.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.export.StoreExport.ExportResult;
import org.tallystick.archive.reconcile.StoreCheck;
import org.tallystick.archive.source.ArchiveAddress;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.store.RowStore;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.client.access.ClientKey;
import org.tallystick.flow.generate.FlowGenerator;
import org.tallystick.flow.generate.FlowProfile;
import org.tallystick.flow.run.ClusterAccess;
import org.tallystick.flow.run.FlowRun;
import org.tallystick.flow.run.RunSummary;
import org.tallystick.flow.run.SessionRunner;
import org.tallystick.node.Durability;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.Polling;

/** Following a node that is a process of its own. */
@Timeout(240)
@Order(1)
@Tag("process")
final class LiveExportTest {
    private static final int ROWS = 4_000;
    private static final long ROWS_PER_SECOND = 2_500;
    private static final ExportOptions WITH_BOOKS =
            new ExportOptions(ExportTable.OF_EVENTS, TimeUnit.MINUTES.toNanos(5), 5);

    @TempDir
    private Path folder;

    private LocalCluster cluster;
    private final AtomicBoolean isStopped = new AtomicBoolean();
    private final AtomicLong seen = new AtomicLong();

    @BeforeEach
    void startNode() {
        cluster = LocalCluster.start(LocalClusterConfig.builder(TestPorts.clusterFolder(folder))
                .nodes(1)
                .durability(Durability.MEMORY)
                .jvmFlag("-XX:TieredStopAtLevel=1")
                .build());
    }

    @AfterEach
    void killNode() {
        isStopped.set(true);
        cluster.kill(0);
        cluster.close();
    }

    private CompletableFuture<RunSummary> trade(int rows) throws IOException {
        Path flow = folder.resolve("flow.csv");
        Path instruments = new FlowGenerator(FlowProfile.ALL_TYPES, rows, 1).write(flow);
        FlowRun run = new FlowRun(flow, instruments, folder.resolve("run"), 0);
        return CompletableFuture.supplyAsync(() -> {
            try {
                return new SessionRunner(
                                run, () -> ClusterAccess.quiet(cluster), ROWS_PER_SECOND, (stage, done, total) -> {})
                        .run();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private CompletableFuture<ExportResult> follow(String address, ExportOptions options) {
        return CompletableFuture.supplyAsync(() -> new StoreExport(
                        RowStore.at(address),
                        options,
                        (stage, unit, done, total) -> seen.accumulateAndGet(done, Math::max))
                .live(
                        cluster.members().stream()
                                .map(member -> ArchiveAddress.of(
                                        member, ClientKey.of(cluster.key().orElseThrow())))
                                .toList(),
                        null,
                        Long.MAX_VALUE,
                        isStopped::get,
                        written -> {}));
    }

    @Test
    void shouldFollowANodeThatIsKilledAndStartedAgain() throws Exception {
        String address = "duckdb:" + folder.resolve("store.duckdb");
        CompletableFuture<RunSummary> traded = trade(ROWS);
        CompletableFuture<ExportResult> export = follow(address, WITH_BOOKS);

        Polling.await(() -> seen.get() > ROWS / 4 || export.isDone());
        cluster.kill(0);
        cluster.start(List.of(0));
        long last = traded.get().lastEventSeq();
        Polling.await(() -> seen.get() >= last || export.isDone());
        isStopped.set(true);
        ExportResult result = export.get();

        assertTrue(result.to().lastSeq() >= last, result::toString);
        assertRejectsTheStoreOfAnotherCluster();
        // A block ends every second.
        Polling.await(() -> recordedSeq() > result.to().lastSeq());
        cluster.stop(0);
        assertClean(address);

        // What the node recorded until its end is in its folder.
        ExportResult rest = new StoreExport(RowStore.at(address), WITH_BOOKS, JobProgress.NONE)
                .recorded(NodeFolder.open(node()), Long.MAX_VALUE, () -> false);
        assertEquals(result.to(), rest.from());
        assertTrue(rest.events() > 0);
        assertClean(address);
    }

    @Test
    void shouldShowWhatHappensWhileItHappens() throws Exception {
        String address = TestPostgres.newAddress();
        CompletableFuture<RunSummary> traded = trade(ROWS);
        CompletableFuture<ExportResult> first = follow(address, ExportOptions.ALL);
        Polling.await(() -> seen.get() > ROWS / 4 || first.isDone());
        isStopped.set(true);
        long left = first.get().to().lastSeq();
        isStopped.set(false);

        CompletableFuture<ExportResult> second = follow(address, ExportOptions.ALL);
        long last = traded.get().lastEventSeq();
        Polling.await(() -> written(address) >= last || second.isDone());
        try (Connection connection = TestPostgres.connect(address)) {
            assertEquals(
                    List.of(Long.toString(traded.get().trades())),
                    StoreExportContract.rows(connection, "SELECT count(*) FROM trade_tape"));
            // Indexes are made when there is nothing more to be read for the moment.
            Polling.await(() -> rows(
                            connection,
                            "SELECT count(*) FROM pg_indexes WHERE schemaname = current_schema()"
                                    + " AND indexname = 'orders_id'")
                    .equals(List.of("1")));
        }
        isStopped.set(true);

        assertEquals(left, second.get().from().lastSeq());
        cluster.stop(0);
        assertClean(address);
    }

    private void assertRejectsTheStoreOfAnotherCluster() {
        isStopped.set(false);
        Path other = RecordedMarket.shared(711, 1, 100, false);
        String address = "duckdb:" + folder.resolve("other.duckdb");
        StoreExportContract.export(other, address, ExportOptions.ALL);

        ExecutionException failure = assertThrows(
                ExecutionException.class,
                () -> follow(address, ExportOptions.ALL).get(60, TimeUnit.SECONDS));

        assertTrue(failure.getCause() instanceof ExportException, failure::toString);
        assertTrue(failure.getCause().getMessage().startsWith("the store was fed from cluster 00000000000002c7"));
    }

    private static long written(String address) {
        try (Connection connection = TestPostgres.connect(address)) {
            List<String> rows = StoreExportContract.rows(connection, "SELECT next_seq - 1 FROM export_checkpoint");
            return Long.parseLong(rows.get(0));
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    private static List<String> rows(Connection connection, String query) {
        try {
            return StoreExportContract.rows(connection, query);
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    private long recordedSeq() {
        try (EventReader reader =
                new EventReader(NodeFolder.open(node()), (seq, topic, templateId, buffer, offset, length) -> {})) {
            reader.seekSeq(Long.MAX_VALUE);
            return reader.nextSeq() - 1;
        }
    }

    private Path node() {
        return cluster.nodes().get(0).folder();
    }

    private void assertClean(String address) {
        assertEquals(
                List.of(),
                new StoreCheck(NodeFolder.open(node()), RowStore.at(address), true, JobProgress.NONE)
                        .run()
                        .differences());
    }
}
