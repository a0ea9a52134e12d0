package org.tallystick.base;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Explains why a library cannot load the native code that it unpacks into the temporary directory. */
public final class NativeLibraries {
    private NativeLibraries() {}

    /** {@return the directory into which libraries unpack their code} */
    public static Path folder() {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }

    /**
     * {@return whether files can be created in a directory, but not run}
     *
     * @param folder any directory
     */
    public static boolean isNoexec(Path folder) {
        try {
            File trial = Files.createTempFile(folder, "tally-", ".trial").toFile();
            boolean isNoexec = trial.setExecutable(true) && !trial.canExecute();
            Files.delete(trial.toPath());
            return isNoexec;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * {@return one line with the cause and the remedy}
     *
     * @param library its name
     * @param failure what loading it has thrown
     */
    public static String problem(String library, LinkageError failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        String why = isNoexec(folder())
                ? "which is mounted noexec"
                : "and cannot load it (" + cause.toString().replace('\n', ' ') + ")";
        return library + " unpacks its native library into " + folder() + ", " + why
                + ". Name another directory: JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=DIR";
    }
}
