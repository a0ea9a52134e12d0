package org.tallystick.terminal.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.archive.backup.AttachmentSources;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.backup.BackupJob;
import org.tallystick.archive.backup.BackupSources;
import org.tallystick.archive.backup.BackupWriter;
import org.tallystick.archive.backup.Manifest;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.purge.PurgeConsent;
import org.tallystick.archive.source.ArchiveAddress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.base.Pulse;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.embedded.ShardFile;
import org.tallystick.node.Member;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalNode;
import org.tallystick.node.storage.HighWaterMarkFile;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Interval;
import org.tallystick.terminal.console.LocalPath;
import org.tallystick.terminal.console.MetricsPages;
import org.tallystick.terminal.console.NamedMembers;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.ShardOptions;
import org.tallystick.terminal.console.TallyCommand;
import org.tallystick.venue.KnownStores;
import org.tallystick.venue.MarkCourier;
import org.tallystick.venue.SettingFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally backup create}: makes a backup, or adds to it what is new. */
@Command(
        name = "create",
        description = {
            "Copies the committed log, the events and the snapshots of a running or stopped cluster into a folder.",
            "Settings and seal go with them, but no private key.",
            "A later call adds only what is new. It reads back what it wrote, and may be killed at any time.",
            "The folder holds the tokens of clients: keep it private. docs/operating/backup.md says how to carry it elsewhere."
        },
        exitCodeList = {
            "0:the backup holds what the node had",
            "1:no node could be read, the seal or settings could not be, or the folder was rejected or cannot be written or merged"
        },
        footer = {
            "  tally backup create --cluster target/c3 --to target/backup",
            "  tally backup create --members a:9000,b:9000,c:9000 --key view.key --to /backup --follow"
        })
final class BackupCreateCommand extends TallyCommand {
    private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(10);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

    @Option(
            names = "--to",
            converter = LocalPath.Target.class,
            paramLabel = "FOLDER",
            required = true,
            description = "Folder of the backup: new, empty, or a backup of this cluster.")
    private Path to;

    @Option(
            names = "--cluster",
            paramLabel = "DIR",
            description = "Folder of a cluster on this machine; default: TALLY_CLUSTER.")
    private Path cluster;

    @Option(names = "--dir", paramLabel = "NODE_DIR", description = "Or the folder of a node; may be repeated.")
    private List<Path> dirs = new ArrayList<>();

    @Option(
            names = "--members",
            paramLabel = "HOST:PORT,...",
            description = "Or the nodes of any cluster, as in their setting 'members'.")
    private String members;

    @Mixin
    private ShardOptions choice;

