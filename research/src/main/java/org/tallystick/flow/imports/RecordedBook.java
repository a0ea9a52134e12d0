package org.tallystick.flow.imports;

import java.util.Arrays;
import java.util.function.Consumer;
import org.agrona.collections.Long2ObjectHashMap;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;

/**
 * The recorded orders of one instrument, in the priority that the engine gives them: by price, then by time. It trusts
 * its caller with ids, prices and quantities.
 */
public final class RecordedBook {
    /** In place of a price where there is no level. */
    public static final long NO_LEVEL = Long.MIN_VALUE;

    private static final long[] NO_ORDERS = {};

    /** Null as long as the recording has said nothing. */
    TradingPhase phase;

    /** Whether an order had a price of zero or below. */
    boolean isSpread;

    private final Long2ObjectHashMap<RecordedOrder> orders = new Long2ObjectHashMap<>();
    private final PriceLadder bids = new PriceLadder(Side.BUY);
    private final PriceLadder asks = new PriceLadder(Side.SELL);

    /** An order, which is also its own link in the queue of its level: a day has millions of them. */
    static final class RecordedOrder {
        final long id;
        final long clOrdId;
        private long qty;
        /** Quantity that was executed, but that the format will take off the order once more. */
        long unsettledQty;

        /** When it took its place in the queue, in nanoseconds since the epoch. */
        long enteredNs;

        /** Null when nothing of the order is open. */
        private RecordedLevel level;

        private RecordedOrder previous;
        private RecordedOrder next;

        private RecordedOrder(long id, long clOrdId) {
            this.id = id;
            this.clOrdId = clOrdId;
        }

        long qty() {
            return qty;
        }

        boolean isOpen() {
            return level != null;
        }

        /** Side of an open order. */
        Side side() {
            return level.side;
        }

        /** Price of an open order. */
        long price() {
            return level.price;
        }
    }

    private static final class RecordedLevel {
        final Side side;
        final long price;
        long qty;
        RecordedOrder first;
        RecordedOrder last;

        RecordedLevel(Side side, long price) {
            this.side = side;
            this.price = price;
        }

        void append(RecordedOrder order) {
            order.level = this;
            order.previous = last;
            order.next = null;
            if (last == null) {
                first = order;
            } else {
                last.next = order;
            }
            last = order;
            qty += order.qty;
        }

        void remove(RecordedOrder order) {
            if (order.previous == null) {
                first = order.next;
            } else {
                order.previous.next = order.next;
            }
            if (order.next == null) {
                last = order.previous;
            } else {
                order.next.previous = order.previous;
            }
            qty -= order.qty;
            order.level = null;
            order.previous = null;
            order.next = null;
        }
    }

    /**
     * The levels of one side in an array, the best as the last: most levels open and close near the best, where little
     * has to move.
     */
    private static final class PriceLadder {
        private final Side side;
        /** Of a better price is greater, on both sides. */
        private long[] ranks = new long[4];

        private RecordedLevel[] levels = new RecordedLevel[4];
        private int count;

        PriceLadder(Side side) {
            this.side = side;
        }

        private long rank(long price) {
            return side == Side.BUY ? price : ~price;
        }

        /** Index of a level, or, if there is none, its place by the rule of {@link Arrays#binarySearch}. */
        private int find(long price) {
            return Arrays.binarySearch(ranks, 0, count, rank(price));
        }

        RecordedLevel get(long price) {
            int index = find(price);
            return index < 0 ? null : levels[index];
        }

        RecordedLevel best() {
            return count == 0 ? null : levels[count - 1];
        }

        /** The best level that is worse than a price. */
        RecordedLevel below(long price) {
            int index = find(price);
            int place = index < 0 ? -1 - index : index;
            return place == 0 ? null : levels[place - 1];
        }

        RecordedLevel getOrOpen(long price) {
            int index = find(price);
            if (index >= 0) {
                return levels[index];
            }
            if (count == ranks.length) {
                ranks = Arrays.copyOf(ranks, 2 * count);
                levels = Arrays.copyOf(levels, 2 * count);
            }
            int place = -1 - index;
            System.arraycopy(ranks, place, ranks, place + 1, count - place);
            System.arraycopy(levels, place, levels, place + 1, count - place);
            ranks[place] = rank(price);
            levels[place] = new RecordedLevel(side, price);
            count++;
            return levels[place];
        }

        void clear() {
            Arrays.fill(levels, 0, count, null);
            count = 0;
        }

        void close(RecordedLevel level) {
            int place = find(level.price);
            count--;
            System.arraycopy(ranks, place + 1, ranks, place, count - place);
            System.arraycopy(levels, place + 1, levels, place, count - place);
            levels[count] = null;
        }
    }

    /** An order by its recorded id, null if it is unknown. */
    RecordedOrder get(long id) {
        return orders.get(id);
    }

