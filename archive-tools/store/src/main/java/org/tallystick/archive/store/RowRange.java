package org.tallystick.archive.store;

import java.util.Comparator;
import org.tallystick.archive.segment.Where;
import org.tallystick.archive.table.EventRow;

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

    Where seqs() {
        return Where.between("seq", afterSeq + 1, lastSeq);
    }

    /** The condition on a column or an expression of nanoseconds. */
    Where times(String time) {
        if (fromNs == Long.MIN_VALUE && untilNs == Long.MAX_VALUE) {
            return Where.ANY;
        }
        return untilNs == Long.MIN_VALUE ? Where.of("false") : Where.between(time, fromNs, untilNs - 1);
    }

    Comparator<EventRow> order() {
        Comparator<EventRow> bySeq = Comparator.comparingLong(EventRow::seq);
        return isForward ? bySeq : bySeq.reversed();
    }

    String orderedBy(String key) {
        return " ORDER BY " + key + (isForward ? "" : " DESC") + " LIMIT " + limit;
    }
}
