package org.tallystick.engine.market;

import org.tallystick.codecs.MessageLimits;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.index.OrderIds;
import org.tallystick.engine.index.OrderNames;
import org.tallystick.engine.risk.Limits;

/**
 * Brings into the CPU cache what the next requests will need: index slots, records, books and levels. It only
 * reads, so it changes no result, whatever its input.
 *
 * <p>One request finds each of these through the one before, and waits for memory every time. Java has no instruction to
 * prefetch. So each step here is a short loop over all requests, without branches on what it reads, whose loads the
 * CPU overlaps.
 */
public final class Prefetch {
    /** Fewer live orders stay in the cache, and reading ahead would only cost time. */
    private static final int LEAST_ORDERS = 8_192;

    private static final int MOST = MessageLimits.MAX_BUNDLE_COUNT;

    private final Orders orders;
    private final OrderNames names;
    private final OrderIds byId;
    private final ListedInstruments instruments;
    private final Limits limits;

    // Orders that are to be found: first the hash of the name, then the handle.
    private final int[] named = new int[MOST];
    // Orders that are to rest.
    private final int[] newNames = new int[MOST];
    private final long[] prices = new long[MOST];
    private final int[] sides = new int[MOST];
    private final int[] restingIn = new int[MOST];
    private final int[] levels = new int[MOST];

    private int namedCount;
    private int restingCount;
    /** Takes what was read, so that the compiler keeps the loads. */
    private final long[] sum = new long[1];

    Prefetch(LiveOrders live) {
        orders = live.orders();
        names = live.names();
        byId = live.byId();
        instruments = live.instruments();
        limits = live.limits();
    }

    /** Whether the market is large enough to gain from it. */
    public boolean isWorthwhile() {
        return orders.liveCount() >= LEAST_ORDERS;
    }

    /** Whether so many owners have limits that {@link #limits} gains time, in a market of any size. */
    public boolean hasManyLimits() {
        return limits.isWorthPrefetching();
    }

    /** Reads at once the limits of an account in an instrument. */
    public void limits(int accountId, int instrumentId) {
        sum[0] += limits.prefetch(accountId, instrumentId);
    }

    /** A request will cancel or change this order. At most 64 before {@link #run}. */
    public void change(int accountId, long clOrdId) {
        named[namedCount++] = names.hash(accountId, clOrdId);
    }

    /** An order will enter a book. Side 0 buys. At most 64 before {@link #run}. */
    public void enter(int accountId, long clOrdId, int instrumentId, int side, long price) {
        newNames[restingCount] = names.hash(accountId, clOrdId);
        restingIn[restingCount] = instrumentId;
        sides[restingCount] = side & 1;
        prices[restingCount++] = price;
    }

    /** Reads ahead for the queued requests, and clears the queue. */
    public void run() {
        sum[0] += findOrders() + readOrders() + findLevels() + readNeighbours() + readLevels();
        namedCount = 0;
        restingCount = 0;
    }

    private long findOrders() {
        long read = 0;
        for (int i = 0; i < namedCount; i++) {
            named[i] = names.likelyOrder(named[i]);
        }
        for (int i = 0; i < restingCount; i++) {
            read += names.likelyOrder(newNames[i]);
        }
        return read;
    }

    private long readOrders() {
        long read = 0;
        for (int i = 0; i < namedCount; i++) {
            read += orders.prefetch(named[i]) + names.prefetch(named[i]);
        }
        return read;
    }

    private long findLevels() {
        long read = 0;
        for (int i = 0; i < restingCount; i++) {
            Instrument instrument = instruments.get(restingIn[i]);
            if (instrument != null) {
                read += instrument.prefetch() + instrument.book().prefetch();
                levels[i] = instrument.book().likelyLevel(sides[i], prices[i]);
            }
        }
        return read;
    }

    private long readNeighbours() {
        long read = 0;
        for (int i = 0; i < namedCount; i++) {
            int order = named[i];
            Instrument instrument = instruments.get(orders.instrumentId(order));
            read += orders.prefetchLinks(orders.previous(order)) + orders.prefetchLinks(orders.next(order));
            read += instruments.levels().count(Math.max(0, orders.level(order))) + byId.prefetch(order);
            read += instrument == null
                    ? 0
                    : instrument.prefetch() + instrument.book().orderCount();
        }
        return read;
    }

    private long readLevels() {
        long read = 0;
        for (int i = 0; i < restingCount; i++) {
            read += orders.prefetchLinks(instruments.levels().tail(levels[i]));
        }
        return read;
    }
}
