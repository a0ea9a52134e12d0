package org.tallystick.engine.market;

import java.util.List;
import org.tallystick.engine.book.BookSide;
import org.tallystick.engine.book.Levels;
import org.tallystick.engine.book.OrderBook;
import org.tallystick.engine.book.Sum128;

/** Finds the price of an auction by {@code docs/reference/matching-rules.md}, in a walk over the levels that cross. */
final class EquilibriumPrice {
    /** The last of so many searches leaves out all unfunded market orders, so that stacked orders cannot force more. */
    private static final int MOST_SEARCHES = 8;

    private static final int ORDERS_PER_UNIT = 32;

    private final Uncrosses uncrosses;
    private final WorkBudget budget;
    private final MarketOrders unfunded;
    private final TrialAllocation trial;

    private final Sum128 quantity = new Sum128();
    private final Sum128 buys = new Sum128();
    private final Sum128 sells = new Sum128();
    private final Sum128 allBuys = new Sum128();
    private final Sum128 sellsBelow = new Sum128();
    private final Sum128 buysAbove = new Sum128();
    private final Sum128 distance = new Sum128();
    private final Sum128 bestVolume = new Sum128();
    private final Sum128 bestDistance = new Sum128();

    private long floor;
    private long ceiling;
    private boolean isLastPriceCandidate;

    // Candidates that share the best volume and surplus.
    private long lowest;
    private long highest;
    private boolean buySurplusOnly;
    private boolean sellSurplusOnly;

    /** Whether those candidates are only worst prices of market orders that would trade at them. */
    private boolean areLastResort;

    // Of the second walk.
    private long reference;
    private long nearest;

    // How many of the unfunded buys a walk has left behind, and how many of the sells it has reached.
    private int unfundedBuys;
    private int unfundedSells;

    private long candidates;
    private long visits;

    /** Whether orders of both sides cross each other, whatever drops out. */
    boolean isCrossed;

    /** Auction price, or {@link Instrument#NO_PRICE} where nothing would trade. */
    long price;

    /** Executable volume, saturated at 2^63 - 1. */
    long volume;

    /** What stays open at the price or better: positive on the buy side, negative on the sell side, saturated. */
    long surplus;

    EquilibriumPrice(LiveOrders live, LinkedOrders links, PreTradeChecks checks, WorkBudget budget) {
        this.budget = budget;
        uncrosses = live.uncrosses();
        unfunded = new MarketOrders(live.orders(), checks);
        trial = new TrialAllocation(live, links, unfunded);
    }

    /** Looks at a book that may or may not be crossed; the results are in the fields. */
    void find(Instrument instrument) {
        candidates = 0;
        visits = 0;
        unfunded.clear();
        isCrossed = findRange(instrument);
        if (isCrossed && uncrosses.areFirm()) {
            unfunded.find(instrument);
        }
        search(instrument);
        for (int searches = 1; !uncrosses.haveOnePrice() && unfunded.leaveOut(price); searches++) {
            if (searches + 1 == MOST_SEARCHES) {
                unfunded.leaveOut(Instrument.NO_PRICE);
            }
            search(instrument);
        }
    }

    /** The market orders that had a worst price in the last search. */
    MarketOrders marketOrders() {
        return unfunded;
    }

    private void search(Instrument instrument) {
        price = Instrument.NO_PRICE;
        volume = 0;
        surplus = 0;
        trial.clear();
        if (!isCrossed) {
            return;
        }
        // Only orders with terms can drop out.
        if (uncrosses.areFirm() && instrument.special() != null) {
            trial.run(instrument, budget.uncrossSlices());
        }
        visits += trial.refreshes();
        isLastPriceCandidate = instrument.currentPrice() != Instrument.NO_PRICE && admitsLastPrice(instrument);
        int lowestBid = sumBuys(instrument);
        bestVolume.clear();
        bestDistance.clear();
        walk(instrument, lowestBid, false);
        if (bestVolume.isZero()) {
            return;
        }
        if (buySurplusOnly && !areLastResort) {
            price = highest;
        } else if (sellSurplusOnly && !areLastResort || lowest == highest) {
            price = lowest;
        } else {
            reference = instrument.currentPrice() != Instrument.NO_PRICE
                    ? instrument.currentPrice()
                    : lowest + (highest - lowest >>> 1);
            nearest = Instrument.NO_PRICE;
            walk(instrument, lowestBid, true);
            price = nearest;
        }
        measure(instrument, price);
    }

    /** Whether both sides could trade at the last price. Older rules need market orders on both sides. */
    private boolean admitsLastPrice(Instrument instrument) {
        if (uncrosses.haveOnePrice()) {
            return floor <= instrument.currentPriceOnTick() && instrument.currentPriceOnTick() <= ceiling;
        }
        return !sumMarketOrders(buys, instrument, true, Long.MIN_VALUE + 1).isZero()
                && !sumMarketOrders(sells, instrument, false, Long.MAX_VALUE).isZero();
    }

