package org.tallystick.flow.imports.crypto;

import java.math.BigDecimal;
import java.math.MathContext;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.RowDetail.Recorded.Kind;
import org.tallystick.flow.imports.internal.PriceCheck;
import org.tallystick.flow.imports.internal.SideFile;

/** The doubts about the mark prices, index prices and funding rates that one file has for one symbol. */
final class TickerCheck {
    /** The usual rate is 0.0001, which is 0.01 in percent. Only a market in distress pays this much most of the time. */
    private static final BigDecimal HIGH_RATE = new BigDecimal("0.005");

    /** Few markets pay more than this at most of {@link #LONG_HISTORY} fundings. */
    private static final BigDecimal RAISED_RATE = new BigDecimal("0.001");

    private static final int LONG_HISTORY = 6;

    /** The widest cap of the large venues. */
    private static final BigDecimal HIGHEST_RATE = new BigDecimal("0.04");

    private static final MathContext DIGITS_SHOWN = new MathContext(6);

    /** Rows that give another price for the time of an earlier candle. */
    final SideFile.Rows conflicts = new SideFile.Rows();

    /** Rows whose mark price stood still while the book moved away. */
    final SideFile.Rows stale = new SideFile.Rows();

    private final SideFile file;
    private final String symbol;
    private final PriceCheck marks;
    private final PriceCheck indexes;
    private final SideFile.Rows raised = new SideFile.Rows();
    private final SideFile.Rows extreme = new SideFile.Rows();
    private long rates;
    private long highRates;
    private boolean hasPaid;

    TickerCheck(SideFile file, String symbol) {
        this.file = file;
        this.symbol = symbol;
        marks = PriceCheck.of(file, "the mark price of " + symbol);
        indexes = PriceCheck.of(file, "the index price of " + symbol);
    }

    PriceCheck prices(Kind kind) {
        return kind == Kind.INDEX ? indexes : marks;
    }

    /** Takes a final rate as evidence of the file's unit, whether or not the flow pays it. */
    void sample(Ticker funding) {
        if (funding.unit == null && funding.rate.signum() != 0) {
            rates++;
            highRates += funding.rate.abs().compareTo(HIGH_RATE) >= 0 ? 1 : 0;
            if (funding.rate.abs().compareTo(RAISED_RATE) > 0) {
                raised.add(funding.row, () -> describe(funding.rate));
            }
        }
    }

    /** Takes a rate that the flow pays, as a fraction. */
    void onPaid(long row, BigDecimal rate) {
        hasPaid = true;
        if (rate.abs().compareTo(HIGHEST_RATE) > 0) {
            extreme.add(row, () -> describe(rate));
        }
    }

    private String describe(BigDecimal rate) {
        return symbol + " pays "
                + rate.movePointRight(2)
                        .round(DIGITS_SHOWN)
                        .stripTrailingZeros()
                        .toPlainString()
                + " % at one funding";
    }

    void finish() throws FlowFormatException {
        marks.finish();
        indexes.finish();
        file.doubt(conflicts, symbol + " has two candles of one time with different prices");
        file.doubt(stale, ", so profit and margin use an old price");
        if (hasPaid && 2 * (rates < LONG_HISTORY ? highRates : raised.count()) > rates) {
            file.doubt(
                    raised,
                    ", where 0.01 % is usual",
                    "If the file is in percent, give --rate-unit percent; if the rates are right, --rate-unit fraction");
        } else {
            file.doubt(
                    extreme,
                    ", which is implausible",
                    "Give the file's unit as --rate-unit, or accept it with --trust " + file.path);
        }
    }
}
