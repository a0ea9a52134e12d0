package org.tallystick.flow.imports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Counts the problems or the warnings of a file, and keeps those of its earliest rows. */
final class Remarks {
    private static final int KEPT = 10;

    private final List<Remark> kept = new ArrayList<>();
    private long count;

    private record Remark(long row, String text) {}

    /** Row 0 comes before all rows. */
    void add(long row, String text) {
        count++;
        kept.add(new Remark(row, text));
        kept.sort(Comparator.comparingLong(Remark::row));
        if (kept.size() > KEPT) {
            kept.remove(KEPT);
        }
    }

    List<String> first() {
        return kept.stream().map(Remark::text).toList();
    }

    long count() {
        return count;
    }
}
