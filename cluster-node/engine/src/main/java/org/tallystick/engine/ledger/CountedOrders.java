package org.tallystick.engine.ledger;

import java.util.Arrays;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Term;

/** Keeps the margin in step with the orders of derivatives. It remembers what it has counted of each order. */
public final class CountedOrders {
    private final Ledger ledger;
    private final Orders orders;
    private final ExactNumber scratch = new ExactNumber();

    /** By handle: the lots; 0 where the order does not count. */
    private long[] counted = {};

    /** By handle: the limit, in ticks. */
    private long[] limits = {};

    public CountedOrders(Ledger ledger, Orders orders) {
        this.ledger = ledger;
        this.orders = orders;
    }

    static boolean counts(Standing standing) {
        return standing != Standing.SLEEPING && standing != Standing.ELECTED && standing != Standing.HELD;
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
        Position position = recountLots(instrument, order);
        if (position != null) {
            ledger.closeIfEmpty(instrument, position);
        }
    }

    static long limitOf(Orders orders, int order) {
        return orders.hasTerms(order) && orders.ordType(order) == OrdType.PEGGED
                ? orders.terms().get(order, Term.PEG_LIMIT)
                : orders.price(order);
    }

    /** Answers the position that it has changed, which stays open, or null. */
    Position recountLots(ClearedInstrument instrument, int order) {
        long limit = limitOf(orders, order);
        boolean isCounted = limit != Orders.NO_PRICE
                && orders.accountId(order) != Contract.HOUSE
                && counts(orders.terms().standing(order));
        long lots = isCounted ? instrument.lots(orders.leavesQty(order)) : 0;
        if (lots == 0 && of(order) == 0) {
            return null;
        }
        counted = grown(counted, order);
        limits = grown(limits, order);
        Position position = ledger.open(instrument, orders.accountId(order));
        position.counted(orders.isBuy(order)).add(lots - counted[order]);
        addLoss(position, lossOf(instrument, order, scratch).negate());
        counted[order] = lots;
        limits[order] = lots == 0 ? 0 : instrument.ticks(limit);
        addLoss(position, lossOf(instrument, order, scratch));
        instrument.review(position);
        return position;
    }

    /** Sets a number to the loss of an order as it was counted, and answers that number. */
    ExactNumber lossOf(ClearedInstrument instrument, int order, ExactNumber into) {
        return of(order) == 0
                ? into.set(0)
                : instrument
                        .contract()
                        .orderLoss(
                                into.set(counted[order]), orders.isBuy(order), limits[order], instrument.prices().mark);
    }

    /** Counts the loss of an order against a new mark. The run has cleared all order losses of the instrument. */
    public void countLoss(ClearedInstrument instrument, int order) {
        if (lossOf(instrument, order, scratch).signum() != 0) {
            Position position = instrument.positions().get(orders.accountId(order));
            addLoss(position, scratch);
            position.balance.update(scratch);
        }
    }

    static void addLoss(Position position, ExactNumber loss) {
        position.balance.needs().orderLosses.add(loss);
        position.orderLoss.add(loss);
    }

    static long[] grown(long[] values, int order) {
        return order < values.length
                ? values
                : Arrays.copyOf(values, Math.max(Orders.LEAST_ORDERS, 2 * Integer.highestOneBit(order)));
    }
}
