package org.tallystick.terminal.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.tallystick.archive.backup.Attachments;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.backup.Manifest;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.archive.source.Text;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Interval;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally backup list}: what a backup holds, and how old it is. */
@Command(
        name = "list",
        description =
                "Shows what a backup holds, with its last increments (runs) and snapshots. Reads only manifests and settings.",
        exitCodeList = {"0:done", "1:the backup is older than --max-age, or its newest increment is incomplete"},
        footer = {
            "  tally backup list --from target/backup",
            "  tally backup list --from target/backup --max-age 2h --prometheus"
        })
final class BackupListCommand extends TallyCommand {
    private static final int MAX_LAST = 100_000;

    @Mixin
    private BackupOptions options;

    @Option(
            names = "--last",
            paramLabel = "N",
            defaultValue = "10",
            description = "Show this many increments and snapshots; default: ${DEFAULT-VALUE}.")
    private int last;

    @Option(
            names = "--max-age",
            paramLabel = "TIME",
            converter = Interval.class,
            description = "Fail if the record in the backup ends longer ago than this, such as 15m or 1d.")
    private Duration maxAge;

    @Option(names = "--json", description = "Print JSON.")
    private boolean isJson;

    @Option(names = "--prometheus", description = "Print metrics in Prometheus' text format, for a textfile collector.")
    private boolean isPrometheus;

    /** The components are the keys of the JSON. */
    record Listing(
            String folder,
            long clusterId,
            String createdAt,
            String recordTime,
            long firstEvent,
            long lastEvent,
            String runningHash,
            long logStart,
            long logEnd,
            long bytes,
            long runCount,
            int snapshotCount,
            List<Run> runs,
            List<Snapshot> snapshots,
            Set<String> settings,
            Boolean requiresKeys,
            List<Attachments.Seal> seals) {}

    record Run(
            long run,
            String createdAt,
            String recordTime,
            long lastEvent,
            long logEnd,
            long bytes,
            int snapshots,
            String source) {}

    record Snapshot(long logPosition, long lastEvent, long run, long bytes) {}

    @Override
    public Integer call() throws IOException {
        check(last >= 0 && last <= MAX_LAST, "--last " + last + ": expected 0 to " + MAX_LAST);
        check(!isJson || !isPrometheus, "--json and --prometheus: choose one");
        Backup backup;
        try (Progress progress = progress("verifying", "bytes")) {
            backup = options.open(progress);
        }
        Manifest newest = backup.manifest();
        if (isPrometheus) {
            out().print(BackupMetrics.of(newest));
            out().flush();
        } else if (isJson) {
            SavedSettings saved = new SavedSettings(backup);
            Text.printJson(
                    out(),
                    new Listing(
                            backup.name(),
                            newest.clusterId(),
                            newest.createdAt(),
                            newest.recordTime().toString(),
                            newest.firstEventSeq(),
                            newest.eventSeq(),
                            newest.runningHash(),
                            newest.log().start(),
                            newest.log().end(),
                            newest.totalBytes(),
                            newest.run(),
                            newest.allSnapshots().count(),
                            runs(backup),
                            snapshots(backup),
                            saved.files.keySet(),
                            saved.requiresKeys,
                            backup.attachments().seals()));
        } else {
            print(backup);
        }
        Duration age = Duration.between(newest.recordTime(), Instant.now());
        if (maxAge != null && age.compareTo(maxAge) > 0) {
            warn(Text.of(
                    "%s is too old: its record ends at %s, %,d s ago",
                    backup.name(), BackupText.time(newest.recordTime()), age.toSeconds()));
            return ExitCodes.FAILED;
        }
        return ExitCodes.DONE;
    }

    private void print(Backup backup) throws IOException {
        say("%s holds %s.", backup.name(), BackupText.holds(backup.manifest()));
        String lateBegin = BackupText.lateBegin(backup.manifest());
        if (lateBegin != null) {
            say("%s", lateBegin);
        }
        sayAll(BackupText.attachments(backup));
        TextTable runs = new TextTable(
                "increment", "made", "record up to", "last event", "log position", "bytes", "snapshots", "from");
        for (Run run : runs(backup)) {
            runs.row(
                    run.run,
                    BackupText.time(Instant.parse(run.createdAt)),
                    BackupText.time(Instant.parse(run.recordTime)),
                    run.lastEvent,
                    run.logEnd,
                    run.bytes,
                    run.snapshots,
                    run.source);
        }
        print(runs);
        TextTable snapshots = new TextTable("snapshot at log position", "last event", "bytes", "increment");
        for (Snapshot snapshot : snapshots(backup)) {
            snapshots.row(snapshot.logPosition, snapshot.lastEvent, snapshot.bytes, snapshot.run);
        }
        print(snapshots);
    }

    private void print(TextTable table) {
        if (!table.isEmpty()) {
            say("");
            sayAll(table.lines("made", "record up to", "from"));
        }
    }

    private List<Run> runs(Backup backup) {
        long newest = backup.manifest().run();
        return LongStream.rangeClosed(Math.max(1, newest - last + 1), newest)
                .mapToObj(backup::manifest)
                .map(run -> new Run(
                        run.run(),
                        run.createdAt(),
                        run.recordTime().toString(),
                        run.eventSeq(),
                        run.log().end(),
                        run.bytes(),
                        run.snapshots().size(),
                        run.source()))
                .toList();
    }

    private List<Snapshot> snapshots(Backup backup) {
        Deque<Snapshot> found = new ArrayDeque<>();
        long run = backup.manifest().allSnapshots().run();
        while (run > 0 && found.size() < last) {
            Manifest manifest = backup.manifest(run);
            for (int i = manifest.snapshots().size() - 1; i >= 0 && found.size() < last; i--) {
                Manifest.Snapshot snapshot = manifest.snapshots().get(i);
                long bytes = snapshot.consensus().end()
                        - snapshot.consensus().start()
                        + snapshot.service().end()
                        - snapshot.service().start();
                found.addFirst(new Snapshot(snapshot.logPosition(), snapshot.eventSeq(), run, bytes));
            }
            run = Math.min(run - 1, manifest.snapshotsBefore().run());
        }
        return List.copyOf(found);
    }
}
