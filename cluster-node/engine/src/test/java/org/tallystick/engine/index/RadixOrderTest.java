package org.tallystick.engine.index;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.testing.Seeded;

class RadixOrderTest {
    @Test
    void shouldOrderNothingAndOne() {
        assertArrayEquals(new int[0], RadixOrder.sort(new long[0]));
        assertArrayEquals(new int[] {0}, RadixOrder.sort(new long[] {Long.MAX_VALUE}));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 11, 12, 33, 44, 63})
    void shouldOrderAsComparingDoes(int bits) {
        long high = bits == 63 ? 0 : 5L << Math.min(bits, 59);
        long[] numbers = new Random(Seeded.seed(bits))
                .longs(5_000)
                .map(number -> high + (number >>> Long.SIZE - bits))
                .toArray();
        int[] expected = IntStream.range(0, numbers.length)
                .boxed()
                .sorted(Comparator.comparingLong(index -> numbers[index]))
                .mapToInt(Integer::intValue)
                .toArray();
        long[] sorted = Arrays.stream(numbers).sorted().toArray();
        assertArrayEquals(expected, RadixOrder.sort(numbers));
        assertArrayEquals(sorted, numbers);
    }
}
