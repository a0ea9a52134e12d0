package org.tallystick.base;

import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;

/** Turns an exception into a line for the user. */
public final class Failures {
    private Failures() {}

    /** A message that says what is wrong; these failures name only the file. */
    public static String messageOf(final Exception failure) {
        if (failure instanceof UncheckedIOException unchecked) {
            return messageOf(unchecked.getCause());
        }
        if (failure instanceof FileAlreadyExistsException) {
            return failure.getMessage() + ": already exists, and is not a directory";
        }
        if (failure instanceof NoSuchFileException) {
            return failure.getMessage() + ": no such file or directory";
        }
        if (failure instanceof AccessDeniedException) {
            return failure.getMessage() + ": permission denied";
        }
        return failure.getMessage() == null ? failure.toString() : failure.getMessage();
    }
}
