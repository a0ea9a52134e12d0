package org.tallystick.engine.ledger;

import static org.tallystick.engine.ledger.ExactTable.NONE;

import java.util.Arrays;
import java.util.BitSet;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.request.NewOrder;

/** Keeps the margin in step with the orders of derivatives. It remembers what it has counted of each order. */
public final class CountedOrders {
    private final Ledger ledger;
    private final Positions positions;
    private final Orders orders;
    private final ExactNumber scratch = new ExactNumber();
    /** The handles of the live orders that do not count. */
    private final BitSet uncounted = new BitSet();

    /** By handle: the lots; 0 where the order does not count. */
    private long[] counted = {};

    /** By handle: the limit, in ticks. */
    private long[] limits = {};

    public CountedOrders(Ledger ledger, Orders orders) {
        this.ledger = ledger;
        positions = ledger.positions();
        this.orders = orders;
    }

    public static boolean counts(Standing standing) {
        return standing != Standing.SLEEPING
                && standing != Standing.ELECTED
                && standing != Standing.HELD
                && standing != Standing.AT_BAND;
    }

    /** The lots that an order counts with; 0 also for {@link Orders#NONE}. */
    public long of(int order) {
        return order >= 0 && order < counted.length ? counted[order] : 0;
    }

    /** Of an order that counts. */
    long limitTicks(int order) {
        return limits[order];
    }

    /** An order was accepted, has changed or has ended. */
    public void recount(ClearedInstrument instrument, int order) {
        int position = recountLots(instrument, order);
        if (position != NONE) {
            ledger.closeIfEmpty(instrument, position);
        }
    }

    /** Restates an order in the new ticks and lots of its instrument. */
    public void convert(ClearedInstrument instrument, int order) {
        if (of(order) != 0) {
            counted[order] = instrument.lots(orders.leavesQty(order));
            limits[order] = instrument.ticks(limitOf(orders, order));
        }
    }

    static long limitOf(Orders orders, int order) {
        return orders.hasTerms(order) && orders.ordType(order) == OrdType.PEGGED
                ? orders.terms().get(order, Term.PEG_LIMIT)
                : orders.price(order);
    }

    /** Returns the position that it has changed, which stays open, or {@link ExactTable#NONE}. */
    int recountLots(ClearedInstrument instrument, int order) {
        long limit = limitOf(orders, order);
        boolean isCounted = !(orders.hasTerms(order) && noteUncounted(instrument, order))
                && limit != Orders.NO_PRICE
                && orders.accountId(order) != Contract.HOUSE;
        long lots = isCounted ? instrument.lots(orders.leavesQty(order)) : 0;
        if (lots == 0 && of(order) == 0) {
            return NONE;
        }
        if (order >= counted.length) {
            counted = grown(counted, order);
            limits = grown(limits, order);
        }
        int position = ledger.open(instrument, orders.accountId(order));
        long change = lots - counted[order];
        countOpening(position, order, Long.signum(lots) - Long.signum(counted[order]));
        addLosses(instrument, position, order, -counted[order]);
        counted[order] = lots;
        limits[order] = lots == 0 ? 0 : instrument.ticks(limit);
        addLosses(instrument, position, order, lots);
        if (change == 0) {
            instrument.reviewLosses(position);
        } else {
            positions.add(position, Positions.counted(orders.sideIndex(order)), scratch.set(change));
            instrument.reviewExposure(position);
        }
        return position;
    }

    /** Returns whether an order is live and does not count. */
    private boolean noteUncounted(ClearedInstrument instrument, int order) {
        boolean isUncounted =
                orders.leavesQty(order) > 0 && !counts(orders.terms().standing(order));
        if (isUncounted != uncounted.get(order)) {
            uncounted.flip(order);
            ledger.countUncounted(instrument, orders.accountId(order), isUncounted ? 1 : -1);
        }
        return isUncounted;
    }

    private void countOpening(int position, int order, int change) {
        if ((orders.flags(order) & NewOrder.REDUCE_ONLY) == 0) {
            positions.addOpeningOrders(position, orders.sideIndex(order), change);
        }
    }

    /** Adds what lots of an order lose at the limit that it was counted with. Negative lots take that off. */
    private void addLosses(ClearedInstrument instrument, int position, int order, long lots) {
        if (lots == 0) {
            return;
        }
        long mark = instrument.prices().mark;
        // The side is unpredictable, so nothing branches on it.
        int against = 2 * orders.sideIndex(order) - 1;
        long through = (mark - limits[order]) * against;
        addStress(instrument, position, against, scratch.set(through).add(instrument.step()), lots);
        // Most orders are behind the mark price, and lose only if it moves against them.
        if (through > 0) {
            instrument.countThroughMark(Long.signum(lots));
            ExactNumber loss = instrument.contract().value(scratch.set(lots), through);
            instrument.orderLosses(orders.sideIndex(order)).add(loss);
            positions.addOrderLoss(position, loss);
            addStress(instrument, position, -against, scratch.set(through - instrument.step()), lots);
        }
    }

    /** After a step in this direction, the limit is so many ticks through the mark price. */
    private void addStress(ClearedInstrument instrument, int position, int direction, ExactNumber ticks, long lots) {
        if (instrument.keepsCover()) {
            ExactNumber loss = instrument.contract().value(ticks.atLeastZero(), lots);
            positions.add(position, Positions.lossAtStep(direction), loss);
        }
    }

    /** Sets a number to the loss of an order as it was counted, and returns that number. */
    ExactNumber lossOf(ClearedInstrument instrument, int order, ExactNumber into) {
        return of(order) == 0
                ? into.set(0)
                : instrument
                        .contract()
                        .orderLoss(
                                into.set(counted[order]), orders.isBuy(order), limits[order], instrument.prices().mark);
    }

    /**
     * Counts the loss of an order against a new mark price. The settlement cycle has cleared all order losses of the
     * instrument.
     */
    public void countLoss(ClearedInstrument instrument, int order) {
        if (of(order) != 0) {
            int position = instrument.positions().row(orders.accountId(order));
            addLosses(instrument, position, order, counted[order]);
            instrument.reviewLosses(position);
        }
    }

    static long[] grown(long[] values, int order) {
        return order < values.length
                ? values
                : Arrays.copyOf(values, Math.max(Orders.LEAST_ORDERS, 2 * Integer.highestOneBit(order)));
    }
}
