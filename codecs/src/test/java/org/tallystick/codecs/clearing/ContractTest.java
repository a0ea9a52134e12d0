package org.tallystick.codecs.clearing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.codecs.types.ClearingKind;

/** The arithmetic of docs/reference/clearing.md against its examples, and against plain formulas with big numbers. */
final class ContractTest {
    private static final List<ClearingTerms.Tier> TIERS = List.of(
            new ClearingTerms.Tier(0, 100_000, 50_000),
            new ClearingTerms.Tier(1_000, 333_333, 123_457),
            new ClearingTerms.Tier(2_500, 900_001, 700_003));
    private static final Contract.Units WHOLE = new Contract.Units(1, 1, 0, 0, 0, 0);
    private static final long[] VALUES = {
        0, 1, 999, 1_000, 1_001, 2_499, 2_500, 2_501, 999_999, 1_000_001, (1L << 62) - 1, 1L << 62, Long.MAX_VALUE
    };

    private static Contract future(List<ClearingTerms.Tier> tiers, Contract.Units units) {
        return new Contract(ClearingTerms.derivative(ClearingKind.FUTURE, 9, 0, 0, tiers), units);
    }

    private static ExactNumber exact(long number) {
        return new ExactNumber().set(number);
    }

    private static BigInteger times(long a, long b) {
        return BigInteger.valueOf(a).multiply(BigInteger.valueOf(b));
    }

    private static BigInteger millionthsUp(BigInteger number) {
        return new BigDecimal(number, 6).setScale(0, RoundingMode.CEILING).toBigInteger();
    }

    private static BigInteger margin(BigInteger value, ToIntFunction<ClearingTerms.Tier> rate) {
        BigInteger sum = BigInteger.ZERO;
        for (int i = 0; i < TIERS.size(); i++) {
            BigInteger top = i + 1 < TIERS.size()
                    ? value.min(BigInteger.valueOf(TIERS.get(i + 1).fromValue()))
                    : value;
            BigInteger inside =
                    top.subtract(BigInteger.valueOf(TIERS.get(i).fromValue())).max(BigInteger.ZERO);
            sum = sum.add(inside.multiply(BigInteger.valueOf(rate.applyAsInt(TIERS.get(i)))));
        }
        return millionthsUp(sum);
    }

    @Test
    void shouldRoundTheAnchorTowardTheIndexAndKeepItAValidPrice() {
        Contract contract = future(TIERS, new Contract.Units(5, 1, 0, 0, 0, 0));

        assertEquals(999, contract.anchor(999, ClearingTerms.ABSENT));
        assertEquals(1_028, contract.anchor(999, 30_000));
        assertEquals(970, contract.anchor(999, -30_000));
        assertEquals(1, contract.anchor(1, -500_000));
        assertEquals(Long.MAX_VALUE / 5, contract.anchor(Long.MAX_VALUE / 6, 500_000));
        assertEquals(Long.MAX_VALUE, future(TIERS, WHOLE).anchor(Long.MAX_VALUE - 1, 500_000));
    }

    @Test
    void shouldGiveTheFiguresOfTheExamples() {
        Contract spot = new Contract(ClearingTerms.spot(8, 9, 1_000, 2_500), new Contract.Units(1, 1, 2, 0, 2, 3));
        assertEquals(10_040, spot.hold(exact(10), true, 1_001).saturated());
        assertEquals(4_000, spot.hold(exact(4), false, 0).saturated());
        assertEquals(10, Contract.fee(4_000, 2_500));

        Contract future = future(TIERS.subList(0, 1), WHOLE);
        assertEquals(47, future.maintenanceMargin(future.value(exact(10), 94)).saturated());
        assertEquals(94, future.liquidationTicks(exact(10), exact(100 - 1_000)));
    }