    @Option(
            names = "--connect",
            paramLabel = "HOST:PORT",
            description = "Or the archive of a running node, at its base port plus four; may be repeated.")
    private List<ArchiveAddress> archives = new ArrayList<>();

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "Over the network: a key with the role view; default: TALLY_KEY.")
    private Path keyFile;

    @Option(
            names = "--follow",
            description = "Run until stopped. Switch nodes when one is lost, and wait when all are.")
    private boolean follows;

    @Option(
            names = "--interval",
            paramLabel = "TIME",
            converter = Interval.class,
            description = "With --follow: time between increments; default: 10s.")
    private Duration interval;

    @Option(
            names = "--follow-restores",
            description =
                    "If the cluster was restored to a point before the backup's end, keep the backup under superseded/, and continue from that point.")
    private boolean followsRestores;

    @Option(
            names = "--new",
            description =
                    "Begin a backup although the cluster had one in that folder, or has purged its oldest record.")
    private boolean isNew;

    @Option(
            names = "--merge",
            description = "Merge older increments between new ones, so that the number of files follows the data."
                    + " A venue and the Helm chart give this.")
    private boolean merges;

    /** The same as {@code --merge}. The units of release 0.5.0 give it. */
    @Option(names = "--merge-after-upgrade", hidden = true)
    private boolean mergesAfterUpgrade;

    @Option(names = "--no-merge", description = "Overrides --merge.")
    private boolean neverMerges;

    @Option(
            names = "--settings",
            paramLabel = "DIR",
            description = "With --members: the folder of that cluster, for the files that --cluster would back up.")
    private Path settings;

    @Option(
            names = "--gateway",
            paramLabel = "DIR",
            description = "A gateway's folder, whose file-based API tokens are backed up; default: a local cluster's.")
    private Path gateway;

    @Mixin
    private MetricsPages pages;

    @Mixin
    private RetentionOptions retention;

    private ShardFile shards;

    /** Null without the cluster's directory. */
    private KnownStores known;

    @Override
    public Integer call() throws Exception {
        check(follows || interval == null && !pages.isGiven(), "--interval and --metrics need --follow");
        AttachmentSources attached = attached();
        Path local = localFolder(named());
        known = local == null ? null : new KnownStores(local);
        if (known != null && !isNew) {
            known.checkBackup(local, to, to);
        }
        try (MarkCourier marks = courier();
                MetricsPages open = pages.needs(to)
                        .page(PurgeConsent.PAGE, retention::consentText)
                        .open();
                BackupSources sources = sources(attached.seal());
                RetentionOptions purges = retention;
                BackupWriter writer = follows
                        ? open.retryingWrites(() -> false, this::warn, () -> BackupWriter.open(to))
                        : BackupWriter.open(to);
                Progress progress = progress("copying", "bytes")) {
            writer.attach(attached);
            if (!isNew) {
                writer.requireWholeRecord();
            }
            if (writer.backup() != null) {
                noteBackup();
            }
            if (followsRestores) {
                writer.followRestores();
            }
            BackupJob job =
                    new BackupJob(writer, sources, progress, (backup, result) -> afterRun(backup, result, progress));
            if ((merges || mergesAfterUpgrade) && !neverMerges) {
                job.mergeIncrements();
            }
            Runnable stop = () -> {
                purges.stop();
                job.stop();
            };
            marks.follow(stop);
            return untilCtrlC(stop, STOP_TIMEOUT, () -> {
                run(job, open);
                marks.checkNotRetired();
                sum(job.status(), progress);
                if (!follows && writer.backup() != null) {
                    purges.purge(writer.backup(), progress, line -> say("%s", line));
                }
                return follows || writer.problems().isEmpty() && job.mergeFailures() == 0
                        ? ExitCodes.DONE
                        : ExitCodes.FAILED;
            });
        }
    }

    /** A retired site must not even take the backup's lock, which the new site needs. */
    private MarkCourier courier() throws IOException {
        ShardFile.Entry named = named();
        MarkCourier courier = new MarkCourier(
                to,
                named == null
                        ? List.of()
                        : named.cluster() == null
                                ? named.members()
                                : LocalCluster.open(named.cluster()).members(),
                this::warn);
        courier.deliver();
        for (Path folder : nodeFolders(named == null ? null : named.cluster())) {
            courier.readVerdict(folder);
        }
        courier.checkNotRetired();
        return courier;
    }

    private void run(BackupJob job, MetricsPages open) throws IOException, InterruptedException {
        if (!follows) {
            job.once();
            return;
        }
        open.metrics(() -> BackupMetrics.of(job.status(), job.mergeFailures()));
        open.readiness(job::obstacle);
        if (open.isGiven()) {
            say("metrics at %s", open.url());
        }
        try (Pulse pulse = Pulse.open()) {
            // An increment may take hours.
            pulse.beat(false);
            job.follow(interval == null ? DEFAULT_INTERVAL : interval);
        }
    }

    /** Runs after each finished run, also with {@code --follow}. */
    private void afterRun(Backup backup, BackupWriter.Result result, Progress progress) {
        progress.close();
        noteBackup();
        Manifest run = backup.manifest();
        say(
                "increment %d: up to event %,d and %s from %s; read %,d bytes, wrote and verified %,d%s",
                run.run(),
                run.eventSeq(),
                BackupText.time(run.recordTime()),
                run.source(),
                result.bytesRead(),
                result.bytesWritten(),
                run.snapshots().isEmpty()
                        ? ""
                        : "; snapshots: " + run.snapshots().size());
        String lateBegin = run.run() == 1 ? BackupText.lateBegin(run) : null;
        if (lateBegin != null) {
            progress.onNotice(lateBegin);
        }
        if (follows) {
            retention.purgeIfDue(backup, progress, line -> say("%s", line));
        }
    }

    private void noteBackup() {
        if (known != null) {
            known.add(to, this::warn);
        }
    }

    private void sum(BackupJob.Status status, Progress progress) {
        progress.close();
        if (status.newest() != null) {
            say(
                    "%s%s holds %s.",
                    status.bytesWritten() == 0 ? "Nothing is new. " : "", to, BackupText.holds(status.newest()));
        }
    }

    /** The cluster as a whole; null where single nodes are named. */
    private ShardFile.Entry named() {
        long ways = Stream.of(cluster != null, !dirs.isEmpty(), members != null, choice.hasFile(), !archives.isEmpty())
                .filter(way -> way)
                .count();
        shards = ways > 1 ? null : choice.file(Stream.ofNullable(cluster).toList(), ways > 0 && !choice.hasFile());
        if (shards != null) {
            return choice.one(shards);
        }
        Path local = ways == 0 ? ConnectionOptions.folderOfVariable() : cluster;
        check(
                ways == 1 || ways == 0 && local != null,
                "Give exactly one source: --cluster DIR, --dir NODE_DIR, --members, --shard-file or --connect");
        Integer number = choice.number(null);
        if (members != null) {
            return new ShardFile.Entry(
                    number == null ? ExchangeEndpoint.ANY_SHARD : number,
                    checked("--members: ", () -> Member.parse(members)),
                    null,
                    null);
        }
        check(number == null, "--shard " + number + ": the source has no shards");
        return local == null ? null : new ShardFile.Entry(ExchangeEndpoint.ANY_SHARD, null, local, null);
    }

    private AttachmentSources attached() {
        ShardFile.Entry named = named();
        check(
                settings == null
                        || named != null
                                && named.members() != null
                                && !Collections.disjoint(
                                        named.members(),
                                        LocalCluster.open(settings).members()),
                "--settings " + settings + ": expected the folder of the cluster that --members names");
        check(gateway == null || Files.isDirectory(gateway), "--gateway " + gateway + " is not a directory");
        // A sealer that starts at the same time has not made its folder yet.
        check(
                follows || retention.seal == null || Files.isDirectory(retention.seal),
                "--seal " + retention.seal + " is not a directory");
        Path local = localFolder(named);
        return new AttachmentSources(
                new SettingFiles(
                        local,
                        shards == null ? null : shards.path(),
                        named != null && named.number() != ExchangeEndpoint.ANY_SHARD),
                retention.seal == null && local != null ? local.resolve(SealFolder.NAME) : retention.seal,
                gateway == null && local != null ? SettingFiles.rootOf(local).resolve(SettingFiles.GATEWAY) : gateway);
    }

    /** The cluster's directory; null if the command line leads to none. */
    private Path localFolder(ShardFile.Entry named) {
        return settings != null
                ? settings
                : named != null
                        ? named.cluster()
                        : dirs.stream()
                                .map(dir -> dir.toAbsolutePath().normalize())
                                .filter(dir -> String.valueOf(dir.getFileName()).matches("node-\\d")
                                        && Files.exists(dir.resolveSibling(SettingFiles.CLUSTER)))
                                .map(Path::getParent)
                                .findFirst()
                                .orElse(null);
    }

    private List<Path> nodeFolders(Path local) {
        return local == null
                ? dirs
                : LocalCluster.open(local).nodesHere().stream()
                        .map(LocalNode::folder)
                        .toList();
    }

    private BackupSources sources(Path seal) {
        ShardFile.Entry named = named();
        Path local = named == null ? null : named.cluster();
        // A folder that was named by mistake is rejected before the backup folder is created.
        dirs.forEach(NodeFolder::open);
        List<Path> folders = nodeFolders(local);
        for (Path folder : folders) {
            HighWaterMark mark = seal == null || !Files.isDirectory(folder)
                    ? null
                    : HighWaterMarkFile.read(folder, false).mark();
            if (mark != null && mark.clusterId() != 0) {
                AttachmentSources.checkSeal(seal, mark.clusterId());
            }
            check(
                    !to.toAbsolutePath()
                            .normalize()
                            .startsWith(folder.toAbsolutePath().normalize()),
                    "--to " + to + " lies in the folder of a node: name one elsewhere, preferably on another disk");
        }
        List<ArchiveAddress> addresses = named == null || local != null
                ? archives
                : named.members().stream()
                        .map(member -> ArchiveAddress.of(member, null))
                        .toList();
        ClientKey key = addresses.isEmpty() ? null : ConnectionOptions.keyOf(keyFile);
        if (named != null && local == null) {
            new NamedMembers(named.members(), named.number(), key).check();
        }
        retention.open(named, keyFile);
        List<ArchiveAddress> withKey = addresses.stream()
                .map(address -> new ArchiveAddress(address.host(), address.port(), key))
                .toList();
        LocalCluster own = settings == null ? null : LocalCluster.open(settings);
        return own != null && !own.isSpread() && own.members().equals(named.members())
                ? BackupSources.ofOwnMachine(withKey, nodeFolders(settings))
                : new BackupSources(folders, withKey);
    }
}