    /** Finds the prices at which both sides would trade, and answers whether there are any. */
    private boolean findRange(Instrument instrument) {
        OrderBook book = instrument.book();
        boolean buysAtAnyPrice = instrument.marketOrders(true) != Levels.NONE;
        boolean sellsAtAnyPrice = instrument.marketOrders(false) != Levels.NONE;
        floor = sellsAtAnyPrice ? Long.MIN_VALUE : book.asks().bestPrice();
        ceiling = buysAtAnyPrice ? Long.MAX_VALUE : book.bids().bestPrice();
        boolean hasLastPrice = buysAtAnyPrice && sellsAtAnyPrice && instrument.currentPrice() != Instrument.NO_PRICE;
        return (hasLastPrice || book.orderCount() > 0)
                && (buysAtAnyPrice || !book.bids().isEmpty())
                && (sellsAtAnyPrice || !book.asks().isEmpty())
                && floor <= ceiling;
    }

    /** Sets a sum to the market orders of a side that count at a price, and returns that sum. */
    private Sum128 sumMarketOrders(Sum128 sum, Instrument instrument, boolean buy, long at) {
        trial.counted(instrument.book().levels(), instrument.marketOrders(buy), sum);
        List<MarketOrders.Entry> entries = unfunded.ranked(buy);
        for (int i = 0; i < entries.size(); i++) {
            sum.add(0, entries.get(i).canPay(at) ? entries.get(i).counted : 0);
        }
        return sum;
    }

    private Sum128 counted(Instrument instrument, int level) {
        return trial.counted(instrument.book().levels(), level, quantity);
    }

    private void measure(Instrument instrument, long at) {
        sumAt(instrument, at);
        boolean moreBuys = buys.compareTo(sells) > 0;
        distance.setDistance(buys, sells);
        volume = (moreBuys ? sells : buys).saturated();
        surplus = moreBuys ? distance.saturated() : -distance.saturated();
    }

    /** Cost of the last search: 1, the limit prices at which both sides would trade, and a share of the orders and slices. */
    long cost() {
        return 1 + candidates + (uncrosses.areFirm() ? visits / ORDERS_PER_UNIT : 0);
    }

    /** Adds up the bids that could trade and answers the lowest such level, if any. */
    private int sumBuys(Instrument instrument) {
        BookSide bids = instrument.book().bids();
        sumMarketOrders(allBuys, instrument, true, Long.MIN_VALUE + 1);
        countVisits(instrument, instrument.marketOrders(true));
        countVisits(instrument, instrument.marketOrders(false));
        int lowestBid = Levels.NONE;
        for (int level = bids.best(); level != Levels.NONE && bids.price(level) >= floor; level = bids.worse(level)) {
            allBuys.add(counted(instrument, level));
            countVisits(instrument, level);
            lowestBid = level;
        }
        return lowestBid;
    }

    private void countVisits(Instrument instrument, int level) {
        visits += level == Levels.NONE ? 0 : instrument.book().levels().count(level);
    }

    /** Visits the candidates from the lowest up, with what either side has at each or better. */
    private void walk(Instrument instrument, int lowestBid, boolean second) {
        BookSide bids = instrument.book().bids();
        BookSide asks = instrument.book().asks();
        buys.set(allBuys);
        sells.set(counted(instrument, instrument.marketOrders(false)));
        unfundedBuys = 0;
        unfundedSells = 0;
        boolean isLastPriceAhead = isLastPriceCandidate;
        int bid = lowestBid;
        int ask = asks.best();
        while (bid != Levels.NONE
                || isLastPriceAhead
                || ask != Levels.NONE && asks.price(ask) <= ceiling
                || isWorstPriceAhead()) {
            long askPrice = ask == Levels.NONE ? Long.MAX_VALUE : asks.price(ask);
            long bidPrice = bid == Levels.NONE ? Long.MAX_VALUE : bids.price(bid);
            long candidate = Math.min(Math.min(askPrice, bidPrice), nextWorstPrice());
            boolean isCandidate = isLastPriceAhead && instrument.currentPriceOnTick() <= candidate;
            if (isCandidate) {
                candidate = instrument.currentPriceOnTick();
                isLastPriceAhead = false;
            }
            sellsBelow.set(sells);
            if (ask != Levels.NONE && askPrice == candidate) {
                sells.add(counted(instrument, ask));
                isCandidate |= !quantity.isZero();
                countVisits(instrument, second ? Levels.NONE : ask);
                ask = asks.worse(ask);
            }
            followUnfunded(candidate);
            buysAbove.set(buys);
            if (bid != Levels.NONE && bidPrice == candidate) {
                buysAbove.subtract(counted(instrument, bid));
                isCandidate |= !quantity.isZero();
                bid = bids.better(bid);
            }
            passUnfundedBuys(candidate);
            if (!buys.isZero() && !sells.isZero()) {
                visit(candidate, isCandidate, second);
            }
            buys.set(buysAbove);
        }
    }

