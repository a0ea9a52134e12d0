package org.tallystick.archive.store;

/** Which rows are wanted: those between two events and two times, and of these the oldest or the newest ones. */
public record RowRange(long afterSeq, long lastSeq, long fromNs, long untilNs, boolean isForward, int limit) {
    /** The oldest or the newest rows up to an event. */
    public static RowRange upTo(long lastSeq, boolean isForward, int limit) {
        return new RowRange(0, lastSeq, Long.MIN_VALUE, Long.MAX_VALUE, isForward, limit);
    }

    /** The same without the rows up to an event. */
    public RowRange after(long seq) {
        return new RowRange(Math.max(seq, afterSeq), lastSeq, fromNs, untilNs, isForward, limit);
    }

    public boolean hasTime(long timeNs) {
        return timeNs >= fromNs && timeNs < untilNs;
    }

    String condition(String time) {
        return "seq > " + afterSeq + " AND seq <= " + lastSeq + " AND " + time + " >= " + fromNs + " AND " + time
                + " < " + untilNs;
    }

    String orderedBy(String key) {
        return " ORDER BY " + key + (isForward ? "" : " DESC") + " LIMIT " + limit;
    }
}
