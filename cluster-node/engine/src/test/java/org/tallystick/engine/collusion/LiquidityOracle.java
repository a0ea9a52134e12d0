package org.tallystick.engine.collusion;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.reference.VenueAccess;

/**
 * The part of the {@link Oracle} for {@link Promise#OPEN_BOOK}. If an aggressor ends or waits unfilled, the book must have
 * nothing for it within its limit and the bands, unless whole orders have used up its budget.
 */
final class LiquidityOracle {
    /** So many orders of a transaction are met for free. */
    private static final int FREE_ORDERS = 2;

    /** An eighth of {@code maxWorkPerStep} orders, at 32 units each, use less than half of an allowance. */
    private static final int WORK_OF_AN_ORDER = 8;

    private final Oracle oracle;
    private final Books books;

    /** The ids of the orders that have met in this transaction. Further slices add nothing. */
    private final Set<List<Long>> meetings = new HashSet<>();

    /** The genesis' {@code maxWorkPerStep}; 0 once a capacity limit has changed. */
    long workPerStep;

    /** The orders that all commands so far have met or cancelled at a cost. No refill is deducted. */
    private long paidOrders;

    private long cancels;

    LiquidityOracle(Oracle oracle) {
        this.oracle = oracle;
        books = oracle.books;
    }

    void onContinuousTrade(Books.Order buy, Books.Order sell) {
        oracle.count("further slices", meetings.add(List.of(buy.id(), sell.id())) ? 0 : 1);
    }

    /** Comes while the order is still in the books. {@code least} is the quantity that a fill-or-kill check demands, or 0. */
    void onCancel(Books.Order order, CancelReason reason, long least) {
        cancels++;
        boolean isUnfilled = switch (reason) {
            case IOC_REMAINDER, MARKET_REMAINDER, FOK_NOT_FILLABLE, MIN_QTY_NOT_FILLABLE, PRICE_BAND -> true;
            case FILL_LIMIT -> hasBudgetFor(least > 0 ? reached(order).size() : 0);
            default -> false;
        };
        if (isUnfilled && order.account() != VenueAccess.HOUSE && order.standing() == Standing.ACTIVE) {
            requireNoLiquidity(order, least, reason.toString());
        }
    }

    private boolean hasBudgetFor(int further) {
        return (paidOrders + cancels + meetings.size() + further) * WORK_OF_AN_ORDER <= workPerStep;
    }

    private List<Books.Order> reached(Books.Order taker) {
        return books.resting(taker.instrument(), Market.opposite(taker.side())).stream()
                .filter(maker -> taker.reaches(maker.price()))
                .toList();
    }

    private void requireNoLiquidity(Books.Order taker, long least, String fate) {
        Derivative of = books.derivative(taker.instrument());
        List<Books.Order> reached = reached(taker);
        boolean isBandUnknown = (of.priceBandPpm > 0 || of.collarPpm > 0) && of.index == 0;
        boolean maySelfTrade = reached.stream().anyMatch(each -> each.account() == taker.account());
        if (isBandUnknown || maySelfTrade || !of.isContinuous() || isLeftToAnAuction(of, reached)) {
            return;
        }
        // Pegs that move leave the book together, before the first of their events.
        long firm = reached.stream()
                .filter(each -> !(each.isPegged() && taker.isPegged()))
                .filter(each -> !each.isReduceOnly() && !each.isLinked() && !each.isDated())
                .filter(each -> isAllowed(of, taker, each.price()) && !books.entering.contains(each.id()))
                .mapToLong(Books.Order::open)
                .sum();
        oracle.expect(
                Promise.OPEN_BOOK,
                firm < Math.max(1, least),
                "an order for " + taker.open() + " is " + fate + " beside " + firm + " that it could trade");
    }

    private boolean isAllowed(Derivative of, Books.Order taker, long price) {
        return books.rules.has(Rules.Feature.ONE_SIDED_BANDS)
                ? !of.isBeyondBands(taker.side(), price)
                        && !(taker.isMarket() && of.isBeyondCollar(taker.side(), price))
                : of.isWithinBands(price);
    }

    /** With volatility auctions, rules before version 7 leave an order beyond a band to an auction, which some aggressors cannot start. */
    private boolean isLeftToAnAuction(Derivative of, List<Books.Order> reached) {
        return of.hasAuctions
                && !books.rules.has(Rules.Feature.ONE_SIDED_BANDS)
                && !reached.isEmpty()
                && !of.isWithinBands(reached.get(0).price());
    }

    /** No timer event has work left. */
    void onRest() {
        books.orders.values().stream()
                .filter(order -> order.standing() == Standing.AT_BAND)
                .forEach(order -> requireNoLiquidity(order, 0, "AT_BAND"));
    }

    void endTransaction() {
        paidOrders += Math.max(0, cancels + meetings.size() - FREE_ORDERS);
        cancels = 0;
        meetings.clear();
    }
}
