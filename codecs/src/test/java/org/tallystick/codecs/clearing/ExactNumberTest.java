package org.tallystick.codecs.clearing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Every operation against {@link BigInteger}, on all pairs of numbers around the edges of 32, 64 and 128 bits. */
final class ExactNumberTest {
    private static final BigInteger MOST = BigInteger.valueOf(Long.MAX_VALUE);
    private static final List<BigInteger> NUMBERS = IntStream.of(0, 1, 20, 31, 32, 62, 63, 64, 127)
            .mapToObj(BigInteger.ONE::shiftLeft)
            .flatMap(edge -> Stream.of(edge.subtract(BigInteger.ONE), edge, edge.add(BigInteger.ONE)))
            .flatMap(number -> Stream.of(number, number.negate()))
            .distinct()
            .toList();

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[ExactNumber.ENCODED_LENGTH + 3]);

    private static ExactNumber exact(BigInteger number) {
        return new ExactNumber().set(number);
    }

    /** The comparisons show whether a result that fits a long has become one again. */
    private static void assertSame(BigInteger expected, ExactNumber found, String what) {
        assertEquals(expected, found.toBigInteger(), what);
        assertEquals(expected.signum(), found.signum(), what);
        assertEquals(expected.compareTo(MOST) > 0, found.isAbove(Long.MAX_VALUE), what);
        assertEquals(expected.min(MOST).max(MOST.negate()).longValueExact(), found.saturated(), what);
    }

    @Test
    void shouldComputeWithAnotherExactNumber() {
        for (BigInteger a : NUMBERS) {
            for (BigInteger b : NUMBERS) {
                String what = a + " and " + b;
                ExactNumber other = exact(b);
                assertSame(a.add(b), exact(a).add(other), what);
                assertSame(a.subtract(b), exact(a).subtract(other), what);
                assertSame(a.multiply(b), exact(a).multiply(other), what);
                assertSame(b, exact(a).set(other), what);
                assertEquals(a.compareTo(b) < 0, exact(a).isBelow(other), what);
                if (b.signum() > 0) {
                    assertSame(a.divide(b), exact(a).divide(other), what);
                }
                assertSame(b, other, what);
            }
        }
    }

    @Test
    void shouldRoundUpAndCompareWithALong() {
        for (BigInteger a : NUMBERS) {
            for (BigInteger b : NUMBERS.stream()
                    .filter(each -> each.bitLength() < Long.SIZE)
                    .toList()) {
                String what = a + " and " + b;
                assertEquals(a.compareTo(b) > 0, exact(a).isAbove(b.longValue()), what);
                if (a.signum() >= 0 && b.signum() > 0) {
                    BigDecimal up = new BigDecimal(a).divide(new BigDecimal(b), 0, RoundingMode.CEILING);
                    assertSame(up.toBigInteger(), exact(a).divideUp(b.longValue()), what);
                }
            }
        }
    }

    @Test
    void shouldChangeItsSignAndComputeWithItself() {
        for (BigInteger a : NUMBERS) {
            assertSame(a.negate(), exact(a).negate(), a.toString());
            assertSame(a.abs(), exact(a).abs(), a.toString());
            assertSame(a.max(BigInteger.ZERO), exact(a).atLeastZero(), a.toString());
            ExactNumber number = exact(a);
            assertSame(a.pow(2).shiftLeft(1), number.multiply(number).add(number), a.toString());
        }
    }

    @Test
    void shouldWriteTwosComplementWithTheLowestByteFirstAndReadItAgain() {
        BigInteger edge = BigInteger.ONE.shiftLeft(255);
        for (BigInteger a : Stream.concat(NUMBERS.stream(), Stream.of(edge.negate(), edge.subtract(BigInteger.ONE)))
                .toList()) {
            exact(a).write(buffer, 3);
            for (int i = 0; i < ExactNumber.ENCODED_LENGTH; i++) {
                assertEquals(a.shiftRight(i * Byte.SIZE).byteValue(), buffer.getByte(3 + i), a.toString());
            }
            assertSame(a, exact(edge).read(buffer, 3), a.toString());
        }
        assertThrows(ArithmeticException.class, () -> exact(edge).write(buffer, 0));
        assertThrows(ArithmeticException.class, () -> exact(edge.not()).write(buffer, 0));
    }
}
