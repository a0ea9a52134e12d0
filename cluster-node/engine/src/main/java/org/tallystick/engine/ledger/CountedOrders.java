package org.tallystick.engine.ledger;

import java.util.Arrays;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Term;

/** Keeps holds and margin in step with the orders of cleared instruments. It remembers what it has counted of each order. */
public final class CountedOrders {
    private final Ledger ledger;
    private final Orders orders;
    private final ExactNumber scratch = new ExactNumber();

    /** By handle: the hold of a spot order, the lots of a derivative's; 0 where the order does not count. */
    private long[] counted = {};

    /** By handle: the limit of a derivative's order, in ticks. */
    private long[] limits = {};

    public CountedOrders(Ledger ledger, Orders orders) {
        this.ledger = ledger;
        this.orders = orders;
    }

    static boolean counts(Standing standing) {
        return standing != Standing.SLEEPING && standing != Standing.ELECTED && standing != Standing.HELD;
    }

    /** The hold of a spot order, or the lots of a derivative's; 0 also for {@link Orders#NONE}. */
    public long of(int order) {
        return order >= 0 && order < counted.length ? counted[order] : 0;
    }

    /** Of a derivative's order that counts. */
    long limitTicks(int order) {
        return limits[order];
    }

    /** An order was accepted, has changed or has ended. */
    public void recount(ClearedInstrument instrument, int order) {
        if (instrument.isDerivative()) {
            recountMargin(instrument, order);
        } else {
            recountHold(instrument, order);
        }
    }

    private void recountMargin(ClearedInstrument instrument, int order) {
        Position position = recountLots(instrument, order);
        if (position != null) {
            ledger.closeIfEmpty(instrument, position);
        }
    }

    private void recountHold(ClearedInstrument instrument, int order) {
        long before = of(order);
        long hold = holdOf(instrument, order);
        if (hold != before) {
            ledger.hold(note(instrument, order, before, hold), hold - before, instrument.id(), orders.orderId(order));
        }
    }

    /** Counts an order of a snapshot, without an event. */
    public void restore(ClearedInstrument instrument, int order) {
        if (instrument.isDerivative()) {
            recountLots(instrument, order);
        } else if (holdOf(instrument, order) != 0) {
            Ledger.hold(note(instrument, order, 0, holdOf(instrument, order)), counted[order]);
        }
    }

    /** Notes the hold of an order, and answers the balance that has it. */
    private Balance note(ClearedInstrument instrument, int order, long before, long hold) {
        if (before == 0) {
            begin(instrument, order);
        }
        counted[order] = hold;
        return ledger.open(instrument.heldBy(orders.sideIndex(order)), orders.accountId(order));
    }

    /** An account gets both balances with its order, so that no trade lacks the room for one. */
    private void begin(ClearedInstrument instrument, int order) {
        if (order >= counted.length) {
            counted = grown(counted, order);
        }
        ledger.ensure(instrument.heldBy(1 - orders.sideIndex(order)), orders.accountId(order));
    }

    private long holdOf(ClearedInstrument instrument, int order) {
        long open = orders.leavesQty(order);
        return orders.hasTerms(order) || orders.price(order) == Orders.NO_PRICE
                ? holdOfSpecial(instrument, order)
                : instrument.hold(orders.sideIndex(order), orders.price(order), open);
    }

    private long limitOf(int order) {
        return orders.hasTerms(order) && orders.ordType(order) == OrdType.PEGGED
                ? orders.terms().get(order, Term.PEG_LIMIT)
                : orders.price(order);
    }

    private long countedLots(ClearedInstrument instrument, int order) {
        return !orders.hasTerms(order) || counts(orders.terms().standing(order))
                ? instrument.lots(orders.leavesQty(order))
                : 0;
    }

    private long holdOfSpecial(ClearedInstrument instrument, int order) {
        long limit = limitOf(order);
        boolean holds = countedLots(instrument, order) > 0 && (limit != Orders.NO_PRICE || !orders.isBuy(order));
        return holds ? instrument.hold(orders.sideIndex(order), limit, orders.leavesQty(order)) : 0;
    }

    /** Answers the position that it has changed, which stays open, or null. */
    Position recountLots(ClearedInstrument instrument, int order) {
        long limit = limitOf(order);
        long lots = limit == Orders.NO_PRICE || orders.accountId(order) == Contract.HOUSE
                ? 0
                : countedLots(instrument, order);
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

    /** Sets a number to the order loss of a derivative's order as it was counted, and answers that number. */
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

    private static long[] grown(long[] values, int order) {
        return order < values.length
                ? values
                : Arrays.copyOf(values, Math.max(Orders.LEAST_ORDERS, 2 * Integer.highestOneBit(order)));
    }
}
