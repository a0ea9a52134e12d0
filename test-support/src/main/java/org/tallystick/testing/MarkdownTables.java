package org.tallystick.testing;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fills the generated tables of a page of the manual. */
public final class MarkdownTables {
    private static final String END_OF_HEADER = "---|\n";

    private MarkdownTables() {}

    /** The page with new rows in the first table at or after the line that begins with {@code start}. */
    public static String withRows(String page, String start, Stream<String> rows) {
        int table = page.indexOf("\n" + start);
        assertTrue(table > 0, start);
        int first = page.indexOf(END_OF_HEADER, table) + END_OF_HEADER.length();
        int end = page.indexOf("\n\n", first - 1);
        return page.substring(0, first) + rows.collect(Collectors.joining()) + (end < 0 ? "" : page.substring(end + 1));
    }

    public static String row(Object... cells) {
        return Stream.of(cells).map(String::valueOf).collect(Collectors.joining(" | ", "| ", " |\n"));
    }
}
