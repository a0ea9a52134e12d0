package org.tallystick.archive.segment;

import java.nio.file.Path;

/** A file of a segment is missing, cannot be read, or differs from what was written. */
public final class DamagedSegmentException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String withoutPath;
    private final String directory;

    DamagedSegmentException(Path file, String problem, Throwable cause) {
        super(file + " " + problem, cause);
        directory = file.getParent().toString();
        withoutPath = file.subpath(file.getNameCount() - 2, file.getNameCount()) + " " + problem;
    }

    public boolean isOf(Segment segment) {
        return segment.directory().toString().equals(directory);
    }

    /** The message for participants, who must not learn the server's directories. */
    public String withoutPath() {
        return withoutPath;
    }
}
