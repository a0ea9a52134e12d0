package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceInstrument.those;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.tallystick.codecs.types.Standing;

/**
 * What an auction at one price would do.
 *
 * @param rule    why it is this price
 * @param price   of all its trades; null where nothing would trade
 * @param volume  executable at this price
 * @param surplus quantity of the buys at this price or better, less that of the sells
 */
public record ReferenceAuction(Rule rule, Long price, BigInteger volume, BigInteger surplus) {
    /** What decides about a price. */
    public enum Rule {
        NOT_CROSSED,
        GIVEN,
        LARGEST_VOLUME,
        LEAST_SURPLUS,
        HIGHEST_OF_BUY_SURPLUS,
        LOWEST_OF_SELL_SURPLUS,
        NEAREST_TO_LAST_PRICE,
        HIGHER_OF_EQUALLY_NEAR,
        NEAREST_TO_MIDDLE
    }

    static final ReferenceAuction NOTHING =
            new ReferenceAuction(Rule.NOT_CROSSED, null, BigInteger.ZERO, BigInteger.ZERO);
    private static final BigInteger GREATEST = BigInteger.valueOf(Long.MAX_VALUE);

    private static ReferenceAuction at(List<ReferenceOrder> buys, List<ReferenceOrder> sells, long price) {
        BigInteger bought = ReferenceInstrument.sum(those(buys, buy -> buy.accepts(price)));
        BigInteger sold = ReferenceInstrument.sum(those(sells, sell -> sell.accepts(price)));
        return new ReferenceAuction(Rule.GIVEN, price, bought.min(sold), bought.subtract(sold));
    }

    private ReferenceAuction by(Rule decisive) {
        return new ReferenceAuction(decisive, price, volume, surplus);
    }

    /** At the best price among the limit prices of the orders that count. */
    static ReferenceAuction best(
            ReferenceMarket market, ReferenceInstrument book, List<ReferenceOrder> buys, List<ReferenceOrder> sells) {
        TreeSet<Long> prices = candidates(market, book, buys, sells);

        List<ReferenceAuction> left = new ArrayList<>();
        prices.forEach(price -> left.add(at(buys, sells, price)));

        BigInteger volume = left.stream().map(ReferenceAuction::volume).reduce(BigInteger.ZERO, BigInteger::max);
        if (volume.signum() == 0) {
            return NOTHING;
        }
        left.removeIf(auction -> !auction.volume.equals(volume));
        TreeSet<Long> stated = pricesIn(market, book, buys, sells);
        Predicate<ReferenceAuction> isLastResort = auction -> !stated.contains(auction.price)
                && !isWorstOfIdleOrder(buys, auction)
                && !isWorstOfIdleOrder(sells, auction);
        if (market.noteIf(left.stream().allMatch(isLastResort), RareCase.AUCTION_AT_WORST_PRICE)) {
            return nearest(book, left);
        }
        left.removeIf(isLastResort);
        if (left.size() == 1) {
            return left.get(0).by(Rule.LARGEST_VOLUME);
        }
        BigInteger surplus = left.stream()
                .map(auction -> auction.surplus.abs())
                .reduce(BigInteger::min)
                .orElseThrow();
        left.removeIf(auction -> !auction.surplus.abs().equals(surplus));
        if (left.size() == 1) {
            return left.get(0).by(Rule.LEAST_SURPLUS);
        }

        ReferenceAuction lowest = left.get(0);
        ReferenceAuction highest = left.get(left.size() - 1);
        if (left.stream().allMatch(auction -> auction.surplus.signum() > 0)) {
            return highest.by(Rule.HIGHEST_OF_BUY_SURPLUS);
        }
        if (left.stream().allMatch(auction -> auction.surplus.signum() < 0)) {
            return lowest.by(Rule.LOWEST_OF_SELL_SURPLUS);
        }
        return nearest(book, left);
    }

