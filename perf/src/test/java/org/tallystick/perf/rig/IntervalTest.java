package org.tallystick.perf.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.testing.Seeded;

/** Confidence intervals. */
final class IntervalTest {
    private static final int TRIALS = 10_000;

    @Test
    void shouldBeStudentsIntervalOfTheLogarithms() {
        // The logarithms to base 2 have the mean 1 and the standard deviation 1.
        Interval interval = Interval.of(List.of(1.0, 2.0, 4.0)).orElseThrow();

        assertEquals(Math.pow(2, 1 - 4.303 / Math.sqrt(3)), interval.low(), 1e-9);
        assertEquals(Math.pow(2, 1 + 4.303 / Math.sqrt(3)), interval.high(), 1e-9);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5, 9, 11, 12, 30})
    void shouldHoldTheTrueRatioInNineteenOfTwentyRuns(int rounds) {
        Random random = new Random(Seeded.seed(rounds));
        int held = 0;
        for (int i = 0; i < TRIALS; i++) {
            Interval interval = Interval.of(Stream.generate(() -> 1.5 * Math.exp(0.3 * random.nextGaussian()))
                            .limit(rounds)
                            .toList())
                    .orElseThrow();
            held += interval.low() <= 1.5 && 1.5 <= interval.high() ? 1 : 0;
        }

        assertEquals(0.95, (double) held / TRIALS, 0.007);
    }

    @Test
    void shouldNeedTwoReadingsThatCount() {
        assertTrue(
                Interval.of(List.of(1.0, Double.NaN, Double.POSITIVE_INFINITY)).isEmpty());
    }
}
