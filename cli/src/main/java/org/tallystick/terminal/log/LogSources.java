package org.tallystick.terminal.log;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.source.ArchiveAddress;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.NodeArchive;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.source.NodeLostException;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.client.access.ClientKey;
import org.tallystick.embedded.ShardFile;
import org.tallystick.node.Member;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.storage.StorageException;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.ShardOptions;
import org.tallystick.terminal.console.SharedOptions;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Where a command of {@code tally log} reads; a {@link Mixin} of all of them. */
public final class LogSources extends SharedOptions {
    static final String LAST_COMPLETE = "Of a backup with a missing or damaged file: read the increments before that.";

    @Option(
            names = "--dir",
            paramLabel = "NODE_DIR",
            description =
                    "Folder of a stopped or running node, of a backup, or of shards; may be repeated to compare nodes.")
    private List<Path> dirs = new ArrayList<>();

    @Option(
            names = "--connect",
            paramLabel = "HOST:PORT",
            description = "Archive of a running node instead, at the node's base port plus four; may be repeated to"
                    + " read several nodes.")
    private List<ArchiveAddress> archives = new ArrayList<>();

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "With --connect: a key with the role view; default: TALLY_KEY.")
    private Path keyFile;

    @Option(names = "--last-complete", description = LAST_COMPLETE)
    private boolean takesLastComplete;

    @Mixin
    private ShardOptions choice;

    /** The one node that was named; to be closed by the caller. */
    public NodeSource one() {
        if (shardFile() != null) {
            return newest(shard());
        }
        check(
                dirs.size() + archives.size() == 1,
                "Name one node: --dir NODE_DIR, or --connect HOST:PORT of its archive");
        return all().get(0);
    }

    /** All nodes that were named, one at least; to be closed by the caller. */
    public List<NodeSource> all() {
        if (shardFile() != null) {
            return open(ShardOptions.folders(shard()), shard().cluster() == null ? archives(shard()) : List.of());
        }
        check(
                !dirs.isEmpty() || !archives.isEmpty(),
                "Name a node: --dir NODE_DIR, or --connect HOST:PORT of its archive");
        return open(dirs, archives());
    }

    private List<NodeSource> open(List<Path> folders, List<ArchiveAddress> addresses) {
        List<NodeSource> nodes = new ArrayList<>();
        try {
            folders.forEach(dir -> nodes.add(open(dir)));
            addresses.forEach(archive -> nodes.add(NodeArchive.connect(archive)));
            return nodes;
        } catch (RuntimeException e) {
            CloseHelper.quietCloseAll(nodes);
            throw e;
        }
    }

    private NodeSource open(Path dir) {
        if (!Backup.isOne(dir)) {
            return NodeFolder.open(dir);
        }
        try (Progress progress = progress("verifying", "bytes")) {
            return Backup.open(dir, takesLastComplete, progress);
        }
    }

    /** The file of the shards that were named; null where nodes were. */
    ShardFile shardFile() {
        ShardFile file = choice.file(dirs, !dirs.isEmpty() || !archives.isEmpty());
        check(
                file == null || dirs.size() + archives.size() <= 1,
                "A folder of shards names the nodes: leave out the others");
        return file;
    }

    /** The shard that the user chose; null for none. With nodes, it says which shard they belong to. */
    Integer shardNumber() {
        return choice.number(shardFile());
    }

    private ShardFile.Entry shard() {
        return choice.one(shardFile());
    }

    /** The node of a shard that has recorded most, of those that can be read; to be closed by the caller. */
    NodeSource newest(ShardFile.Entry shard) {
        List<Supplier<NodeSource>> ways = new ArrayList<>();
        if (shard.cluster() == null) {
            archives(shard).forEach(archive -> ways.add(() -> NodeArchive.connect(archive)));
        }
        ShardOptions.folders(shard).forEach(folder -> ways.add(() -> NodeFolder.open(folder)));
        NodeSource best = null;
        long most = -1;
        RuntimeException failure = null;
        for (Supplier<NodeSource> way : ways) {
            NodeSource spare = null;
            try {
                NodeSource node = way.get();
                spare = node;
                long events = EventReader.end(node).nextSeq();
                if (events > most) {
                    most = events;
                    spare = best;
                    best = node;
                }
            } catch (StorageException | NodeLostException e) {
                failure = e;
            } finally {
                CloseHelper.quietClose(spare);
            }
        }
        if (best == null) {
            throw failure;
        }
        return best;
    }

    /** The archives of a shard's nodes. A cluster of this machine has its development key. */
    List<ArchiveAddress> archives(ShardFile.Entry shard) {
        Path development = shard.cluster() == null ? null : shard.cluster().resolve(LocalCluster.DEVELOPMENT_KEY);
        ClientKey given = ConnectionOptions.keyOf(keyFile);
        ClientKey key = given == null && development != null && Files.isReadable(development)
                ? ClientKey.read(development)
                : given;
        List<Member> members = shard.cluster() == null
                ? shard.members()
                : LocalCluster.open(shard.cluster()).members();
        return members.stream().map(member -> ArchiveAddress.of(member, key)).toList();
    }

    /** The directory of the cluster that the first named folder is, or belongs to; null without one. */
    Path cluster() {
        return dirs.isEmpty()
                ? null
                : shardFile() != null
                        ? dirs.get(0)
                        : dirs.get(0).toAbsolutePath().getParent();
    }

    /** The folders that were named. A shard is followed at its archives, so it has none. */
    public List<Path> folders() {
        if (shardFile() != null) {
            return List.of();
        }
        return dirs;
    }

    /** The addresses that were named. */
    public List<ArchiveAddress> archives() {
        if (shardFile() != null) {
            return archives(shard());
        }
        return archives.stream()
                .map(archive -> new ArchiveAddress(archive.host(), archive.port(), ConnectionOptions.keyOf(keyFile)))
                .toList();
    }

    /** Refuses a file that a command would write into a node's folder. */
    public void checkOutside(Path file) {
        Path place = file.toAbsolutePath().normalize();
        check(
                (shardFile() == null ? dirs : ShardOptions.folders(shard()))
                        .stream()
                                .noneMatch(dir ->
                                        place.startsWith(dir.toAbsolutePath().normalize())),
                file + " lies in the folder of the node, where nothing is written");
    }
}
