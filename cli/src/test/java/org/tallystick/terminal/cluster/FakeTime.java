package org.tallystick.terminal.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Sets the system clock of a process through libfaketime. */
public final class FakeTime {
    private FakeTime() {}

    /** The words before a command whose clock is to follow a file. It skips the test without the library. */
    public static List<String> following(Path clock) {
        String library = System.getenv().getOrDefault("TALLYSTICK_FAKETIME", debianLibrary());
        assumeTrue(library != null, "libfaketime is not installed, and TALLYSTICK_FAKETIME does not name it");
        return List.of(
                "env",
                "LD_PRELOAD=" + library,
                "FAKETIME_TIMESTAMP_FILE=" + clock,
                "FAKETIME_CACHE_DURATION=1",
                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                "FAKETIME_FORCE_MONOTONIC_FIX=0");
    }

    private static String debianLibrary() {
        try (Stream<Path> folders = Files.list(Path.of("/usr/lib"))) {
            return folders.map(folder -> folder.resolve("faketime/libfaketimeMT.so.1"))
                    .filter(Files::exists)
                    .map(Path::toString)
                    .findFirst()
                    .orElse(null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
