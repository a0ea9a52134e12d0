package org.tallystick.terminal.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.purge.Bound;
import org.tallystick.archive.purge.KeptPart;
import org.tallystick.archive.replay.ReplayPlan;
import org.tallystick.archive.restore.LostEvents;
import org.tallystick.archive.restore.RecordSpan;
import org.tallystick.archive.restore.Restore;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.client.access.TokenTable;
import org.tallystick.codecs.EngineTime;
import org.tallystick.node.Durability;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Threading;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.LocalNode;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.EngineTimeConverter;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Figures;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally backup restore}: fills the empty folders of a cluster, or of one node, from a backup. */
@Command(
        name = "restore",
        description = {
            "Fills the empty folders of all nodes from a backup.",
            "For the loss of all nodes; for the loss of one, see 'tally cluster reseed'. It verifies the backup",
            "first, says what is lost, and overwrites no data. If it is interrupted, repeat it."
        },
        exitCodeList = {
            "0:restored",
            "1:the backup is damaged, a folder holds data, or the disk is too small",
            "2:usage error"
        },
        footer = {
            "  tally backup restore --from target/backup --cluster target/c3",
            "  tally backup restore --from target/backup --cluster target/c3 --to-event 52000 --dry-run",
            "  tally backup restore --from /mnt/backup --node node.properties --keep 200G"
        })
final class RestoreCommand extends TallyCommand {
    @Mixin
    private BackupOptions from;

    @Option(
            names = "--cluster",
            paramLabel = "DIR",
            description = "Folder of a cluster on this machine, created if missing; default: TALLY_CLUSTER.")
    private Path cluster;

    @Option(names = "--nodes", paramLabel = "N", description = "For a new cluster: 1, 3 or 5; default: 3.")
    private Integer nodes;

    @Option(
            names = "--durability",
            paramLabel = "LEVEL",
            description = "For a new cluster: disk or memory; default: disk.")
    private Durability durability;

    @Option(
            names = "--threading",
            paramLabel = "PROFILE",
            description = "For a new cluster: local, quiet or dedicated; default: local.")
    private Threading threading;

    @Option(
            names = "--node",
            paramLabel = "CONFIG",
            description = "Or the settings of one node on its own machine. Restore every member in the same way.")
    private Path nodeFile;

    @Option(names = "--to-event", paramLabel = "N", description = "Restore no event after this one.")
    private Long toEvent;

    @Option(
            names = "--to-time",
            paramLabel = "TIME",
            converter = EngineTimeConverter.class,
            description = "Restore nothing after this engine time, ISO 8601 with a zone.")
    private Long toTimeNs;

    @Option(
            names = "--keep",
            paramLabel = "SIZE|AGE",
            description = "Copy only the newest part of the record, such as 200G or 30d; default: all.")
    private KeptPart keep;

    @Option(
            names = "--later",
            paramLabel = "FOLDER",
            description = "A node's old folder or another backup, which shows what is lost; can be repeated.")
    private List<Path> later = List.of();

    @Option(names = "--dry-run", description = "Verify, and say what would be restored and lost. Write nothing.")
    private boolean isDryRun;

    @Override
    public Integer call() throws IOException {
        check(cluster == null || nodeFile == null, "--cluster and --node: give only one of them");
        cluster = cluster == null && nodeFile == null ? new ConnectionOptions().folder() : cluster;
        check(cluster != null || nodeFile != null, "Restore where? Give --cluster DIR or --node CONFIG");
        check(
                cluster != null || nodes == null && durability == null && threading == null,
                "--nodes, --durability and --threading need --cluster");
        check(toEvent == null || toTimeNs == null, "--to-event and --to-time: give only one of them");
        check(toEvent == null || toEvent > 0, "--to-event " + toEvent + ": expected 1 or more");
        NodeConfig node = nodeFile == null
                ? null
                : checked("--node: ", () -> NodeSettings.read(nodeFile, System.getenv(), new Properties()));
        LocalClusterConfig local = cluster == null
                ? null
                : checked(
                        "--nodes: ",
                        () -> LocalClusterConfig.builder(cluster)
                                .nodes(nodes)
                                .durability(durability)
                                .threading(threading)
                                .build());
        try (Progress progress = progress("restoring", "bytes");
                Backup backup = from.verified(progress)) {
            RecordSpan span = span(backup, progress);
            if (!isDryRun) {
                Restore.checkEmpty(node == null ? existingFolders() : List.of(node.folder()), span);
            }
            List<LostEvents> lost = lost(backup, span, progress);
            if (!isDryRun) {
                Restore.run(node == null ? prepare(local) : List.of(node), span, progress);
            }
            progress.clear();
            sayRestored(span);
            sayLost(span, lost);
            if (!isDryRun) {
                sayNextSteps(backup, span);
            }
        }
        return ExitCodes.DONE;
    }

