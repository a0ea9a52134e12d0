package org.tallystick.archive.store;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.tallystick.archive.table.Column;
import org.tallystick.archive.table.ColumnKind;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.testing.Golden;

/** What docs/reference/sql-tables.md says of tables and views is what stores have. */
final class SqlStorePageTest {
    private static final Path PAGE = Path.of(System.getProperty("tallystick.root"), "docs/reference/sql-tables.md");
    private static final Pattern VIEW = Pattern.compile("CREATE OR REPLACE (?:VIEW|MACRO|FUNCTION) (\\w+)");

    /** The version and the sections of the tables are golden text, so {@link Golden} can write them anew. */
    @Test
    void shouldSayTheVersionAndListEveryColumn() throws IOException {
        String page = with(
                Files.readString(PAGE),
                "Version \\d+ of the tables",
                "Version " + ExportTable.VERSION + " of the tables");
        for (ExportTable table : ExportTable.values()) {
            page = with(page, "### `" + table.tableName() + "`.*\\n\\n(?:\\|.*\\n)+", section(table));
        }
        Golden.check(PAGE, page);
    }

    private static String with(String page, String part, String text) {
        Matcher found = Pattern.compile(part).matcher(page);
        assertTrue(found.find(), () -> PAGE + " does not have\n" + text);
        return found.replaceFirst(Matcher.quoteReplacement(text));
    }

    @Test
    void shouldTellEveryView() throws IOException {
        String page = Files.readString(PAGE);
        for (Dialect dialect : Dialect.values()) {
            Matcher view = VIEW.matcher(String.join(" ", dialect.views()));
            while (view.find()) {
                assertTrue(page.contains("| `" + view.group(1)), () -> PAGE + " does not tell " + view.group(1));
            }
        }
    }

    /** The section of a table, as the page has it. */
    static String section(ExportTable table) {
        List<String> lines = new ArrayList<>();
        lines.add("### `" + table.tableName() + "`: " + table.meaning());
        lines.add("");
        lines.add("| column | type | meaning |");
        lines.add("|---|---|---|");
        for (Column column : table.columns()) {
            if (table.isOfEvents() && ExportTable.BLOCKS.columns().subList(0, 5).contains(column)) {
                continue;
            }
            lines.add(row(column.storeName(), column, StoreTables.meaning(column)));
            if (column.kind() == ColumnKind.TIME) {
                lines.add("| `" + column.timestampName() + "` | TIMESTAMPTZ | the same in microseconds |");
            }
        }
        return String.join("\n", lines) + "\n";
    }

    private static String row(String name, Column column, String meaning) {
        return "| `" + name + "` | " + Dialect.POSTGRES.type(column).replace(" NOT NULL", "")
                + (column.isOptional() ? ", may be NULL" : "") + " | " + meaning + " |";
    }
}
