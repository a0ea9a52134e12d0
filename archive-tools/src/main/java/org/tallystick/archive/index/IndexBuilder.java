package org.tallystick.archive.index;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.tallystick.archive.index.Checkpoint.LogIdentity;
import org.tallystick.archive.replay.FrameHandler;
import org.tallystick.archive.replay.LogReplay;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.base.FileLocks;
import org.tallystick.base.OwnerOnly;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.node.storage.StorageException;

/** Extends an index: replays the log from the last state, and saves states on the way. */
final class IndexBuilder {
    private static final String LOCK_FILE = "lock";
    private static final long CATALOG_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int ENTRIES_BETWEEN = 1 << 12;
    private static final long NOWHERE = -1;

    private final NodeSource node;
    private final CheckpointIndex index;
    private final long limit;
    private final JobProgress progress;
    private final List<Checkpoint> checkpoints;
    private long lastFrameBegin = NOWHERE;
    private LogReplay replay;
    private long entriesBefore;
    private long lastEntries;
    private long lastPosition;
    private Future<Checkpoint> pending;
    private long catalogNs = System.nanoTime();

    IndexBuilder(NodeSource node, CheckpointIndex index, long limit, JobProgress progress) {
        this.limit = limit;
        this.node = node;
        this.index = index;
        this.progress = progress;
        this.checkpoints = new ArrayList<>(index.checkpoints());
    }

    /** Whether an index has files of this name. */
    static boolean isOwn(Path file) {
        String name = file.getFileName().toString();
        return name.equals(LOCK_FILE)
                || name.equals(CheckpointIndex.ORDERS)
                || name.startsWith(IndexCatalog.FILE_NAME)
                || name.startsWith(StateFile.PREFIX);
    }

    boolean build() {
        try {
            OwnerOnly.createDirectory(index.folder);
            Path lockFile = index.folder.resolve(LOCK_FILE);
            try (FileChannel channel =
                    FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                if (!FileLocks.tryLock(channel)) {
                    return false;
                }
                removeLeftovers();
                extend();
                return true;
            }
        } catch (IOException e) {
            throw new StorageException("cannot write the index " + index.folder + ": " + e
                    + ". Name another folder with --index, or use none: --no-index");
        }
    }

    private void removeLeftovers() throws IOException {
        List<String> listed = checkpoints.stream().map(Checkpoint::fileName).toList();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(index.folder, StateFile.PREFIX + "*")) {
            for (Path file : files) {
                if (!listed.contains(file.getFileName().toString())) {
                    Files.delete(file);
                }
            }
        }
    }

    private void extend() throws IOException {
        try (StateFile.Writer writer = new StateFile.Writer();
                LogReplay opened = begin()) {
            replay = opened;
            replay.limit(limit);
            lastPosition = replay.logPosition();
            long begin = lastPosition;
            boolean isRecorded = true;
            while (isRecorded && replay.next()) {
                if (replay.entries() % ENTRIES_BETWEEN == 0) {
                    progress.onProgress("indexing", "bytes", replay.logPosition() - begin, limit - begin);
                }
                if (entries() - lastEntries >= index.spacing.entries() && replay.isAtEntryEnd() && isDue()) {
                    isRecorded = save(writer);
                }
            }
            list();
            if (replay.damage() != null) {
                index.notes.add("the log is damaged: " + replay.damage() + ". The index ends there: tally log verify");
            }
            writeCatalog(limit, entries());
        }
    }

    private LogReplay begin() {
        FrameHandler frames = (begin, end, buffer, offset, length) -> lastFrameBegin = begin;
        if (checkpoints.isEmpty()) {
            return LogReplay.fromOldest(node, index.committed, frames);
        }
        Checkpoint last = checkpoints.get(checkpoints.size() - 1);
        entriesBefore = last.entries();
        lastEntries = last.entries();
        lastFrameBegin = last.frameBegin();
        return LogReplay.fromState(node, index.state(last), index.committed, frames);
    }

    private long entries() {
        return entriesBefore + replay.entries();
    }

    /** Waits for the state before, whose size counts. */
    private boolean isDue() throws IOException {
        list();
        long storedBytes = checkpoints.isEmpty()
                ? 0
                : checkpoints.get(checkpoints.size() - 1).storedBytes();
        return lastFrameBegin != NOWHERE
                && replay.logPosition() - lastPosition >= index.spacing.logBytesAStoredByte() * storedBytes;
    }

    /** Saves the present state; false if the node's event stream ends before it. */
    private boolean save(StateFile.Writer writer) {
        ExchangeEngine engine = replay.engine();
        Checkpoint place = new Checkpoint(
                replay.logPosition(),
                replay.logTimeNs(),
                engine.engineTimeNs(),
                entries(),
                replay.eventPosition(),
                lastFrameBegin,
                engine.eventSeq(),
                engine.runningHash(),
                0,
                0,
                0);
        LogIdentity identity = LogIdentity.of(node, place);
        if (identity == LogIdentity.DIFFERENT) {
            throw new StorageException(
                    "the log of " + node.name() + " gives different events than were recorded, at or before"
                            + " event position " + lastFrameBegin + " (event " + place.eventSeq() + ", log position "
                            + place.logPosition() + "). No index is made of it: tally log verify says what is wrong");
        }
        if (identity == LogIdentity.NOT_RECORDED) {
            return false;
        }
        lastEntries = place.entries();
        lastPosition = place.logPosition();
        pending = writer.write(engine, place, index.folder);
        return true;
    }

    private void list() throws IOException {
        if (pending == null) {
            return;
        }
        Checkpoint written = StateFile.Writer.await(pending);
        pending = null;
        checkpoints.add(written);
        if (System.nanoTime() - catalogNs > CATALOG_INTERVAL_NS) {
            writeCatalog(written.logPosition(), written.entries());
        }
    }

    private void writeCatalog(long builtTo, long builtEntries) throws IOException {
        IndexCatalog catalog =
                new IndexCatalog(index.catalog.clusterId(), builtTo, builtEntries, List.copyOf(checkpoints));
        catalog.write(index.folder);
        index.catalog(catalog);
        catalogNs = System.nanoTime();
    }
}
