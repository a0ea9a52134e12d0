package org.tallystick.archive.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.tallystick.archive.table.ExportException;

/** The clock resets of an event stream. An event whose time a reset took back counts at the time of that reset, so that time never falls. */
public final class ResetTimes {
    private final NavigableMap<Long, Long> bySeq = new TreeMap<>();

    /** Those of a store, up to an event. */
    static ResetTimes of(RowStore store, long lastSeq) {
        ResetTimes resets = new ResetTimes();
        try (Statement statement = store.connection().createStatement();
                ResultSet rows = statement.executeQuery(
                        "SELECT seq, engine_time_ns FROM controls WHERE kind = 'CLOCK_RESET' AND seq <= " + lastSeq
                                + " ORDER BY seq")) {
            while (rows.next()) {
                resets.add(rows.getLong(1), rows.getLong(2));
            }
        } catch (SQLException e) {
            throw new ExportException(store.name() + ": " + e.getMessage(), e);
        }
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
    String sql() {
        return bySeq.isEmpty()
                ? "engine_time_ns"
                : bySeq.entrySet().stream()
                        .map(reset -> " WHEN seq < " + reset.getKey() + " THEN " + reset.getValue())
                        .collect(Collectors.joining("", "least(engine_time_ns, CASE", " ELSE engine_time_ns END)"));
    }
}
