package org.tallystick.archive.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.backup.BackupJob;
import org.tallystick.archive.backup.BackupSources;
import org.tallystick.archive.backup.BackupWriter;
import org.tallystick.archive.scenario.ClearedDay;
import org.tallystick.archive.scenario.FairDay;
import org.tallystick.archive.scenario.OrderTypesDay;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.scenario.SolventDay;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.store.ShardedStore;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.base.JvmFlags;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.testing.Release;
import org.tallystick.testing.TestJvm;

/** Until the rules are upgraded, release 0.3.0 continues the backups and stores that this build has written to. */
@Tag("process")
final class RollbackTest {
    private static final List<String> QUICK_JVM = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");
    private static final int INCREMENTS_TO_MERGE = 13;

    private static String releasedClassPath;

    private final Map<Integer, Scenario> shards = new TreeMap<>(Map.of(0, shard(0), 7, shard(7)));
    private final Scenario node = shards.get(0);

    @TempDir
    private Path folder;

    /** The compiler takes from the release's sources only the classes that the program needs. */
    @BeforeAll
    @Timeout(600)
    static void compileRelease(@TempDir Path classes) throws Exception {
        Release release = Release.of("0ad9ee3");
        List<String> path = new ArrayList<>(release.clientJars());
        path.add(classes.toString());
        path.add(release.folder()
                .resolve("archive-tools/store/src/main/resources")
                .toString());
        Stream.of(TestJvm.CLASS_PATH.split(File.pathSeparator))
                .filter(jar -> jar.endsWith(".jar") && !jar.matches(".*tallystick-[^/]*"))
                .forEach(path::add);
        releasedClassPath = String.join(File.pathSeparator, path);
        String sources = Stream.of(
                        "archive-tools",
                        "archive-tools/store",
                        "cluster-node/engine",
                        "cluster-node/node",
                        "client/embedded")
                .map(module ->
                        release.folder().resolve(module + "/src/main/java").toString())
                .collect(Collectors.joining(File.pathSeparator));
        run(List.of(
                "com.sun.tools.javac.Main",
                "-proc:none",
                "-encoding",
                "UTF-8",
                "-sourcepath",
                sources,
                "-d",
                classes.toString(),
                "src/test/resources/released/RecordKeeper.java"));
    }

    private static void run(List<String> program) throws IOException, InterruptedException {
        List<String> flags =
                Stream.concat(JvmFlags.REQUIRED.stream(), QUICK_JVM.stream()).toList();
        Process process = TestJvm.bare(flags, releasedClassPath, program.toArray(String[]::new))
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
    }

    private static Scenario shard(int number) {
        return new Scenario(ClockMode.LOG).open(genesis -> {
            ClearedDay.withClearing(genesis);
            genesis.shard = number;
            genesis.clusterId += number;
        });
    }

    private void continueWithRelease(String kind, String target) throws IOException, InterruptedException {
        Path nodes = Files.createTempDirectory(folder, "nodes");
        for (int shard : shards.keySet()) {
            shards.get(shard).timer(10).writeTo(nodes.resolve(Integer.toString(shard)));
        }
        run(List.of("RecordKeeper", nodes.toString(), kind, target));
    }

    private static void upgrade(Scenario shard) {
        OrderTypesDay.upgradeMembers(shard, shard.client(Scenario.OPERATOR, "upgrade"), 5);
    }

    @Test
    void shouldMergeABackupOnlyAfterTheUpgrade() throws Exception {
        Path backup = folder.resolve("backup");
        new SolventDay(node);

        assertEquals(1, formatAfterIncrements(backup, BackupJob::mergeIncrementsAfterUpgrade));
        continueWithRelease("backup", backup.toString());

        upgrade(node);
        assertEquals(2, formatAfterIncrements(backup, BackupJob::mergeIncrementsAfterUpgrade));
    }

    @Test
    void shouldMergeBeforeTheUpgradeIfAskedOrAlreadyMerged() throws Exception {
        Path backup = folder.resolve("backup");
        new SolventDay(node);

        assertEquals(2, formatAfterIncrements(backup, BackupJob::mergeIncrements));
        assertEquals(2, formatAfterIncrements(backup, BackupJob::mergeIncrementsAfterUpgrade));
    }

    /** The format of the newest manifest, which is 2 if the job has just merged. */
    private int formatAfterIncrements(Path backup, Consumer<BackupJob> merging) throws IOException {
        try (BackupWriter writer = BackupWriter.open(backup)) {
            for (int i = 0; i < INCREMENTS_TO_MERGE; i++) {
                writer.add(node.timer(10), JobProgress.NONE);
            }
            Path stopped = node.timer(10).writeTo(Files.createTempDirectory(folder, "node"));
            try (BackupSources sources = new BackupSources(List.of(stopped), List.of())) {
                BackupJob job = new BackupJob(writer, sources, JobProgress.NONE, (grown, result) -> {});
                merging.accept(job);
                job.once();
                assertEquals(0, job.mergeFailures());
            }
        }
        return Backup.open(backup).manifest().format();
    }

    @Test
    void shouldMigrateDuckDbOnlyAtTheUpgrade() throws Exception {
        String address = "duckdb:" + folder.resolve("shards.duckdb");
        assertMigratesAtTheUpgrade(address, () -> DriverManager.getConnection("jdbc:" + address));
    }

    @Test
    void shouldMigratePostgresOnlyAtTheUpgrade() throws Exception {
        String address = TestPostgres.newAddress();
        assertMigratesAtTheUpgrade(address, () -> TestPostgres.connect(address));
    }

    private void assertMigratesAtTheUpgrade(String address, Callable<Connection> user) throws Exception {
        continueWithRelease("store", address);
        // The prices of these days have more decimals than the views that the release has made.
        new SolventDay(new ClearedDay(node).node);
        export(address);
        assertHasRows(user, "trade_tape WHERE price <> round(price)", "current_derivatives");

        continueWithRelease("store", address);

        shards.values().forEach(RollbackTest::upgrade);
        new FairDay(node);
        export(address);
        assertHasRows(user, "debts", "funding_report", "current_derivatives WHERE basis_ppm IS NOT NULL");
    }

    private void export(String address) {
        try (ShardedStore whole = new ShardedStore(address)) {
            whole.open(shards.keySet(), ExportOptions.ALL, notice -> {})
                    .forEach((shard, store) -> new StoreExport(store, ExportOptions.ALL, JobProgress.NONE)
                            .recorded(shards.get(shard), Long.MAX_VALUE, () -> false));
        }
    }

    private static void assertHasRows(Callable<Connection> user, String... relations) throws Exception {
        try (Connection connection = user.call()) {
            for (String relation : relations) {
                assertNotEquals(List.of(), StoreExportContract.rows(connection, "SELECT * FROM " + relation), relation);
            }
        }
    }
}
