package org.tallystick.engine.risk;

/** Turns the quantities and values of one instrument into the unit of limits, which has four decimals. It rounds up. */
public final class Amounts {
    /** Greater amounts count as this one, which is above every limit. A few of them can be added without an overflow. */
    public static final long MOST = 1L << 60;

    /** The parts into which the finest quantity, of 18 decimals, divides a unit. */
    public static final long REST_OF_A_UNIT = 100_000_000_000_000L;

    private static final int DECIMALS = 4;
    private static final int WORD_DIGITS = 9;
    private static final int LONG_DIGITS = 18;
    private static final long WORD = 0xFFFF_FFFFL;

    private final Scale quantity;
    private final Scale value;
    private final long partsOfAUnit;

    public Amounts(int priceDecimals, int qtyDecimals) {
        quantity = new Scale(qtyDecimals);
        partsOfAUnit = powerOfTen(qtyDecimals - DECIMALS);
        value = new Scale(priceDecimals + qtyDecimals);
    }

    public long quantity(long units) {
        return quantity.of(units);
    }

    /** A quantity rounded down. */
    long wholeQuantity(long units) {
        return partsOfAUnit == 1 ? quantity.of(units) : units / partsOfAUnit;
    }

    /** What that leaves out, in parts of {@link #REST_OF_A_UNIT}. */
    long restOfQuantity(long units) {
        return partsOfAUnit == 1 ? 0 : units % partsOfAUnit * (REST_OF_A_UNIT / partsOfAUnit);
    }

    /** The price is 0 or more. */
    public long value(long price, long units) {
        return (price | units) >>> Integer.SIZE - 1 == 0 ? value.of(price * units) : wideValue(price, units);
    }

    private long wideValue(long price, long units) {
        long high = Math.multiplyHigh(price, units);
        long low = price * units;
        return high == 0 && low >= 0 ? value.of(low) : value.ofWide(high, low);
    }

    public static long powerOfTen(int digits) {
        long power = 1;
        for (int i = 0; i < digits; i++) {
            power *= 10;
        }
        return power;
    }

    private static final class Scale {
        private final int surplusDigits;
        private final long factor;

        /** Numbers below this one only need the factor. */
        private final long plainBelow;

        /** Ten to the surplus digits; 0 without any, or beyond 63 bits. */
        private final long surplus;

        Scale(int decimals) {
            surplusDigits = Math.max(0, decimals - DECIMALS);
            factor = powerOfTen(DECIMALS - decimals);
            surplus = surplusDigits == 0 || surplusDigits > LONG_DIGITS ? 0 : powerOfTen(surplusDigits);
            plainBelow = surplusDigits > 0 ? 1 : MOST / factor + 1;
        }

        long of(long number) {
            return number < plainBelow ? number * factor : roundedUp(number);
        }

        /** The number is positive. */
        private long roundedUp(long number) {
            return surplus == 0 ? ofWide(0, number) : Math.min((number - 1) / surplus + 1, MOST);
        }

        /** Divides 128 bits word by word. Rounding up each time gives the same as rounding up once. */
        long ofWide(long highBits, long lowBits) {
            long high = highBits;
            long low = lowBits;
            for (int digits = surplusDigits; digits > 0; digits -= WORD_DIGITS) {
                long divisor = powerOfTen(Math.min(digits, WORD_DIGITS));
                long middle = high % divisor << Integer.SIZE | low >>> Integer.SIZE;
                long last = middle % divisor << Integer.SIZE | low & WORD;
                high /= divisor;
                low = middle / divisor << Integer.SIZE | last / divisor;
                if (last % divisor != 0) {
                    low++;
                    high += low == 0 ? 1 : 0;
                }
            }
            return surplusDigits == 0 || high != 0 || low < 0 ? MOST : Math.min(low, MOST);
        }
    }
}
