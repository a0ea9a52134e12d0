package org.tallystick.engine.collusion;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.reference.VenueAccess;

/**
 * The part of the {@link Oracle} for the prices of continuous trading: {@link Promise#BEST_PRICE}, {@link Promise#GOOD_PRICE_STAYS}
 * and {@link Promise#WITHIN_THE_COLLAR}.
 */
final class PriceOracle {
    private final Oracle oracle;
    private final Books books;

    /** The resting orders that this transaction has taken out of the book for their price. */
    private final List<Books.Order> removed = new ArrayList<>();

    /** The id of the aggressor of the last trade, while its execution lasts; else 0. */
    private long takerId;

    /** The collar of that aggressor before its first trade, since the trades of the spot market move the collar. */
    private long takerCollar;

    PriceOracle(Oracle oracle) {
        this.oracle = oracle;
        books = oracle.books;
    }

    /** Comes before the trade moves the reference price. */
    void onContinuousTrade(Books.Order taker, Books.Order maker, long price) {
        if (taker.id() != takerId) {
            takerId = taker.id();
            takerCollar = books.derivative(taker.instrument()).collar(taker.side());
        }
        checkCollar(taker, price, takerCollar);
        // Pegs that move leave the book together, before the first of their events.
        Stream<Books.Order> resting = books.resting(maker.instrument(), maker.side()).stream()
                .filter(each -> isInTheBook(each) && !(each.isPegged() && taker.isPegged()));
        Stream.concat(Stream.concat(Stream.of(maker), resting), removed.stream())
                .filter(each -> each.instrument() == maker.instrument() && each.side() == maker.side())
                .filter(each -> Books.isWorse(taker.side(), price, each.price()))
                .findFirst()
                .ifPresent(better -> oracle.expect(
                        Promise.BEST_PRICE,
                        false,
                        "a trade at " + price + " has passed an order at " + better.price()));
    }

    /** Liquidation orders have a limit of their own. */
    void checkCollar(Books.Order order, long price, long collar) {
        if (order.isMarket() && order.account() != VenueAccess.HOUSE) {
            oracle.count("fills of market orders under a collar", collar > 0 && collar < Long.MAX_VALUE ? 1 : 0);
            oracle.expect(
                    Promise.WITHIN_THE_COLLAR,
                    !Books.isWorse(order.side(), price, collar),
                    "a market order has traded at " + price + ", beyond the collar at " + collar);
        }
    }

    private boolean isInTheBook(Books.Order order) {
        return order.standing() == Standing.ACTIVE && !books.entering.contains(order.id());
    }

    /** A price band or the collar cancels an order, or makes it wait. Only an aggressor may meet that fate. */
    void onStopped(Books.Order order) {
        if (isInTheBook(order)) {
            removed.add(order);
            oracle.expect(Promise.GOOD_PRICE_STAYS, false, "an order at " + order.price() + " has left for its price");
        }
    }

    /** An order that is activated or repriced begins another execution. */
    void onMoved(long orderId) {
        takerId = orderId == takerId ? 0 : takerId;
    }

    /** The auction could give an aggressor less than the book offers. So on one side, every offer must be beyond a band. */
    void onVolatilityAuction(Derivative of) {
        if (of.index > 0 && of.isContinuous()) {
            oracle.expect(
                    Promise.BEST_PRICE,
                    hasOnlyBadPricesFor(Side.BUY, of) || hasOnlyBadPricesFor(Side.SELL, of),
                    "an auction has kept an aggressor from a good price");
        }
    }

    private boolean hasOnlyBadPricesFor(Side side, Derivative of) {
        List<Books.Order> offers = books.resting(of.id, Market.opposite(side));
        List<Books.Order> good = offers.stream()
                .filter(each -> !of.isBeyondBands(side, each.price()) && !of.isBeyondCollar(side, each.price()))
                .toList();
        return good.size() < offers.size() && good.stream().noneMatch(this::isInTheBook);
    }

    void endTransaction() {
        removed.clear();
        takerId = 0;
    }
}
