package org.tallystick.client.clearing;

import java.util.List;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;

/** A position with its counted orders, in lots and ticks. Events change it without allocating; figures are made on demand. */
final class ReplicaPosition {
    final ExactNumber lots = new ExactNumber();
    final ExactNumber settledValue = new ExactNumber();
    final ExactNumber cost = new ExactNumber();

    ReplicaAccount account;
    ReplicaInstrument instrument;
    CountedOrder firstOrder;

    private final ExactNumber buys = new ExactNumber();
    private final ExactNumber sells = new ExactNumber();

    /** Of all orders at {@link #lossTicks}. An account with many orders is read more often than the mark changes. */
    private final ExactNumber orderLoss = new ExactNumber();

    // The same a step below and above.
    private final ExactNumber orderLossBelow = new ExactNumber();
    private final ExactNumber orderLossAbove = new ExactNumber();

    private long lossTicks;
    private long lossStep;

    /** An order that counts. */
    static final class CountedOrder {
        long orderId;
        long lots;
        long limitTicks;
        boolean isBuy;
        boolean isReduceOnly;
        ReplicaPosition position;
        CountedOrder previous;
        CountedOrder next;
    }

    void add(CountedOrder order, ExactNumber scratch) {
        order.position = this;
        order.previous = null;
        order.next = firstOrder;
        if (firstOrder != null) {
            firstOrder.previous = order;
        }
        firstOrder = order;
        count(order, order.lots, scratch);
    }

    void remove(CountedOrder order, ExactNumber scratch) {
        if (order.previous == null) {
            firstOrder = order.next;
        } else {
            order.previous.next = order.next;
        }
        if (order.next != null) {
            order.next.previous = order.previous;
        }
        count(order, -order.lots, scratch);
    }

    void count(CountedOrder order, long change, ExactNumber scratch) {
        (order.isBuy ? buys : sells).add(change);
        addLosses(order, change, scratch);
    }

    private void addLosses(CountedOrder order, long change, ExactNumber scratch) {
        Contract contract = instrument.contract;
        orderLoss.add(contract.orderLoss(scratch.set(change), order.isBuy, order.limitTicks, lossTicks));
        orderLossBelow.add(
                contract.orderLossAfter(scratch.set(-lossStep), change, order.isBuy, order.limitTicks, lossTicks));
        orderLossAbove.add(
                contract.orderLossAfter(scratch.set(lossStep), change, order.isBuy, order.limitTicks, lossTicks));
    }

    /** Restates its lots and ticks in the instrument's new units. */
    void convertFrom(Contract.Units old) {
        for (ExactNumber each : List.of(lots, buys, sells)) {
            each.multiply(old.lotSize()).divide(instrument.lotSize());
        }
        for (CountedOrder order = firstOrder; order != null; order = order.next) {
            order.lots = order.lots * old.lotSize() / instrument.lotSize();
            order.limitTicks = order.limitTicks * old.tickSize() / instrument.tickSize();
        }
        // No step is negative, so the losses are added up again when they are next read.
        lossStep = -1;
    }

    /** Takes it out of the open interest, before its quantity changes. */
    void leaveOpenInterest() {
        if (lots.signum() > 0) {
            instrument.longLots.subtract(lots);
        }
    }

    void joinOpenInterest() {
        if (lots.signum() > 0) {
            instrument.longLots.add(lots);
        }
    }

    /** Applies a settlement cycle. */
    void settle() {
        instrument.contract.value(settledValue.set(lots), instrument.markTicks());
    }

    boolean isEmpty() {
        return firstOrder == null && lots.signum() == 0 && settledValue.signum() == 0;
    }

    ExactNumber unsettled() {
        return value(lots).subtract(settledValue);
    }

    ExactNumber unsettledLoss() {
        return unsettled().negate().atLeastZero();
    }

    ExactNumber exposure() {
        return value(lots).abs();
    }

    ExactNumber maintenance() {
        return isHouse() ? new ExactNumber() : instrument.contract.maintenanceMargin(exposure());
    }

    ExactNumber initial() {
        return isHouse() ? new ExactNumber() : initial(instrument.contract, instrument.markTicks(), lots, buys, sells);
    }

    /** The initial margin of a position with its counted orders; it changes none of its arguments. */
    static ExactNumber initial(
            Contract contract, long markTicks, ExactNumber lots, ExactNumber buys, ExactNumber sells) {
        ExactNumber longest = new ExactNumber().set(buys).add(lots);
        ExactNumber shortest = new ExactNumber().set(sells).subtract(lots);
        return contract.initialMargin(contract.value(longest.isBelow(shortest) ? shortest : longest, markTicks));
    }

    /** For reading only. */
    ExactNumber orderLoss() {
        updateLosses();
        return orderLoss;
    }

    private void updateLosses() {
        long step = instrument.contract.step(instrument.markTicks());
        if (lossTicks != instrument.markTicks() || lossStep != step) {
            lossTicks = instrument.markTicks();
            lossStep = step;
            orderLoss.set(0);
            orderLossBelow.set(0);
            orderLossAbove.set(0);
            ExactNumber scratch = new ExactNumber();
            for (CountedOrder order = firstOrder; order != null; order = order.next) {
                addLosses(order, order.lots, scratch);
            }
        }
    }

    Stress stress() {
        updateLosses();
        return new Stress(instrument.contract, lossTicks, lots, unsettled()).withLosses(orderLossBelow, orderLossAbove);
    }

    boolean hasOnlyReduceOnly(boolean isBuy) {
        for (CountedOrder order = firstOrder; order != null; order = order.next) {
            if (order.isBuy == isBuy && !order.isReduceOnly) {
                return false;
            }
        }
        return true;
    }

    /** @param collateral the account's cash, less what its other positions in the asset need */
    Position figures(ExactNumber collateral) {
        ExactNumber backing = new ExactNumber().set(collateral).subtract(settledValue);
        long ticks = isHouse() ? 0 : instrument.contract.liquidationTicks(lots, backing);
        Asset asset = instrument.quote;
        return new Position(
                account.id,
                instrument.id,
                instrument.symbol,
                asset,
                instrument.quantity(lots),
                ClearedInstrument.price(instrument.contract, instrument.mark),
                asset.amount(cost),
                asset.amount(value(lots).subtract(cost)),
                asset.amount(unsettled()),
                asset.amount(initial()),
                asset.amount(maintenance()),
                asset.amount(orderLoss()),
                instrument.quantity(buys),
                instrument.quantity(sells),
                ticks == 0 ? null : ClearedInstrument.price(instrument.contract, ticks * instrument.tickSize()));
    }

    private ExactNumber value(ExactNumber of) {
        return instrument.contract.value(new ExactNumber().set(of), instrument.markTicks());
    }

    private boolean isHouse() {
        return account.id == Contract.HOUSE;
    }
}
