package org.tallystick.engine.ledger;

import static org.tallystick.codecs.clearing.Contract.HOUSE;
import static org.tallystick.codecs.clearing.Contract.MILLION;
import static org.tallystick.engine.ledger.Positions.BUYS;
import static org.tallystick.engine.ledger.Positions.INITIAL;
import static org.tallystick.engine.ledger.Positions.LOTS;
import static org.tallystick.engine.ledger.Positions.SELLS;
import static org.tallystick.engine.ledger.Positions.SETTLED_VALUE;
import static org.tallystick.engine.ledger.Positions.UNSETTLED_LOSS;

import java.util.function.IntUnaryOperator;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.PositionCause;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.request.Problem;
import org.tallystick.engine.request.RecentTrade;

/** Books the trades of cleared instruments with their fees, and their busts. Side 0 is the buy, side 1 the sell. */
public final class TradeBookings {
    private static final String TRADE_ID = "tradeId";
    private static final Problem SHORT = new Problem(RejectReason.INSUFFICIENT_FUNDS, TRADE_ID);

    private final Ledger ledger;
    private final Balances balances;
    private final Positions positions;
    private final Orders orders;
    private final CountedOrders counted;
    private final Holds holds;
    private final LedgerEvents events;
    private final IntUnaryOperator participants;
    private final FeeRates rates = new FeeRates();
    private final OrderFees orderFees;
    private final LedgerEvents.Cause cause = new LedgerEvents.Cause();

    // Of the trade that is booked.
    private final int[] accountIds = new int[2];
    private final int[] sessionIds = new int[2];
    private final long[] fees = new long[2];
    private final ExactNumber value = new ExactNumber();
    private long lots;
    private long ticks;

    /** The side that pays its fee first. */
    private int first;

    /** Whether the bust that is checked lowers an available balance that a stale price locks. */
    private boolean spendsLockedMoney;

    private final ExactNumber scratch = new ExactNumber();
    private final ExactNumber other = new ExactNumber();

    /** {@code participants} maps an account to its owner. */
    public TradeBookings(
            Ledger ledger,
            Orders orders,
            CountedOrders counted,
            Holds holds,
            LedgerEvents events,
            IntUnaryOperator participants) {
        this.holds = holds;
        orderFees = new OrderFees(holds.remainders());
        this.ledger = ledger;
        balances = ledger.balances();
        positions = ledger.positions();
        this.orders = orders;
        this.counted = counted;
        this.events = events;
        this.participants = participants;
    }

    public FeeRates rates() {
        return rates;
    }

    /** What a side of the trade that was prepared last pays; negative for a rebate. */
    public long fee(int side) {
        return fees[side];
    }

    /** Two orders have been filled. Changes their positions and works out their fees, which the trade's event states. */
    public void prepare(
            ClearedInstrument instrument, long price, long quantity, int buy, int sell, AggressorSide aggressor) {
        describe(instrument, price, quantity, orders.accountId(buy), orders.accountId(sell));
        if (instrument.isDerivative()) {
            preparePositions(instrument, buy, sell);
        }
        first = aggressor == AggressorSide.SELL ? 1 : 0;
        if (ledger.roundsPerOrder()) {
            orderFees.begin(value, quantity);
            // Swaps the orders without a branch if the sell pays first.
            int swap = (buy ^ sell) & -first;
            findOrderFees(instrument, buy ^ swap, sell ^ swap, aggressor == AggressorSide.NONE);
        } else if (instrument.isDerivative() || aggressor == AggressorSide.NONE) {
            findExactFees(instrument, aggressor == AggressorSide.NONE);
        } else {
            findSpotFees(instrument.contract().terms(), value.saturated());
        }
        if ((fees[0] | fees[1]) != 0) {
            events.tradeFees(fees[0], fees[1]);
        }
    }

    private void preparePositions(ClearedInstrument instrument, int buy, int sell) {
        counted.recountLots(instrument, buy);
        counted.recountLots(instrument, sell);
        sessionIds[0] = orders.sessionId(buy);
        sessionIds[1] = orders.sessionId(sell);
        changePositions(instrument, lots);
        if (accountIds[0] != HOUSE && accountIds[1] != HOUSE) {
            instrument.prices().lastTrade = ticks;
        }
    }

