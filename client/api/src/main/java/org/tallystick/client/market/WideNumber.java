package org.tallystick.client.market;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** A signed number of 256 bits that changes in place: room for any sum of prices by quantities, without allocation. */
final class WideNumber {
    /** Two's complement, the lowest word first. */
    final long[] words = new long[4];

    void set(WideNumber other) {
        System.arraycopy(other.words, 0, words, 0, words.length);
    }

    void clear() {
        Arrays.fill(words, 0);
    }

    void add(long value) {
        addAt(0, value, value >> 63);
    }

    void addProduct(long a, long b) {
        addAt(0, a * b, Math.multiplyHigh(a, b));
    }

    void addProduct(long a, long b, long c) {
        // The low word of a * b counts as signed, so the high word takes its sign bit.
        long low = a * b;
        long high = Math.multiplyHigh(a, b) + (low >>> 63);
        addProduct(low, c);
        addAt(1, high * c, Math.multiplyHigh(high, c));
    }

    /** Adds a signed number of 128 bits, shifted left by whole words. */
    private void addAt(int first, long low, long high) {
        long carry = 0;
        for (int i = first; i < words.length; i++) {
            long term = i == first ? low : i == first + 1 ? high : high >> 63;
            long sum = words[i] + term + carry;
            carry = (words[i] & term | (words[i] | term) & ~sum) >>> 63;
            words[i] = sum;
        }
    }

    /** Multiplies by a fraction of two numbers of one sign, and rounds towards zero. Allocates if one exceeds 63 bits. */
    void scale(WideNumber numerator, WideNumber denominator) {
        if (Arrays.equals(numerator.words, denominator.words)) {
            return;
        }
        if (numerator.isSmall() && denominator.isSmall()) {
            boolean isNegative = signum() < 0;
            negateIf(isNegative);
            multiply(Math.abs(numerator.words[0]));
            divide(Math.abs(denominator.words[0]));
            negateIf(isNegative);
        } else {
            BigInteger value = toBigInteger().multiply(numerator.toBigInteger()).divide(denominator.toBigInteger());
            for (int i = 0; i < words.length; i++) {
                words[i] = value.shiftRight(i * Long.SIZE).longValue();
            }
        }
    }

    private void negateIf(boolean condition) {
        if (condition) {
            for (int i = 0; i < words.length; i++) {
                words[i] = ~words[i];
            }
            add(1);
        }
    }

    private void multiply(long factor) {
        for (int i = words.length - 1; i >= 0; i--) {
            long word = words[i];
            words[i] = 0;
            addAt(i, word * factor, Math.multiplyHigh(word, factor) + (word >> 63 & factor));
        }
    }

    /** Long division, with as many bits at a time as fit beside the remainder. */
    private void divide(long divisor) {
        int bits = Integer.highestOneBit(Math.max(1, Long.numberOfLeadingZeros(divisor) - 1));
        long rest = 0;
        for (int i = words.length - 1; i >= 0; i--) {
            for (int done = 0; done < Long.SIZE && (rest | words[i]) != 0; done += bits) {
                rest = rest << bits | words[i] >>> Long.SIZE - bits;
                long digit = rest < 0 ? 1 : rest / divisor;
                rest -= digit * divisor;
                words[i] = words[i] << bits | digit;
            }
        }
    }

    private boolean isSmall() {
        long sign = words[0] >> 63;
        return words[0] != Long.MIN_VALUE && words[1] == sign && words[2] == sign && words[3] == sign;
    }

    /** The number, or the nearest one that a long can state and negate. */
    long capped() {
        return isSmall() ? words[0] : signum() * Long.MAX_VALUE;
    }

    int signum() {
        return words[3] < 0 ? -1 : (words[0] | words[1] | words[2] | words[3]) == 0 ? 0 : 1;
    }

    BigInteger toBigInteger() {
        ByteBuffer bytes = ByteBuffer.allocate(words.length * Long.BYTES);
        for (int i = words.length - 1; i >= 0; i--) {
            bytes.putLong(words[i]);
        }
        return new BigInteger(bytes.array());
    }

    /** Reads 32 bytes, the lowest first. */
    void read(DirectBuffer buffer, int offset) {
        Arrays.setAll(words, i -> buffer.getLong(offset + i * Long.BYTES, ByteOrder.LITTLE_ENDIAN));
    }

    void write(MutableDirectBuffer buffer, int offset) {
        for (int i = 0; i < words.length; i++) {
            buffer.putLong(offset + i * Long.BYTES, words[i], ByteOrder.LITTLE_ENDIAN);
        }
    }
}
