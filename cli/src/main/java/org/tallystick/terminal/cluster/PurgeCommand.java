package org.tallystick.terminal.cluster;

import java.nio.file.Path;
import java.util.List;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.archive.purge.KeptPart;
import org.tallystick.archive.purge.PurgeJob;
import org.tallystick.archive.purge.PurgePlan;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Figures;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.ServerOptions;
import org.tallystick.terminal.console.TallyCommand;
import org.tallystick.venue.VenueBackup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally cluster purge}: frees the nodes' disks of what a backup holds. */
@Command(
        name = "purge",
        description = {
            "Removes old log and events from all nodes, while they trade.",
            "It removes whole files, and only what the backup holds and what lies before two snapshots of every",
            "member. Events also stay from the oldest snapshot of a feed process on. A member that is down blocks",
            "it. Needs an operator's key with the roles admin and view. 'tally backup create --follow",
            "--retention' purges repeatedly."
        },
        exitCodeList = {
            "0:purged, or there was nothing to purge",
            "1:a member is down or declines, or the backup is damaged or not of this cluster",
            "2:usage error"
        },
        footer = {
            "  tally cluster purge --dir target/c3 --backup target/backup --dry-run",
            "  tally cluster purge --members a:9000,b:9000,c:9000 --key admin.key --backup /mnt/backup --keep 30d"
        })
final class PurgeCommand extends TallyCommand {
    @Option(names = "--backup", paramLabel = "FOLDER", required = true, description = "A backup of this cluster.")
    private Path backup;

    @Option(
            names = "--keep",
            paramLabel = "SIZE|AGE",
            description = "Keep at least this much on each node, such as 200G or 30d; default: only what is needed.")
    private KeptPart keep = KeptPart.NOTHING;

    @Option(
            names = "--seal",
            paramLabel = "DIR",
            description = "Folder of a seal: events that it has not signed stay; default: that of a local cluster.")
    private Path seal;

    @Option(
            names = "--other-backup",
            paramLabel = "HOST:PORT",
            split = ",",
            description =
                    "The --metrics address of another running backup, which must hold what is purged too; default: those of a venue's other hosts.")
    private List<String> otherBackups;

    @Option(names = "--dry-run", description = "Check everything, and show what would be removed. Remove nothing.")
    private boolean isDryRun;

    @Mixin
    private final ConnectionOptions connection = ConnectionOptions.direct();

    @Override
    public Integer call() {
        try (Progress progress = progress("purging", "bytes");
                Backup held = Backup.open(backup, false, progress);
                RemoteExchange exchange = connection.open()) {
            PurgePlan plan = new PurgeJob(exchange, PurgeJob.sealOf(seal, connection.folder()), keep)
                    .run(held, others(), consent -> {}, isDryRun, progress);
            progress.clear();
            sayPlan(plan);
        }
        return ExitCodes.DONE;
    }

    private List<String> others() {
        if (otherBackups == null) {
            return connection.folder() == null ? List.of() : VenueBackup.elsewhere(connection.folder());
        }
        otherBackups.forEach(address -> checked("--other-backup ", () -> ServerOptions.address(address)));
        return otherBackups;
    }

    private void sayPlan(PurgePlan plan) {
        TextTable table = new TextTable("member", "recording", "from", "to", "files", "size");
        for (PurgePlan.Removal removal : plan.removals()) {
            table.row(
                    removal.member(),
                    removal.isLog() ? "log" : "events",
                    removal.from(),
                    removal.to(),
                    removal.bytes() / removal.recording().segmentLength(),
                    Figures.bytes(removal.bytes()));
        }
        if (table.isEmpty()) {
            say("nothing to purge: no whole file lies before what must stay");
        } else {
            sayAll(table.lines("recording"));
            say("%s %s", isDryRun ? "would remove" : "removed", Figures.bytes(plan.bytes()));
        }
        say(
                "the log stays from position %,d on, for %s",
                plan.log().log(), plan.log().reason());
        say(
                "events stay from position %,d on, for %s",
                Math.max(0, plan.events().events()), plan.events().reason());
    }
}