    private RecordSpan span(Backup backup, Progress progress) {
        long last = toEvent != null
                ? RecordSpan.positionOfEvent(backup, toEvent)
                : toTimeNs != null ? ReplayPlan.positionAt(backup, toTimeNs) : Long.MAX_VALUE;
        return RecordSpan.of(backup, last, keep == null ? new Bound("all", 0, 0) : keep.of(backup), progress);
    }

    private List<Path> existingFolders() throws IOException {
        if (!Files.isDirectory(cluster)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(cluster)) {
            return files.filter(file -> file.getFileName().toString().matches("node-\\d"))
                    .sorted()
                    .toList();
        }
    }

    private List<NodeConfig> prepare(LocalClusterConfig config) {
        LocalCluster prepared = checked("", () -> LocalCluster.prepare(config));
        if (prepared.isAnyRunning()) {
            throw new IllegalStateException(
                    cluster + " has running nodes. Stop them: tally cluster stop --dir " + cluster);
        }
        return prepared.nodes().stream().map(LocalNode::config).toList();
    }

    private List<LostEvents> lost(Backup backup, RecordSpan span, Progress progress) {
        List<LostEvents> lost = new ArrayList<>(List.of(LostEvents.of(backup, span, progress)));
        for (Path folder : later) {
            try (NodeSource record = Backup.orNode(folder)) {
                lost.add(LostEvents.of(record, span, progress));
            }
        }
        return lost;
    }

    private void sayRestored(RecordSpan span) {
        say(
                "%s cluster %d up to event %d of %s: log position %d, %s for each node",
                isDryRun ? "would restore" : "restored",
                span.clusterId(),
                span.eventsTo().eventSeq(),
                EngineTime.text(span.lastTimeNs()),
                span.logTo(),
                Figures.bytes(span.bytes()));
        if (toEvent != null && span.eventsTo().eventSeq() < toEvent) {
            say("event %d is left out, because its log entry also caused later events", toEvent);
        }
    }

    private void sayLost(RecordSpan span, List<LostEvents> records) {
        long next = span.eventsTo().eventSeq() + 1;
        LostEvents longest = Collections.max(records, Comparator.comparingLong(LostEvents::lastSeq));
        say("lost: whatever the exchange acknowledged from event %d on", next);
        if (longest.lastSeq() > 0) {
            say(
                    "  known: events %d to %d, the last of %s",
                    longest.firstSeq(), longest.lastSeq(), EngineTime.text(longest.lastTimeNs()));
            longest.counts().forEach((kind, count) -> say("  %s: %,d", kind, count));
        }
        records.stream()
                .map(LostEvents::damage)
                .filter(Objects::nonNull)
                .forEach(damage -> warn("a later record is damaged, and may have had more: " + damage));
        if (later.isEmpty()) {
            say(
                    "  a key that was revoked after the backup works again. --later FOLDER finds such keys in a node's old data");
        }
        List<LostEvents.RevokedKey> keys = records.stream()
                .flatMap(record -> record.revokedKeys().stream())
                .distinct()
                .toList();
        if (!keys.isEmpty()) {
            say("keys that were revoked later. Revoke them again before you let traders in:");
            keys.forEach(key ->
                    say("  tally keys revoke %s --unregistered   # %s %s", key.publicKey(), key.owner(), key.client()));
        }
        List<TokenTable.Entry> tokens = records.stream()
                .flatMap(lost -> lost.revokedTokens().stream())
                .distinct()
                .toList();
        if (!tokens.isEmpty()) {
            say("tokens that were revoked later. Revoke them again before you start a gateway:");
            tokens.forEach(token ->
                    say("  tally gateway token revoke %s   # %s %s", token.id(), token.participant(), token.label()));
        }
    }

    private void sayNextSteps(Backup backup, RecordSpan span) {
        say("an HTTP gateway with a new directory needs --restored-at from now on; with Helm, set gateway.restoredAt");
        say(
                cluster == null
                        ? "next: restore every other member in the same way, and only then start the nodes"
                        : "next: tally cluster start --dir %s",
                cluster);
        if (span.logTo() < backup.committed()) {
            say(
                    "%s has events that the cluster no longer has. Keep it, and make further backups into a new folder",
                    backup.name());
        }
    }
}
