package org.tallystick.archive.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.reconcile.StoreCheck;
import org.tallystick.archive.scenario.ClearedDay;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.store.RowStore;
import org.tallystick.archive.store.ShardedStore;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.codecs.types.ClockMode;

/** Several shards in one store. */
final class ShardedExportTest {
    private static final long EARLY_NS = Scenario.START_NS + TimeUnit.MILLISECONDS.toNanos(40);

    private final Scenario first = day(0);
    private final Scenario second = day(7);

    @TempDir
    private Path folder;

    static Scenario day(int shard) {
        return new ClearedDay(new Scenario(ClockMode.LOG).open(genesis -> {
                    ClearedDay.withClearing(genesis);
                    genesis.shard = shard;
                    genesis.clusterId += shard;
                }))
                .node;
    }

    @Test
    @Tag("slow")
    void shouldUniteShardsInDuckDb() throws Exception {
        String address = "duckdb:" + folder.resolve("shards.duckdb");
        assertUnites(address, () -> DriverManager.getConnection("jdbc:" + address));
    }

    @Test
    @Tag("process")
    void shouldUniteShardsInPostgres() throws Exception {
        String address = TestPostgres.newAddress();
        assertUnites(address, () -> TestPostgres.connect(address));
    }

    /** A shard joins a store that has another, and both are resumed at once. */
    private void assertUnites(String address, Callable<Connection> user) throws Exception {
        feed(address, Map.of(0, first), EARLY_NS);
        feed(address, Map.of(7, second), EARLY_NS);
        feed(address, Map.of(0, first, 7, second), Long.MAX_VALUE);

        try (ShardedStore whole = new ShardedStore(address)) {
            Map<Integer, RowStore> stores = whole.openForReading();
            Map.of(0, first, 7, second)
                    .forEach((shard, node) -> assertEquals(
                            List.of(),
                            new StoreCheck(node, stores.get(shard), true, JobProgress.NONE)
                                    .run()
                                    .differences()));
        }
        try (Connection connection = user.call()) {
            for (String relation :
                    List.of("orders", "trade_tape", "statements", "current_balances", "candles(60)", "activity(60)")) {
                List<String> counts = StoreExportContract.rows(
                        connection, "SELECT shard, count(*) FROM " + relation + " GROUP BY 1 ORDER BY 1");
                String count = counts.get(0).substring(2);
                assertEquals(List.of("0 " + count, "7 " + count), counts, relation);
            }
            assertEquals(
                    List.of("0 0", "7 7"),
                    StoreExportContract.rows(
                            connection, "SELECT DISTINCT shard, trade_id >> 51 FROM trades ORDER BY 1"));
        }

        assertRefused("holds several shards", () -> feed(RowStore.at(address), first, Long.MAX_VALUE));
        assertRefused("its genesis says shard 7", () -> feed(address, Map.of(3, second), Long.MAX_VALUE));
    }

    @Test
    void shouldNotTakeShardsIntoTheStoreOfOneCluster() {
        String address = "duckdb:" + folder.resolve("one.duckdb");
        feed(RowStore.at(address), first, EARLY_NS);

        assertRefused("holds one cluster", () -> feed(address, Map.of(0, first), Long.MAX_VALUE));
    }

    private static void assertRefused(String text, Executable export) {
        String message = assertThrows(RuntimeException.class, export).getMessage();
        assertTrue(message.contains(text), message);
    }

    static void feed(String address, Map<Integer, Scenario> shards, long untilNs) {
        try (ShardedStore whole = new ShardedStore(address)) {
            CompletableFuture.allOf(whole.open(shards.keySet(), ExportOptions.ALL, notice -> {}).entrySet().stream()
                            .map(store -> CompletableFuture.runAsync(
                                    () -> feed(store.getValue(), shards.get(store.getKey()), untilNs),
                                    task -> new Thread(task).start()))
                            .toArray(CompletableFuture<?>[]::new))
                    .join();
        }
    }

    private static void feed(RowStore store, Scenario node, long untilNs) {
        new StoreExport(store, ExportOptions.ALL, JobProgress.NONE).recorded(node, untilNs, () -> false);
    }
}
