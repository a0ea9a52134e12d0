package org.tallystick.engine.reference;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TradingPhase;

/** One instrument and its book. */
final class ReferenceInstrument {
    final int id;
    final InstrumentKind kind;
    long tick;
    long lot;
    long minQty;
    long maxQty;
    MarketTerms.Listing listing;
    String symbol;
    String description;
    final ReferenceProtection protection = new ReferenceProtection(this);
    final ReferenceTimetable timetable = new ReferenceTimetable();
    /** Null where it is not cleared. */
    ReferenceContract contract;

    TradingPhase phase = TradingPhase.CLOSED;
    Long lastTradePrice;

    /** The last trade price, or what a bust or an operator has put in its place. */
    Long currentPrice;

    /** Whether somebody has paid the current price. */
    boolean isTraded;

    /** The operator's last reference price, or null. */
    Long givenPrice;

    long givenAfterTradeId;

    /** Whether it has traded since its trailing stops last had their turn. */
    boolean hasNewTrades;

    /** What the timer last said in the present call; in the beginning of a call, that nothing would trade. */
    ReferenceAuction published = ReferenceAuction.NOTHING;
    /** Whether something happened to it since the timer last looked at it. */
    boolean touched;
    /** Whether day orders are still being expired. */
    boolean expiring;
    /** Whether this transaction has to settle it. */
    boolean unsettled;

    /** Whether it waits for the next timer event, with overdue orders or an overdue step. */
    boolean dueOrdersLeft;

    /** The uncross that timer events continue, or null. */
    ReferencePhases.Rest uncross;

    boolean electedOrdersLeft;

    /** Its live orders, in order of entry. */
    final List<ReferenceOrder> live = new ArrayList<>();
    /** Those outside the book, in the order in which they took their places. */
    private final List<ReferenceOrder> outside = new ArrayList<>();

    /** Best price first; the orders of a price by priority. */
    final TreeMap<Long, List<ReferenceOrder>> buys = new TreeMap<>(Comparator.reverseOrder());

    final TreeMap<Long, List<ReferenceOrder>> sells = new TreeMap<>();

    ReferenceInstrument(MarketTerms.Listing listing) {
        id = listing.id();
        kind = listing.kind();
        symbol = "I" + id;
        define(listing);
    }

    void define(MarketTerms.Listing terms) {
        listing = terms;
        tick = terms.tick();
        lot = terms.lot();
        minQty = terms.minQty();
        maxQty = terms.maxQty();
    }

    Long lastPriceOnTick() {
        return listing.nearestPrice(currentPrice);
    }

    /** The price that triggers stops, or null. */
    Long triggerPrice() {
        return isTraded ? currentPrice : null;
    }

    long furthestStopPrice(boolean buy) {
        long highest = Long.MAX_VALUE - Long.MAX_VALUE % tick;
        long lowest = kind == InstrumentKind.SPREAD ? -highest : tick;
        return buy ? highest : lowest;
    }

    boolean isDerivative() {
        return contract != null && contract.isDerivative();
    }

    boolean isExpired() {
        return contract != null && contract.expired;
    }

    /**
     * The highest price of which something holds, or the lowest; null where there is none. It must hold of all prices below
     * the highest, or above the lowest.
     */
    Long furthestPrice(boolean highest, LongPredicate holds) {
        Long found = null;
        long low = 0;
        long high = Long.MAX_VALUE / tick;
        while (low < high) {
            // Most answers are small, so the steps begin small.
            long ticks = low + 1 + Math.min(low, (high - low - 1) / 2);
            boolean holdsThere = holds.test(ticks * tick);
            if (holdsThere) {
                found = ticks * tick;
            }
            if (holdsThere == highest) {
                low = ticks;
            } else {
                high = ticks - 1;
            }
        }
        return found;
    }

    /** Whether orders are collected for an auction. */
    boolean isCall() {
        return isCall(phase);
    }

    static boolean isCall(TradingPhase phase) {
        return phase != TradingPhase.CONTINUOUS && phase != TradingPhase.HALTED && phase != TradingPhase.CLOSED;
    }

