package org.tallystick.terminal.log;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.source.ArchiveAddress;
import org.tallystick.archive.source.NodeArchive;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.SharedOptions;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Where a command of {@code tally log} reads; a {@link Mixin} of all of them. */
public final class LogSources extends SharedOptions {
    static final String LAST_COMPLETE = "Of a backup with a missing or damaged file: read the runs before that.";

    @Option(
            names = "--dir",
            paramLabel = "NODE_DIR",
            description = "Folder of a stopped or running node, or of a backup; may be repeated to compare nodes.")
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

    /** The one node that was named; to be closed by the caller. */
    public NodeSource one() {
        check(
                dirs.size() + archives.size() == 1,
                "Name one node: --dir NODE_DIR, or --connect HOST:PORT of its archive");
        return all().get(0);
    }

    /** All nodes that were named, one at least; to be closed by the caller. */
    public List<NodeSource> all() {
        check(
                !dirs.isEmpty() || !archives.isEmpty(),
                "Name a node: --dir NODE_DIR, or --connect HOST:PORT of its archive");
        List<NodeSource> nodes = new ArrayList<>();
        try {
            dirs.forEach(dir -> nodes.add(open(dir)));
            archives().forEach(archive -> nodes.add(NodeArchive.connect(archive)));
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

    /** The folders that were named. */
    public List<Path> folders() {
        return dirs;
    }

    /** The addresses that were named. */
    public List<ArchiveAddress> archives() {
        return archives.stream()
                .map(archive -> new ArchiveAddress(archive.host(), archive.port(), ConnectionOptions.keyOf(keyFile)))
                .toList();
    }

    /** Refuses a file that a command would write into a node's folder. */
    public void checkOutside(Path file) {
        Path place = file.toAbsolutePath().normalize();
        check(
                dirs.stream()
                        .noneMatch(dir -> place.startsWith(dir.toAbsolutePath().normalize())),
                file + " lies in the folder of the node, where nothing is written");
    }
}
