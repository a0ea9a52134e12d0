package org.tallystick.flow.imports.internal;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.flow.FlowFormatException;

/**
 * Compares the prices that a side file has for one symbol with the book at their time. A price may announce a move of the
 * book, so it is doubted only if the book's next state disagrees too.
 */
public final class PriceCheck {
    /** The usual ratio of a trade to the best price is below this. */
    private static final double NEAR_FOR_TRADES = 1.01;

    /** Mark and index prices also carry a premium. */
    private static final double NEAR = 1.05;

    /** One price at this ratio is a doubt. */
    private static final double FAR = 1.1;

    /** A price at this ratio belongs to another symbol or has another unit. */
    private static final double FOREIGN = 3;

    private static final int FEWEST_FOR_A_MAJORITY = 3;
    private static final int MAX_PENDING = 1000;
    private static final MathContext DIGITS_SHOWN = new MathContext(10);

    private final SideFile file;
    private final String what;
    private final boolean areTrades;
    private final List<Pending> pending = new ArrayList<>();
    private final SideFile.Rows off = new SideFile.Rows();
    private final SideFile.Rows far = new SideFile.Rows();
    private final SideFile.Rows foreign = new SideFile.Rows();
    private long agreeing;

    /**
     * The prices that a book spans, usually its best bid and ask.
     *
     * @param low NaN if there is no bid
     * @param high NaN if there is no ask
     * @param tick of the instrument. A price within two ticks agrees, whatever its ratio
     */
    public record Range(double low, double high, double tick) {
        /** The range of an empty book. */
        public static final Range NONE = new Range(Double.NaN, Double.NaN, 0);

        /** The factor by which a price lies outside; 1 for a price inside, and NaN if the deciding side is empty. */
        public double ratio(double price) {
            if (price < low) {
                return low - price <= 2 * tick ? 1 : low / price;
            }
            if (price > high) {
                return price - high <= 2 * tick ? 1 : price / high;
            }
            return price == low || price == high || price > low && price < high ? 1 : Double.NaN;
        }

        private Range with(Range other) {
            return new Range(
                    low <= other.low || Double.isNaN(other.low) ? low : other.low,
                    high >= other.high || Double.isNaN(other.high) ? high : other.high,
                    Math.max(tick, other.tick));
        }
    }

    private record Pending(long row, double price, Range book, boolean hasLevel) {}

    private PriceCheck(SideFile file, String what, boolean areTrades) {
        this.file = file;
        this.what = what;
        this.areTrades = areTrades;
    }

    /** A check of trades, which rejects a file in which none fits the book. */
    public static PriceCheck ofTrades(SideFile file, String symbol) {
        return new PriceCheck(file, "a trade of " + symbol, true);
    }

    /** A check of other prices, each of which is called like {@code the mark price of BTCUSDT}. */
    public static PriceCheck of(SideFile file, String what) {
        return new PriceCheck(file, what, false);
    }

    /**
     * Takes a price above 0, and returns false if it is so far off that it would upset the other checks.
     *
     * @param hasLevel whether the book has orders at the price, which a sweep can reach at any distance
     */
    public boolean accepts(long row, double price, Range book, boolean hasLevel) {
        double ratio = book.ratio(price);
        if (ratio <= near() || file.isTrusted) {
            agreeing++;
        } else if (ratio >= FOREIGN && !hasLevel) {
            foreign.add(row, () -> describe(price, book));
            return false;
        } else {
            if (pending.size() == MAX_PENDING) {
                onBook(book);
            }
            pending.add(new Pending(row, price, book, hasLevel));
        }
        return true;
    }

    private double near() {
        return areTrades ? NEAR_FOR_TRADES : NEAR;
    }

    /** Judges the prices since the book's previous state by the new one. */
    public void onBook(Range book) {
        if (pending.isEmpty()) {
            return;
        }
        for (Pending each : pending) {
            Range range = each.book.with(book);
            double ratio = range.ratio(each.price);
            if (ratio <= near()) {
                agreeing++;
            } else if (ratio > near()) {
                off.add(each.row, () -> describe(each.price, range));
                if (ratio > FAR && !each.hasLevel) {
                    far.add(each.row, () -> describe(each.price, range));
                }
            }
        }
        pending.clear();
    }

    private String describe(double price, Range book) {
        return what + " is at " + text(price) + ", but the book is at " + text(price < book.low ? book.low : book.high);
    }

    private static String text(double price) {
        return new BigDecimal(price, DIGITS_SHOWN).stripTrailingZeros().toPlainString();
    }

    /** Reports the findings to the file. */
    public void finish() throws FlowFormatException {
        onBook(Range.NONE);
        long distant = far.count() + foreign.count();
        if (areTrades && agreeing == 0 && distant > 1 && 2 * distant > off.count() + foreign.count()) {
            SideFile.Rows rows = foreign.count() > 0 ? foreign : far;
            file.reject(
                    rows.first(),
                    rows.detail() + ", and no trade fits the book: is it of another symbol, day or unit?");
        }
        file.doubt(foreign, ": is it of another symbol, kind or unit?");
        if (off.count() >= FEWEST_FOR_A_MAJORITY && off.count() > agreeing) {
            file.doubt(off, ", and most rows are off the book: is the file of another symbol or time?");
        } else {
            file.doubt(far, "");
        }
    }
}
