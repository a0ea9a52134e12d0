package org.tallystick.gateway.common;

import java.io.File;
import java.nio.file.Path;

/**
 * The disk of a directory at one moment.
 *
 * @param totalBytes 0 if the system does not report its size
 */
public record DiskSpace(long freeBytes, long totalBytes, boolean isWritable) {
    /** Many file systems reject writes before their last block is used. */
    private static final long FULL_BYTES = 1 << 20;

    private static final long MAX_WARNING_BYTES = 10L << 30;

    /** Writes nothing. A directory that does not exist yet counts as its nearest parent. */
    public static DiskSpace of(Path folder) {
        File file = folder.toAbsolutePath().toFile();
        while (!file.exists() && file.getParentFile() != null) {
            file = file.getParentFile();
        }
        return new DiskSpace(file.getUsableSpace(), file.getTotalSpace(), file.canWrite());
    }

    public boolean isKnown() {
        return totalBytes > 0;
    }

    public boolean isFull() {
        return isKnown() && freeBytes < FULL_BYTES;
    }

    /** {@return the free space below which it is low} */
    public long warningBytes() {
        return Math.min(MAX_WARNING_BYTES, totalBytes / 10);
    }

    /** {@return why nothing can be written there, or null} */
    public String obstacle() {
        if (!isWritable) {
            return "its directory is read-only";
        }
        return isFull() ? "its disk is full: no space left" : null;
    }

    /** {@return a warning if free space is low, or null} */
    public String shortage() {
        return freeBytes < warningBytes() ? "free space on its disk is low: " + (freeBytes >> 20) + " MiB" : null;
    }
}
