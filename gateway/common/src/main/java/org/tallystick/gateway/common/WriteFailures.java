package org.tallystick.gateway.common;

import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes the failures that end when an operator frees or remounts a disk. */
public final class WriteFailures {
    /** Neither the JDK nor DuckDB gives the system's error number. */
    private static final Pattern REASON =
            Pattern.compile("No space left on device|(Disk q|Q)uota exceeded|Read-only file system|File too large");

    private WriteFailures() {}

    /**
     * {@return why the disk rejected a write, without any path; null for a failure of another kind}
     *
     * @param folder where the write went, in case the system's text is translated; null if that is not local
     */
    public static String reasonOf(Throwable failure, Path folder) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            Matcher reason = REASON.matcher(String.valueOf(cause.getMessage()));
            if (reason.find()) {
                return reason.group();
            }
        }
        DiskSpace disk = folder != null && isOfStorage(failure) ? DiskSpace.of(folder) : null;
        return disk != null && disk.isFull() ? disk.obstacle() : null;
    }

    /** {@return whether a file or a database is among the causes} */
    public static boolean isOfStorage(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> cause instanceof SQLException
                        || cause instanceof IOException && !(cause instanceof SocketException));
    }
}
