package org.tallystick.engine.market;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.testing.Seeded;

class TrailingStopsTest {
    @Test
    void shouldKnowTheHighestTradeThatLeavesAStopInPlace() {
        Random random = new Random(Seeded.seed(1));
        for (int i = 0; i < 20_000; i++) {
            int offset = List.of(1, 9_999, random.nextInt(1, 10_000)).get(i % 3);
            for (long stop : List.of(Long.MAX_VALUE - i, i - Long.MAX_VALUE, random.nextLong() >> i % Long.SIZE)) {
                long highest = TrailingStops.highestWithoutMove(stop, offset, TrailUnit.BASIS_POINTS.value());

                assertFalse(moves(stop, offset, highest), () -> stop + " by " + offset);
                assertTrue(highest == Long.MAX_VALUE || moves(stop, offset, highest + 1), () -> stop + " by " + offset);
            }
        }
    }

    private static boolean moves(long stop, int basisPoints, long trade) {
        BigDecimal price = BigDecimal.valueOf(trade);
        BigDecimal distance =
                price.abs().multiply(BigDecimal.valueOf(basisPoints, 4)).setScale(0, RoundingMode.UP);
        return price.subtract(distance).compareTo(BigDecimal.valueOf(stop)) > 0;
    }
}