    private int rateOf(ClearingTerms terms, int side, boolean isTaker) {
        return rates.rate(rates.isEmpty() ? 0 : participants.applyAsInt(accountIds[side]), terms, isTaker);
    }

    /** {@code payer} is the order that pays first: the aggressor, or the buy of an auction. */
    private void findOrderFees(ClearedInstrument instrument, int payer, int counterpart, boolean isAuction) {
        long firstRate = partsOf(instrument, first, true, isAuction);
        long secondRate = partsOf(instrument, 1 - first, false, isAuction);
        long paid = orderFees.charge(payer, firstRate, mostFee(instrument, first, 0));
        fees[first] = paid;
        if (secondRate >= 0) {
            fees[1 - first] = orderFees.charge(counterpart, secondRate, mostFee(instrument, 1 - first, paid));
        } else {
            long rebate = orderFees.rebate(counterpart, Math.min(-secondRate, firstRate), paid);
            // The taker may have prepaid its fee, and the operator may have paid that out.
            fees[1 - first] = -Math.min(rebate, instrument.quote().fees().cash() + paid);
        }
    }

    /** The rate of a side in {@link Contract#FEE_PARTS}. */
    private long partsOf(ClearedInstrument instrument, int side, boolean isFirst, boolean isAuction) {
        if (accountIds[side] == HOUSE) {
            return 0;
        }
        ClearingTerms terms = instrument.contract().terms();
        long rate = rateOf(terms, side, isFirst);
        return isAuction ? Math.max(0, rate + rateOf(terms, side, !isFirst)) : 2 * rate;
    }

    /** The most that a side can pay. A spot fee comes out of the hold or the proceeds. */
    private long mostFee(ClearedInstrument instrument, int side, long paidBefore) {
        if (!instrument.isDerivative() || accountIds[side] == HOUSE) {
            return Long.MAX_VALUE;
        }
        int balance = balanceOf(instrument.quote(), side);
        return other.set(balances.cash(balance) - (isWithItself() ? paidBefore : 0))
                .subtract(balances.operand(
                        balance, instrument.keepsCover() ? Balances.STRESSES : Balances.UNSETTLED_LOSSES))
                .atLeastZero()
                .saturated();
    }

    /** The value of a spot trade was on hold, so it fits 63 bits. */
    private void findSpotFees(ClearingTerms terms, long amount) {
        int makerRate = rateOf(terms, 1 - first, false);
        fees[first] = Contract.fee(amount, rateOf(terms, first, true));
        fees[1 - first] = makerRate < 0 ? rebate(makerRate, fees[first]) : Contract.fee(amount, makerRate);
    }

    private void findExactFees(ClearedInstrument instrument, boolean isAuction) {
        fees[first] = feeOf(instrument, first, isAuction, 0);
        fees[1 - first] = feeOf(instrument, 1 - first, isAuction, fees[first]);
    }

    private long rebate(int rate, long paidBefore) {
        return -Math.min(
                paidBefore, scratch.set(value).multiply(-rate).divide(MILLION).saturated());
    }

    private void describe(ClearedInstrument instrument, long price, long quantity, int buyer, int seller) {
        accountIds[0] = buyer;
        accountIds[1] = seller;
        lots = instrument.lots(quantity);
        ticks = instrument.ticks(price);
        instrument.contract().value(value.set(lots), ticks);
    }

    private boolean isWithItself() {
        return accountIds[0] == accountIds[1];
    }

    private void changePositions(ClearedInstrument instrument, long bought) {
        for (int side = 0; side < 2 && !isWithItself(); side++) {
            int position = ledger.open(instrument, accountIds[side]);
            positions.sessionId(position, instrument.keepsCover() ? sessionIds[side] : 0);
            instrument.trade(position, other.set(side == 0 ? bought : -bought), ticks);
        }
    }

