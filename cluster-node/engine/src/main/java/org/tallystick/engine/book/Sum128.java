package org.tallystick.engine.book;

/** A sum in 128 bits, 0 or more: level quantities do not fit 64. */
public final class Sum128 {
    private long high;
    private long low;

    public void clear() {
        high = 0;
        low = 0;
    }

    public void set(Sum128 other) {
        high = other.high;
        low = other.low;
    }

    public void add(int addedHigh, long addedLow) {
        long sum = low + addedLow;
        if (Long.compareUnsigned(sum, addedLow) < 0) {
            high++;
        }
        low = sum;
        high += addedHigh;
    }

    public void add(Sum128 other) {
        add(0, other.low);
        high += other.high;
    }

    /** Takes off a part of the sum. */
    public void subtract(Sum128 part) {
        subtract(0, part.low);
        high -= part.high;
    }

    public boolean isZero() {
        return high == 0 && low == 0;
    }

    /** Takes off a part of the sum. */
    public void subtract(int takenHigh, long takenLow) {
        if (Long.compareUnsigned(low, takenLow) < 0) {
            high--;
        }
        low -= takenLow;
        high -= takenHigh;
    }

    /** Becomes the difference of the two, without its sign. */
    public void setDistance(Sum128 a, Sum128 b) {
        Sum128 greater = a.compareTo(b) >= 0 ? a : b;
        Sum128 less = greater == a ? b : a;
        long lowDifference = greater.low - less.low;
        high = greater.high - less.high - (Long.compareUnsigned(greater.low, less.low) < 0 ? 1 : 0);
        low = lowDifference;
    }

    public int compareTo(Sum128 other) {
        return high != other.high ? Long.compare(high, other.high) : Long.compareUnsigned(low, other.low);
    }

    /** The sum, or 2^63 - 1 where it is more. */
    public long saturated() {
        return high != 0 || low < 0 ? Long.MAX_VALUE : low;
    }
}
