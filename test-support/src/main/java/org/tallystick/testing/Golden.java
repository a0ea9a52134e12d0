package org.tallystick.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Expected texts in files, which are the specification: with {@code -Dtallystick.golden.update=true} they are written anew, and
 * then every changed line is to be checked by hand.
 */
public final class Golden {
    private static final Path ROOT = Path.of("src/test/resources");
    private static final boolean UPDATE = Boolean.getBoolean("tallystick.golden.update");

    private Golden() {}

    /** Holds a text against a file. */
    public static void check(String name, String found) throws IOException {
        check(ROOT.resolve(name), found);
    }

    /** The same for a file anywhere. The failure shows the lines that differ. */
    public static void check(Path file, String found) throws IOException {
        if (UPDATE) {
            Files.createDirectories(file.getParent());
            Files.writeString(file, found);
        }
        assertTrue(Files.exists(file), () -> "no file " + file);
        String expected = Files.readString(file);
        assertEquals(
                expected,
                found,
                () -> file + " (- expected, + found):\n"
                        + LineDiff.of(expected.lines().toList(), found.lines().toList()));
    }
}
