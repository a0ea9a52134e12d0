package org.tallystick.terminal.log;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.tallystick.archive.export.FileExport;
import org.tallystick.archive.export.StoreExport;
import org.tallystick.archive.export.StoreExport.ExportResult;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.archive.reconcile.CheckReport;
import org.tallystick.archive.reconcile.StoreCheck;
import org.tallystick.archive.source.ArchiveAddress;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.store.FileFormat;
import org.tallystick.archive.store.OldStores;
import org.tallystick.archive.store.PostgresFailures;
import org.tallystick.archive.store.RowStore;
import org.tallystick.archive.store.ShardedStore;
import org.tallystick.archive.store.StoreLock;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.base.PathSyntax;
import org.tallystick.codecs.EngineTime;
import org.tallystick.gateway.common.WriteFailures;
import org.tallystick.terminal.console.ClusterWait;
import org.tallystick.terminal.console.EngineTimeConverter;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.MetricsPages;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally log export}: the event stream as tables, in a database or in files. */
@Command(
        name = "export",
        subcommands = {LogExportCommand.Check.class},
        description = {
            "Writes a node's events as tables: orders, trades, rejections, sessions and more, one row per event.",
            "A DuckDB file or PostgreSQL schema gets every event exactly once: a later export continues where the last",
            "one ended, also after kill -9. A folder gets CSV, JSON lines or Parquet files.",
            "Shards get a schema or a folder each, and views merge the schemas.",
            "docs/operating/sql-store.md describes tables, views and example queries."
        },
        exitCodeList = {"0:done", "1:the export failed, or the recording is damaged"},
        footer = {
            "  tally log export --dir target/c3/node-0 --to duckdb:target/day.duckdb",
            "  tally log export --dir target/c3/node-0 --to 'postgres://tally@localhost/market?schema=day'",
            "  tally log export --connect localhost:20004 --connect localhost:20014 --follow --to postgres://...",
            "  tally log export --dir target/c3/node-0 --to target/day --format parquet --books 1s --depth 5",
            "  tally log export --dir target/s2 --to duckdb:target/shards.duckdb",
            "  tally log export check --dir target/c3/node-0 --to duckdb:target/day.duckdb",
            "PGPASSWORD, ~/.pgpass, PGSSLMODE and the like apply as in psql. Beyond loopback, PostgreSQL needs TLS,",
            "unless sslmode=disable is stated."
        })
public final class LogExportCommand extends TallyCommand {
    @Mixin
    private LogSources sources;

    @Mixin
    private PurgedEventsOption backup;

    @Option(
            names = "--to",
            paramLabel = "WHERE",
            description = "duckdb:FILE, postgres://USER@HOST:PORT/DATABASE?schema=NAME (default: schema tallystick), or"
                    + " a folder.")
    private String to;

    @Option(names = "--format", paramLabel = "FORMAT", description = "Format of files: csv, jsonl or parquet.")
    private FileFormat format;

    @Option(
            names = "--tables",
            paramLabel = "NAME",
            split = ",",
            description = "Only these tables. A store always gets instruments, participants, accounts, sessions,"
                    + " controls, assets, clearing_terms, margin_terms and settlement_terms, and their changes."
                    + " Files may also be views: trade_tape, order_life, order_status,"
                    + " market_stats, candles, participant_activity, statements, current_balances,"
                    + " current_positions, trial_balance, close_out_report, loss_shares,"
                    + " funding_report, expiry_report, current_debts,"
                    + " deleveraging_report, liquidation_report, current_derivatives,"
                    + " current_instruments, current_participants, current_accounts.")
    private List<String> tables = List.of();

    @Option(
            names = "--books",
            paramLabel = "INTERVAL",
            description = "Sample the books at multiples of this engine time, for example 1s; default: not at all.")
    private Duration books;

    @Option(
            names = "--depth",
            paramLabel = "N",
            description = "Levels of each side in a sample; default: ${DEFAULT-VALUE}.")
    private int depth = 10;

    @Option(
            names = "--candles",
            paramLabel = "INTERVAL",
            defaultValue = "1m",
            description = "Length of a candle and of an interval of activity in files, whole seconds; default:"
                    + " ${DEFAULT-VALUE}. A store has candles(seconds) for any.")
    private Duration candles;

