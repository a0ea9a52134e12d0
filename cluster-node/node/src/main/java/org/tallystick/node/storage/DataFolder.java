package org.tallystick.node.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.tallystick.base.OwnerOnly;

/** The folder of a node's data, held by one process at a time. */
public final class DataFolder implements AutoCloseable {
    /**
     * Real paths of the folders that this process holds. The system ends a process's lock on a file as soon as the process closes
     * it once, so the file of a folder that is held must not even be opened again.
     */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path path;
    private final Path realPath;
    private final FileChannel lockChannel;

    private DataFolder(Path path, Path realPath) throws IOException {
        this.path = path;
        this.realPath = realPath;
        lockChannel = FileChannel.open(path.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (lockChannel.tryLock() == null) {
                throw isRunning(path);
            }
            deleteMarks(archive());
            deleteMarks(cluster());
        } catch (Throwable e) {
            lockChannel.close();
            throw e;
        }
    }

    /** Takes the folder, creating it where missing; an {@link IllegalStateException} where another node holds it. */
    public static DataFolder take(Path path) {
        try {
            OwnerOnly.createDirectory(path);
            Path realPath = path.toRealPath();
            if (!HELD.add(realPath)) {
                throw isRunning(path);
            }
            try {
                return new DataFolder(path, realPath);
            } catch (Throwable e) {
                HELD.remove(realPath);
                throw e;
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot use " + path.toAbsolutePath() + ": " + e.getMessage(), e);
        }
    }

    private static IllegalStateException isRunning(Path path) {
        return new IllegalStateException("another node is running on " + path.toAbsolutePath());
    }

    public Path path() {
        return path;
    }

    public Path archive() {
        return path.resolve("archive");
    }

    public Path cluster() {
        return path.resolve("cluster");
    }

    @Override
    public void close() {
        try {
            lockChannel.close();
            HELD.remove(realPath);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A folder in this one, named after an occasion and the time, for what is moved out of the way. */
    public Path asideFolder(String occasion) {
        return path.resolve(occasion + "-"
                + DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS")
                        .withZone(ZoneOffset.UTC)
                        .format(Instant.now()));
    }

    /**
     * Removes the mark files of a node that was killed: they look alive for ten seconds. Whoever holds the lock knows
     * that their owner is dead. The state of the node itself (node-state.dat) is not among them.
     */
    private void deleteMarks(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            try (DirectoryStream<Path> marks = Files.newDirectoryStream(folder, "*mark*.{dat,lnk}")) {
                for (Path mark : marks) {
                    Files.delete(mark);
                }
            }
        }
    }
}
