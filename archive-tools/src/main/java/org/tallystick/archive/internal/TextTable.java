package org.tallystick.archive.internal;

import java.io.PrintWriter;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Rows of text as columns of equal width. */
public final class TextTable {
    private final List<List<String>> rows = new ArrayList<>();

    public TextTable(String... headings) {
        rows.add(List.of(headings));
    }

    /** Adds a row. Numbers other than decimals are whole; one below zero stands for what is not known. */
    public TextTable row(Object... cells) {
        rows.add(Arrays.stream(cells).map(TextTable::text).toList());
        return this;
    }

    private static String text(Object cell) {
        if (cell instanceof BigDecimal decimal) {
            return decimal.toPlainString();
        }
        if (!(cell instanceof Number number)) {
            return String.valueOf(cell);
        }
        return number.longValue() < 0 ? "-" : String.format(Locale.ROOT, "%,d", number.longValue());
    }

    /**
     * One table of the tables of several shards, with a column for the shard. A cell that a table lacks is a dash.
     *
     * @param joinsEqualRows whether a row that several shards have is shown once
     */
    public static TextTable merged(SortedMap<Integer, TextTable> shards, boolean joinsEqualRows) {
        List<String> headings = shards.values().stream()
                .flatMap(table -> table.rows.get(0).stream())
                .distinct()
                .toList();
        TextTable all = new TextTable(Stream.concat(Stream.of(joinsEqualRows ? "shards" : "shard"), headings.stream())
                .toArray(String[]::new));
        Map<List<String>, List<String>> shown = new HashMap<>();
        shards.forEach((shard, table) -> table.rows.stream().skip(1).forEach(row -> {
            List<String> cells = headings.stream()
                    .map(table.rows.get(0)::indexOf)
                    .map(column -> column < 0 ? "-" : row.get(column))
                    .toList();
            List<String> earlier = shown.get(cells);
            if (earlier != null && joinsEqualRows) {
                earlier.set(0, earlier.get(0) + "," + shard);
            } else {
                List<String> line = new ArrayList<>(cells);
                line.add(0, shard.toString());
                shown.put(cells, line);
                all.rows.add(line);
            }
        }));
        return all;
    }

    public boolean isEmpty() {
        return rows.size() == 1;
    }

    /** Prints the {@linkplain #lines(String...) lines}, or nothing if it has only headings. */
    public void print(PrintWriter out, String indent, String... left) {
        if (!isEmpty()) {
            lines(left).forEach(line -> out.println(indent + line));
        }
    }

    /** The lines, where the columns with these headings begin at the left. */
    public List<String> lines(String... left) {
        return lines(rows, List.of(left));
    }

    /**
     * Aligns rows, of which the first has the headings; columns begin at the left if named, else they end at the
     * right.
     */
    public static List<String> lines(List<List<String>> rows, List<String> left) {
        List<String> headings = rows.get(0);
        int[] widths = new int[headings.size()];
        rows.forEach(row -> Arrays.setAll(
                widths, column -> Math.max(widths[column], row.get(column).length())));
        List<String> lines = new ArrayList<>();
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int column = 0; column < headings.size(); column++) {
                String blanks = " ".repeat(widths[column] - row.get(column).length());
                boolean isLeft = left.contains(headings.get(column));
                line.append(column == 0 ? "" : "  ")
                        .append(isLeft ? row.get(column) + blanks : blanks + row.get(column));
            }
            lines.add(line.toString().stripTrailing());
        }
        return lines;
    }
}
