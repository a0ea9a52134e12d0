package org.tallystick.flow.generate;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * What the generator knows of one instrument's book, on a fixed window of ticks. It matches orders and uncrosses auctions
 * as the exchange does, so that cancels and replaces find the orders they mean.
 */
final class BookModel {
    static final int NONE = -1;

    /** How many ids of orders that ended are remembered. */
    private static final int ENDED = 64;

    private final int ticks;
    private final Side bids;
    private final Side asks;
    /** Live orders, in an order that depends on nothing but the calls. */
    private final List<Order> live = new ArrayList<>();

    /** Orders that ended, to be used again. */
    private final ArrayDeque<Order> unused = new ArrayDeque<>();

    private final long[] ended = new long[ENDED];
    private int endedCount;
    private int lastTick = NONE;

    static final class Order {
        long id;
        boolean isBuy;
        int tick;
        long quantity;
        private int index;
        private Order previous;
        private Order next;
    }

    /** One side of the book. Sellers' levels are mirrored, so that the greatest one is the best on either side. */
    private static final class Side {
        final Order[] first;
        final Order[] last;
        final BitSet used = new BitSet();

        Side(int ticks) {
            first = new Order[ticks];
            last = new Order[ticks];
        }

        /** The best level, or {@link #NONE}. */
        int best() {
            return used.length() - 1;
        }

        long quantity(int level) {
            long sum = 0;
            for (Order order = first[level]; order != null; order = order.next) {
                sum += order.quantity;
            }
            return sum;
        }
    }

    BookModel(int ticks) {
        this.ticks = ticks;
        bids = new Side(ticks);
        asks = new Side(ticks);
    }

    int live() {
        return live.size();
    }

    int levels() {
        return bids.used.cardinality() + asks.used.cardinality();
    }

    /** Greatest tick with a buy order, or {@link #NONE}. */
    int bestBid() {
        return bids.best();
    }

    /** Least tick with a sell order, or {@link #NONE}. */
    int bestAsk() {
        return asks.best() == NONE ? NONE : level(false, asks.best());
    }

    /** Any of the live orders with equal chance; there must be one. */
    Order pick(SplitMix64 random) {
        return live.get(random.below(live.size()));
    }

    /** Id of an order that ended not long ago, or 0 if none has. */
    long pickEnded(SplitMix64 random) {
        return endedCount == 0 ? 0 : ended[random.below(Math.min(endedCount, ENDED))];
    }

    /** Lets an order rest behind all others of its price. */
    void rest(long id, boolean isBuy, int tick, long quantity) {
        Order order = unused.isEmpty() ? new Order() : unused.pop();
        order.id = id;
        order.isBuy = isBuy;
        order.tick = tick;
        order.quantity = quantity;
        order.index = live.size();
        live.add(order);
        link(order);
    }

    void remove(Order order) {
        unlink(order);
        ended[endedCount++ % ENDED] = order.id;
        if (endedCount == 2 * ENDED) {
            endedCount = ENDED;
        }
        Order moved = live.remove(live.size() - 1);
        if (moved != order) {
            live.set(order.index, moved);
            moved.index = order.index;
        }
        unused.push(order);
    }

    /** Gives an order a new price and quantity behind all others of that price; what it meets there trades first. */
    void replace(Order order, int tick, long quantity) {
        unlink(order);
        order.quantity = match(order.isBuy, tick, quantity);
        order.tick = tick;
        link(order);
        if (order.quantity == 0) {
            remove(order);
        }
    }

    /** Gives an order a new price and quantity behind all others of that price, without trading. */
    void move(Order order, int tick, long quantity) {
        unlink(order);
        order.tick = tick;
        order.quantity = quantity;
        link(order);
    }

