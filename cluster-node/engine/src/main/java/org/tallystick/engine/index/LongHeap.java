package org.tallystick.engine.index;

import java.util.Arrays;
import java.util.function.LongBinaryOperator;

/**
 * A priority queue of numbers, without boxing. It keeps its memory. Numbers that come in order, as from a walk by id, cost
 * one comparison each.
 */
public final class LongHeap {
    private final LongBinaryOperator comparator;
    private long[] values;
    private int size;

    /** Whether the values are sorted from {@link #head} on. Otherwise they are a heap, and the head is 0. */
    private boolean isSorted = true;

    private int head;

    /** The comparator is negative where its first argument comes first. */
    public LongHeap(int capacity, LongBinaryOperator comparator) {
        this.comparator = comparator;
        values = new long[capacity];
    }

    public boolean isEmpty() {
        return size == 0;
    }

    public void clear() {
        size = 0;
        head = 0;
        isSorted = true;
    }

    public void add(long value) {
        if (head > 0) {
            // Sorted values are a heap too.
            System.arraycopy(values, head, values, 0, size);
            head = 0;
            isSorted = false;
        }
        if (size == values.length) {
            values = Arrays.copyOf(values, 2 * size + 1);
        }
        isSorted = size == 0 || isSorted && comparator.applyAsLong(value, values[size - 1]) >= 0;
        if (isSorted) {
            values[size++] = value;
        } else {
            raise(size++, value);
        }
    }

    /** Of a queue that is not empty. */
    public long first() {
        return values[head];
    }

    /** Takes the first. The gap sinks to the bottom before it is filled, which halves the comparisons. */
    public long remove() {
        size--;
        if (isSorted) {
            return values[head++];
        }
        long first = values[0];
        int gap = 0;
        while (2 * gap + 1 < size) {
            int left = 2 * gap + 1;
            int child = left + 1 < size && comparator.applyAsLong(values[left + 1], values[left]) < 0 ? left + 1 : left;
            values[gap] = values[child];
            gap = child;
        }
        raise(gap, values[size]);
        return first;
    }

    private void raise(int from, long value) {
        int gap = from;
        while (gap > 0 && comparator.applyAsLong(value, values[(gap - 1) / 2]) < 0) {
            values[gap] = values[(gap - 1) / 2];
            gap = (gap - 1) / 2;
        }
        values[gap] = value;
    }
}
