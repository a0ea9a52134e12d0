package org.tallystick.flow.imports.internal;

import java.nio.file.Files;
import java.nio.file.Path;
import org.tallystick.flow.FlowFormatException;

/** The faults of a recorded file that name no row. */
public final class FileFaults {
    private FileFaults() {}

    /** A fault of a whole file, or of a place that the text of {@code place} describes. */
    public static FlowFormatException of(Object place, String problem) {
        return new FlowFormatException(place.toString(), FlowFormatException.NO_ROW, problem);
    }

    /** Rejects a pipe with this problem. A missing file and a folder are left to the reader. */
    public static void checkNoPipe(Path file, String problem) throws FlowFormatException {
        if (Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file)) {
            throw of(file, problem);
        }
    }
}
