package org.tallystick.engine.index;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.tallystick.testing.Seeded;

class LongHeapTest {
    private int comparisons;
    private final LongHeap heap = new LongHeap(0, (first, second) -> {
        comparisons++;
        return Long.compare(first, second);
    });

    @Test
    void shouldAgreeWithAPriorityQueueOnRunsInOrderAndOutOfOrder() {
        SplittableRandom random = new SplittableRandom(Seeded.seed(1));
        Queue<Long> expected = new PriorityQueue<>();
        long rising = 0;
        for (int step = 0; step < 20_000; step++) {
            int kind = random.nextInt(50);
            if (kind == 0) {
                heap.clear();
                expected.clear();
            }
            for (int i = random.nextInt(8); i > 0; i--) {
                if (kind < 24) {
                    rising += random.nextInt(3);
                    long value = kind < 18 ? rising : rising - random.nextInt(50);
                    heap.add(value);
                    expected.add(value);
                } else if (!expected.isEmpty()) {
                    assertEquals(expected.element(), heap.first());
                    assertEquals(expected.remove(), heap.remove());
                }
            }
            assertEquals(expected.isEmpty(), heap.isEmpty());
        }
    }

    @Test
    void shouldCompareNumbersThatComeInOrderOnce() {
        for (int pass = 0; pass < 2; pass++) {
            for (int value = 0; value <= 1000; value++) {
                heap.add(value);
            }
            for (int value = 0; value <= 1000; value++) {
                assertEquals(value, heap.remove());
            }
        }

        assertEquals(2000, comparisons);
    }
}
