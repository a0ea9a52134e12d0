package org.tallystick.flow.imports.internal;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.ImportCounts;

/**
 * A file that is imported beside a book, such as trades or mark prices, and the findings of comparing the two. A fault with
 * one right reading is repaired and counted. Any other fault is a doubt, which stops the import unless the user trusts the
 * file.
 */
public final class SideFile {
    private static final int MAX_DOUBTS = 10;

    public final Path path;

    /** Whether the user has vouched for the file: no row is then left out for its time or price, and nothing is doubted. */
    public final boolean isTrusted;

    private final Map<Repair, Rows> repairs = new EnumMap<>(Repair.class);
    private final Set<String> doubts = new LinkedHashSet<>();

    /** What an import does to rows that have one right reading. */
    public enum Repair {
        OUTSIDE("rows outside the time of the book, left out"),
        UNSORTED("rows out of order, sorted"),
        REPEATED("repeated rows, left out"),
        PERCENT("funding rates in percent, converted");

        private final String text;

        Repair(String text) {
            this.text = text;
        }
    }

    /** The rows that share a finding: their count, and the first one with a description. */
    public static final class Rows {
        private long count;
        private long first;
        private long last;
        private String detail = "";

        /** Counts a row, but not twice in succession. */
        public void add(long row) {
            add(row, () -> "");
        }

        /** Counts a row, and asks for the description only if no earlier row of the file was counted. */
        public void add(long row, Supplier<String> description) {
            if (count == 0 || row < first) {
                first = row;
                detail = description.get();
            }
            count += count > 0 && row == last ? 0 : 1;
            last = row;
        }

        public long count() {
            return count;
        }

        public long first() {
            return first;
        }

        public String detail() {
            return detail;
        }
    }

    public SideFile(Path path, boolean isTrusted) {
        this.path = path;
        this.isTrusted = isTrusted;
    }

    /** Counts a repaired row. Rows are numbered from 1. */
    public void repair(Repair repair, long row) {
        repairs.computeIfAbsent(repair, none -> new Rows()).add(row);
    }

    /** Doubts the first of these rows, if there is one. The problem follows the row's description. */
    public void doubt(Rows rows, String problem) {
        doubt(rows, problem, remedy());
    }

    /** Doubts these rows, and names another remedy than trust. */
    public void doubt(Rows rows, String problem, String remedy) {
        if (rows.count > 0) {
            doubt(
                    rows.first,
                    rows.detail + problem + (rows.count > 1 ? " (" + rows.count + " such rows)" : ""),
                    remedy);
        }
    }

    /** Doubts a row, or of the whole file with {@link FlowFormatException#NO_ROW}. */
    public void doubt(long row, String problem) {
        doubt(row, problem, remedy());
    }

    /** Doubts a row, and names another remedy than trust. */
    public void doubt(long row, String problem, String remedy) {
        add(fault(row, join(problem, remedy)).getMessage());
    }

    /** Doubts a row that cannot be read, and that trust would skip. */
    public void doubt(FlowFormatException unreadable) {
        add(join(unreadable.getMessage(), remedy()));
    }

    private void add(String doubt) {
        if (!isTrusted && doubts.size() < MAX_DOUBTS) {
            doubts.add(doubt);
        }
    }

    /** Stops the import without reading on, unless the file is trusted. */
    public void reject(long row, String problem) throws FlowFormatException {
        if (!isTrusted) {
            throw fault(row, join(problem, remedy()));
        }
    }

    /** A fault in a row that no trust can settle. */
    public FlowFormatException fault(long row, String problem) {
        return new FlowFormatException(path.toString(), row, problem);
    }

    private static String join(String problem, String remedy) {
        return problem + (problem.endsWith("?") ? " " : ". ") + remedy;
    }

    private String remedy() {
        return "Check the file, or accept it with --trust " + path;
    }

    /** Reports the repairs. Call it once, after the last row. */
    public void addTo(ImportCounts counts) {
        repairs.forEach((repair, rows) ->
                counts.remarks.add(path + ": " + repair.text + ": " + rows.count + ", the first is row " + rows.first));
    }

    /** The first doubts, each with its row and remedy. */
    public List<String> doubts() {
        return List.copyOf(doubts);
    }
}
