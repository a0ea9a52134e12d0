package org.tallystick.engine.ledger;

import static org.tallystick.codecs.clearing.Contract.MILLION;
import static org.tallystick.engine.ledger.ExactTable.NONE;
import static org.tallystick.engine.ledger.Positions.BUYS;
import static org.tallystick.engine.ledger.Positions.EXPOSURE;
import static org.tallystick.engine.ledger.Positions.INITIAL;
import static org.tallystick.engine.ledger.Positions.LOTS;
import static org.tallystick.engine.ledger.Positions.SELLS;

import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Scope;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.request.LimitBreach;
import org.tallystick.engine.request.LimitSetting;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.risk.Limits;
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
    private static final Refusal STALE = new Refusal(RejectReason.STALE_PRICE, CancelReason.STALE_PRICE);
    private static final Refusal EXCEEDED = new Refusal(RejectReason.LIMIT_EXCEEDED, CancelReason.POSITION_LIMIT);
    private static final Refusal SHORT = new Refusal(RejectReason.INSUFFICIENT_FUNDS, CancelReason.INSUFFICIENT_FUNDS);

    private final Ledger ledger;
    private final Balances balances;
    private final Positions positions;
    private final Orders orders;
    private final CountedOrders counted;
    private final Holds holds;
    private final Limits limits;

    /** Of the earlier orders of the message, by side: the holds on spot, the lots on a derivative. */
    private final ExactNumber[] earlier = {new ExactNumber(), new ExactNumber()};

    private final ExactNumber earlierLoss = new ExactNumber();

    // The first order of a pair, where it counts. No message has more than one such order before another.
    private long firstLots;
    private long firstTicks;
    private boolean isFirstBuy;
    private boolean isFirstOpening;

    // Of the order that is judged.
    private final ExactNumber available = new ExactNumber();
    private final ExactNumber need = new ExactNumber();
    private final ExactNumber sideLots = new ExactNumber();
    /** Whether a counted order of its side, itself included, is not reduce-only. */
    private boolean canSideOpen;

    /** How much of its account's available balance doubtful prices lock. */
    private long locked;

    /** What would be available, but for its hold or its order loss. */
    private final ExactNumber slack = new ExactNumber();

    /** The collateral of its position, less the losses of all other orders. */
    private final ExactNumber bearable = new ExactNumber();

    private final ExactNumber scratch = new ExactNumber();
    private final ExactNumber other = new ExactNumber();

    public FundsCheck(Ledger ledger, Orders orders, CountedOrders counted, Holds holds, Limits limits) {
        this.limits = limits;
        this.holds = holds;
        this.ledger = ledger;
        balances = ledger.balances();
        positions = ledger.positions();
        this.orders = orders;
        this.counted = counted;
    }

    /** Null where the order passes. The best opposite price is {@link Orders#NO_PRICE} where that side is empty. */
    public Refusal check(OrderCandidate order, ClearedInstrument instrument, long bestOpposite) {
        if (order.leg == 0) {
            earlier[0].set(0);
            earlier[1].set(0);
            earlierLoss.set(0);
            firstLots = 0;
        }
        boolean lacksLimit = order.limit == Orders.NO_PRICE && (order.side == 0 || instrument.isDerivative());
        if (instrument.isDerivative() && !instrument.hasMark()) {
            return NO_MARK;
        }
        if (!beginsToCount(order)) {
            boolean needsPosition = instrument.keepsCover() && order.way.isRequest() && order.standing != Standing.HELD;
            return needsPosition && !cutToPosition(order, instrument) ? NOT_REDUCING : null;
        }
        if (lacksLimit && (order.ordType == OrdType.PEGGED || order.standing != Standing.ACTIVE)) {
            return checkWithoutLimit(order, instrument);
        }
        if (instrument.keepsCover() && onlyLowersRisk(order, instrument)) {
            return null;
        }
        Refusal refusal = instrument.isDerivative() ? checkPosition(order, instrument) : null;
        if (refusal != null || lacksLimit && bestOpposite == Orders.NO_PRICE) {
            return refusal;
        }
        long ticks = instrument.ticks(lacksLimit ? bestOpposite : order.limit);
        refusal =
                instrument.isDerivative() ? checkMargin(order, instrument, ticks) : checkHold(order, instrument, ticks);
        if (refusal == null && lacksLimit) {
            order.price = instrument.price(
                    instrument.isDerivative() ? worstByMargin(order, instrument) : worstByHold(order, instrument));
        }
        return refusal;
    }

    /** A market order that may wait for an uncross is checked at the auction price, before each fill. */
    private Refusal checkWithoutLimit(OrderCandidate order, ClearedInstrument instrument) {
        if (order.ordType == OrdType.PEGGED || isOpening(order) || !ledger.keepsStops()) {
            return NO_LIMIT;
        }
        return cutToPosition(order, instrument) ? null : NOT_REDUCING;
    }

    /** That check. The order has never counted, so this opens the balance that a spot fill pays into. */
    public Refusal checkAuctionFill(OrderCandidate order, ClearedInstrument instrument) {
        Refusal refusal = check(order, instrument, order.limit);
        if (refusal == null && !instrument.isDerivative()) {
            ledger.open(instrument.base(), order.accountId);
        }
        return refusal;
    }

    private boolean beginsToCount(OrderCandidate order) {
        return CountedOrders.counts(order.standing)
                && (order.way.isRequest()
                        || order.order == Orders.NONE
                        || !CountedOrders.counts(orders.terms().standing(order.order)));
    }

    private boolean onlyLowersRisk(OrderCandidate order, ClearedInstrument instrument) {
        if (order.way != OrderCandidate.Way.REPLACED || instrument.lots(order.quantity) > counted.of(order.order)) {
            return false;
        }
        long rise = instrument.ticks(order.limit) - counted.limitTicks(order.order);
        return order.side == 0 ? rise <= 0 : rise >= 0;
    }

    private static boolean isOpening(OrderCandidate order) {
        return (order.flags & NewOrder.REDUCE_ONLY) == 0;
    }

    /** False where a reduce-only order has no position, or a replace asks for more than that. */
    private boolean cutToPosition(OrderCandidate order, ClearedInstrument instrument) {
        long most = isOpening(order) ? order.quantity : mostToReduce(order, instrument);
        if (most == 0 || most < order.quantity && order.way == OrderCandidate.Way.REPLACED) {
            return false;
        }
        order.quantity = Math.min(order.quantity, most);
        return true;
    }

    /** An untriggered order may precede its position. */
    private long mostToReduce(OrderCandidate order, ClearedInstrument instrument) {
        long position = instrument.reducible(order.accountId, order.side == 0, 0);
        if (order.standing != Standing.SLEEPING || !ledger.keepsStops()) {
            return position;
        }
        return position == 0 ? order.quantity : instrument.protectable(order.accountId, order.side == 0);
    }

    /** The checks of a derivative's order that need no price. From here on, its lots are among the earlier ones. */
    private Refusal checkPosition(OrderCandidate order, ClearedInstrument instrument) {
        if (!cutToPosition(order, instrument)) {
            return NOT_REDUCING;
        }
        int position = instrument.positions().row(order.accountId);
        boolean isBuy = order.side == 0;
        long more = instrument.lots(order.quantity) - counted.of(order.order);
        earlier[order.side].add(more);
        findSide(position, order.side).add(earlier[order.side]);
        canSideOpen |= isOpening(order) || firstLots > 0 && isFirstOpening && isFirstBuy == isBuy;
        locked = ledger.locked(instrument.quote(), order.accountId);
        if ((locked > 0 && !ledger.measuresGuards() || instrument.guard().isStale()) && !fitsInto(position, isBuy)) {
            return STALE;
        }
        return more > 0
                        && !limits.isEmpty()
                        && (exceeds(Scope.PARTICIPANT, order, instrument) || exceeds(Scope.ACCOUNT, order, instrument))
                ? EXCEEDED
                : null;
    }

    private ExactNumber findSide(int position, int side) {
        canSideOpen = positions.hasOpeningOrders(position, side);
        return positions.get(position, Positions.counted(side), sideLots);
    }

    /** With the orders of the message. */
    private ExactNumber findExposure(int position) {
        return positions
                .get(position, LOTS, scratch)
                .add(positions.operand(position, BUYS))
                .add(earlier[0])
                .atLeast(positions
                        .get(position, SELLS, other)
                        .add(earlier[1])
                        .subtract(positions.operand(position, LOTS)));
    }

    private boolean exceeds(Scope scope, OrderCandidate order, ClearedInstrument instrument) {
        LimitSetting limit = limits.positionLimit(scope, order);
        int position = instrument.positions().row(order.accountId);
        if (limit == null
                || findExposure(position)
                                .subtract(positions.operand(position, EXPOSURE))
                                .signum()
                        <= 0) {
            return false;
        }
        LimitBreach breach = order.breach.clear();
        breach.kind = limit.kind();
        breach.scope = scope;
        breach.value = limit.value();
        breach.asked = instrument.exposure(limit.owner(), scratch);
        return breach.asked > breach.value;
    }

    private void findAvailable(Asset asset, int accountId) {
        balances.available(asset.balances().row(accountId), available);
    }

    private Refusal checkHold(OrderCandidate order, ClearedInstrument instrument, long ticks) {
        if (!ledger.hasRoom(order.accountId, instrument.quote(), instrument.base())) {
            return NO_ROOM;
        }
        Asset asset = instrument.heldBy(order.side);
        findAvailable(asset, order.accountId);
        holds.hold(
                instrument.contract(), order.order, need.set(instrument.lots(order.quantity)), order.side == 0, ticks);
        slack.set(available).subtract(earlier[order.side]).add(holds.of(order.order));
        earlier[order.side].add(need);
        if (!isAffordable(order, instrument)) {
            return refuse(order, asset);
        }
        locked = ledger.locked(asset, order.accountId);
        return need.isAbove(holds.of(order.order)) && spendsLocked() ? STALE : null;
    }

    private boolean spendsLocked() {
        return locked > 0 && !scratch.set(slack).subtract(need).isAbove(locked - 1);
    }

    private boolean isAffordable(OrderCandidate order, ClearedInstrument instrument) {
        scratch.set(slack).subtract(need);
        return scratch.signum() >= 0
                || order.way == OrderCandidate.Way.REPLACED && !instrument.keepsCover() && !scratch.isBelow(available);
    }

    private Refusal refuse(OrderCandidate order, Asset asset) {
        LimitBreach breach = order.breach.clear();
        breach.shortfall = scratch.set(need).subtract(slack).saturated();
        breach.assetId = asset.id();
        return SHORT;
    }

    private long worstByHold(OrderCandidate order, ClearedInstrument instrument) {
        Contract contract = instrument.contract();
        long lots = instrument.lots(order.quantity);
        int withFee = MILLION + contract.terms().takerFeePpm();
        scratch.set(slack).add(-locked);
        if (holds.roundsOnce(order.order)) {
            scratch.multiply(Contract.FEE_PARTS)
                    .add(holds.prepaid(order.order))
                    .divide(2L * withFee)
                    .divide(lots);
        } else {
            scratch.divide(lots).multiply(MILLION).divide(withFee);
        }
        return Math.min(
                contract.mostTicks(), scratch.divide(contract.tickValue()).saturated());
    }

    private Refusal checkMargin(OrderCandidate order, ClearedInstrument instrument, long ticks) {
        int position = instrument.positions().row(order.accountId);
        if (position == NONE
                && !(ledger.hasRoomForPosition(instrument, order.participantId)
                        && ledger.hasRoom(order.accountId, instrument.quote(), null))) {
            return NO_ROOM;
        }
        boolean isBuy = order.side == 0;
        long lots = instrument.lots(order.quantity);
        findAvailable(instrument.quote(), order.accountId);
        instrument.initialMargin(findExposure(position));
        counted.lossOf(instrument, order.order, other).subtract(earlierLoss);
        slack.set(available)
                .add(positions.operand(position, INITIAL))
                .subtract(scratch)
                .add(other);
        instrument.contract().orderLoss(need.set(lots), isBuy, ticks, instrument.prices().mark);
        // Only an order that lacks margin or a limit is asked whether it reduces.
        if (slack.isBelow(need) || order.limit == Orders.NO_PRICE) {
            findBearable(position, other);
        }
        earlierLoss.add(need);
        if (order.leg == 0) {
            firstLots = lots;
            firstTicks = ticks;
            isFirstBuy = isBuy;
            isFirstOpening = isOpening(order);
        }
        // Margin is never below stress, so only an order that lacks margin can lack cover.
        long distance = isBuy ? ticks - instrument.prices().mark : instrument.prices().mark - ticks;
        boolean isFunded = isAffordable(order, instrument)
                || reduces(instrument, position, isBuy, ticks)
                        && distance <= coveredDistance(order, instrument, position);
        if (!isFunded) {
            return refuse(order, instrument.quote());
        }
        return spendsLocked() && !(fitsInto(position, isBuy) && distance <= lockedDistance(instrument, position))
                ? STALE
                : null;
    }

    /**
     * How many ticks through the mark price an account may close with locked money. Each lot may spend its share of the cash, by maintenance
     * margin. Otherwise one lot at an absurd price would hand the collateral of all others to an accomplice.
     */
    private long lockedDistance(ClearedInstrument instrument, int position) {
        int balance = positions.balance(position);
        return scratch.set(balances.cash(balance))
                .subtract(balances.operand(balance, Balances.UNSETTLED_LOSSES))
                .atLeastZero()
                .multiply(positions.operand(position, Positions.MAINTENANCE))
                .divide(balances.operand(balance, Balances.MAINTENANCES))
                .divide(instrument
                        .contract()
                        .value(positions.get(position, LOTS, other).abs(), 1))
                .saturated();
    }

    /** How many ticks through the mark price an order's limit may be, so that its account stays covered. It may be negative. */
    private long coveredDistance(OrderCandidate order, ClearedInstrument instrument, int position) {
        return instrument.keepsCover()
                ? Math.min(
                        coveredDistance(order, instrument, position, -1),
                        coveredDistance(order, instrument, position, 1))
                : Long.MAX_VALUE;
    }

    /** The same for one direction of the step. Without the order, the account is covered. */
    private long coveredDistance(OrderCandidate order, ClearedInstrument instrument, int position, int direction) {
        boolean isBuy = order.side == 0;
        positions.spare(position, scratch).subtract(positions.operand(position, Positions.lossAtStep(direction)));
        if (counted.of(order.order) > 0) {
            scratch.add(instrument.lossAtStep(
                    direction, counted.of(order.order), isBuy, counted.limitTicks(order.order), other));
        }
        if (order.leg > 0) {
            scratch.subtract(instrument.lossAtStep(direction, firstLots, isFirstBuy, firstTicks, other));
        }
        return scratch.divide(instrument.lots(order.quantity))
                .divide(instrument.contract().tickValue())
                .add((isBuy ? direction : -direction) * instrument.step())
                .saturated();
    }

    /** The correction is what the account's sum of order losses has more than the other orders lose. */
    private void findBearable(int position, ExactNumber correction) {
        positions
                .backing(position, bearable)
                .subtract(balances.operand(positions.balance(position), Balances.ORDER_LOSSES))
                .add(correction);
    }

    /** Whether a counted order of a derivative reduces, as it stands. */
    public boolean reduces(ClearedInstrument instrument, int order) {
        int position = instrument.positions().row(orders.accountId(order));
        findSide(position, orders.sideIndex(order));
        findBearable(position, counted.lossOf(instrument, order, need));
        return reduces(instrument, position, orders.isBuy(order), counted.limitTicks(order));
    }

    private boolean fitsInto(int position, boolean isBuy) {
        return positions.isOpposedBy(position, isBuy)
                && !(canSideOpen && positions.get(position, LOTS, scratch).abs().isBelow(sideLots));
    }

    private boolean reduces(ClearedInstrument instrument, int position, boolean isBuy, long ticks) {
        if (!fitsInto(position, isBuy)) {
            return false;
        }
        Contract contract = instrument.contract();
        contract.orderLoss(positions.get(position, LOTS, scratch).abs(), isBuy, ticks, instrument.prices().mark);
        Contract.fee(
                contract.value(positions.get(position, LOTS, other).abs(), ticks),
                contract.terms().takerFeePpm());
        return scratch.signum() == 0 || !bearable.isBelow(scratch.add(other));
    }

    /** The furthest price that the slack pays for, or at which the order reduces. */
    private long worstByMargin(OrderCandidate order, ClearedInstrument instrument) {
        Contract contract = instrument.contract();
        int position = instrument.positions().row(order.accountId);
        boolean isBuy = order.side == 0;
        long mark = instrument.prices().mark;
        long distance = paidDistance(order, instrument, locked);
        if (fitsInto(position, isBuy)) {
            long closing = Math.max(
                    paidDistance(order, instrument, 0),
                    Math.min(
                            reducingDistance(contract, position, mark, isBuy),
                            coveredDistance(order, instrument, position)));
            distance =
                    Math.max(distance, locked > 0 ? Math.min(closing, lockedDistance(instrument, position)) : closing);
        }
        return instrument.worsen(mark, isBuy, distance);
    }

    /** How many ticks through the mark price the slack pays for, if it must leave an amount. */
    private long paidDistance(OrderCandidate order, ClearedInstrument instrument, long left) {
        return scratch.set(slack).add(-left).signum() < 0
                ? -Long.MAX_VALUE
                : scratch.divide(instrument.lots(order.quantity))
                        .divide(instrument.contract().tickValue())
                        .saturated();
    }

    /**
     * How many ticks through the mark price the whole position can be closed. At the mark price, closing costs the fee.
     * Each tick further adds the position's value of a tick, and the fee on that for a buy; a sell saves that fee.
     */
    private long reducingDistance(Contract contract, int position, long mark, boolean isBuy) {
        int rate = contract.terms().takerFeePpm();
        contract.value(positions.get(position, LOTS, other).abs(), 1);
        scratch.set(other).multiply(mark).multiply(-rate).add(need.set(bearable).multiply(MILLION));
        other.multiply(isBuy ? MILLION + rate : MILLION - rate);
        if (scratch.signum() < 0) {
            return 0;
        }
        return other.signum() == 0 ? Long.MAX_VALUE : scratch.divide(other).saturated();
    }
}