    @Option(
            names = "--from",
            paramLabel = "TIME",
            converter = EngineTimeConverter.class,
            description = "Files only: first engine time, ISO-8601 with a zone, 2023-02-07T02:30:00Z.")
    private Long from;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            converter = EngineTimeConverter.class,
            description = "Engine time before which the export ends, ISO-8601 with a zone.")
    private Long until;

    @Option(
            names = "--follow",
            description = "Follow running nodes until Ctrl-C; needs --connect or shards, and a store. Waits through"
                    + " an outage or failover of PostgreSQL.")
    private boolean isFollowing;

    @Option(
            names = "--rebuild-after-restore",
            description = "With --follow: if a restore has lost events that the store has, rename the store to"
                    + " NAME_before_GENERATION and fill a new one, in place of exit code 1.")
    private boolean rebuilds;

    @Option(
            names = "--standby",
            description =
                    "With --follow: wait while another export feeds the PostgreSQL store, in place of exit code 1.")
    private boolean standsBy;

    @Mixin
    private MetricsPages pages;

    private final ExportMetrics metrics = new ExportMetrics();
    private volatile boolean isStopped;

    /** Not null while the export ends in order to replace its store. */
    private volatile LastRestore restore;

    /** Not null while all shards end, because one could not write to their store. */
    private volatile ExportException writeFailure;

    @Override
    public Integer call() throws Exception {
        check(to != null, "Say where to: --to duckdb:FILE, --to postgres://..., or --to FOLDER --format csv");
        if (!RowStore.isStore(to) || to.matches("duckdb:.*:/.*")) {
            String problem = PathSyntax.problemOfTarget(to.replaceFirst("^duckdb:", ""));
            check(problem == null, "--to takes duckdb:FILE, postgres://... or a folder: " + problem);
        }
        check(depth >= 1, "--depth must be 1 or more but was " + depth);
        check(candles.toNanos() % TimeUnit.SECONDS.toNanos(1) == 0, "--candles must be whole seconds");
        check(isFollowing || !rebuilds, "--rebuild-after-restore needs --follow");
        check(isFollowing || !standsBy, "--standby needs --follow");
        check(isFollowing || !pages.isGiven(), "--metrics needs --follow");
        try (MetricsPages open = pages.needs(storeFolder()).open();
                Progress progress = Progress.on(err(), "opening", "events", 0)) {
            open.metrics(metrics::text);
            open.readiness(metrics::obstacle);
            // What was read so far is kept.
            return untilCtrlC(
                    () -> isStopped = true,
                    Duration.ofSeconds(10),
                    () -> isFollowing
                            ? open.retryingWrites(() -> isStopped, this::warn, () -> export(progress))
                            : export(progress));
        }
    }

    private int export(Progress progress) {
        boolean isStore = RowStore.isStore(to);
        if (isStore) {
            check(format == null, "--format applies to files, not to a store");
            check(from == null, "--from is for files: a store holds everything from the first event on");
            check(
                    sources.shardFile() != null
                            || isFollowing == !sources.archives().isEmpty(),
                    "--follow and --connect HOST:PORT go together");
        } else {
            check(format != null, "--to names a folder: say what the files are, --format csv, jsonl or parquet");
            check(!isFollowing, "--follow is for a store: files are written when the export is complete");
        }
        ShardJobs shards = new ShardJobs(sources, backup, this::warn);
        shards.verifyBackup(isFollowing);
        if (isFollowing) {
            return new ExportStandby(to, metrics, () -> isStopped, this::warn)
                    .run(standsBy, () -> followAll(shards, progress));
        }
        if (shards.numbers().isEmpty()) {
            return isStore
                    ? intoStore(RowStore.at(to), shards::node, "", progress)
                    : intoFiles(files(Path.of(to), progress), shards::node, progress);
        }
        return isStore
                ? intoShardedStore(shards, progress)
                : shards.inTurn(shard -> intoFiles(
                        files(Path.of(to, "shard-" + shard), progress).expect(shard),
                        () -> shards.node(shard),
                        progress));
    }

    private int followAll(ShardJobs shards, Progress progress) {
        boolean hasShards = !shards.numbers().isEmpty();
        writeFailure = null;
        while (true) {
            int exitCode = hasShards
                    ? intoShardedStore(shards, progress)
                    : follow(
                            new StoreExport(RowStore.at(to), options(), progress),
                            shards,
                            0,
                            metrics.follow(),
                            result -> {
                                progress.close();
                                return report("", result);
                            });
            if (writeFailure != null) {
                throw writeFailure;
            }
            if (restore == null) {
                return exitCode;
            }
            LastRestore found = restore;
            restore = null;
            warn(found + ". The store has events that were lost, and is kept as "
                    + OldStores.setAside(to, hasShards, "_before_" + found.generation())
                    + ". A new one takes its place");
        }
    }

    private int follow(
            StoreExport export,
            ShardJobs shards,
            int shard,
            Consumer<ExportCheckpoint> onWritten,
            ToIntFunction<ExportResult> report) {
        List<ArchiveAddress> archives = shards.archives(shard);
        try {
            // After a failed write, only one that succeeds makes the process ready again.
            Consumer<ExportCheckpoint> listener = onWritten.andThen(written -> pages.readiness(metrics::obstacle));
            return report.applyAsInt(
                    export.live(archives, backup.folder(sources.cluster(), shard), end(), this::isOver, listener));
        } catch (ExportException e) {
            if (WriteFailures.reasonOf(e, storeFolder()) != null
                    || (standsBy ? StoreLock.isOutOfReach(e) : PostgresFailures.isOutage(e))) {
                writeFailure = e;
                return ExitCodes.FAILED;
            }
            LastRestore found = e.isOfDivergedHistory()
                    ? LastRestore.at(archives, node -> backup.join(node, sources.cluster(), shard, this::warn))
                    : null;
            if (found == null) {
                throw e;
            }
            if (!rebuilds) {
                throw new ExportException(
                        found + ", so the store's history has diverged. " + ExportCheckpoint.KEEP_STORE
                                + ", or add --rebuild-after-restore",
                        e);
            }
            restore = found;
            return ExitCodes.FAILED;
        }
    }

    /** Null unless the store is a file. */
    private Path storeFolder() {
        return RowStore.fileOf(to)
                .map(file -> file.toAbsolutePath().getParent())
                .orElse(null);
    }

    private boolean isOver() {
        return isStopped || restore != null || writeFailure != null;
    }

    private int intoShardedStore(ShardJobs shards, Progress progress) {
        ExportOptions options = options();
        try (ShardedStore whole = new ShardedStore(to)) {
            Map<Integer, RowStore> stores = whole.open(shards.numbers(), options, progress::onNotice);
            progress.close();
            if (isFollowing) {
                metrics.onShardFailure(null);
                return shards.atOnce(metrics::onShardFailure, shard -> {
                    JobProgress notices = shards.notices(shard);
                    Consumer<ExportCheckpoint> onWritten = metrics.follow("shard", Integer.toString(shard));
                    List<ArchiveAddress> archives = shards.archives(shard);
                    new ClusterWait(() -> isStopped, why -> {}, notices::onNotice)
                            .untilRouted(() -> ArchiveAddress.replyChannel(archives));
                    return follow(
                            new StoreExport(stores.get(shard), options, notices),
                            shards,
                            shard,
                            onWritten,
                            result -> report("shard " + shard + ": ", result));
                });
            }
            return shards.inTurn(
                    shard -> intoStore(stores.get(shard), () -> shards.node(shard), "shard " + shard + ": ", progress));
        }
    }

    private int intoStore(RowStore store, Supplier<NodeSource> source, String lead, Progress progress) {
        StoreExport export = new StoreExport(store, options(), progress);
        ExportResult result;
        try (NodeSource node = source.get()) {
            result = export.recorded(node, end(), () -> isStopped);
        }
        progress.close();
        return report(lead, result);
    }

    private long end() {
        return until == null ? Long.MAX_VALUE : until;
    }

    private ExportOptions options() {
        return checked(
                "--tables: ",
                () -> new ExportOptions(
                        tables.isEmpty() ? ExportTable.OF_EVENTS : ExportTable.named(String.join(",", tables)),
                        books == null ? 0 : books.toNanos(),
                        books == null ? 0 : depth));
    }

    private int report(String lead, ExportResult result) {
        say(
                lead + "%,d events added, up to event %,d, log position %,d, engine time %s",
                result.events(),
                result.to().lastSeq(),
                result.to().logPosition(),
                EngineTime.text(result.to().engineTimeNs()));
        if (result.events() > 0) {
            say(
                    lead + "%.1f s, %,.0f events a second; indexes %.1f s",
                    result.loadNs() / 1e9,
                    result.events() * 1e9 / result.loadNs(),
                    result.indexNs() / 1e9);
        }
        if (result.damage() != null) {
            warn(lead + "the recording ends before its time: " + result.damage());
            return ExitCodes.FAILED;
        }
        return ExitCodes.DONE;
    }

    private FileExport files(Path folder, Progress progress) {
        return checked(
                "--tables: ",
                () -> new FileExport(
                        folder,
                        new FileExport.Request(
                                format,
                                tables,
                                books == null ? 0 : books.toNanos(),
                                depth,
                                candles.toSeconds(),
                                from == null ? Long.MIN_VALUE : from,
                                end()),
                        progress));
    }

    private int intoFiles(FileExport export, Supplier<NodeSource> source, Progress progress) {
        List<FileExport.Written> files;
        try (NodeSource node = source.get()) {
            files = export.run(node, () -> isStopped);
        }
        progress.close();
        files.forEach(file -> say("%,14d rows  %s", file.rows(), file.path()));
        return ExitCodes.DONE;
    }

    /** {@code tally log export check}: a store held against the recording. */
    @Command(
            name = "check",
            description = {
                "Compares a store with the recorded stream, up to the store's checkpoint: every column of every row,",
                "counts and sums by table, instrument and day, gaps in trade ids, quantities of every order, open",
                "orders, and the market of an engine that runs the log. Changes nothing."
            },
            exitCodeList = {"0:no difference", "1:a difference, or something could not be read"},
            footer = "  tally log export check --dir target/c3/node-0 --to duckdb:target/day.duckdb")
    static final class Check extends TallyCommand {
        @Mixin
        private LogSources sources;

        @Mixin
        private PurgedEventsOption backup;

        @Option(
                names = "--to",
                paramLabel = "STORE",
                required = true,
                description = "The store: duckdb:FILE or postgres://...")
        private String to;

        @Option(names = "--no-replay", description = "Do not run the log through an engine.")
        private boolean isNotReplaying;

        @Override
        public Integer call() {
            check(RowStore.isStore(to), "--to must name a store, duckdb:FILE or postgres://...");
            ShardJobs shards = new ShardJobs(sources, backup, this::warn);
            if (shards.numbers().isEmpty()) {
                return compare(shards::node, RowStore.at(to));
            }
            try (ShardedStore whole = new ShardedStore(to)) {
                Map<Integer, RowStore> stores = whole.openForReading();
                for (int shard : stores.keySet()) {
                    if (sources.shardNumber() == null && !shards.numbers().contains(shard)) {
                        throw new ExportException("the store also has shard " + shard + ", which the shard file lacks."
                                + " Add it there, or check one shard at a time with --shard");
                    }
                }
                return shards.inTurn(shard -> {
                    if (!stores.containsKey(shard)) {
                        throw new ExportException("the store does not have this shard");
                    }
                    say("shard %s:", shard);
                    return compare(() -> shards.node(shard), stores.get(shard));
                });
            }
        }

        private int compare(Supplier<NodeSource> source, RowStore store) {
            CheckReport report;
            try (Progress progress = Progress.on(err(), "opening", "events", 0);
                    NodeSource node = source.get()) {
                report = new StoreCheck(node, store, !isNotReplaying, progress).run();
            }
            print(report);
            return report.isClean() ? ExitCodes.DONE : ExitCodes.FAILED;
        }

        private void print(CheckReport report) {
            say(
                    "the store was fed up to event %,d, log position %,d, engine time %s; running hash %016x as in the"
                            + " stream",
                    report.checkpoint().lastSeq(),
                    report.checkpoint().logPosition(),
                    Instant.ofEpochSecond(0, report.checkpoint().engineTimeNs()),
                    report.checkpoint().place().runningHash());
            TextTable tables = new TextTable("table", "in the stream", "in the store", "sums", "differing");
            report.tables()
                    .forEach(table -> tables.row(
                            table.name(), table.inStream(), table.inStore(), table.parts(), table.differing()));
            sayAll(tables.lines("table"));
            if (report.ledger() == null) {
                say("orders: not balanced, the store does not have all of orders, order_events and trades");
            } else {
                say(
                        "orders: %,d; entered %,d, changes %,d, fills %,d, open %,d (%,d orders)",
                        report.ledger().orders(),
                        report.ledger().entered(),
                        report.ledger().changed(),
                        report.ledger().filled(),
                        report.ledger().open(),
                        report.openOrders());
            }
            say("engine: %s", report.engine());
            say("%.1f s", report.wallNs() / 1e9);
            report.differences().forEach(difference -> say("DIFFERS %s", difference));
            say(
                    report.isClean()
                            ? "clean: the store holds what the stream says"
                            : "the store does NOT hold what the stream says");
        }
    }
}
