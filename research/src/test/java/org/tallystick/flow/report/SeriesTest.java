package org.tallystick.flow.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class SeriesTest {
    @Test
    void shouldStaySmallAndKeepItsExtremesAndItsEnd() {
        Series series = new Series();
        for (int i = 0; i < 200_000; i++) {
            series.add(1_000L * i, i == 777 ? -5 : i == 778 ? 900 : i % 100);
        }

        List<Series.Point> points = series.points();

        assertTrue(
                points.size() >= Series.MOST_SLOTS / 2 && points.size() <= 3 * Series.MOST_SLOTS,
                points.size() + " points");
        assertTrue(
                points.containsAll(List.of(new Series.Point(777, 777_000, -5), new Series.Point(778, 778_000, 900))));
        assertEquals(new Series.Point(199_999, 199_999_000, 99), points.get(points.size() - 1));
    }
}
