package org.tallystick.engine.ledger;

import org.agrona.collections.IntArrayList;
import org.agrona.collections.Long2LongCounterMap;
import org.agrona.collections.LongArrayList;
import org.agrona.collections.LongLongConsumer;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.engine.book.BookSide;
import org.tallystick.engine.book.Levels;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.index.LongHeap;
import org.tallystick.engine.request.NewOrder;

/**
 * Values a position in a future at the orders beyond the band, in any phase. A long is valued at the asks, and a short at the bids:
 * a quote that is out of line can be traded against.
 *
 * <p>Every order of an account may ask, so only {@link #MOST_ORDERS} count with their size. The next one values all lots that are
 * left, so small quotes cannot hide large ones. The quoters' own order losses then cap the result, so a lock never exceeds what the
 * quoters have at stake.
 */
public final class QuoteLoss {
    /** The orders that count with their size, and the pegs that are examined. */
    public static final int MOST_ORDERS = 1024;

    private final ExactNumber loss = new ExactNumber();
    private final ExactNumber lotsLeft = new ExactNumber();
    private final ExactNumber lots = new ExactNumber();

    /** By account, what has counted of its reduce-only quotes. Looked up, and never walked through. */
    private final Long2LongCounterMap reduced = new Long2LongCounterMap(0);

    // The parked pegs beyond the band, their distances from the mark price, and their indexes by greatest distance.
    private final IntArrayList pegs = new IntArrayList();
    private final LongArrayList distances = new LongArrayList();
    private final LongHeap furthestPegs = new LongHeap(MOST_ORDERS, this::comparePegs);
    private final LongLongConsumer pegCollector = this::addPeg;

    private ClearedInstrument future;
    private int direction;
    private int counted;

    /** Visits handle and price of a side's parked pegs, at the prices that continuous trading would give them. */
    @FunctionalInterface
    public interface ParkedPegs {
        void forEach(boolean isBuy, LongLongConsumer visitor);
    }

    /** The result is valid until the next call. */
    ExactNumber find(ClearedInstrument instrument, int accountId) {
        future = instrument;
        direction = future.direction(accountId);
        counted = 0;
        loss.set(0);
        if (direction == 0 || !future.isProtected()) {
            return loss;
        }
        future.table()
                .get(future.positions().row(accountId), Positions.LOTS, lotsLeft)
                .abs();
        // A call phase parks all pegs, which must not lift the lock.
        future.parkedPegs().forEach(direction < 0, pegCollector);
        walkBook();
        countPegsBeyond(0);
        pegs.clear();
        distances.clear();
        if (!reduced.isEmpty()) {
            reduced.clear();
        }
        return counted > MOST_ORDERS ? loss.atMost(future.orderLosses(direction < 0 ? 0 : 1)) : loss;
    }

    private void walkBook() {
        BookSide quotes = future.book().side(direction < 0);
        Orders orders = future.book().orders();
        for (int level = quotes.best(); level != Levels.NONE && lotsLeft.signum() > 0; level = quotes.worse(level)) {
            long distance = distanceOf(quotes.price(level));
            if (distance <= 0) {
                return;
            }
            countPegsBeyond(distance);
            int order = future.book().levels().head(level);
            for (; order != Orders.NONE && lotsLeft.signum() > 0; order = orders.next(order)) {
                count(order, distance);
            }
        }
    }

    /** The ticks that a lot would lose against the mark price at a price beyond the band; otherwise 0 or less. */
    private long distanceOf(long price) {
        long ticks = future.ticks(price);
        return ticks == future.withinBand(ticks) ? 0 : (future.prices().mark - ticks) * direction;
    }

    private void addPeg(long order, long price) {
        if (distanceOf(price) > 0) {
            pegs.addInt((int) order);
            distances.addLong(distanceOf(price));
            furthestPegs.add(pegs.size() - 1L);
        }
    }

    private int comparePegs(long one, long other) {
        int byDistance = Long.compare(distances.getLong((int) other), distances.getLong((int) one));
        return byDistance == 0 ? Long.compare(one, other) : byDistance;
    }

    private void countPegsBeyond(long distance) {
        while (!furthestPegs.isEmpty() && distances.getLong((int) furthestPegs.first()) > distance) {
            int peg = (int) furthestPegs.remove();
            if (lotsLeft.signum() > 0) {
                count(pegs.getInt(peg), distances.getLong(peg));
            }
        }
    }

    private void count(int order, long distance) {
        Contract contract = future.contract();
        if (counted++ < MOST_ORDERS) {
            lots.set(tradable(order) / contract.units().lotSize()).atMost(lotsLeft);
        } else {
            lots.set(lotsLeft);
        }
        lotsLeft.subtract(lots);
        long furthest = Contract.share(future.prices().mark, SettlementTerms.DEFAULT_MAX_BASIS_PPM);
        loss.add(contract.value(lots, Math.min(distance, furthest)));
    }

    /** The open quantity of a quote. An account's reduce-only quotes together reach only as far as its position. */
    private long tradable(int order) {
        Orders orders = future.book().orders();
        if ((orders.flags(order) & NewOrder.REDUCE_ONLY) == 0) {
            return orders.leavesQty(order);
        }
        int quoter = orders.accountId(order);
        long before = reduced.get(quoter);
        long quantity = Math.min(orders.leavesQty(order), future.reducible(quoter, orders.isBuy(order), before));
        reduced.addAndGet(quoter, Math.min(quantity, Long.MAX_VALUE - before));
        return quantity;
    }
}
