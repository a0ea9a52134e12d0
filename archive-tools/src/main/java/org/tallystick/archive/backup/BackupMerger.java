package org.tallystick.archive.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.archive.source.Text;
import org.tallystick.node.storage.StorageException;

/**
 * Chooses which increments to merge, from the oldest to the newest, in steps of bounded size. A merged increment is
 * merged again only with at least half as much newer data, or to become final. So the number of small ones, and how often a
 * byte is rewritten, both have a logarithmic bound.
 *
 * <p>Once it has caught up, every merge ends with the newest increment. A copy that listed the manifests before a merge,
 * and fetches them after it, therefore ends early but has no gap.
 */
final class BackupMerger {
    /** An increment of this size is final. */
    static final long FINAL_BYTES = 64L << 20;
    /** A writer merges when it has added this many increments. */
    static final int BATCH = 12;

    private static final int MAX_INPUTS = 500;
    /** Even tiny snapshots make an increment final, because each lengthens its manifest. */
    private static final int MAX_SNAPSHOTS = 1024;

    private final BackupFolder folder;
    private final Disk disk;
    private final long finalBytes;
    private final boolean isThorough;
    /** The consecutive increments before {@link #next} that may still be merged. */
    private final List<ManifestFile> open = new ArrayList<>();

    private long openWeight;
    private long next;
    private boolean isMissing;
    private boolean hasFailed;
    /** The size of the data files before {@link #next}; negative if it is unknown. */
    private long totalBytes = -1;
    /** The last merge. What it replaced stays until the next one, for copies that are being made. */
    private RunRange unswept;

    /** A thorough merger inspects the whole backup, waits for no batch, and leaves no replaced file. */
    BackupMerger(BackupFolder folder, Disk disk, long finalBytes, boolean isThorough) {
        this.folder = folder;
        this.disk = disk;
        this.finalBytes = finalBytes;
        this.isThorough = isThorough;
        next = isThorough ? 1 : 0;
    }

    /** The number of increments that it has passed. */
    long position() {
        return next - 1;
    }

    /**
     * Takes one step, and returns false if there was none to take. A {@link StorageException} names a damaged file, and the
     * next step continues after it. After an {@link IOException}, use a new merger.
     */
    boolean step(long newest) throws IOException {
        try {
            if (next == 0) {
                resume();
            }
            for (int i = 0; i < MAX_INPUTS; i++) {
                int from = firstToMerge(newest);
                boolean isDue = from < open.size() - 1 || from < open.size() && next > newest && hasStaleSize(from);
                if (unswept != null && (isThorough || isDue || newest >= unswept.last() + BATCH)) {
                    RunRange range = unswept;
                    unswept = null;
                    new BackupSweep(folder, disk).removeReplaced(range);
                    return true;
                }
                if (isDue) {
                    merge(open.subList(from, open.size()));
                    return true;
                }
                if (next > newest) {
                    return false;
                }
                readNext();
            }
            return true;
        } catch (StorageException e) {
            hasFailed = true;
            closeOpen();
            throw e;
        }
    }

    /** The newest manifest states the backup's size, so it is merged even alone if earlier merges have changed that. */
    private boolean hasStaleSize(int index) {
        ManifestFile file = open.get(index);
        return file.merged() == null && file.manifest().totalBytes() != totalBytes;
    }

    /** Everything before the newest merged increment was inspected when that was written. */
    private void resume() {
        next = folder.newestMergedRun() + 1;
        while (next > 1 && folder.range(next - 1).isMerged()) {
            ManifestFile before = folder.read(next - 1);
            next = before.range().first();
            if (isFinal(before)) {
                break;
            }
        }
    }

    private void readNext() {
        RunRange range = folder.range(next);
        long before = totalBytes;
        next = range.last() + 1;
        totalBytes = -1;
        // A lost merged manifest is one fault, not one for each of its increments.
        boolean wasMissing = isMissing;
        isMissing = Files.notExists(folder.manifestFile(range));
        if (isMissing && wasMissing) {
            return;
        }
        ManifestFile file = folder.read(range.last());
        if (before < 0 && hasFailed) {
            // Its link to the unreadable manifest before it cannot be checked.
            totalBytes = file.manifest().totalBytes();
            return;
        }
        totalBytes = before < 0 ? file.manifest().totalBytes() : before + file.dataBytes();
        // The pieces of a seal become one file, so a large piece joins nothing.
        if (isFull() || file.added().stream().anyMatch(each -> each.file().length() >= finalBytes)) {
            closeOpen();
        }
        add(file);
    }

    private void add(ManifestFile file) {
        open.add(file);
        openWeight += weight(file);
        if (file.merged() != null) {
            unswept = file.range();
        }
    }

    private void closeOpen() {
        open.clear();
        openWeight = 0;
    }

    /** The index in {@link #open} at which a merge that is due begins; its size if none is due. */
    private int firstToMerge(long newest) {
        if (isFull()) {
            return 0;
        }
        int from = 0;
        while (from < open.size() && open.get(from).merged() != null) {
            from++;
        }
        int needed = next <= newest ? MAX_INPUTS : isThorough ? 1 : BATCH;
        if (open.size() - from < needed) {
            return open.size();
        }
        long weight = open.stream().skip(from).mapToLong(this::weight).sum();
        while (from > 0 && weight(open.get(from - 1)) <= 2 * weight) {
            from--;
            weight += weight(open.get(from));
        }
        return from;
    }

    /** Merging drops old checkpoints and settings, so it takes more than the final size to reach it. */
    private boolean isFull() {
        return !open.isEmpty() && (isFinal(open.get(open.size() - 1)) || openWeight >= finalBytes * 3 / 2);
    }

    private boolean isFinal(ManifestFile file) {
        return weight(file) >= finalBytes || file.range().endsBlock();
    }

    private long weight(ManifestFile file) {
        return file.dataBytes() + file.manifest().snapshots().size() * finalBytes / MAX_SNAPSHOTS;
    }

    private void merge(List<ManifestFile> inputs) throws IOException {
        long bytes = inputs.stream().mapToLong(ManifestFile::dataBytes).sum();
        long needed = 2 * Math.min(bytes, 3 * finalBytes);
        long free = folder.path.toFile().getUsableSpace();
        // Some network file systems report no size at all.
        if (free < needed && Files.getFileStore(folder.path).getTotalSpace() > 0) {
            throw new IOException(Text.of("its disk has %,d bytes free, and the next merge needs %,d", free, needed));
        }
        new MergeCopy(folder, disk, List.copyOf(inputs), next - 1, finalBytes).write(totalBytes - bytes);
        ManifestFile merged = folder.read(next - 1);
        openWeight -= inputs.stream().mapToLong(this::weight).sum();
        inputs.clear();
        totalBytes = merged.manifest().totalBytes();
        add(merged);
    }
}
