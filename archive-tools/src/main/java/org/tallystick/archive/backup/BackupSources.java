package org.tallystick.archive.backup;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.agrona.CloseHelper;
import org.tallystick.archive.source.ArchiveAddress;
import org.tallystick.archive.source.NodeArchive;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.source.NodeLostException;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.keys.StatedRole;
import org.tallystick.node.RunningFile;
import org.tallystick.node.storage.StorageException;

/** The nodes of one cluster from which a backup may read, by their folders or their archives' addresses. */
public final class BackupSources implements AutoCloseable {
    /** A follower that is down costs a timeout, so the leader is not left more often than this. */
    private static final long LEADER_REST_NS = TimeUnit.MINUTES.toNanos(5);

    private final List<Source> sources = new ArrayList<>();
    private long leaveLeaderNs = System.nanoTime();

    public BackupSources(List<Path> folders, List<ArchiveAddress> archives) {
        folders.forEach(folder -> sources.add(new Source(folder, null)));
        archives.forEach(archive -> sources.add(new Source(null, archive)));
    }

    /**
     * The archives of a cluster whose nodes are all on this machine, and their folders in the same order. A node that runs
     * is read from its files, which costs it nothing and the backup much less than a replay.
     */
    public static BackupSources ofOwnMachine(List<ArchiveAddress> archives, List<Path> folders) {
        BackupSources all = new BackupSources(List.of(), List.of());
        for (int id = 0; id < archives.size(); id++) {
            all.sources.add(new Source(folders.get(id), archives.get(id)));
        }
        return all;
    }

    /** One node, which stays connected between incremental backups. */
    static final class Source {
        private final Path folder;
        private final ArchiveAddress address;
        private NodeArchive archive;

        private Source(Path folder, ArchiveAddress address) {
            this.folder = folder;
            this.address = address;
        }

        /** The node as it is now. */
        NodeSource look() {
            if (isReadFromFolder()) {
                return NodeFolder.open(folder);
            }
            if (archive != null) {
                try {
                    archive.refresh();
                    return archive;
                } catch (NodeLostException e) {
                    // The node may have been started again.
                    disconnect();
                }
            }
            archive = NodeArchive.connect(address);
            return archive;
        }

        private boolean isReadFromFolder() {
            return address == null
                    || folder != null
                            && RunningFile.read(folder)
                                    .map(RunningFile::isAlive)
                                    .orElse(false);
        }

        void disconnect() {
            CloseHelper.quietClose(archive);
            archive = null;
        }

        /** How far a folder is known to go; nothing is known of an archive before it is asked. */
        private long reach() {
            try {
                if (!isReadFromFolder()) {
                    return folder == null ? Long.MAX_VALUE : -1;
                }
                NodeFolder node = NodeFolder.open(folder);
                return node.isLive() && node.mark() != null ? node.mark().logPosition() : node.committed();
            } catch (StorageException | UncheckedIOException e) {
                return -1;
            }
        }

        /** How much the node has purged. */
        private long purged() {
            try {
                NodeSource node = look();
                return node.log() == null || node.events() == null
                        ? Long.MAX_VALUE
                        : node.log().startPosition() + node.events().startPosition();
            } catch (StorageException | UncheckedIOException | NodeLostException e) {
                return Long.MAX_VALUE;
            }
        }
    }

    /**
     * In the order in which to try them. Of folders, the one that goes furthest comes first. A new backup begins with the node
     * that has purged least.
     */
    List<Source> inOrder(boolean isNewBackup) {
        if (sources.size() > 1) {
            sort(source -> -source.reach());
            if (isNewBackup) {
                sort(Source::purged);
            }
        }
        return List.copyOf(sources);
    }

    /** A node gave nothing: the others are tried first from now on. */
    void putLast(Source source) {
        sources.remove(source);
        sources.add(source);
    }

    /**
     * A node has continued the backup. It stays first unless it leads or lags. The connections to the others are closed,
     * because each has threads that wake a hundred times a second.
     */
    void onCopied(Source source) {
        sources.stream().filter(other -> !other.equals(source)).forEach(Source::disconnect);
        StatedRole role = source.folder != null || sources.size() == 1 ? null : source.archive.role();
        if (role != null && role.isLeader() && System.nanoTime() - leaveLeaderNs >= 0) {
            leaveLeaderNs = System.nanoTime() + LEADER_REST_NS;
            putLast(source);
        } else if (role != null && !role.isLeader() && role.isLate()) {
            putLast(source);
        }
    }

    @Override
    public void close() {
        sources.forEach(Source::disconnect);
    }

    private void sort(ToLongFunction<Source> rank) {
        Map<Source, Long> ranks = new HashMap<>();
        sources.forEach(source -> ranks.put(source, rank.applyAsLong(source)));
        sources.sort(Comparator.comparing(ranks::get));
    }
}
