package org.tallystick.flow.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A figure over time, in bounded memory. Time is cut into equal slots, which widen as it passes. A slot keeps its lowest,
 * its highest and its last figure, so a plot still shows every extreme. The figures are for drawing, and are not exact.
 */
final class Series {
    static final int MOST_SLOTS = 256;

    private final List<Slot> slots = new ArrayList<>();
    private long startNs;
    private int shift;
    private long count;

    /** Points of one instant keep their order by their number. */
    record Point(long number, long timeNs, double value) {}

    private record Slot(long index, Point lowest, Point highest, Point last) {}

    /** Adds a figure whose time is not before that of the last one. */
    void add(long timeNs, double value) {
        if (slots.isEmpty()) {
            startNs = timeNs;
        }
        if (timeNs - startNs >> shift >= MOST_SLOTS) {
            List<Point> kept = points();
            slots.clear();
            while (timeNs - startNs >> shift >= MOST_SLOTS) {
                shift++;
            }
            kept.forEach(this::put);
        }
        put(new Point(count++, timeNs, value));
    }

    private void put(Point point) {
        long index = point.timeNs - startNs >> shift;
        Slot slot = slots.isEmpty() ? null : slots.get(slots.size() - 1);
        if (slot == null || slot.index != index) {
            slots.add(new Slot(index, point, point, point));
        } else {
            Point lowest = point.value < slot.lowest.value ? point : slot.lowest;
            Point highest = point.value > slot.highest.value ? point : slot.highest;
            slots.set(slots.size() - 1, new Slot(index, lowest, highest, point));
        }
    }

    List<Point> points() {
        return slots.stream()
                .flatMap(slot -> Stream.of(slot.lowest, slot.highest, slot.last))
                .distinct()
                .sorted(Comparator.comparingLong(Point::number))
                .toList();
    }
}
