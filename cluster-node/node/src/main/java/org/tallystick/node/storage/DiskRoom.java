package org.tallystick.node.storage;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Free room on the disk of a node's folder. Where it gets short, that is said; before it ends, the node stops, because an
 * archive without room fails in the middle of what it writes. For one thread.
 */
public final class DiskRoom {
    /** Where the system does not tell. */
    public static final long UNKNOWN = -1;

    /** A fast disk takes a reserve of 256 MiB in some tenths of a second. */
    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final int MIB_SHIFT = 20;

    private final Path folder;
    private final long warning;
    private final long reserve;
    private final LongSupplier free;
    private long checkedNs = System.nanoTime() - CHECK_INTERVAL_NS;
    private long nextWarning;

    /**
     * Watches the disk of a folder. Below {@code warning} bytes the room is short, below {@code reserve} the node
     * stops; 0 for never.
     */
    public DiskRoom(Path folder, long warning, long reserve) {
        this(folder, warning, reserve, freeOn(folder));
    }

    DiskRoom(Path folder, long warning, long reserve, LongSupplier free) {
        this.folder = folder;
        this.warning = warning;
        this.reserve = reserve;
        this.free = free;
        this.nextWarning = warning;
    }

    private static LongSupplier freeOn(Path folder) {
        FileStore store;
        try {
            store = Files.getFileStore(folder);
        } catch (IOException e) {
            return () -> UNKNOWN;
        }
        File file = folder.toFile();
        return () -> {
            // The file allocates nothing, but answers 0 for an error, too.
            long bytes = file.getUsableSpace();
            try {
                return bytes > 0 ? bytes : store.getUsableSpace();
            } catch (IOException e) {
                return UNKNOWN;
            }
        };
    }

    /** Bytes that the node can use, {@link #UNKNOWN} where the system does not tell. */
    public long free() {
        return free.getAsLong();
    }

    public long warning() {
        return warning;
    }

    public long reserve() {
        return reserve;
    }

    public Path folder() {
        return folder;
    }

    /** What an operator should know, in one line; null where there is room. */
    public String shortage() {
        long bytes = free();
        return bytes == UNKNOWN || bytes >= warning ? null : describe(bytes);
    }

    /**
     * Checks ten times a second. Warns once, and again whenever half of what was left is gone; throws a {@link
     * StorageException} where the node must stop.
     */
    public void poll(long nowNs, Consumer<String> warn) {
        if (nowNs - checkedNs < CHECK_INTERVAL_NS) {
            return;
        }
        checkedNs = nowNs;
        long bytes = free();
        if (bytes == UNKNOWN) {
            return;
        }
        if (bytes < reserve) {
            throw new StorageException("there is almost no space left on the disk of " + folder + ": " + mib(bytes)
                    + " MiB, and below " + mib(reserve) + " (diskReserve) a node stops before its files are damaged."
                    + " Free some space, then start it again: it takes what it has missed from the others");
        }
        if (bytes < nextWarning) {
            nextWarning = bytes / 2;
            warn.accept(describe(bytes));
        } else if (bytes - warning > warning / 8) {
            nextWarning = warning;
        }
    }

    private String describe(long bytes) {
        return "free space on the disk of " + folder + " is running low: " + mib(bytes) + " MiB are free, fewer than "
                + mib(warning) + " (diskWarning)"
                + (reserve == 0 ? "" : "; below " + mib(reserve) + " (diskReserve) the node stops");
    }

    private static String mib(long bytes) {
        return String.format(Locale.ROOT, "%,d", bytes >> MIB_SHIFT);
    }
}