    private long feeOf(ClearedInstrument instrument, int side, boolean isAuction, long paidBefore) {
        if (accountIds[side] == HOUSE) {
            return 0;
        }
        ClearingTerms terms = instrument.contract().terms();
        int rate = rateOf(terms, side, side == first);
        if (isAuction) {
            scratch.set(value)
                    .multiply(Math.max(0, rate + rateOf(terms, side, side != first)))
                    .divideUp(2L * MILLION);
        } else if (rate < 0) {
            return rebate(rate, paidBefore);
        } else {
            Contract.fee(scratch.set(value), rate);
        }
        return Math.min(scratch.saturated(), mostFee(instrument, side, paidBefore));
    }

    private int balanceOf(Asset asset, int side) {
        return asset.balances().row(accountIds[side]);
    }

    /** Books the trade that was prepared, after its event. */
    public void book(ClearedInstrument instrument, long tradeId, int buy, int sell) {
        cause.set(instrument.id(), tradeId);
        if (instrument.isDerivative()) {
            tellPositions(instrument, lots, PositionCause.TRADE);
            payFees(instrument.quote().fees().row, balanceOf(instrument.quote(), 0), balanceOf(instrument.quote(), 1));
        } else {
            bookSpot(instrument, buy, sell);
        }
    }

    private void bookSpot(ClearedInstrument instrument, int buy, int sell) {
        int buyer = balanceOf(instrument.quote(), 0);
        int seller = balanceOf(instrument.quote(), 1);
        int goods = balanceOf(instrument.base(), 1);
        holds.onFill(instrument, buy, buyer);
        holds.onFill(instrument, sell, goods);
        ledger.transfer(
                goods,
                balanceOf(instrument.base(), 0),
                lots * instrument.contract().lotAmount(),
                TransferKind.TRADE,
                cause);
        ledger.transfer(buyer, seller, value.saturated(), TransferKind.TRADE, cause);
        payFees(instrument.quote().fees().row, buyer, seller);
    }

    private void tellPositions(ClearedInstrument instrument, long bought, PositionCause why) {
        for (int side = 0; side < (isWithItself() ? 1 : 2); side++) {
            int position = ledger.open(instrument, accountIds[side]);
            if (!isWithItself()) {
                events.positionChanged(
                        instrument,
                        position,
                        other.set(side == 0 ? bought : -bought),
                        instrument.price(ticks),
                        why,
                        cause.causeId);
            }
            ledger.closeIfEmpty(instrument, position);
        }
    }

    private void payFees(int exchange, int buyer, int seller) {
        ledger.transfer(first == 0 ? buyer : seller, exchange, fees[first], TransferKind.FEE, cause);
        payFeeOrRebate(exchange, first == 0 ? seller : buyer, fees[1 - first]);
    }

    private void payFeeOrRebate(int exchange, int payer, long fee) {
        if (fee < 0) {
            ledger.transfer(exchange, payer, -fee, TransferKind.REBATE, cause);
        } else {
            ledger.transfer(payer, exchange, fee, TransferKind.FEE, cause);
        }
    }

    /** Why a trade cannot be busted, or null. {@link #bust} may follow then. */
    public Problem checkBust(ClearedInstrument instrument, RecentTrade trade) {
        describe(instrument, trade.price, trade.quantity, trade.accountIds[0], trade.accountIds[1]);
        fees[0] = trade.fees[0];
        fees[1] = trade.fees[1];
        sessionIds[0] = trade.sessionIds[0];
        sessionIds[1] = trade.sessionIds[1];
        if (accountIds[0] == HOUSE || accountIds[1] == HOUSE) {
            return new Problem(RejectReason.UNSUPPORTED, TRADE_ID);
        }
        if (trade.isDefaulted) {
            return new Problem(RejectReason.LOSS_UNPAID, TRADE_ID);
        }
        int lacking = 0;
        for (int side = 0; side < 2 && instrument.isDerivative() && !isWithItself(); side++) {
            lacking += instrument.positions().has(accountIds[side]) ? 0 : 1;
        }
        int balanceCount = ledger.balanceCount();
        for (int side = isWithItself() ? 1 : 0; side < 2; side++) {
            balanceCount += Ledger.lacks(accountIds[side], instrument.quote())
                    + Ledger.lacks(accountIds[side], instrument.base());
        }
        if (!ledger.hasRoom(instrument, lacking) || balanceCount > MessageLimits.MAX_BALANCES) {
            return Problem.of(RejectReason.BOUND_REACHED);
        }
        spendsLockedMoney = false;
        boolean isCovered = !scratch.set(fees[0])
                        .add(fees[1])
                        .isAbove(instrument.quote().fees().cash())
                && bearsBust(instrument, 0)
                && bearsBust(instrument, 1);
        if (!isCovered) {
            return SHORT;
        }
        return spendsLockedMoney ? new Problem(RejectReason.STALE_PRICE, TRADE_ID) : null;
    }