    /** What the exchange will do to it by itself, or null. */
    ReferenceStep nextStep(int rulesVersion) {
        return timetable.next(phase, rulesVersion);
    }

    int restingOrders() {
        return inOrder(buys).size() + inOrder(sells).size();
    }

    private TreeMap<Long, List<ReferenceOrder>> sideOf(ReferenceOrder order) {
        return order.isBuy() ? buys : sells;
    }

    void touch() {
        touched = true;
        unsettled = true;
    }

    /** Puts an order at the back of the place that its standing says. */
    void rest(ReferenceOrder order) {
        touch();
        if (order.standing == Standing.ACTIVE) {
            sideOf(order)
                    .computeIfAbsent(order.price, price -> new ArrayList<>())
                    .add(order);
        } else {
            outside.add(order);
        }
    }

    /** Takes an order from its place, if it has one. */
    void takeOut(ReferenceOrder order) {
        touch();
        outside.remove(order);
        List<ReferenceOrder> level = order.price == null ? null : sideOf(order).get(order.price);
        if (level != null && level.remove(order) && level.isEmpty()) {
            sideOf(order).remove(order.price);
        }
    }

    static List<ReferenceOrder> those(Collection<ReferenceOrder> orders, Predicate<ReferenceOrder> wanted) {
        List<ReferenceOrder> found = new ArrayList<>();
        for (ReferenceOrder order : orders) {
            if (wanted.test(order)) {
                found.add(order);
            }
        }
        return found;
    }

    List<ReferenceOrder> ofType(OrdType type) {
        return those(live, order -> order.is(type));
    }

    List<ReferenceOrder> queue(Standing standing) {
        return those(outside, order -> order.standing == standing);
    }

    List<ReferenceOrder> queue(Standing standing, boolean buy) {
        return those(outside, order -> order.standing == standing && order.isBuy() == buy);
    }

    /** The sleeping stops on the mark or on the last price, as they would be elected. */
    List<ReferenceOrder> stops(boolean onMark) {
        List<ReferenceOrder> stops = those(queue(Standing.SLEEPING), ReferenceOrder::awaitsRise);
        stops.sort(Comparator.comparing(ReferenceOrder::stopPrice));
        List<ReferenceOrder> awaitingFall = those(queue(Standing.SLEEPING), stop -> !stop.awaitsRise());
        awaitingFall.sort(Comparator.comparing(ReferenceOrder::stopPrice).reversed());
        stops.addAll(awaitingFall);
        return those(stops, stop -> stop.isOnMark() == onMark);
    }

    /** Lets stops keep their present sequence even if their stop prices become equal. */
    void fixSequence() {
        outside.sort(Comparator.comparing(placed()::indexOf));
    }

    /** The triggered orders that can execute, in their sequence. */
    List<ReferenceOrder> executable(ReferenceMarket market) {
        List<ReferenceOrder> orders = new ArrayList<>();
        for (boolean buy : List.of(true, false)) {
            orders.addAll(those(
                    queue(Standing.AT_BAND, buy),
                    stop -> bestAgainst(buy) != null && protection.letsThrough(market, buy, bestAgainst(buy).price)));
        }
        orders.addAll(queue(Standing.ELECTED));
        return orders;
    }

    /** One side of an auction: market orders, then limits. */
    List<ReferenceOrder> inAuction(boolean buy) {
        List<ReferenceOrder> orders = queue(Standing.IN_AUCTION, buy);
        orders.addAll(inOrder(buy ? buys : sells));
        return orders;
    }

    /** The same with each market order at its worst price, ahead of the limit orders there. */
    List<ReferenceOrder> ranked(boolean buy) {
        List<ReferenceOrder> orders = inAuction(buy);
        Comparator<ReferenceOrder> byPrice = Comparator.comparingLong(ReferenceOrder::rankPrice);
        orders.sort(buy ? byPrice.reversed() : byPrice);
        return orders;
    }

