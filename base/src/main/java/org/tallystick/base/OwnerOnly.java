package org.tallystick.base;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Keeps orders and secrets from the machine's other users. New directories get mode 0700, and new files 0600. A mode
 * that admits all users comes from a umask, and is tightened. A mode that admits only a group is an operator's choice,
 * and stays.
 */
public final class OwnerOnly {
    private static final String MODE = "unix:mode";
    private static final String GROUP = "unix:gid";
    private static final int GROUP_AND_OTHERS = 0b111_111;
    private static final int OTHERS = 0b111;

    /** The sticky bit marks a directory that all users share, such as {@code /tmp}. */
    private static final int STICKY = 1 << 9;

    private OwnerOnly() {}

    /**
     * Creates a directory with mode 0700, unless it exists. Missing parents get the usual mode.
     *
     * @param directory to create
     * @return the directory
     * @throws IOException if it cannot be created
     */
    public static Path createDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Path parent = directory.toAbsolutePath().getParent();
            if (!Files.isDirectory(parent)) {
                Files.createDirectories(parent);
            }
            Files.createDirectories(directory, mode("rwx------"));
        }
        return directory;
    }

    /**
     * Creates or tightens the directory of a server. Another user's directory, such as a mount point, stays as it is.
     *
     * @param directory that holds only the server's files
     * @return the directory
     * @throws IOException if it cannot be created
     */
    public static Path claimDirectory(Path directory) throws IOException {
        return tightenIfOwn(createDirectory(directory));
    }

    /**
     * Creates an empty file with mode 0600, or tightens an existing one. A pipe or a device stays as it is.
     *
     * @param file that is about to be written
     * @return the file
     * @throws IOException if it cannot be created
     */
    public static Path claimFile(Path file) throws IOException {
        if (Files.notExists(file)) {
            Files.newByteChannel(file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE), mode("rw-------"))
                    .close();
        }
        return Files.isRegularFile(file) ? tightenIfOwn(file) : file;
    }

    /**
     * Leaves a file or directory to its owner, if all users have access to it.
     *
     * @param path that exists
     * @throws IOException if it belongs to another user
     */
    public static void tighten(Path path) throws IOException {
        boolean hasModes = path.getFileSystem().supportedFileAttributeViews().contains("unix");
        int mode = hasModes ? (int) Files.getAttribute(path, MODE) : 0;
        if ((mode & OTHERS) != 0 && (mode & STICKY) == 0) {
            Files.setAttribute(path, MODE, mode & ~GROUP_AND_OTHERS);
        }
    }

    /**
     * Gives a file's replacement the access that an operator has granted to a group.
     *
     * @param file that is about to be replaced, and need not exist
     * @param replacement that belongs to this user
     * @throws IOException if this user is not in that group
     */
    public static void keepGroupAccess(Path file, Path replacement) throws IOException {
        int mode = Files.exists(file) ? (int) Files.getAttribute(file, MODE) : 0;
        if ((mode & OTHERS) == 0 && (mode & GROUP_AND_OTHERS) != 0) {
            Files.setAttribute(replacement, GROUP, Files.getAttribute(file, GROUP));
            Files.setAttribute(replacement, MODE, mode);
        }
    }

    /**
     * Renames a log to {@code name.1}, after {@code name.1} has become {@code name.2} and so on. An empty file with the
     * same access takes its place.
     *
     * @param log that exists
     * @param kept how many old files stay
     * @throws IOException if a file cannot be renamed or created
     */
    public static void rotate(Path log, int kept) throws IOException {
        for (int age = kept; age > 0; age--) {
            Path newer = age == 1 ? log : Path.of(log + "." + (age - 1));
            if (Files.exists(newer)) {
                Files.move(newer, Path.of(log + "." + age), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        keepGroupAccess(Path.of(log + ".1"), claimFile(log));
    }

    private static Path tightenIfOwn(Path path) throws IOException {
        try {
            tighten(path);
        } catch (FileSystemException ignored) {
            // Only the owner may change a mode. Servers also protect what they put into such a directory.
        }
        return path;
    }

    private static FileAttribute<?> mode(String permissions) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
    }
}