    /** An order of which something is open, null if there is none. */
    RecordedOrder getOpen(long id) {
        RecordedOrder order = orders.get(id);
        return order == null || !order.isOpen() ? null : order;
    }

    /** Adds an order behind all others of its price. */
    RecordedOrder add(long id, long clOrdId, Side side, long price, long qty) {
        RecordedOrder order = new RecordedOrder(id, clOrdId);
        order.qty = qty;
        orders.put(id, order);
        ladder(side).getOrOpen(price).append(order);
        return order;
    }

    /** Puts an open order behind all others of a price, with a new open quantity. */
    void move(RecordedOrder order, long price, long qty) {
        PriceLadder ladder = ladder(order.side());
        leave(order);
        order.qty = qty;
        ladder.getOrOpen(price).append(order);
    }

    /** Takes a quantity off an open order, which keeps its place as long as something is left. */
    void lower(RecordedOrder order, long qty) {
        if (qty >= order.qty) {
            leave(order);
            order.qty = 0;
        } else {
            order.qty -= qty;
            order.level.qty -= qty;
        }
    }

    void forEachOpen(Consumer<RecordedOrder> action) {
        orders.values().forEach(order -> {
            if (order.isOpen()) {
                action.accept(order);
            }
        });
    }

    /** Forgets all orders. */
    void clear() {
        orders.clear();
        bids.clear();
        asks.clear();
    }

    private void leave(RecordedOrder order) {
        RecordedLevel level = order.level;
        level.remove(order);
        if (level.first == null) {
            ladder(level.side).close(level);
        }
    }

    /** Forgets an order if neither the book nor the format needs it any more. */
    void release(RecordedOrder order) {
        if (!order.isOpen() && order.unsettledQty == 0) {
            orders.remove(order.id);
        }
    }

    /** The order of a side that trades first with whatever arrives on the other one, null if there is none. */
    RecordedOrder first(Side side) {
        RecordedLevel best = ladder(side).best();
        return best == null ? null : best.first;
    }

    /** Side of an order, null if it is not in the book. */
    public Side side(long id) {
        RecordedOrder order = getOpen(id);
        return order == null ? null : order.side();
    }

    /** Price of an order, 0 if it is not in the book. */
    public long price(long id) {
        RecordedOrder order = getOpen(id);
        return order == null ? 0 : order.price();
    }

    /** Open quantity of an order, 0 if it is not in the book. */
    public long qty(long id) {
        RecordedOrder order = getOpen(id);
        return order == null ? 0 : order.qty();
    }

    /** When an order that is in the book took its place there. */
    public long enteredNs(long id) {
        return getOpen(id).enteredNs;
    }

    /** Whether {@link ImportedMarket#fill} has ended an order, and the format has yet to say so. */
    public boolean isJustFilled(long id) {
        RecordedOrder order = get(id);
        return order != null && !order.isOpen();
    }

    /** Recorded id of the order that trades first on a side that is not empty. */
    public long firstOrder(Side side) {
        return first(side).id;
    }

    /** Open quantity of all orders of a price, 0 if there is none. */
    long levelQty(Side side, long price) {
        RecordedLevel level = ladder(side).get(price);
        return level == null ? 0 : level.qty;
    }

    /** Best price of a side, {@link #NO_LEVEL} if it is empty. */
    public long bestPrice(Side side) {
        return price(ladder(side).best());
    }

    /** The next price with orders that is worse than this one, {@link #NO_LEVEL} if there is none. */
    public long nextPrice(Side side, long price) {
        return price(ladder(side).below(price));
    }

    private static long price(RecordedLevel level) {
        return level == null ? NO_LEVEL : level.price;
    }

    /** Ids of the orders of a price, first in the queue first. */
    public long[] ordersAt(Side side, long price) {
        RecordedLevel level = ladder(side).get(price);
        if (level == null) {
            return NO_ORDERS;
        }
        int count = 0;
        for (RecordedOrder order = level.first; order != null; order = order.next) {
            count++;
        }
        long[] ids = new long[count];
        RecordedOrder order = level.first;
        for (int i = 0; i < count; i++, order = order.next) {
            ids[i] = order.id;
        }
        return ids;
    }

    /** Whether an order of this side and price would trade. */
    public boolean crosses(Side side, long price) {
        RecordedLevel best = ladder(other(side)).best();
        return best != null && (side == Side.BUY ? price >= best.price : price <= best.price);
    }

    /** Whether the best bid reaches the best ask. */
    public boolean isCrossed() {
        return bids.best() != null && crosses(Side.BUY, bids.best().price);
    }

    public static Side other(Side side) {
        return side == Side.BUY ? Side.SELL : Side.BUY;
    }

    private PriceLadder ladder(Side side) {
        return side == Side.BUY ? bids : asks;
    }
}
