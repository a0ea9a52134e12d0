package org.tallystick.base;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;

/** Locks that keep a folder to one writer. A lock ends when its channel is closed. */
public final class FileLocks {
    private FileLocks() {}

    /** {@return false if another process, or another thread of this one, has the lock} */
    public static boolean tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }
}
