package org.tallystick.archive.history;

import java.util.List;
import java.util.function.Predicate;
import org.tallystick.archive.segment.Segment;

/** Chooses the segments to merge, so that their number grows with the events, and not with the commits. */
final class Merges {
    /** A segment of so many events is left as it is. */
    static final long FINISHED_EVENTS = 1 << 18;

    /** A merge makes its oldest segment at least so many times as large, which bounds how often a row is written. */
    private static final int GROWTH = 4;

    private Merges() {}

    static boolean isFinished(Segment segment) {
        return segment.events() >= FINISHED_EVENTS;
    }

    /** {@return adjacent segments that are due for a merge, or none} A damaged one separates its neighbours. */
    static List<Segment> next(List<Segment> segments, Predicate<Segment> isDamaged) {
        Predicate<Segment> stays = isDamaged.or(Merges::isFinished);
        int end = segments.size();
        boolean isClosed = end > 0 && stays.test(segments.get(end - 1));
        end -= isClosed ? 1 : 0;
        int first = end;
        long events = 0;
        for (int i = end - 1; i >= 0 && !stays.test(segments.get(i)); i--) {
            events += segments.get(i).events();
            // No later segment will join those before a finished one.
            if (isClosed || events >= GROWTH * segments.get(i).events() || events >= FINISHED_EVENTS) {
                first = i;
            }
        }
        return end - first >= (isClosed || events >= FINISHED_EVENTS ? 2 : GROWTH)
                ? segments.subList(first, end)
                : List.of();
    }
}
