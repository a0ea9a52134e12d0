package org.tallystick.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    /** A Markdown page with new rows in the first table at or after the line that begins with {@code start}. */
    public static String withRows(String page, String start, Stream<String> rows) {
        int table = page.indexOf("\n" + start);
        assertTrue(table > 0, start);
        int first = page.indexOf("---|\n", table) + "---|\n".length();
        int end = page.indexOf("\n\n", first - 1);
        return page.substring(0, first) + rows.collect(Collectors.joining()) + (end < 0 ? "" : page.substring(end + 1));
    }
}
