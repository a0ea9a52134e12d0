package org.tallystick.engine.collusion;

import java.util.function.Predicate;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;

/**
 * The part of the {@link Oracle} for the uncrosses of one instrument: their volume, their one price, and the collar. No event
 * marks the last part of an uncross. So each part gets a verdict, and the latest verdict counts once the instrument does something else.
 */
final class AuctionOracle {
    private final Oracle oracle;
    private final Books books;
    private final int instrument;

    /** The indicative result just before the uncross; null if none was asked for, or the market has changed since. */
    private Indicative expected;

    /** Whether solvency or the operator has taken orders or positions away. */
    private boolean isExcused;

    /** The uncross that has shown a trade or a part, or null. */
    private Uncross running;

    record Indicative(long price, long volume) {}

    private static final class Uncross {
        final long price;

        /** By side, the fills of market orders that may be unable to pay another price. */
        final long[] funded = new long[2];

        // Before the first trade, which may move the collar.
        final long highestBuy;
        final long lowestSell;

        long volume;
        int parts;
        String verdict;

        Uncross(long price, Derivative of) {
            this.price = price;
            highestBuy = of.collar(Side.BUY);
            lowestSell = of.collar(Side.SELL);
        }
    }

    AuctionOracle(Oracle oracle, int instrument) {
        this.oracle = oracle;
        this.instrument = instrument;
        books = oracle.books;
    }

    /** No uncross is unfinished, and the next transaction may begin one. */
    void onIndicative(Indicative indicative) {
        conclude();
        expected = indicative;
        isExcused = false;
    }

    /** Orders or money have changed, so an uncross that has yet to begin may choose another price. */
    void forgetIndicative() {
        if (running == null) {
            expected = null;
        }
    }

    void excuse() {
        isExcused = true;
    }

    /** A halt, a final price or a delisting ends the uncross early. */
    void abandon() {
        running = null;
        expected = null;
        isExcused = true;
    }

    /** Comes while the order is still in the books. */
    void onCancel(Books.Order order, CancelReason reason) {
        if (reason == CancelReason.FINAL_PRICE || reason == CancelReason.DELISTED) {
            abandon();
        } else if (reason == CancelReason.INSUFFICIENT_FUNDS && books.cover(order.account()) < 0) {
            excuse();
        }
    }

    void onPhase(TradingPhase phase) {
        if (phase == TradingPhase.HALTED) {
            abandon();
        }
        conclude();
    }

    void onTrade(Books.Order buy, Books.Order sell, long price, long quantity) {
        if (running != null && running.volume > 0 && !isExcused) {
            oracle.expect(
                    Promise.ONE_PRICE,
                    running.price == price,
                    "an auction has traded at " + running.price + " and at " + price);
        }
        continueAt(price);
        if (!isExcused) {
            oracle.prices.checkCollar(buy, price, running.highestBuy);
            oracle.prices.checkCollar(sell, price, running.lowestSell);
        }
        running.volume += quantity;
        running.funded[0] += buy.isMarket() ? quantity : 0;
        running.funded[1] += sell.isMarket() && instrument != Market.SPOT ? quantity : 0;
        oracle.count("auction fills of linked orders", buy.isLinked() || sell.isLinked() ? 1 : 0);
    }

    void onPart(long price) {
        continueAt(price);
        running.parts++;
        running.verdict = isExcused ? null : verdict();
    }

    private void continueAt(long price) {
        if (running != null && running.price != price) {
            oracle.count("second uncrosses", 1);
            conclude();
        }
        if (running == null) {
            running = new Uncross(price, books.derivative(instrument));
        }
    }

    /** The instrument has no unfinished uncross. */
    void conclude() {
        if (running != null) {
            oracle.expect(Promise.FIRM_UNCROSS, running.verdict == null, running.verdict);
            boolean isCompared = expected != null && !isExcused && running.volume > 0;
            oracle.count("uncrosses compared with their indicative", isCompared ? 1 : 0);
            oracle.count("uncrosses in parts compared with their indicative", isCompared && running.parts > 1 ? 1 : 0);
            running = null;
            expected = null;
        }
    }

    /** A trader has asked to take an order away. */
    void onRetreat() {
        oracle.count("retreats between the parts of an uncross", running != null && isExecutable() ? 1 : 0);
    }

    private boolean isExecutable() {
        return left(Side.BUY, order -> order.reaches(running.price)) > 0
                && left(Side.SELL, order -> order.reaches(running.price)) > 0;
    }

    private String verdict() {
        if (expected != null
                && (expected.volume != running.volume || running.volume > 0 && expected.price != running.price)) {
            return "an uncross has traded " + running.volume + " at " + running.price + " after " + expected;
        }
        if (running.volume > 0 && isExecutable()) {
            return "an uncross has left orders on both sides at its price";
        }
        return running.volume > 0 && (hasSkipped(Side.BUY) || hasSkipped(Side.SELL))
                ? "an uncross at " + running.price + " has left an order with a better limit"
                : null;
    }

    /**
     * A better limit that is left would have given the same volume and no greater surplus. It can lose only in two ways.
     * Market orders of its side could not have paid that limit. Or the other side's best level has an equal surplus, so that the
     * last trade price decides. Between parts, that level may be cancelled.
     */
    private boolean hasSkipped(Side side) {
        long price = running.price;
        long better = left(side, order -> !order.isMarket() && order.price() != price && order.reaches(price));
        if (better <= running.funded[side == Side.BUY ? 0 : 1]) {
            return false;
        }
        Side other = Market.opposite(side);
        long best = books.resting(instrument, other).stream()
                .mapToLong(Books.Order::price)
                .findFirst()
                .orElse(0);
        boolean isWhole = expected != null && running.parts == 1;
        return isWhole && left(side, order -> order.reaches(price)) != left(other, order -> order.price() == best);
    }

    private long left(Side side, Predicate<Books.Order> which) {
        return books.resting(instrument, side).stream()
                .filter(which)
                .mapToLong(Books.Order::open)
                .sum();
    }
}
