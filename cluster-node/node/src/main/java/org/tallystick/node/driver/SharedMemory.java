package org.tallystick.node.driver;

import io.aeron.CncFileDescriptor;
import io.aeron.CommonContext;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.agrona.IoUtil;
import org.tallystick.base.AtomicFile;
import org.tallystick.base.Daemons;
import org.tallystick.base.OwnerOnly;

/**
 * The folder of a media driver, beside a file that its process holds a lock on. Whoever gets the lock knows that the
 * process is dead, also where it cannot be seen from here.
 */
public final class SharedMemory implements AutoCloseable {
    private static final String PREFIX = CommonContext.AERON_DIR_PROP_DEFAULT + "-tallystick-";

    /** Begins the names of this JVM's folders: to open a file that it has locked and to close it again would end the lock. */
    private static final String OWN = PREFIX + ProcessHandle.current().pid() + "-" + random();

    private static final Path PARENT =
            new File(PREFIX).getAbsoluteFile().getParentFile().toPath();
    private static final Pattern NAME =
            Pattern.compile(Pattern.quote(new File(PREFIX).getName()) + "\\d+-[0-9a-f]{8,16}");
    private static final String LOCK_SUFFIX = ".lock";

    private static final long CHECK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);

    private final Path folder;

    /** Null for a folder that somebody else has named. */
    private final FileChannel lock;

    private volatile boolean isGuarded;

    /** The files of a running driver were removed. The driver keeps its streams, but can open no new one. */
    public static final class RemovedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        RemovedException(Path folder) {
            super("the shared memory in " + folder + " was removed, so no new connection can be made. Start the"
                    + " process again. systemd removes an ordinary user's files there at logout: run as a system user,"
                    + " or use 'loginctl enable-linger'");
        }
    }

    private SharedMemory(Path folder, FileChannel lock) {
        this.folder = folder;
        this.lock = lock;
    }

    /** A folder that no other driver has. */
    public static String newFolder() {
        return OWN + random();
    }

    /** Locks a folder for a driver. One that {@link #newFolder} did not name is only deleted in the end. */
    public static SharedMemory take(String folder) {
        Path path = Path.of(folder).toAbsolutePath();
        if (!isNamedHere(path)) {
            return new SharedMemory(path, null);
        }
        Path draft = path.resolveSibling(path.getFileName() + ".new");
        try {
            FileChannel channel = FileChannel.open(draft, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            channel.lock();
            // Nobody ever sees it without its lock.
            AtomicFile.rename(draft, lockOf(path));
            return new SharedMemory(path, channel);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot lock " + path + ": " + e.getMessage(), e);
        }
    }

    /**
     * Closes the folder of a launched driver to other users, and watches it on a thread of its own. That thread reports
     * the folder's removal, once.
     */
    public void guard(Consumer<RemovedException> onRemoval) {
        try {
            // A driver creates its folder again at the launch, with the usual mode.
            OwnerOnly.claimDirectory(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        isGuarded = true;
        Daemons.named("shared-memory").newThread(() -> watch(onRemoval)).start();
    }

    /** Ends the watch. Call it before closing the driver, which removes the folder. */
    public void endGuard() {
        isGuarded = false;
    }

    private void watch(Consumer<RemovedException> onRemoval) {
        Path cnc = folder.resolve(CncFileDescriptor.CNC_FILE);
        while (isGuarded && !Files.notExists(cnc)) {
            LockSupport.parkNanos(CHECK_INTERVAL_NS);
        }
        if (isGuarded && !isExiting()) {
            onRemoval.accept(new RemovedException(folder));
        }
    }

    /** Whether the shutdown hooks are running, some of which remove a driver's folder. */
    private static boolean isExiting() {
        try {
            return Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
        } catch (IllegalStateException e) {
            return true;
        }
    }

    @Override
    public void close() {
        endGuard();
        IoUtil.delete(folder.toFile(), true);
        if (lock != null) {
            try (lock) {
                Files.deleteIfExists(lockOf(folder));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Removes the folder of a node that was killed; not one that lives, or that {@link #newFolder} did not name. */
    public static void remove(Path folder) {
        Path path = folder.toAbsolutePath();
        if (!isNamedHere(path) || path.toString().startsWith(OWN)) {
            return;
        }
        if (Files.exists(lockOf(path))) {
            removeDead(path);
        } else {
            IoUtil.delete(path.toFile(), true);
        }
    }

    public static void removeOrphans() {
        String[] names = PARENT.toFile().list();
        if (names == null) {
            return;
        }
        for (String name : names) {
            if (name.endsWith(LOCK_SUFFIX)) {
                Path folder = PARENT.resolve(name.substring(0, name.length() - LOCK_SUFFIX.length()));
                if (isNamedHere(folder) && !folder.toString().startsWith(OWN)) {
                    removeDead(folder);
                }
            }
        }
    }

    private static void removeDead(Path folder) {
        Path file = lockOf(folder);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            if (channel.tryLock() != null) {
                IoUtil.delete(folder.toFile(), true);
                Files.deleteIfExists(file);
            }
        } catch (OverlappingFileLockException e) {
            // Another thread is removing it.
        } catch (IOException e) {
            // Another process has removed it meanwhile, or it is another user's.
        }
    }

    private static boolean isNamedHere(Path folder) {
        return PARENT.equals(folder.getParent())
                && NAME.matcher(folder.getFileName().toString()).matches();
    }

    private static Path lockOf(Path folder) {
        return folder.resolveSibling(folder.getFileName() + LOCK_SUFFIX);
    }

    private static String random() {
        return UUID.randomUUID().toString().substring(0, 8);
    }
}
