package org.tallystick.engine.ledger;

import static org.tallystick.codecs.clearing.Contract.HOUSE;
import static org.tallystick.codecs.clearing.Contract.MILLION;

import java.util.function.IntUnaryOperator;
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
    private static final Problem SHORT = new Problem(RejectReason.INSUFFICIENT_FUNDS, "tradeId");

    private final Ledger ledger;
    private final Orders orders;
    private final CountedOrders counted;
    private final LedgerEvents events;
    private final IntUnaryOperator participants;
    private final FeeRates rates = new FeeRates();
    private final LedgerEvents.Cause cause = new LedgerEvents.Cause();
    private final Position noPosition = new Position();

    // Of the trade that is booked.
    private final int[] accountIds = new int[2];
    private final long[] fees = new long[2];
    private final ExactNumber value = new ExactNumber();
    private long lots;
    private long ticks;

    /** The side that pays its fee first. */
    private int first;

    private final ExactNumber scratch = new ExactNumber();
    private final ExactNumber other = new ExactNumber();

    /** {@code participants} tells the owner of an account. */
    public TradeBookings(
            Ledger ledger, Orders orders, CountedOrders counted, LedgerEvents events, IntUnaryOperator participants) {
        this.ledger = ledger;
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
            counted.recountLots(instrument, buy);
            counted.recountLots(instrument, sell);
            changePositions(instrument, lots);
            if (accountIds[0] != HOUSE && accountIds[1] != HOUSE) {
                instrument.prices().lastTrade = ticks;
            }
        }
        first = aggressor == AggressorSide.SELL ? 1 : 0;
        boolean isAuction = aggressor == AggressorSide.NONE;
        fees[first] = feeOf(instrument, first, isAuction, 0);
        fees[1 - first] = feeOf(instrument, 1 - first, isAuction, fees[first]);
        if ((fees[0] | fees[1]) != 0) {
            events.tradeFees(fees[0], fees[1]);
        }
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
            instrument.trade(ledger.open(instrument, accountIds[side]), other.set(side == 0 ? bought : -bought), ticks);
        }
    }

    private long feeOf(ClearedInstrument instrument, int side, boolean isAuction, long paidBefore) {
        if (accountIds[side] == HOUSE) {
            return 0;
        }
        ClearingTerms terms = instrument.contract().terms();
        int participantId = participants.applyAsInt(accountIds[side]);
        int rate = rates.rate(participantId, terms, side == first);
        if (isAuction) {
            scratch.set(value)
                    .multiply(Math.max(0, rate + rates.rate(participantId, terms, side != first)))
                    .divideUp(2L * MILLION);
        } else if (rate < 0) {
            return -Math.min(
                    paidBefore,
                    scratch.set(value).multiply(-rate).divide(MILLION).saturated());
        } else if (instrument.isDerivative()) {
            Contract.fee(scratch.set(value), rate);
        } else {
            return Contract.fee(value.saturated(), rate);
        }
        if (!instrument.isDerivative()) {
            return scratch.saturated();
        }
        Balance balance = balanceOf(instrument.quote(), side);
        other.set(balance.cash - (isWithItself() ? paidBefore : 0)).subtract(balance.needs().unsettledLosses);
        return Math.min(scratch.saturated(), other.atLeastZero().saturated());
    }

    private Balance balanceOf(Asset asset, int side) {
        return asset.balances().get(accountIds[side]);
    }

    /** Books the trade that was prepared, after its event. */
    public void book(ClearedInstrument instrument, long tradeId, int buy, int sell) {
        cause.set(instrument.id(), tradeId);
        if (instrument.isDerivative()) {
            tellPositions(instrument, lots, PositionCause.TRADE);
        } else {
            counted.recount(instrument, buy);
            counted.recount(instrument, sell);
            deliver(instrument, 0, TransferKind.TRADE);
        }
        payFee(instrument.quote(), first);
        payFee(instrument.quote(), 1 - first);
    }

    private void tellPositions(ClearedInstrument instrument, long bought, PositionCause why) {
        for (int side = 0; side < (isWithItself() ? 1 : 2); side++) {
            Position position = ledger.open(instrument, accountIds[side]);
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

    /** One side gets the quantity, and pays the value. */
    private void deliver(ClearedInstrument instrument, int side, TransferKind kind) {
        long amount = Math.multiplyExact(lots, instrument.contract().lotAmount());
        ledger.transfer(
                balanceOf(instrument.base(), 1 - side), balanceOf(instrument.base(), side), amount, kind, cause);
        ledger.transfer(
                balanceOf(instrument.quote(), side),
                balanceOf(instrument.quote(), 1 - side),
                value.saturated(),
                kind,
                cause);
    }

    private void payFee(Asset quote, int side) {
        if (fees[side] > 0) {
            ledger.transfer(balanceOf(quote, side), quote.fees(), fees[side], TransferKind.FEE, cause);
        } else if (fees[side] < 0) {
            ledger.transfer(quote.fees(), balanceOf(quote, side), -fees[side], TransferKind.REBATE, cause);
        }
    }

    /** Why a trade cannot be busted, or null. {@link #bust} may follow then. */
    public Problem checkBust(ClearedInstrument instrument, RecentTrade trade) {
        describe(instrument, trade.price, trade.quantity, trade.accountIds[0], trade.accountIds[1]);
        fees[0] = trade.fees[0];
        fees[1] = trade.fees[1];
        if (accountIds[0] == HOUSE || accountIds[1] == HOUSE) {
            return new Problem(RejectReason.UNSUPPORTED, "tradeId");
        }
        int lacking = 0;
        for (int side = 0; side < 2 && instrument.isDerivative() && !isWithItself(); side++) {
            lacking += instrument.positions().get(accountIds[side]) == null ? 1 : 0;
        }
        if (!ledger.hasRoom(instrument, lacking)) {
            return Problem.of(RejectReason.BOUND_REACHED);
        }
        boolean isCovered =
                !scratch.set(fees[0]).add(fees[1]).isAbove(instrument.quote().fees().cash)
                        && bearsBust(instrument, 0)
                        && bearsBust(instrument, 1);
        return isCovered ? null : SHORT;
    }

    private boolean bearsBust(ClearedInstrument instrument, int side) {
        Balance quote = balanceOf(instrument.quote(), side);
        long sold = side == 0 ? lots : -lots;
        long change = isWithItself() ? 0 : sold;
        ExactNumber available =
                quote.available(new ExactNumber()).add(fees[side]).add(isWithItself() ? fees[1 - side] : 0);
        Contract contract = instrument.contract();
        if (instrument.isDerivative()) {
            Position held = instrument.positions().get(accountIds[side]);
            Position position = held == null ? noPosition : held;
            instrument.initialMargin(
                    scratch.set(position.lots).add(-change).add(position.buys),
                    other.set(position.lots).add(-change).subtract(position.sells));
            available.add(position.initial).subtract(scratch).add(position.unsettledLoss);
            contract.value(scratch.set(change), instrument.prices().mark - ticks)
                    .add(position.settledValue)
                    .subtract(instrument.value(position, other));
            available.subtract(scratch.atLeastZero());
        } else {
            available.add(contract.value(scratch.set(change), ticks));
            if (balanceOf(instrument.base(), side)
                    .available(scratch)
                    .isBelow(other.set(change).multiply(contract.lotAmount()))) {
                return false;
            }
        }
        return available.signum() >= 0 && quote.cash >= -fees[side];
    }

    /** Books the opposite of the trade that has just passed {@link #checkBust}. */
    public void bust(ClearedInstrument instrument, long tradeId) {
        Asset quote = instrument.quote();
        cause.set(instrument.id(), tradeId);
        for (int side = 0; side < 2; side++) {
            ledger.transfer(balanceOf(quote, side), quote.fees(), Math.max(0, -fees[side]), TransferKind.BUST, cause);
        }
        for (int side = 0; side < 2; side++) {
            ledger.transfer(quote.fees(), balanceOf(quote, side), Math.max(0, fees[side]), TransferKind.BUST, cause);
        }
        if (instrument.isDerivative()) {
            changePositions(instrument, -lots);
            tellPositions(instrument, -lots, PositionCause.BUST);
        } else {
            deliver(instrument, 1, TransferKind.BUST);
        }
    }
}