    /** The next market order of a side whose worst price the walk has yet to pass, or null. */
    private MarketOrders.Entry nextUnfunded(boolean buy) {
        List<MarketOrders.Entry> entries = unfunded.ranked(buy);
        int next = buy ? entries.size() - 1 - unfundedBuys : unfundedSells;
        return next >= 0 && next < entries.size() ? entries.get(next) : null;
    }

    private boolean isWorstPriceAhead() {
        return uncrosses.haveOnePrice()
                && (nextUnfunded(true) != null || nextUnfunded(false) != null && nextWorstPrice() <= ceiling);
    }

    private long nextWorstPrice() {
        MarketOrders.Entry buy = uncrosses.haveOnePrice() ? nextUnfunded(true) : null;
        MarketOrders.Entry sell = uncrosses.haveOnePrice() ? nextUnfunded(false) : null;
        return Math.min(
                buy == null ? Long.MAX_VALUE : buy.worstPrice(), sell == null ? Long.MAX_VALUE : sell.worstPrice());
    }

    /** A rising price is beyond more and more of the unfunded buys, and within reach of more and more of the sells. */
    private void followUnfunded(long candidate) {
        MarketOrders.Entry entry;
        for (; (entry = nextUnfunded(true)) != null && !entry.canPay(candidate); unfundedBuys++) {
            buys.subtract(0, entry.counted);
        }
        for (; (entry = nextUnfunded(false)) != null && entry.canPay(candidate); unfundedSells++) {
            sells.add(0, entry.counted);
        }
    }

    /** Takes the market buys whose worst price is the candidate off the buys above it. */
    private void passUnfundedBuys(long candidate) {
        MarketOrders.Entry entry;
        for (; (entry = nextUnfunded(true)) != null && entry.worstPrice() == candidate; unfundedBuys++) {
            buysAbove.subtract(0, entry.counted);
        }
    }

    /** {@code isStated} is false unless a limit order that counts, or the last price, makes this price a candidate. */
    private void visit(long candidate, boolean isStated, boolean second) {
        boolean isWorstSell = uncrosses.haveOnePrice() && sells.compareTo(sellsBelow) > 0;
        boolean isWorstBuy = uncrosses.haveOnePrice() && buys.compareTo(buysAbove) > 0;
        if (!isStated && !isWorstSell && !isWorstBuy) {
            return;
        }
        // An order would not trade at its worst price if the orders ahead of it take all that the other side has.
        boolean isLastResort = !isStated
                && !(isWorstSell && sellsBelow.compareTo(buys) >= 0)
                && !(isWorstBuy && buysAbove.compareTo(sells) >= 0);
        if (second) {
            considerNearest(candidate, isLastResort);
        } else {
            consider(candidate, isLastResort);
            candidates++;
        }
    }

    /** Positive if the present candidate beats the best ones so far, and 0 if it ties with them. */
    private int compareWithBest(boolean isLastResort) {
        distance.setDistance(buys, sells);
        int byVolume = (buys.compareTo(sells) > 0 ? sells : buys).compareTo(bestVolume);
        if (byVolume != 0) {
            return byVolume;
        }
        return isLastResort || areLastResort
                ? Boolean.compare(areLastResort, isLastResort)
                : bestDistance.compareTo(distance);
    }

    private void consider(long candidate, boolean isLastResort) {
        boolean moreBuys = buys.compareTo(sells) > 0;
        boolean moreSells = buys.compareTo(sells) < 0;
        int rank = compareWithBest(isLastResort);
        if (rank > 0) {
            bestVolume.set(moreBuys ? sells : buys);
            bestDistance.set(distance);
            areLastResort = isLastResort;
            lowest = candidate;
            buySurplusOnly = moreBuys;
            sellSurplusOnly = moreSells;
        } else if (rank < 0) {
            return;
        }
        highest = candidate;
        buySurplusOnly &= moreBuys;
        sellSurplusOnly &= moreSells;
    }

    private void considerNearest(long candidate, boolean isLastResort) {
        boolean tied = compareWithBest(isLastResort) == 0;
        if (tied && (nearest == Instrument.NO_PRICE || Long.compareUnsigned(gap(candidate), gap(nearest)) <= 0)) {
            nearest = candidate;
        }
    }

    /** Distance from the reference, unsigned: two prices on either side of zero may be more than 2^63 apart. */
    private long gap(long candidate) {
        return candidate >= reference ? candidate - reference : reference - candidate;
    }

    private void sumAt(Instrument instrument, long at) {
        sumMarketOrders(buys, instrument, true, at);
        sumMarketOrders(sells, instrument, false, at);
        BookSide bids = instrument.book().bids();
        for (int level = bids.best(); level != Levels.NONE && bids.price(level) >= at; level = bids.worse(level)) {
            buys.add(counted(instrument, level));
        }
        BookSide asks = instrument.book().asks();
        for (int level = asks.best(); level != Levels.NONE && asks.price(level) <= at; level = asks.worse(level)) {
            sells.add(counted(instrument, level));
        }
    }
}