    /** Trades an arriving order down to its limit and returns what is left of it. */
    long match(boolean isBuy, int limit, long quantity) {
        Side other = isBuy ? asks : bids;
        int worst = level(!isBuy, limit);
        long rest = quantity;
        while (rest > 0 && other.best() >= worst) {
            Order order = other.first[other.best()];
            lastTick = order.tick;
            rest -= fill(order, rest);
        }
        return rest;
    }

    /** How much an arriving order could trade down to its limit, counted up to {@code enough}. */
    long available(boolean isBuy, int limit, long enough) {
        Side other = isBuy ? asks : bids;
        int worst = level(!isBuy, limit);
        long sum = 0;
        for (int level = other.best(); level >= worst && sum < enough; level = other.used.previousSetBit(level - 1)) {
            sum += other.quantity(level);
        }
        return Math.min(sum, enough);
    }

    /** Uncrosses the book at the price that an exchange would compute. */
    void uncross() {
        int low = bestAsk();
        int high = bestBid();
        if (low == NONE || high == NONE || low > high) {
            return;
        }
        int price = auctionTick(low, high);
        while (bestBid() >= price && bestAsk() != NONE && bestAsk() <= price) {
            Order buy = bids.first[bids.best()];
            Order sell = asks.first[asks.best()];
            long quantity = Math.min(buy.quantity, sell.quantity);
            fill(buy, quantity);
            fill(sell, quantity);
        }
        lastTick = price;
    }

    /** Largest volume, then least surplus, then the side of the surplus, then the nearest to the last trade. */
    private int auctionTick(int low, int high) {
        long demand = 0;
        for (int tick = low; tick <= high; tick++) {
            demand += bids.quantity(tick);
        }
        long supply = 0;
        long bestVolume = -1;
        long leastSurplus = 0;
        int first = NONE;
        int last = NONE;
        boolean allBuy = true;
        boolean allSell = true;
        int nearest = NONE;
        for (int tick = low; tick <= high; tick++) {
            long bid = bids.quantity(tick);
            long ask = asks.quantity(level(false, tick));
            supply += ask;
            if (bid != 0 || ask != 0) {
                long volume = Math.min(demand, supply);
                long surplus = Math.abs(demand - supply);
                boolean isEqual = volume == bestVolume && surplus == leastSurplus;
                if (volume > bestVolume || volume == bestVolume && surplus < leastSurplus) {
                    bestVolume = volume;
                    leastSurplus = surplus;
                    first = tick;
                    nearest = tick;
                    allBuy = true;
                    allSell = true;
                }
                if (first == tick || isEqual) {
                    last = tick;
                    allBuy &= demand > supply;
                    allSell &= demand < supply;
                    nearest = Math.abs(tick - lastTick) < Math.abs(nearest - lastTick) ? tick : nearest;
                }
            }
            demand -= bid;
        }
        return allBuy ? last : allSell ? first : nearest;
    }

    private long fill(Order order, long most) {
        long quantity = Math.min(most, order.quantity);
        order.quantity -= quantity;
        if (order.quantity == 0) {
            remove(order);
        }
        return quantity;
    }

    /** Level of a tick on a side, and tick of a level. */
    private int level(boolean isBuy, int tick) {
        return isBuy ? tick : ticks - 1 - tick;
    }

    private void link(Order order) {
        Side side = order.isBuy ? bids : asks;
        int level = level(order.isBuy, order.tick);
        order.previous = side.last[level];
        order.next = null;
        side.last[level] = order;
        if (order.previous == null) {
            side.first[level] = order;
            side.used.set(level);
        } else {
            order.previous.next = order;
        }
    }

    private void unlink(Order order) {
        Side side = order.isBuy ? bids : asks;
        int level = level(order.isBuy, order.tick);
        if (order.next == null) {
            side.last[level] = order.previous;
        } else {
            order.next.previous = order.previous;
        }
        if (order.previous == null) {
            side.first[level] = order.next;
            side.used.set(level, order.next != null);
        } else {
            order.previous.next = order.next;
        }
    }
}
