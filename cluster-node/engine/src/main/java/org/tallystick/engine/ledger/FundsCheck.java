package org.tallystick.engine.ledger;

import static org.tallystick.codecs.clearing.Contract.MILLION;

import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.request.LimitBreach;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.risk.OrderCandidate;
import org.tallystick.engine.risk.OrderCheck.Refusal;

/**
 * The check of money, the last on the way into a cleared instrument's book. It changes no state. But it may cut the
 * candidate's quantity, and give it a price.
 */
public final class FundsCheck {
    private static final Refusal NO_MARK = new Refusal(RejectReason.NO_REFERENCE_PRICE, null);
    private static final Refusal NO_LIMIT = new Refusal(RejectReason.PRICE_MISSING, null);
    private static final Refusal NOT_REDUCING = new Refusal(RejectReason.NOT_REDUCING, CancelReason.NOT_REDUCING);
    private static final Refusal NO_ROOM = new Refusal(RejectReason.BOUND_REACHED, CancelReason.POSITION_BOUND);
    private static final Refusal SHORT = new Refusal(RejectReason.INSUFFICIENT_FUNDS, CancelReason.INSUFFICIENT_FUNDS);

    private final Ledger ledger;
    private final Orders orders;
    private final CountedOrders counted;
    private final Holds holds;
    private final Position noPosition = new Position();

    /** Of the earlier orders of the message, by side: the holds on spot, the lots on a derivative. */
    private final ExactNumber[] earlier = {new ExactNumber(), new ExactNumber()};

    private final ExactNumber earlierLoss = new ExactNumber();

    // Of the order that is judged.
    private final ExactNumber available = new ExactNumber();
    private final ExactNumber need = new ExactNumber();
    private final ExactNumber sideLots = new ExactNumber();

    /** What would be available, but for its hold or its order loss. */
    private final ExactNumber slack = new ExactNumber();

    /** The backing of its position, less the losses of all other orders. */
    private final ExactNumber bearable = new ExactNumber();

    private final ExactNumber scratch = new ExactNumber();
    private final ExactNumber other = new ExactNumber();

    public FundsCheck(Ledger ledger, Orders orders, CountedOrders counted, Holds holds) {
        this.holds = holds;
        this.ledger = ledger;
        this.orders = orders;
        this.counted = counted;
    }

    /** Null where the order passes. The best opposite price is {@link Orders#NO_PRICE} where that side is empty. */
    public Refusal check(OrderCandidate order, ClearedInstrument instrument, long bestOpposite) {
        if (order.leg == 0) {
            earlier[0].set(0);
            earlier[1].set(0);
            earlierLoss.set(0);
        }
        boolean lacksLimit = order.limit == Orders.NO_PRICE && (order.side == 0 || instrument.isDerivative());
        if (instrument.isDerivative() && !instrument.hasMark()) {
            return NO_MARK;
        }
        if (!beginsToCount(order)) {
            return null;
        }
        if (lacksLimit && (order.ordType == OrdType.PEGGED || order.standing != Standing.ACTIVE)) {
            return NO_LIMIT;
        }
        if ((order.flags & NewOrder.REDUCE_ONLY) != 0 && !cutToPosition(order, instrument)) {
            return NOT_REDUCING;
        }
        if (lacksLimit && bestOpposite == Orders.NO_PRICE) {
            return null;
        }
        long ticks = instrument.ticks(lacksLimit ? bestOpposite : order.limit);
        Refusal refusal =
                instrument.isDerivative() ? checkMargin(order, instrument, ticks) : checkHold(order, instrument, ticks);
        if (refusal == null && lacksLimit) {
            order.price = instrument.price(
                    instrument.isDerivative() ? worstByMargin(order, instrument) : worstByHold(order, instrument));
        }
        return refusal;
    }

    private boolean beginsToCount(OrderCandidate order) {
        return CountedOrders.counts(order.standing)
                && (order.way.isRequest()
                        || !CountedOrders.counts(orders.terms().standing(order.order)));
    }

    private Position positionOf(ClearedInstrument instrument, int accountId) {
        Position position = instrument.positions().get(accountId);
        return position == null ? noPosition : position;
    }

    private boolean cutToPosition(OrderCandidate order, ClearedInstrument instrument) {
        Position position = positionOf(instrument, order.accountId);
        if (!position.isOpposedBy(order.side == 0)) {
            return false;
        }
        order.quantity = Math.min(
                order.quantity,
                scratch.set(position.lots)
                        .abs()
                        .multiply(instrument.contract().units().lotSize())
                        .saturated());
        return true;
    }

    private void findAvailable(Asset asset, int accountId) {
        Balance balance = asset.balances().get(accountId);
        if (balance == null) {
            available.set(0);
        } else {
            balance.available(available);
        }
    }

    private Refusal checkHold(OrderCandidate order, ClearedInstrument instrument, long ticks) {
        if (!ledger.hasRoom(order.accountId, instrument.quote(), instrument.base())) {
            return NO_ROOM;
        }
        Asset asset = instrument.heldBy(order.side);
        findAvailable(asset, order.accountId);
        instrument.contract().hold(need.set(instrument.lots(order.quantity)), order.side == 0, ticks);
        slack.set(available).subtract(earlier[order.side]).add(holds.of(order.order));
        earlier[order.side].add(need);
        return isCovered(order) ? null : refuse(order, asset);
    }