    /** A balance or position may have ended since the trade, and then reads as 0. */
    private boolean bearsBust(ClearedInstrument instrument, int side) {
        int quote = balanceOf(instrument.quote(), side);
        long sold = side == 0 ? lots : -lots;
        long change = isWithItself() ? 0 : sold;
        ExactNumber available =
                balances.available(quote, new ExactNumber()).add(fees[side]).add(isWithItself() ? fees[1 - side] : 0);
        Contract contract = instrument.contract();
        if (instrument.isDerivative()) {
            int position = instrument.positions().row(accountIds[side]);
            instrument.initialMargin(
                    positions.get(position, LOTS, scratch).add(-change).add(positions.operand(position, BUYS)),
                    positions.get(position, LOTS, other).add(-change).subtract(positions.operand(position, SELLS)));
            available
                    .add(positions.operand(position, INITIAL))
                    .subtract(scratch)
                    .add(positions.operand(position, UNSETTLED_LOSS));
            contract.value(scratch.set(change), instrument.prices().mark - ticks)
                    .add(positions.operand(position, SETTLED_VALUE))
                    .subtract(instrument.value(position, other));
            available.subtract(scratch.atLeastZero());
        } else {
            available.add(contract.value(scratch.set(change), ticks));
            balances.available(balanceOf(instrument.base(), side), scratch)
                    .subtract(other.set(change).multiply(contract.lotAmount()));
            spendsLockedMoney |= change > 0 && isLocked(scratch, instrument.base(), side);
            if (scratch.signum() < 0) {
                return false;
            }
        }
        spendsLockedMoney |=
                available.isBelow(balances.available(quote, scratch)) && isLocked(available, instrument.quote(), side);
        return available.signum() >= 0 && balances.cash(quote) >= -fees[side];
    }

    /** Whether an available balance is less than stale prices lock. */
    private boolean isLocked(ExactNumber available, Asset asset, int side) {
        long locked = ledger.lockedByStale(asset, accountIds[side]);
        return locked > 0 && !available.isAbove(locked - 1);
    }

    /** Books the opposite of the trade that has just passed {@link #checkBust}. */
    public void bust(ClearedInstrument instrument, long tradeId) {
        Asset quote = instrument.quote();
        cause.set(instrument.id(), tradeId);
        for (int side = 0; side < 2; side++) {
            ledger.transfer(
                    ledger.open(quote, accountIds[side]),
                    quote.fees().row,
                    Math.max(0, -fees[side]),
                    ledger.netsBustedFees() ? TransferKind.REBATE : TransferKind.BUST,
                    cause);
        }
        for (int side = 0; side < 2; side++) {
            ledger.transfer(
                    quote.fees().row,
                    balanceOf(quote, side),
                    Math.max(0, fees[side]),
                    ledger.netsBustedFees() ? TransferKind.FEE : TransferKind.BUST,
                    cause);
        }
        if (instrument.isDerivative()) {
            changePositions(instrument, -lots);
            tellPositions(instrument, -lots, PositionCause.BUST);
        } else {
            ledger.transfer(
                    ledger.open(instrument.base(), accountIds[0]),
                    ledger.open(instrument.base(), accountIds[1]),
                    lots * instrument.contract().lotAmount(),
                    TransferKind.BUST,
                    cause);
            ledger.transfer(balanceOf(quote, 1), balanceOf(quote, 0), value.saturated(), TransferKind.BUST, cause);
        }
    }
}
