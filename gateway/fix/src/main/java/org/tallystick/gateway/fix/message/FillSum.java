package org.tallystick.gateway.fix.message;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.entry.TradedValueDecoder;

/** Price times quantity, summed over the fills that an order's CumQty(14) counts at one report: a base, and the fills since. */
public record FillSum(Base base, BigInteger added) {
    private static final Base ZERO = new Base(0, BigInteger.ZERO);

    /** Of an order without fills. */
    static final FillSum NONE = of(BigInteger.ZERO);

    /** FIX requires every engine to take 15 digits. */
    private static final MathContext DIGITS = new MathContext(15, RoundingMode.HALF_EVEN);

    /** The sum at the first report that was seen of an order. Its later reports share it, so one search of the history serves all. */
    public static final class Base {
        private final long cumQty;

        /** Null until a search has found it. */
        private volatile BigInteger value;

        Base(long cumQty, BigInteger value) {
            this.cumQty = cumQty;
            this.value = value;
        }

        public long cumQty() {
            return cumQty;
        }

        /** Takes the sum of a report with the same CumQty(14), if that is known. */
        public void complete(FillSum found) {
            if (value == null && found.isKnown()) {
                value = found.total();
            }
        }
    }

    static FillSum of(BigInteger value) {
        return new FillSum(ZERO, value);
    }

    static FillSum of(TradedValueDecoder stated) {
        long high = stated.valueHigh() + (stated.valueLow() < 0 ? 1 : 0);
        return of(BigInteger.valueOf(high).shiftLeft(Long.SIZE).add(BigInteger.valueOf(stated.valueLow())));
    }

    boolean isKnown() {
        return base().value != null;
    }

    private BigInteger total() {
        return base().value.add(added);
    }

    FillSum plus(long price, long quantity) {
        return new FillSum(base, added.add(BigInteger.valueOf(price).multiply(BigInteger.valueOf(quantity))));
    }

    /** AvgPx(6), with at least the instrument's decimals; 0 without fills, or if they are not known. */
    String average(long cumQty, int decimals) {
        if (cumQty == 0 || !isKnown()) {
            return "0";
        }
        BigInteger total = total();
        if (total.bitLength() < Long.SIZE && total.longValue() % cumQty == 0) {
            return DecimalText.toString(total.longValue() / cumQty, decimals);
        }
        BigDecimal value = new BigDecimal(total, decimals);
        BigDecimal quantity = BigDecimal.valueOf(cumQty);
        int scale = value.divide(quantity, DIGITS).stripTrailingZeros().scale();
        return value.divide(quantity, Math.max(scale, decimals), RoundingMode.HALF_EVEN)
                .toPlainString();
    }
}