    /** Whether an auction's price is the worst price of a market order that the better orders would leave no volume. */
    private static boolean isWorstOfIdleOrder(List<ReferenceOrder> side, ReferenceAuction auction) {
        List<ReferenceOrder> better =
                those(side, order -> order.accepts(auction.price) && !auction.price.equals(order.price));
        return side.stream().anyMatch(order -> auction.price.equals(order.price))
                && ReferenceInstrument.sum(better).compareTo(auction.volume) >= 0;
    }

    /** The last rule, among tied candidates from the lowest up. */
    private static ReferenceAuction nearest(ReferenceInstrument book, List<ReferenceAuction> left) {
        ReferenceAuction lowest = left.get(0);
        ReferenceAuction highest = left.get(left.size() - 1);
        BigInteger wanted = book.currentPrice != null
                ? BigInteger.valueOf(book.currentPrice)
                : BigInteger.valueOf(lowest.price)
                        .add(BigInteger.valueOf(highest.price))
                        .shiftRight(1);
        ReferenceAuction nearest = highest;
        boolean equallyNear = false;
        for (int i = left.size() - 2; i >= 0; i--) {
            int nearer = distance(left.get(i), wanted).compareTo(distance(nearest, wanted));
            if (nearer < 0) {
                nearest = left.get(i);
            }
            equallyNear = nearer == 0 || nearer > 0 && equallyNear;
        }
        if (book.currentPrice == null && !equallyNear) {
            return nearest.by(Rule.NEAREST_TO_MIDDLE);
        }
        return nearest.by(equallyNear ? Rule.HIGHER_OF_EQUALLY_NEAR : Rule.NEAREST_TO_LAST_PRICE);
    }

    private static TreeSet<Long> candidates(
            ReferenceMarket market, ReferenceInstrument book, List<ReferenceOrder> buys, List<ReferenceOrder> sells) {
        TreeSet<Long> prices = pricesIn(market, book, buys, sells);
        for (List<ReferenceOrder> side : List.of(buys, sells)) {
            those(side, order -> market.isVersion7() && order.price != null).forEach(order -> prices.add(order.price));
        }
        return prices;
    }

    private static TreeSet<Long> pricesIn(
            ReferenceMarket market, ReferenceInstrument book, List<ReferenceOrder> buys, List<ReferenceOrder> sells) {
        TreeSet<Long> prices = new TreeSet<>();
        boolean bothHaveMarketOrders = true;
        for (List<ReferenceOrder> side : List.of(buys, sells)) {
            List<ReferenceOrder> limits = those(side, order -> order.standing == Standing.ACTIVE);
            limits.forEach(order -> prices.add(order.price));
            bothHaveMarketOrders &= limits.size() < side.size();
        }
        if (book.currentPrice != null && (bothHaveMarketOrders || market.isVersion7())) {
            prices.add(book.lastPriceOnTick());
        }
        return prices;
    }

    /** How many of the candidate prices are such that both sides would trade there. */
    static long crossedPrices(
            ReferenceMarket market, ReferenceInstrument book, List<ReferenceOrder> buys, List<ReferenceOrder> sells) {
        return candidates(market, book, buys, sells).stream()
                .filter(price -> at(buys, sells, price).volume.signum() > 0)
                .count();
    }

    private static BigInteger distance(ReferenceAuction auction, BigInteger wanted) {
        return BigInteger.valueOf(auction.price).subtract(wanted).abs();
    }

    /** As a message says it: in 64 bits, or the greatest there is. */
    static long said(BigInteger number) {
        return number.min(GREATEST).max(GREATEST.negate()).longValueExact();
    }

    /** Whether a message about the other would say the same. */
    boolean saysTheSameAs(ReferenceAuction other) {
        return (price == null ? other.price == null : price.equals(other.price))
                && said(volume) == said(other.volume)
                && said(surplus) == said(other.surplus);
    }
}
