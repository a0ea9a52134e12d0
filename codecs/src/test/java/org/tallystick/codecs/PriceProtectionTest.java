package org.tallystick.codecs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.codecs.PriceProtection.ABSENT;
import static org.tallystick.codecs.PriceProtection.ABSENT_INT;

import java.math.BigInteger;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.PriceProtection.Settings;
import org.tallystick.testing.Seeded;

final class PriceProtectionTest {
    private static final long PERCENT = MessageLimits.DECIMAL_ONE;
    private static final long[] TICKS = {1, 5, 1_000_003, Long.MAX_VALUE / 3, Long.MAX_VALUE};
    private static final long[] PERCENTS = {ABSENT, 1, 25_000, 999_999, MessageLimits.HUNDRED_PERCENT};
    private static final int[] MIN_TICKS = {ABSENT_INT, 1, 7, Integer.MAX_VALUE};

    private final SplittableRandom random = new SplittableRandom(Seeded.seed(1));

    @Test
    void shouldRoundTheWidthDownToTicksAndKeepOne() {
        PriceProtection protection = protection(5, 10 * PERCENT, 1, ABSENT, ABSENT_INT);
        protection.auctioned(1_045);

        assertEquals(List.of(945L, 1_145L), List.of(protection.collar(false), protection.collar(true)));
        assertEquals(List.of(1_040L, 1_050L), bands(protection));
    }

    @Test
    void shouldMoveAnchoredBandsOnlyWithNewReferencePrices() {
        PriceProtection protection = protection(1, ABSENT, 5 * PERCENT, 10 * PERCENT, ABSENT_INT);
        protection.references(1_000, 1_000);
        protection.anchored(true);
        protection.traded(1_040);
        protection.auctioned(1_200);
        assertEquals(List.of(950L, 1_050L), bands(protection));

        protection.references(800, 800);
        protection.traded(820);
        assertEquals(List.of(760L, 840L), bands(protection));

        protection.anchored(false);
        protection.traded(820);
        assertEquals(List.of(779L, 861L), bands(protection));
    }

    @Test
    void shouldMeasureANegativePriceWithoutItsSign() {
        PriceProtection protection = protection(1, ABSENT, 10 * PERCENT, ABSENT, ABSENT_INT);
        protection.auctioned(-200);

        assertEquals(List.of(-220L, -180L), bands(protection));
        assertFalse(protection.isFarOutside(-240));
        assertTrue(protection.isFarOutside(-241));
    }

    @Test
    void shouldMoveTheStaticReferenceOnlyWithTheFirstTradeAndWithAuctions() {
        PriceProtection protection = protection(1, ABSENT, 5 * PERCENT, 10 * PERCENT, ABSENT_INT);
        assertEquals(List.of(ABSENT, ABSENT), bands(protection));
        assertFalse(protection.isFarOutside(1));

        protection.traded(1_000);
        protection.traded(1_080);
        assertEquals(List.of(1_026L, 1_100L), bands(protection));

        protection.auctioned(2_000);
        assertEquals(List.of(1_900L, 2_100L), bands(protection));
    }

    @Test
    void shouldAgreeWithExactNumbersForAllPrices() {
        for (int i = 0; i < 50_000; i++) {
            long tick = TICKS[random.nextInt(TICKS.length)];
            int minTicks = MIN_TICKS[random.nextInt(MIN_TICKS.length)];
            PriceProtection protection = protection(tick, percent(), percent(), percent(), minTicks);
            protection.references(price(tick), price(tick));
            check(protection, tick);
        }
    }

    private void check(PriceProtection protection, long tick) {
        long reference = protection.reference();
        long staticReference = protection.staticReference();
        Exact exact = new Exact(tick, protection.settings());
        String what = exact + " around " + reference + " and " + staticReference;
        for (int sign = -1; sign <= 1; sign += 2) {
            assertEquals(exact.edge(reference, exact.settings.collar(), sign), protection.collar(sign > 0), what);
            assertEquals(exact.band(reference, staticReference, sign), protection.band(sign > 0), what);
            assertEquals(exact.band(reference, reference, sign), protection.bandAround(reference, sign > 0), what);
        }
        long lower = exact.band(reference, staticReference, -2);
        long upper = exact.band(reference, staticReference, 2);
        for (long price : new long[] {price(tick), lower, upper, lower - tick, upper + tick}) {
            assertEquals(lower != ABSENT && (price < lower || price > upper), protection.isFarOutside(price), what);
        }
    }

    private long percent() {
        return random.nextBoolean()
                ? PERCENTS[random.nextInt(PERCENTS.length)]
                : random.nextLong(1, MessageLimits.HUNDRED_PERCENT);
    }

    /** Of any size and either sign, often zero or the furthest one. */
    private long price(long tick) {
        long most = Long.MAX_VALUE / tick;
        long ticks =
                random.nextInt(4) == 0 ? most - random.nextInt(2) : random.nextLong(most) >> random.nextInt(Long.SIZE);
        return (random.nextBoolean() ? ticks : -ticks) * tick;
    }

    private static PriceProtection protection(long tick, long collar, long dynamicBand, long staticBand, int minTicks) {
        PriceProtection protection = new PriceProtection(tick);
        protection.set(new Settings(collar, dynamicBand, staticBand, minTicks, ABSENT_INT, ABSENT_INT));
        return protection;
    }

    private static List<Long> bands(PriceProtection protection) {
        return List.of(protection.band(false), protection.band(true));
    }

    /** The rule as it is written, without overflow. Negative widths lead to the lower edge. */
    private record Exact(long tick, Settings settings) {
        long band(long reference, long staticReference, int widths) {
            long dynamicEdge = edge(reference, settings.dynamicBand(), widths);
            long staticEdge = edge(staticReference, settings.staticBand(), widths);
            if (dynamicEdge == ABSENT || staticEdge == ABSENT) {
                return dynamicEdge == ABSENT ? staticEdge : dynamicEdge;
            }
            return widths > 0 ? Math.min(dynamicEdge, staticEdge) : Math.max(dynamicEdge, staticEdge);
        }

        long edge(long price, long percent, int widths) {
            if (percent == ABSENT) {
                return ABSENT;
            }
            BigInteger size = BigInteger.valueOf(tick);
            BigInteger ticks = BigInteger.valueOf(price)
                    .abs()
                    .multiply(BigInteger.valueOf(percent))
                    .divide(size.multiply(BigInteger.valueOf(MessageLimits.HUNDRED_PERCENT)))
                    .max(BigInteger.valueOf(Math.max(1, settings.minTicks())));
            BigInteger furthest = BigInteger.valueOf(Long.MAX_VALUE / tick * tick);
            return BigInteger.valueOf(price)
                    .add(ticks.multiply(size).multiply(BigInteger.valueOf(widths)))
                    .min(furthest)
                    .max(furthest.negate())
                    .longValueExact();
        }
    }
}
