package org.tallystick.flow.imports.crypto;

import static org.tallystick.flow.imports.crypto.TimeSpan.time;

import java.math.BigDecimal;
import java.util.concurrent.TimeUnit;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.imports.internal.PriceCheck;
import org.tallystick.flow.imports.internal.SideFile;

/** Compares the trades of one symbol with its price levels as the two are merged: prices, sizes and the time they cover. */
final class TradeCheck {
    /** A trade changes the book, so an update follows it within this time. */
    private static final long ECHO_NS = TimeUnit.MINUTES.toNanos(1);

    private static final long FROZEN_NS = TimeUnit.MINUTES.toNanos(5);

    /** Hidden quantity seldom exceeds a level by this factor, nor one pause between trades all others. */
    private static final int EXCESS = 10;

    private static final int FEWEST_PAUSES = 8;
    private static final int FEWEST_QUIET_MESSAGES = 30;

    private final SideFile file;
    private final InstrumentSpec spec;
    private final Touch touch;
    private final LevelBook book;
    private final PriceCheck prices;
    private final SideFile.Rows oversized = new SideFile.Rows();
    private final SideFile.Rows scaled = new SideFile.Rows();
    private long atLevels;
    private long exact;

    /** The first trade at a level since the last message, with the level's quantity and all that has traded there. */
    private LevelEvent hit;

    private long hitLevel;
    private long hitDepth;
    private long hitQty;

    /** The part of that quantity whose trades equal the trade before. */
    private long copiedQty;

    private final SideFile.Rows copies = new SideFile.Rows();
    private long copyRow;

    /** The evidence that equal trades were real. A level that loses them all counts threefold. */
    private long twins;

    /** The first trade outside the spread of a book that has long been silent. */
    private LevelEvent frozen;

    private LevelEvent first;
    private LevelEvent last;
    private long openedNs;

    /** Pauses between trades are measured in messages of levels, so that quiet hours do not count. */
    private long quiet;

    private long quietAtStart;
    private long longestPause;
    private long pauses;

    TradeCheck(SideFile file, InstrumentSpec spec, Touch touch, LevelBook book) {
        this.file = file;
        this.spec = spec;
        this.touch = touch;
        this.book = book;
        prices = PriceCheck.ofTrades(file, spec.symbol());
    }

    /** Takes a trade before the book does, and returns false if it must be left out. */
    boolean accepts(LevelEvent trade) {
        if (trade.price() == 0 || trade.qty() == 0) {
            return true;
        }
        long level = book.recordedQty(trade.price()) > 0 ? trade.price() : -trade.price();
        long depth = book.recordedQty(level);
        double price = touch.price(trade.price());
        if (!prices.accepts(trade.row(), price, touch.range, depth > 0)) {
            return false;
        }
        if (frozen == null
                && touch.timeNs > 0
                && trade.timeNs() - touch.timeNs > FROZEN_NS
                && touch.range.ratio(price) > 1) {
            frozen = trade;
        }
        if (depth > 0) {
            compareSize(trade, level, depth);
        }
        if (first == null) {
            first = trade;
            quietAtStart = quiet;
        } else if (quiet > 0) {
            pauses++;
            longestPause = Math.max(longestPause, quiet);
        }
        quiet = 0;
        last = trade;
        return true;
    }

    private void compareSize(LevelEvent trade, long level, long depth) {
        atLevels++;
        if (trade.qty() / EXCESS > depth) {
            oversized.add(trade.row(), () -> traded(trade.qty()) + " at a level of " + size(depth));
        }
        if (hit == null) {
            hit = trade;
            hitLevel = level;
            hitDepth = depth;
            hitQty = 0;
            copiedQty = 0;
        } else if (trade.price() == hit.price()
                && trade.price() == last.price()
                && trade.qty() == last.qty()
                && trade.timeNs() == last.timeNs()) {
            copiedQty += trade.qty();
            copyRow = trade.row();
        }
        hitQty += trade.price() == hit.price() ? trade.qty() : 0;
    }

    /** Takes the book after a message of levels, and the time of the message before. */
    void onMessage(long beforeNs) {
        long timeNs = touch.timeNs;
        prices.onBook(touch.range);
        openedNs = openedNs == 0 ? timeNs : openedNs;
        quiet++;
        if (frozen != null && timeNs - frozen.timeNs() > ECHO_NS) {
            file.doubt(
                    frozen.row(),
                    spec.symbol() + " trades at new prices, but has no price level from " + time(beforeNs) + " to "
                            + time(timeNs) + ", so its trades meet a frozen book");
        }
        frozen = null;
        if (hit != null) {
            compareLoss(hitDepth - book.recordedQty(hitLevel));
            hit = null;
        }
    }

    private void compareLoss(long lost) {
        exact += lost == hitQty ? 1 : 0;
        if (lost > 0 && hitQty > 0 && differByPowerOfTen(Math.min(lost, hitQty), Math.max(lost, hitQty))) {
            scaled.add(hit.row(), () -> traded(hitQty) + ", but the level loses " + size(lost));
        }
        if (copiedQty > 0 && lost == hitQty - copiedQty) {
            copies.add(copyRow);
        } else if (copiedQty > 0) {
            twins += lost == hitQty ? 3 : 1;
        }
    }

    private static boolean differByPowerOfTen(long less, long more) {
        long ratio = more % less == 0 ? more / less : 0;
        while (ratio > 10 && ratio % 10 == 0) {
            ratio /= 10;
        }
        return ratio == 10;
    }

    private String traded(long qty) {
        return spec.symbol() + " trades " + size(qty);
    }

    private String size(long qty) {
        return BigDecimal.valueOf(qty, spec.qtyDecimals()).stripTrailingZeros().toPlainString();
    }

    void finish() throws FlowFormatException {
        prices.finish();
        String remedy = "Give the unit of its quantities as --trades-unit, or accept it with --trust " + file.path;
        // In a sound file, many levels lose exactly what has traded, and few lose ten or a hundred times that.
        if (scaled.count() > 1 && scaled.count() > 3 * exact) {
            file.doubt(scaled, "", remedy);
        } else if (oversized.count() > 1 && 2 * oversized.count() > atLevels) {
            file.doubt(oversized, "", remedy);
        }
        if (2 * copies.count() > twins) {
            file.doubt(copies, "the trade equals the one before, but its level loses it only once");
        }
        if (pauses >= FEWEST_PAUSES) {
            checkCovered(first, quietAtStart, openedNs, first.timeNs());
            checkCovered(last, quiet, last.timeNs(), touch.timeNs);
        }
    }

    private void checkCovered(LevelEvent nearest, long messages, long fromNs, long toNs) {
        if (messages >= FEWEST_QUIET_MESSAGES && messages > EXCESS * longestPause && toNs - fromNs > ECHO_NS) {
            file.doubt(
                    nearest.row(),
                    spec.symbol() + " has price levels but no trades from " + time(fromNs) + " to " + time(toNs)
                            + ": does the file cover that time?");
        }
    }
}
