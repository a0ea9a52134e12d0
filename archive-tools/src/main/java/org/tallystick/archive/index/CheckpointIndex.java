package org.tallystick.archive.index;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.tallystick.archive.index.Checkpoint.LogIdentity;
import org.tallystick.archive.replay.LogReplay.SavedState;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.internal.ClockResetRules;
import org.tallystick.node.storage.StorageException;

/** States of the engine along a log, from which any place of it is near. The folder can be deleted at any time. */
public final class CheckpointIndex {
    /** Least distance of two states: in entries, and in bytes of the log for each byte of the last state's file. */
    public record Spacing(int entries, int logBytesAStoredByte) {
        /** An engine that has just started applies 25,000 entries in 0.2 s. */
        public static final Spacing DEFAULT = new Spacing(25_000, 4);
    }

    /** The directory within an index that searches for orders use. */
    public static final String ORDERS = "orders";

    /** Less of the log without states is no reason to build. */
    private static final long SLACK_BYTES = 16 << 20;

    final Spacing spacing;
    IndexCatalog catalog;
    private final NodeSource node;
    public final Path folder;
    public final long committed;
    public final List<String> notes = new ArrayList<>();
    private List<Checkpoint> usable = List.of();

    private CheckpointIndex(NodeSource node, Path folder, long committed, Spacing spacing) {
        this.node = node;
        this.folder = folder;
        this.committed = committed;
        this.spacing = spacing;
        long clusterId = EventReader.clusterId(node);
        if (clusterId == 0) {
            throw new StorageException("the event stream of " + node.name() + " does not begin with a genesis");
        }
        this.catalog = new IndexCatalog(clusterId, 0, 0, List.of());
    }

    /** The default folder of a node's index: beside the node's folder, with {@code .index} behind its name. */
    public static Path beside(NodeSource node) {
        Path path = node.path().toAbsolutePath().normalize();
        if (path.getFileName() == null) {
            throw new StorageException(path + " has no place beside it: name a folder with --index");
        }
        return path.resolveSibling(path.getFileName() + ".index");
    }

    /** Opens an index, new or not. That of another log is refused if the user named the folder, and else replaced. */
    public static CheckpointIndex open(NodeSource node, Path folder, long committed, boolean isNamed, Spacing spacing) {
        if (node.path() != null
                && folder.toAbsolutePath()
                        .normalize()
                        .startsWith(node.path().toAbsolutePath().normalize())) {
            throw new StorageException(
                    "the index cannot be in the node's own folder, which is never written to: " + folder);
        }
        CheckpointIndex index = new CheckpointIndex(node, folder, committed, spacing);
        IndexCatalog found = null;
        try {
            found = IndexCatalog.read(folder);
        } catch (StorageException e) {
            index.notes.add(e.getMessage() + ": the index is rebuilt");
        }
        if (found == null) {
            index.checkEmpty();
            return index;
        }
        String difference = index.adopt(found);
        if (difference != null) {
            String other = folder + " is the index of another log: " + difference;
            if (isNamed) {
                throw new StorageException(other + ". Name another folder with --index, or remove this one");
            }
            index.notes.add(other + ": it is rebuilt");
        }
        return index;
    }

    /** Uses what was found; returns why it is that of another log, or null. */
    private String adopt(IndexCatalog found) {
        if (found.clusterId() != catalog.clusterId()) {
            return "of cluster " + Long.toHexString(found.clusterId()) + ", this one is "
                    + Long.toHexString(catalog.clusterId());
        }
        List<Checkpoint> known = new ArrayList<>(found.checkpoints());
        while (!known.isEmpty()) {
            Checkpoint last = known.get(known.size() - 1);
            LogIdentity identity =
                    last.logPosition() > committed ? LogIdentity.NOT_RECORDED : LogIdentity.of(node, last);
            if (identity == LogIdentity.DIFFERENT) {
                return "the events before position " + last.eventPosition()
                        + " are not those of its state at log position " + last.logPosition();
            }
            if (identity == LogIdentity.SAME) {
                break;
            }
            if (endsLaterThan(last)) {
                return "the node has fewer events than its state at log position " + last.logPosition()
                        + ", and newer ones, as after a restore from a backup";
            }
            known.remove(known.size() - 1);
        }
        catalog = found;
        usable = known;
        return null;
    }

    /** A node that only lags has no event that is newer than a state ahead of it. */
    private boolean endsLaterThan(Checkpoint state) {
        EventReader.Point end = EventReader.end(node);
        return end.nextSeq() <= state.eventSeq()
                && ClockResetRules.isLater(end.logTimeNs(), state.logTimeNs(), System.currentTimeMillis());
    }

    /** A folder with other files is no index. */
    private void checkEmpty() {
        if (!Files.exists(folder)) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, file -> !IndexBuilder.isOwn(file))) {
            for (Path file : files) {
                throw new StorageException(folder + " is not an index: it holds " + file.getFileName()
                        + ". Name an empty folder, or a new one");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The states of this node's log, in its order. */
    public List<Checkpoint> checkpoints() {
        return usable;
    }

    public long builtTo() {
        return catalog.builtTo();
    }

    public long builtEntries() {
        return catalog.builtEntries();
    }

    public long storedBytes() {
        return usable.stream().mapToLong(Checkpoint::storedBytes).sum();
    }

    /** Whether the log has grown so much that places behind the last state may take long to reach. */
    public boolean isBehind() {
        return committed - catalog.builtTo() > SLACK_BYTES;
    }

    /** The last state that is before a place; null if there is none. */
    public Checkpoint last(Predicate<Checkpoint> isBefore) {
        return usable.stream()
                .takeWhile(isBefore)
                .reduce((before, next) -> next)
                .orElse(null);
    }

    public SavedState state(Checkpoint checkpoint) {
        Path file = folder.resolve(checkpoint.fileName());
        return new SavedState(
                checkpoint.logPosition(),
                checkpoint.logTimeNs(),
                checkpoint.eventPosition(),
                engine -> StateFile.load(file, checkpoint, engine));
    }

    public void forget(Checkpoint checkpoint) {
        usable = usable.stream().filter(each -> !each.equals(checkpoint)).toList();
    }

    /** Checks all files; returns the first damaged state or null, from which the next {@link #build} begins. */
    public Checkpoint check(JobProgress progress) {
        for (int i = 0; i < usable.size(); i++) {
            Checkpoint each = usable.get(i);
            progress.onProgress("checking the index", "states", i, usable.size());
            if (!StateFile.isGood(folder.resolve(each.fileName()), each)) {
                Checkpoint last = i == 0 ? null : usable.get(i - 1);
                catalog(new IndexCatalog(
                        catalog.clusterId(),
                        last == null ? 0 : last.logPosition(),
                        last == null ? 0 : last.entries(),
                        usable.subList(0, i)));
                return each;
            }
        }
        return null;
    }

    /** Gives up all states; the next {@link #build} begins with the beginning. */
    public void clear() {
        catalog(new IndexCatalog(catalog.clusterId(), 0, 0, List.of()));
    }

    /** Extends the index to the committed end of the log; false if another process is building it. May be killed. */
    public boolean build(JobProgress progress) {
        return buildTo(committed, progress);
    }

    /** The same up to a position of the log, which must be committed. */
    public boolean buildTo(long position, JobProgress progress) {
        return catalog.builtTo() >= position || new IndexBuilder(node, this, position, progress).build();
    }

    void catalog(IndexCatalog next) {
        catalog = next;
        usable = List.copyOf(next.checkpoints());
    }
}
