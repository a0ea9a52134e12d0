package org.tallystick.archive.store;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.tallystick.archive.segment.Where;
import org.tallystick.archive.table.ExportTable;

/** The clock resets of an event stream. An event whose time a reset took back counts at the time of that reset, so that time never falls. */
public final class ResetTimes {
    private final NavigableMap<Long, Long> bySeq = new TreeMap<>();

    /** Those of a history, up to an event. */
    public static ResetTimes of(SegmentScans scans, long lastSeq) {
        ResetTimes resets = new ResetTimes();
        scans.rows(ExportTable.CONTROLS, Where.kind("CLOCK_RESET").and(Where.between("seq", 1, lastSeq)))
                .forEach(reset -> resets.add(reset.seq(), reset.timeNs()));
        return resets;
    }

    /** Adds the next reset. */
    public void add(long seq, long timeNs) {
        bySeq.replaceAll((earlier, earlierNs) -> Math.min(earlierNs, timeNs));
        bySeq.put(seq, timeNs);
    }

    /** The time at which an event counts. */
    public long timeOf(long seq, long timeNs) {
        Map.Entry<Long, Long> next = bySeq.isEmpty() ? null : bySeq.higherEntry(seq);
        return next == null ? timeNs : Math.min(timeNs, next.getValue());
    }

    /** The same for a row. */
    public String sql() {
        return bySeq.isEmpty()
                ? "engine_time_ns"
                : bySeq.entrySet().stream()
                        .map(reset -> " WHEN seq < " + reset.getKey() + " THEN " + reset.getValue())
                        .collect(Collectors.joining("", "least(engine_time_ns, CASE", " ELSE engine_time_ns END)"));
    }
}