    @Test
    void shouldApplyEachRateToThePartInsideItsTierAndRoundOnce() {
        Contract contract = future(TIERS, WHOLE);
        for (long value : VALUES) {
            for (long factor : new long[] {1, Long.MAX_VALUE}) {
                BigInteger wide = times(value, factor);
                assertEquals(
                        margin(wide, ClearingTerms.Tier::initialPpm),
                        contract.initialMargin(new ExactNumber().set(wide)).toBigInteger());
                assertEquals(
                        margin(wide, ClearingTerms.Tier::maintenancePpm),
                        contract.maintenanceMargin(new ExactNumber().set(wide)).toBigInteger());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2_500, 999_999, 1_000_000})
    void shouldRoundFeesUpAndHoldThemForEachLot(int ratePpm) {
        for (long tickValue : new long[] {1, 2, 1_000_003}) {
            Contract spot =
                    new Contract(ClearingTerms.spot(8, 9, 0, ratePpm), new Contract.Units(1, tickValue, 0, 0, 0, 0));
            for (long ticks : VALUES) {
                BigInteger value = times(ticks, tickValue);
                BigInteger fee = millionthsUp(value.multiply(BigInteger.valueOf(ratePpm)));
                assertEquals(
                        fee, Contract.fee(new ExactNumber().set(value), ratePpm).toBigInteger());
                assertEquals(millionthsUp(times(ticks, ratePpm)).longValueExact(), Contract.fee(ticks, ratePpm));
                assertEquals(
                        value.add(fee).multiply(BigInteger.TEN),
                        spot.hold(exact(10), true, ticks).toBigInteger());
            }
        }
    }

    @Test
    void shouldCountOnlyALossOfAnOrderAgainstTheMark() {
        Contract contract = future(TIERS, new Contract.Units(5, 1, 0, 0, 0, 0));
        assertEquals(30, contract.orderLoss(exact(3), true, 102, 100).saturated());
        assertEquals(0, contract.orderLoss(exact(3), true, 98, 100).saturated());
        assertEquals(30, contract.orderLoss(exact(3), false, 98, 100).saturated());
        assertEquals(0, contract.orderLoss(exact(3), false, 102, 100).saturated());
    }

    /** The tick is so great that there are only 200 prices, and each is tried. */
    @Test
    void shouldFindTheLiquidationPriceThatTryingEveryMarkFinds() {
        Contract.Units units = new Contract.Units(46_000_000_000_000_000L, 1, 16, 0, 1, 0);
        Contract contract = future(TIERS, units);
        assertEquals(200, contract.mostTicks());
        Set<Long> prices = new HashSet<>();
        for (int lots = -3; lots <= 3; lots++) {
            for (long backing = -12_000; backing <= 50_000; backing += 211) {
                long expected = 0;
                for (long ticks = 1; ticks <= contract.mostTicks() && (lots > 0 || expected == 0); ticks++) {
                    long value = lots * ticks * 46;
                    long needed = margin(BigInteger.valueOf(Math.abs(value)), ClearingTerms.Tier::maintenancePpm)
                            .longValueExact();
                    expected = lots != 0 && backing + value < needed ? ticks : expected;
                }
                assertEquals(
                        expected, contract.liquidationTicks(exact(lots), exact(backing)), lots + " with " + backing);
                prices.add(expected);
            }
        }
        assertTrue(prices.containsAll(List.of(0L, 1L, 100L, 200L)), prices::toString);
    }

    @Test
    void shouldRefuseUnitsThatGiveNoWholeAmount() {
        assertThrows(ArithmeticException.class, () -> future(TIERS, new Contract.Units(1, 1, 2, 1, 2, 0)));
        assertThrows(ArithmeticException.class, () -> future(TIERS, new Contract.Units(10, 1, 0, 0, 18, 0)));
        assertThrows(
                ArithmeticException.class,
                () -> new Contract(ClearingTerms.spot(8, 9, 0, 0), new Contract.Units(1, 1, 0, 3, 3, 2)));
    }
}
