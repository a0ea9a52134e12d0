package org.tallystick.codecs.clearing;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import java.math.BigInteger;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * A whole number of any width that changes in place. It is a {@code long} while it fits one, and allocates only beyond
 * that. A method that changes it returns {@code this}.
 */
public final class ExactNumber {
    /** Length in bytes of a {@code WideAmount} or a {@code WideQuantity}. */
    public static final int ENCODED_LENGTH = 32;

    private long small;

    /** Null while the number fits {@link #small}. */
    private BigInteger big;

    /** Becomes this number. */
    public ExactNumber set(long value) {
        small = value;
        big = null;
        return this;
    }

    /** Becomes this number. */
    public ExactNumber set(ExactNumber value) {
        return value.big == null ? set(value.small) : set(value.big);
    }

    /** Becomes this number. */
    public ExactNumber set(BigInteger value) {
        if (value.bitLength() < Long.SIZE) {
            return set(value.longValue());
        }
        big = value;
        return this;
    }

    /** Adds a number. */
    public ExactNumber add(long value) {
        long sum = small + value;
        if (big != null || ((small ^ sum) & (value ^ sum)) < 0) {
            return set(toBigInteger().add(BigInteger.valueOf(value)));
        }
        small = sum;
        return this;
    }

    /** Adds a number. */
    public ExactNumber add(ExactNumber value) {
        return value.big == null ? add(value.small) : set(toBigInteger().add(value.big));
    }

    /** Takes a number off. */
    public ExactNumber subtract(ExactNumber value) {
        return value.big == null && value.small != Long.MIN_VALUE
                ? add(-value.small)
                : set(toBigInteger().subtract(value.toBigInteger()));
    }

    /** Multiplies by a number. */
    public ExactNumber multiply(long value) {
        long product = small * value;
        if (big != null || Math.multiplyHigh(small, value) != product >> Long.SIZE - 1) {
            return set(toBigInteger().multiply(BigInteger.valueOf(value)));
        }
        small = product;
        return this;
    }

    /** Multiplies by a number. */
    public ExactNumber multiply(ExactNumber value) {
        return value.big == null ? multiply(value.small) : set(toBigInteger().multiply(value.big));
    }

    /** Divides by a number above 0, and rounds toward zero. */
    public ExactNumber divide(long divisor) {
        return big == null ? set(small / divisor) : set(big.divide(BigInteger.valueOf(divisor)));
    }

    /** Divides by a number above 0, and rounds toward zero. */
    public ExactNumber divide(ExactNumber divisor) {
        return divisor.big == null ? divide(divisor.small) : set(toBigInteger().divide(divisor.big));
    }

    /** Divides a number that is 0 or more by one above 0, and rounds up. */
    public ExactNumber divideUp(long divisor) {
        return add(divisor - 1).divide(divisor);
    }

    /** Changes its sign. */
    public ExactNumber negate() {
        return orElse(Long.MIN_VALUE) == Long.MIN_VALUE ? multiply(-1) : set(-small);
    }

    /** Drops its sign. */
    public ExactNumber abs() {
        return orElse(Long.MIN_VALUE) == Long.MIN_VALUE ? set(toBigInteger().abs()) : set(Math.abs(small));
    }

    /** Becomes 0 if it is negative. */
    public ExactNumber atLeastZero() {
        return big == null ? set(small & ~(small >> Long.SIZE - 1)) : set(big.max(BigInteger.ZERO));
    }

    /** Becomes another number if that is less. */
    public ExactNumber atMost(ExactNumber other) {
        return other.isBelow(this) ? set(other) : this;
    }

    /** Becomes another number if that is greater. */
    public ExactNumber atLeast(ExactNumber other) {
        return isBelow(other) ? set(other) : this;
    }

    /** -1, 0 or 1. */
    public int signum() {
        return big == null ? Long.signum(small) : big.signum();
    }

    /** Whether it is less than another number. */
    public boolean isBelow(ExactNumber other) {
        return big == null && other.big == null
                ? small < other.small
                : toBigInteger().compareTo(other.toBigInteger()) < 0;
    }

    /** Whether it is greater than another number. */
    public boolean isAbove(long other) {
        return big == null ? small > other : big.signum() > 0;
    }

    /** The number, or the nearest one that a {@code long} can state and negate. */
    public long saturated() {
        return big == null ? Math.max(small, -Long.MAX_VALUE) : big.signum() * Long.MAX_VALUE;
    }

    /** The number if it fits a {@code long}, and otherwise a substitute. */
    public long orElse(long substitute) {
        return big == null ? small : substitute;
    }

    /** The number. */
    public BigInteger toBigInteger() {
        return big == null ? BigInteger.valueOf(small) : big;
    }

    /** Writes it as the schemas have wide numbers; an {@link ArithmeticException} if it needs more than their 256 bits. */
    public void write(MutableDirectBuffer buffer, int offset) {
        if (big != null) {
            writeBig(buffer, offset);
            return;
        }
        long sign = small >> Long.SIZE - 1;
        buffer.putLong(offset, small, LITTLE_ENDIAN);
        // The bytes of a sign are the same in either order.
        buffer.putLong(offset + Long.BYTES, sign);
        buffer.putLong(offset + 2 * Long.BYTES, sign);
        buffer.putLong(offset + 3 * Long.BYTES, sign);
    }

    private void writeBig(MutableDirectBuffer buffer, int offset) {
        if (big.bitLength() >= ENCODED_LENGTH * Byte.SIZE) {
            throw new ArithmeticException(big + " needs more than 256 bits");
        }
        for (int at = 0; at < ENCODED_LENGTH; at += Long.BYTES) {
            buffer.putLong(offset + at, big.shiftRight(at * Byte.SIZE).longValue(), LITTLE_ENDIAN);
        }
    }

    /** Becomes the wide number that stands at an offset. */
    public ExactNumber read(DirectBuffer buffer, int offset) {
        long low = buffer.getLong(offset, LITTLE_ENDIAN);
        boolean isSmall = true;
        for (int at = Long.BYTES; at < ENCODED_LENGTH; at += Long.BYTES) {
            isSmall &= buffer.getLong(offset + at) == low >> Long.SIZE - 1;
        }
        if (isSmall) {
            return set(low);
        }
        byte[] highestFirst = new byte[ENCODED_LENGTH];
        for (int i = 0; i < ENCODED_LENGTH; i++) {
            highestFirst[i] = buffer.getByte(offset + ENCODED_LENGTH - 1 - i);
        }
        return set(new BigInteger(highestFirst));
    }

    @Override
    public String toString() {
        return toBigInteger().toString();
    }
}