    private boolean isCovered(OrderCandidate order) {
        scratch.set(slack).subtract(need);
        return scratch.signum() >= 0 || order.way == OrderCandidate.Way.REPLACED && !scratch.isBelow(available);
    }

    private Refusal refuse(OrderCandidate order, Asset asset) {
        LimitBreach breach = order.breach.clear();
        breach.shortfall = scratch.set(need).subtract(slack).saturated();
        breach.assetId = asset.id();
        return SHORT;
    }

    private long worstByHold(OrderCandidate order, ClearedInstrument instrument) {
        Contract contract = instrument.contract();
        scratch.set(slack)
                .divide(instrument.lots(order.quantity))
                .multiply(MILLION)
                .divide(MILLION + contract.terms().takerFeePpm());
        return Math.min(
                contract.mostTicks(), scratch.divide(contract.tickValue()).saturated());
    }

    private Refusal checkMargin(OrderCandidate order, ClearedInstrument instrument, long ticks) {
        Position position = positionOf(instrument, order.accountId);
        if (position.equals(noPosition)
                && !(ledger.hasRoom(instrument, 1) && ledger.hasRoom(order.accountId, instrument.quote(), null))) {
            return NO_ROOM;
        }
        boolean isBuy = order.side == 0;
        long lots = instrument.lots(order.quantity);
        findAvailable(instrument.quote(), order.accountId);
        earlier[order.side].add(lots - counted.of(order.order));
        sideLots.set(position.counted(isBuy)).add(earlier[order.side]);
        instrument.initialMargin(
                scratch.set(position.lots).add(position.buys).add(earlier[0]),
                other.set(position.lots).subtract(position.sells).subtract(earlier[1]));
        counted.lossOf(instrument, order.order, other).subtract(earlierLoss);
        slack.set(available).add(position.initial).subtract(scratch).add(other);
        if (position.isOpposedBy(isBuy)) {
            findBearable(position, other);
        }
        instrument.contract().orderLoss(need.set(lots), isBuy, ticks, instrument.prices().mark);
        earlierLoss.add(need);
        return isCovered(order) || reduces(instrument, position, isBuy, ticks)
                ? null
                : refuse(order, instrument.quote());
    }

    /** The correction is what the account's sum of order losses has more than the other orders lose. */
    private void findBearable(Position position, ExactNumber correction) {
        position.backing(bearable)
                .subtract(position.balance.needs().orderLosses)
                .add(correction);
    }

    /** Whether a counted order of a derivative reduces, as it stands. */
    public boolean reduces(ClearedInstrument instrument, int order) {
        Position position = instrument.positions().get(orders.accountId(order));
        sideLots.set(position.counted(orders.isBuy(order)));
        findBearable(position, counted.lossOf(instrument, order, need));
        return reduces(instrument, position, orders.isBuy(order), counted.limitTicks(order));
    }

    private boolean fitsInto(Position position, boolean isBuy) {
        return position.isOpposedBy(isBuy) && !scratch.set(position.lots).abs().isBelow(sideLots);
    }

    private boolean reduces(ClearedInstrument instrument, Position position, boolean isBuy, long ticks) {
        if (!fitsInto(position, isBuy)) {
            return false;
        }
        Contract contract = instrument.contract();
        contract.orderLoss(scratch.set(position.lots).abs(), isBuy, ticks, instrument.prices().mark);
        Contract.fee(
                contract.value(other.set(position.lots).abs(), ticks),
                contract.terms().takerFeePpm());
        return scratch.signum() == 0 || !bearable.isBelow(scratch.add(other));
    }

    /** The furthest price that the slack pays for, or at which the order reduces. */
    private long worstByMargin(OrderCandidate order, ClearedInstrument instrument) {
        Contract contract = instrument.contract();
        Position position = positionOf(instrument, order.accountId);
        boolean isBuy = order.side == 0;
        long mark = instrument.prices().mark;
        long distance = scratch.set(slack)
                .divide(instrument.lots(order.quantity))
                .divide(contract.tickValue())
                .saturated();
        if (fitsInto(position, isBuy)) {
            distance = Math.max(distance, reducingDistance(contract, position, mark, isBuy));
        }
        return isBuy ? mark + Math.min(distance, contract.mostTicks() - mark) : mark - Math.min(distance, mark - 1);
    }

    /**
     * How many ticks through the mark the whole position can be closed. At the mark that costs the fee. Each tick further
     * adds the position's value of a tick, and the fee on that for a buy; a sell saves that fee.
     */
    private long reducingDistance(Contract contract, Position position, long mark, boolean isBuy) {
        int rate = contract.terms().takerFeePpm();
        contract.value(other.set(position.lots).abs(), 1);
        scratch.set(other).multiply(mark).multiply(-rate).add(need.set(bearable).multiply(MILLION));
        other.multiply(isBuy ? MILLION + rate : MILLION - rate);
        if (scratch.signum() < 0) {
            return 0;
        }
        return other.signum() == 0 ? Long.MAX_VALUE : scratch.divide(other).saturated();
    }
}
