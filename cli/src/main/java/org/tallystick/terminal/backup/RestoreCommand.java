package org.tallystick.terminal.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;
import org.tallystick.archive.backup.Backup;
import org.tallystick.base.Phrases;
import org.tallystick.embedded.ShardFile;
import org.tallystick.node.Durability;
import org.tallystick.node.Member;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Threading;
import org.tallystick.node.access.AccessConfig;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.storage.StorageException;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.TallyCommand;
import org.tallystick.venue.SettingFiles;
import org.tallystick.venue.VenueFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally backup restore}: fills the empty folders of a cluster, or of one node, from a backup. */
@Command(
        name = "restore",
        description = {
            "Fills the empty folders of all nodes from a backup, and brings back settings and seal.",
            "For the loss of all nodes; for the loss of one, see 'tally cluster reseed'. It verifies the backup",
            "first, says what is lost, and overwrites no data. If it is interrupted, repeat it.",
            "The market starts closed, until 'tally cluster open'."
        },
        exitCodeList = {
            "0:restored",
            "1:the backup is damaged or of another exchange, a folder holds data, the old site is running, the settings are weaker, or the disk is too small",
            "2:usage error"
        },
        footer = {
            "  tally backup restore --from target/backup --cluster target/c3",
            "  tally backup restore --from target/backup --cluster target/c3 --to-event 52000 --dry-run",
            "  tally backup restore --from /mnt/backup --node node.properties --keep 200G --take-over"
        })
final class RestoreCommand extends TallyCommand {
    @Mixin
    private BackupOptions from;

