package org.tallystick.testing;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;

/** The recorded day of 600519 in Shanghai, 2023-02-07. The data is not part of the repository. */
public final class ShanghaiDay {
    private static final Path FOLDER =
            Path.of(System.getProperty("tallystick.data", "../shared/data")).resolve("sse-600519-20230207");

    private ShanghaiDay() {}

    /** One of its files. Skips the calling test if the data is not there. */
    public static Path file(String name) {
        assumeTrue(Files.isDirectory(FOLDER), () -> "skipped, there is no " + FOLDER + " (see TALLYSTICK_DATA)");
        return FOLDER.resolve(name);
    }
}
