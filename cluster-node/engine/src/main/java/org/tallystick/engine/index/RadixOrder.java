package org.tallystick.engine.index;

/** The order of many numbers, found without comparing them: a pass for every eleven bits in which any two differ. */
public final class RadixOrder {
    private static final int DIGIT_BITS = 11;
    private static final int DIGITS = 1 << DIGIT_BITS;

    private RadixOrder() {}

    /**
     * Sorts numbers, all 0 or greater, and answers the index that each had; equal ones keep their order. Numbers and
     * indexes move together, so every pass reads memory in sequence.
     */
    public static int[] sort(long[] numbers) {
        long differing = 0;
        int[] order = new int[numbers.length];
        for (int i = 0; i < numbers.length; i++) {
            differing |= numbers[i] ^ numbers[0];
            order[i] = i;
        }
        Column from = new Column(numbers, order);
        Column to = new Column(new long[numbers.length], new int[numbers.length]);
        for (int shift = 0; shift < Long.SIZE && differing >>> shift != 0; shift += DIGIT_BITS) {
            if ((differing >>> shift & DIGITS - 1) != 0) {
                sort(from, shift, to);
                Column sorted = to;
                to = from;
                from = sorted;
            }
        }
        if (from.numbers != numbers) {
            System.arraycopy(from.numbers, 0, numbers, 0, numbers.length);
        }
        return from.indexes;
    }

    private record Column(long[] numbers, int[] indexes) {}

    /** Sorts by one digit what is sorted by those below it. */
    private static void sort(Column from, int shift, Column to) {
        long[] numbers = from.numbers;
        int[] begins = new int[DIGITS + 1];
        for (long number : numbers) {
            begins[digit(number, shift) + 1]++;
        }
        for (int i = 0; i < DIGITS; i++) {
            begins[i + 1] += begins[i];
        }
        for (int i = 0; i < numbers.length; i++) {
            int at = begins[digit(numbers[i], shift)]++;
            to.numbers[at] = numbers[i];
            to.indexes[at] = from.indexes[i];
        }
    }

    private static int digit(long number, int shift) {
        return (int) (number >>> shift) & DIGITS - 1;
    }
}
