package org.tallystick.terminal.seal;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.source.ArchiveAddress;
import org.tallystick.archive.source.NodeArchive;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.client.access.ClientKey;
import org.tallystick.embedded.ShardFile;
import org.tallystick.node.Member;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.ShardOptions;
import org.tallystick.terminal.console.SharedOptions;
import org.tallystick.terminal.log.PurgedEventsOption;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The folder of a seal, and where its events are read. */
final class SealOptions extends SharedOptions {
    @Option(
            names = "--cluster",
            paramLabel = "DIR",
            description = "Folder of a cluster on this machine; default: TALLY_CLUSTER.")
    private Path cluster;

    @Option(
            names = "--members",
            paramLabel = "HOST:PORT,...",
            description = "Or the nodes of any cluster, as in their setting 'members'.")
    private String members;

    @Option(
            names = "--connect",
            paramLabel = "HOST:PORT",
            description = "Or the archive of a running node, at its base port plus four; may be repeated.")
    private List<ArchiveAddress> archives = new ArrayList<>();

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "Folder of a node, or a backup; may be repeated. Beside a cluster, it gives the events that were purged.")
    private List<Path> dirs = new ArrayList<>();

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description =
                    "A key with the role view; default: TALLY_KEY, else the development key in the cluster's folder.")
    private Path keyFile;

    @Option(
            names = "--seal",
            paramLabel = "DIR",
            description = "Folder of the seal; default: 'seal' in the cluster's folder.")
    private Path seal;

    @Mixin
    private ShardOptions choice;

    @Mixin
    private PurgedEventsOption purged;

    /** The shard that was chosen; null where no shards are named. */
    private ShardFile.Entry shard() {
        ShardFile file = choice.file(
                cluster == null ? List.of() : List.of(cluster),
                cluster != null || members != null || !archives.isEmpty() || !dirs.isEmpty() && !choice.hasFile());
        check(
                file != null || choice.number(null) == null,
                "--shard needs --shard-file, or --cluster with a folder of shards");
        return file == null ? null : choice.one(file);
    }

    private String members() {
        return shard() == null ? members : ShardOptions.members(shard());
    }

    /** The local cluster's folder, or null. The environment names it only where the command line names no events. */
    private Path clusterFolder() {
        check(
                Stream.of(cluster != null, members != null, !archives.isEmpty())
                                .filter(given -> given)
                                .count()
                        <= 1,
                "--cluster, --members and --connect: give only one of them");
        if (shard() != null) {
            return shard().cluster();
        }
        boolean isOpen = cluster == null && members == null && archives.isEmpty() && dirs.isEmpty();
        return isOpen ? ConnectionOptions.folderOfVariable() : cluster;
    }

    Path folder() {
        check(
                seal != null || clusterFolder() != null,
                "Name the folder of the seal with --seal DIR, or a cluster with --cluster DIR");
        Path folder = seal == null ? clusterFolder().resolve(SealFolder.NAME) : seal;
        Path place = folder.toAbsolutePath().normalize();
        check(
                dirs.stream()
                        .noneMatch(dir -> place.startsWith(dir.toAbsolutePath().normalize())),
                "--seal " + folder + " lies in a folder of --dir, where nothing is written");
        return folder;
    }

    boolean hasEvents() {
        return clusterFolder() != null || members() != null || !archives.isEmpty() || !dirs.isEmpty();
    }

    void requireEvents() {
        check(hasEvents(), "Which events? Give --cluster DIR, --members, --connect or --dir");
    }

    /** The folders that were named. */
    List<Path> dirs() {
        return dirs;
    }

    /** The backup of --backup, the venue or the environment, if any. It may not exist yet. */
    List<Path> backup() {
        return Stream.ofNullable(purged.folder(clusterFolder(), shard() == null ? -1 : shard().number()))
                .toList();
    }

    boolean isBackupNamed() {
        return purged.isGiven();
    }

    /** The local cluster, or null. */
    LocalCluster local() {
        return clusterFolder() == null ? null : LocalCluster.open(clusterFolder());
    }

    /** The archives of the cluster's nodes, each once; none where only folders were named. */
    List<ArchiveAddress> archives() {
        LocalCluster local = local();
        List<Member> named = local != null
                ? local.members()
                : members() == null ? List.of() : checked("--members: ", () -> Member.parse(members()));
        Path development = local == null ? null : local.folder().resolve(LocalCluster.DEVELOPMENT_KEY);
        ClientKey given = ConnectionOptions.keyOf(keyFile);
        ClientKey key = given == null && development != null && Files.isReadable(development)
                ? ClientKey.read(development)
                : given;
        return Stream.concat(archives.stream(), named.stream().map(member -> ArchiveAddress.parse(member.archive())))
                .distinct()
                .map(archive -> new ArchiveAddress(archive.host(), archive.port(), key))
                .toList();
    }

    /** Every place that may have an event, the cheapest first. */
    List<Supplier<NodeSource>> records() {
        LocalCluster local = local();
        List<Supplier<NodeSource>> records = new ArrayList<>();
        dirs.forEach(dir -> records.add(() -> Backup.orNode(dir)));
        if (local != null) {
            local.nodesHere().forEach(node -> records.add(() -> Backup.orNode(node.folder())));
        }
        if (local == null || local.isSpread()) {
            archives().forEach(archive -> records.add(() -> NodeArchive.connect(archive)));
        }
        backup().forEach(dir -> records.add(() -> Backup.orNode(dir)));
        return records;
    }
}