    @Option(
            names = "--cluster",
            paramLabel = "DIR",
            description = "Folder of a cluster on this machine, created if missing; default: TALLY_CLUSTER.")
    private Path cluster;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "For a new cluster: 1, 3 or 5; default: as in the backup, else 3.")
    private Integer nodes;

    @Option(
            names = "--durability",
            paramLabel = "LEVEL",
            description = "For a new cluster: disk or memory; default: as in the backup, else disk.")
    private Durability durability;

    @Option(
            names = "--threading",
            paramLabel = "PROFILE",
            description = "For a new cluster: auto, local, quiet or dedicated; default: as in the backup, else auto.")
    private Threading threading;

    @Option(
            names = "--base-port",
            paramLabel = "PORT",
            description =
                    "For a new cluster: its first port; default: as in the backup if the folder has its old name, else a free one.")
    private Integer basePort;

    @Option(
            names = "--node",
            paramLabel = "CONFIG",
            description = "Or the settings of one node on its own machine. Restore every member in the same way.")
    private Path nodeFile;

    @Option(
            names = "--shard",
            paramLabel = "N",
            description =
                    "The backup must be of this one of several shards. With --node, give it on every member or on none.")
    private Integer shard;

    @Mixin
    private RestoreOptions options;

    @Override
    public Integer call() throws IOException {
        check(cluster == null || nodeFile == null, "--cluster and --node: give only one of them");
        cluster = cluster == null && nodeFile == null ? new ConnectionOptions().folder() : cluster;
        check(cluster != null || nodeFile != null, "Restore where? Give --cluster DIR or --node CONFIG");
        check(
                cluster != null || wanted().isEmpty() && options.keys == null,
                "--nodes, --durability, --threading, --base-port and --keys need --cluster");
        check(
                basePort == null || basePort >= 1024 && basePort <= 65_485,
                "--base-port " + basePort + ": expected 1024 to 65485");
        options.checkUsage();
        NodeConfig node = nodeFile == null
                ? null
                : checked("--node: ", () -> NodeSettings.read(nodeFile, System.getenv(), new Properties()));
        if (cluster != null) {
            checked(
                    "--nodes: ",
                    () -> LocalClusterConfig.builder(cluster).nodes(nodes).build());
        }

        try (Progress progress = progress("restoring", "bytes");
                Backup backup = from.verified(progress)) {
            RestorePlan plan = new RestorePlan(backup, options, progress);
            if (shard != null) {
                plan.checkShard(shard, "the target");
                plan.markAsShard();
            }
            options.later.forEach(plan::readLater);
            List<String> next = node == null ? restoreCluster(plan) : restoreNode(plan, node);
            progress.clear();
            sayAll(plan.report());
            if (!options.isDryRun) {
                sayAll(next);
                if (plan.span.logTo() < backup.committed()) {
                    say(
                            "%s has events that the cluster no longer has. Continue it with 'tally backup create --follow-restores', as a venue does, or keep it and make further backups into a new folder",
                            backup.name());
                }
            }
        }
        return ExitCodes.DONE;
    }

    private Map<String, String> wanted() {
        Map<String, String> wanted = new HashMap<>();
        wanted.put(SavedSettings.NODES, Objects.toString(nodes, null));
        wanted.put(SavedSettings.BASE_PORT, Objects.toString(basePort, null));
        wanted.put(SavedSettings.DURABILITY, durability == null ? null : Phrases.word(durability));
        wanted.put(SavedSettings.THREADING, threading == null ? null : Phrases.word(threading));
        wanted.values().removeIf(Objects::isNull);
        return wanted;
    }

    /** Returns the next steps. */
    private List<String> restoreCluster(RestorePlan plan) throws IOException {
        Path folder = checked("--cluster: ", () -> ShardFile.in(cluster).map(file -> file.entry(plan.shard)))
                .orElse(new ShardFile.Entry(0, null, cluster, null))
                .cluster();
        check(folder != null, "Shard " + plan.shard + " runs on other machines: restore each member with --node");
        ClusterRestore restore = new ClusterRestore(plan, folder, false);
        try {
            restore.check(wanted(), options.keys);
            if (!options.isDryRun) {
                restore.run();
            }
        } catch (IllegalArgumentException e) {
            check(false, e.getMessage());
        }
        boolean isInShards = Files.exists(restore.root().resolve(ShardFile.NAME));
        String root = Phrases.quoted((isInShards ? restore.root() : folder).toString());
        List<String> next = new ArrayList<>();
        ShardFile.in(restore.root()).stream()
                .flatMap(file -> file.entries().stream())
                .filter(other -> other.cluster() != null
                        && Files.notExists(other.cluster().resolve(SettingFiles.CLUSTER)))
                .forEach(other -> next.add("first: restore shard " + other.number() + " too"));
        boolean isVenue = VenueFolder.owns(restore.root());
        next.add("next: tally " + (isVenue ? "venue up" : "cluster start") + " --dir " + root);
        if (restore.isShard()) {
            next.add(RestorePlan.reconcileAdvice(isInShards ? "--cluster " + root : "--shard-file FILE"));
        }
        next.addAll(RestoreOptions.openAdvice(isVenue ? "venue" : "cluster", "--dir " + root));
        if (!isVenue && plan.saved.files.containsKey(VenueFolder.FILE)) {
            next.add("this is the backup of a venue: 'tally venue restore' also brings back its other parts");
        }
        return next;
    }

    private List<String> restoreNode(RestorePlan plan, NodeConfig node) throws IOException {
        AccessConfig access = node.access();
        checkSameExchange(plan, node);
        plan.checkNotWeaker(
                nodeFile,
                Map.of(
                        SavedSettings.DURABILITY,
                        Phrases.word(node.durability()),
                        SavedSettings.SET + NodeSettings.Key.MAX_MESSAGE_RATE.text,
                        Integer.toString(access.rates().max()),
                        SavedSettings.SET + NodeSettings.Key.SHARED_MESSAGE_RATE.text,
                        Integer.toString(access.rates().shared())));
        plan.takeover.check(
                List.of(node.folder()),
                node.members(),
                Stream.ofNullable(access.nodeKey()).toList());
        if (!options.isDryRun) {
            plan.takeover.restore(List.of(node), plan.isShard());
        }
        List<String> next = new ArrayList<>(
                List.of("next: restore every other member in the same way, and only then start the nodes"));
        if (plan.isShard()) {
            next.add(RestorePlan.reconcileAdvice("--shard-file FILE"));
        }
        next.addAll(RestoreOptions.openAdvice("cluster", "--members MEMBERS --key admin.key"));
        if (!plan.backup.attachments().seals().isEmpty()) {
            next.add(
                    "if the seal's directory is lost too, get it with 'tally backup extract' before the sealer starts");
        }
        return next;
    }

    /** New machines have other addresses, and lost keys are replaced, but both at once suggest another exchange. */
    private void checkSameExchange(RestorePlan plan, NodeConfig node) throws IOException {
        Path local = node.folder().toAbsolutePath().getParent();
        if (local != null && Files.exists(local.resolve(SettingFiles.CLUSTER))) {
            ClusterRestore whole = new ClusterRestore(plan, local, false);
            whole.checkSameExchange();
            if (whole.isShard()) {
                plan.markAsShard();
            }
            return;
        }
        SavedSettings saved = plan.saved;
        if (!saved.members.isEmpty() && Collections.disjoint(Member.parse(saved.members), node.members())) {
            if (!saved.bootstrapKeys.isEmpty()
                    && !node.access().bootstrapKeys().isEmpty()
                    && node.access().bootstrapKeys().stream()
                            .noneMatch(key -> saved.bootstrapKeys.contains(key.hex()))) {
                plan.rejectForeign(
                        nodeFile, "it has none of its bootstrap keys, and none of its members " + saved.members);
            }
            if (plan.isShard() && shard == null) {
                throw new StorageException(plan.backup.name() + " is a backup of shard " + plan.shard
                        + " with the members " + saved.members + ", and " + nodeFile
                        + " has others. Nothing was written. If that shard has moved, add --shard " + plan.shard);
            }
        }
    }
}
