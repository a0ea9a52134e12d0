package org.tallystick.flow.imports.internal;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.base.Spelling;
import org.tallystick.flow.CsvRows;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.ImportCounts;
import org.tallystick.flow.imports.JsonLines;
import org.tallystick.flow.imports.Outcome;

/** What a reader skips in one file: filler rows, and the columns and keys that its format does not have. */
public final class PassedOver {
    private static final int MAX_NAMES = 50;
    private static final Pattern NOTHING =
            Pattern.compile("[\\x00 0.,-]*|nan|null|none|n/?a", Pattern.CASE_INSENSITIVE);

    private final String file;
    private final Map<String, Unknown> remarks = new LinkedHashMap<>();
    private long fillers;

    private record Unknown(String nearest, String warning) {}

    public PassedOver(Path file) {
        this.file = String.valueOf(file.getFileName());
    }

    /** The words of a text, in their order. */
    public static Set<String> names(String words) {
        return new LinkedHashSet<>(List.of(words.split(" ")));
    }

    /** Goes to the next row that says something in one of these columns; false at the end of the table. */
    public boolean next(CsvRows rows, int... columns) throws FlowFormatException {
        while (rows.next()) {
            if (!saysNothing(rows, columns)) {
                return true;
            }
            fillers++;
        }
        return false;
    }

    /** Whether the current row has only zeros and blanks in these columns. */
    public static boolean saysNothing(CsvRows rows, int... columns) {
        byte[] bytes = rows.buffer();
        for (int column : columns) {
            for (int at = rows.start(column); at < rows.end(column); at++) {
                if (bytes[at] >= '1' && bytes[at] <= '9') {
                    return false;
                }
            }
        }
        return Arrays.stream(columns)
                .allMatch(column -> NOTHING.matcher(rows.text(column)).matches());
    }

    public long fillers() {
        return fillers;
    }

    /** Notes the columns of a table that are neither read nor among the format's unused ones. */
    public void columns(CsvRows rows, Collection<String> read, Collection<String> unused) {
        // A name with a blank stands for a column that the format lacks.
        List<String> known = Stream.concat(read.stream(), unused.stream())
                .filter(name -> !name.contains(" "))
                .toList();
        for (String name : rows.ignored()) {
            if (remarks.size() < MAX_NAMES
                    && !unused.contains(name)
                    && unused.stream().noneMatch(other -> CsvRows.isSameName(other, name))) {
                note("column", name, known);
            }
        }
    }

    /** Notes a key of a message, unless it is a known one. */
    public void key(String name, Set<String> known) {
        if (!known.contains(name)) {
            note("key", name, known);
        }
    }

    private void note(String what, String name, Collection<String> known) {
        if (remarks.size() < MAX_NAMES && !remarks.containsKey(name)) {
            remarks.put(
                    name,
                    new Unknown(
                            Spelling.nearest(name, known).orElse(""),
                            "warning: " + file + ": unknown " + what + " \"" + JsonLines.shown(name) + "\" is ignored"
                                    + Spelling.hint(name, known)));
        }
    }

    /** To be called once, after the last row. */
    public void addTo(ImportCounts counts) {
        for (long i = 0; i < fillers; i++) {
            counts.message('-', Outcome.FILLER);
        }
        remarks.forEach((name, remark) -> {
            if (counts.unknownNames.putIfAbsent(name, remark.nearest) == null) {
                counts.remarks.add(remark.warning);
            }
        });
    }
}