    /** Whether the first buy and the first sell of an uncross cross each other. */
    boolean firstOrdersCross() {
        return firstCross(ranked(true), ranked(false));
    }

    private static boolean firstCross(List<ReferenceOrder> bids, List<ReferenceOrder> asks) {
        return !bids.isEmpty() && !asks.isEmpty() && bids.get(0).crosses(asks.get(0));
    }

    /** Whether an uncross has anything to do. Market orders alone need a current price. */
    boolean needsUncross() {
        return firstCross(inAuction(true), inAuction(false)) && (currentPrice != null || restingOrders() > 0);
    }

    /** Whether both sides have orders that can trade at an auction price. */
    boolean tradesAt(long price) {
        return firstOrdersCross()
                && ranked(true).get(0).accepts(price)
                && ranked(false).get(0).accepts(price);
    }

    /** All orders that have a place, as the close visits them. */
    List<ReferenceOrder> placed() {
        List<ReferenceOrder> orders = inOrder(buys);
        orders.addAll(inOrder(sells));
        orders.addAll(stops(false));
        for (Standing standing : List.of(Standing.ELECTED, Standing.PARKED, Standing.HELD, Standing.AWAITING_AUCTION)) {
            orders.addAll(queue(standing));
        }
        orders.addAll(queue(Standing.IN_AUCTION, true));
        orders.addAll(queue(Standing.IN_AUCTION, false));
        orders.addAll(queue(Standing.AT_BAND, true));
        orders.addAll(queue(Standing.AT_BAND, false));
        orders.addAll(stops(true));
        return orders;
    }

    /** The order that a buy or a sell would meet first at any price, or null. */
    ReferenceOrder bestAgainst(boolean buy) {
        TreeMap<Long, List<ReferenceOrder>> opposite = buy ? sells : buys;
        return opposite.isEmpty() ? null : opposite.firstEntry().getValue().get(0);
    }

    boolean wouldTrade(boolean buy, long price) {
        ReferenceOrder best = bestAgainst(buy);
        return phase == TradingPhase.CONTINUOUS && best != null && best.accepts(price);
    }

    /** The price of so many ticks, or null where that is no possible price. */
    Long priceOf(BigInteger ticks) {
        BigInteger price = ticks.multiply(BigInteger.valueOf(tick));
        return price.abs().bitLength() <= 63 && (price.signum() > 0 || kind == InstrumentKind.SPREAD)
                ? price.longValue()
                : null;
    }

    /** The limit of a new dark order, or null where that is no possible price. */
    Long darkLimit(Request.New order) {
        long offset = Objects.requireNonNullElse(order.terms().get(StatedTerm.PEG_OFFSET), 0L);
        return order.price() != null
                ? order.price()
                : priceOf(ticksOf(order.terms().get(StatedTerm.STOP_PRICE)).add(BigInteger.valueOf(offset)));
    }

    BigInteger ticksOf(long price) {
        return BigInteger.valueOf(price / tick);
    }

    boolean isCrossedOrLocked() {
        return !buys.isEmpty() && !sells.isEmpty() && buys.firstKey() >= sells.firstKey();
    }

    /** The orders of one side, best price first, each price by priority. */
    static List<ReferenceOrder> inOrder(TreeMap<Long, List<ReferenceOrder>> side) {
        List<ReferenceOrder> orders = new ArrayList<>();
        side.values().forEach(orders::addAll);
        return orders;
    }

    /** The orders that an order would meet, in the order in which it would. */
    List<ReferenceOrder> wouldMeet(ReferenceOrder aggressor) {
        List<ReferenceOrder> met = new ArrayList<>();
        for (ReferenceOrder order : inOrder(aggressor.isBuy() ? sells : buys)) {
            if (aggressor.accepts(order.price)) {
                met.add(order);
            }
        }
        return met;
    }

    static BigInteger sum(List<ReferenceOrder> orders) {
        BigInteger sum = BigInteger.ZERO;
        for (ReferenceOrder order : orders) {
            sum = sum.add(BigInteger.valueOf(order.open));
        }
        return sum;
    }
}
