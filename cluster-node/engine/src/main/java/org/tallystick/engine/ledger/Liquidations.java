package org.tallystick.engine.ledger;

import static org.tallystick.codecs.clearing.Contract.HOUSE;
import static org.tallystick.engine.ledger.Positions.LOTS;
import static org.tallystick.engine.ledger.Positions.MAINTENANCE;

import java.util.BitSet;
import java.util.function.IntBinaryOperator;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.PositionCause;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.request.EngineClock;
import org.tallystick.engine.request.NewOrder;

/**
 * Liquidates weak positions once a settlement cycle has settled: {@link #closeOut}, and if that leaves the liquidation
 * account (the "house") a position, {@link #houseLimit}, {@link #deleverage} and {@link #end}; then {@link #refund}. Between these steps, the
 * market cancels orders and trades.
 */
public final class Liquidations {
    private final Ledger ledger;
    private final Balances balances;
    private final Positions positions;
    private final LedgerEvents events;
    private final EngineClock clock;
    private final IntBinaryOperator sessions;
    private final LedgerEvents.Cause cause = new LedgerEvents.Cause();
    private final LedgerEvents.Closing closing = new LedgerEvents.Closing();
    private final LedgerEvents.HouseSums sums = new LedgerEvents.HouseSums();
    private final DeleveragingQueue opposite;

    // The liquidated accounts that may get a refund, and what each was charged beyond its fee.
    private final IntArrayList depositors = new IntArrayList();
    private final LongArrayList deposits = new LongArrayList();
    private long allDeposits;

    private final ExactNumber tooFew = new ExactNumber();
    private final ExactNumber middle = new ExactNumber();
    private final ExactNumber scratch = new ExactNumber();
    private final ExactNumber other = new ExactNumber();

    /** {@code sessions} turns an account and the session that traded last into the session that gets the report. */
    public Liquidations(Ledger ledger, LedgerEvents events, EngineClock clock, IntBinaryOperator sessions) {
        this.ledger = ledger;
        balances = ledger.balances();
        positions = ledger.positions();
        opposite = new DeleveragingQueue(positions);
        this.events = events;
        this.clock = clock;
        this.sessions = sessions;
    }

    /** Liquidates. Notes the accounts that it liquidated, and the others with counted orders whose available is negative. */
    public void closeOut(ClearedInstrument instrument, BitSet closed, BitSet called) {
        RowIndex index = instrument.positions();
        cause.set(instrument.id(), NewOrder.ABSENT);
        sums.charges = 0;
        for (int id = index.nextId(HOUSE); id != 0; id = index.nextId(id)) {
            check(instrument, index.row(id), closed, called);
        }
    }

    private void check(ClearedInstrument instrument, int each, BitSet closed, BitSet called) {
        if (positions.direction(each) != 0
                && positions
                        .backing(each, closing.money)
                        .atMost(positions.spare(each, scratch))
                        .isBelow(positions.operand(each, MAINTENANCE))) {
            closed.set(positions.accountId(each));
            liquidate(instrument, each);
        } else if (positions.hasOrders(each)
                && balances.available(positions.balance(each), scratch).signum() < 0) {
            called.set(positions.accountId(each));
        }
    }

    private void liquidate(ClearedInstrument instrument, int position) {
        closing.ticks = instrument.prices().mark;
        positions.get(position, LOTS, closing.lots).abs();
        if (instrument.keepsCover()) {
            long range = instrument.contract().range(closing.ticks);
            findFewestLots(instrument, position, range);
            instrument.contract().value(scratch.set(closing.lots), range).atMost(positions.spare(position, other));
        } else {
            scratch.set(closing.money);
        }
        closing.charge = scratch.atLeastZero().saturated();
        sums.charges += closing.charge;
        noteDeposit(instrument, position);
        describe(position);
        events.closedOut(instrument, position, balances.cash(positions.balance(position)), closing);
        handToHouse(instrument, position, PositionCause.CLOSE_OUT);
    }

    private void noteDeposit(ClearedInstrument instrument, int position) {
        int feePpm = instrument.settlementTerms().liquidationFeePpm();
        if (feePpm != ClearingTerms.ABSENT) {
            long fee = Contract.fee(instrument.contract().value(scratch.set(closing.lots), closing.ticks), feePpm)
                    .saturated();
            if (closing.charge > fee) {
                depositors.addInt(positions.accountId(position));
                deposits.addLong(closing.charge - fee);
                allDeposits += closing.charge - fee;
            }
        }
    }

    /** Returns to the liquidated accounts what their fees and the liquidation account's loss have left of their charges. */
    public void refund(ClearedInstrument instrument) {
        long left = allDeposits - instrument.houseLoss();
        for (int i = 0; left > 0 && i < deposits.size(); i++) {
            ledger.transfer(
                    instrument.pool().row,
                    ledger.open(instrument.quote(), depositors.getInt(i)),
                    scratch.set(deposits.getLong(i))
                            .multiply(left)
                            .divide(allDeposits)
                            .saturated(),
                    TransferKind.REFUND,
                    cause);
        }
        depositors.clear();
        deposits.clear();
        allDeposits = 0;
    }

    /** Halves the interval. A further lot frees at least as much margin as it is charged, so more lots never do worse. */
    private void findFewestLots(ClearedInstrument instrument, int position, long range) {
        tooFew.set(0);
        while (middle.set(closing.lots).subtract(tooFew).isAbove(1)) {
            middle.divide(2).add(tooFew);
            instrument
                    .initialMargin(positions.get(position, LOTS, scratch).abs().subtract(middle))
                    .add(instrument.contract().value(other.set(middle), range));
            (closing.money.isBelow(scratch) ? tooFew : closing.lots).set(middle);
        }
    }

    private void describe(int position) {
        closing.lots.multiply(positions.direction(position));
        closing.sessionId = sessions.applyAsInt(positions.accountId(position), positions.sessionId(position));
    }

    private void handToHouse(ClearedInstrument instrument, int position, PositionCause why) {
        ledger.change(instrument, position, scratch.set(closing.lots).negate(), closing.ticks, why);
        ledger.change(instrument, instrument.house().row, closing.lots, closing.ticks, why);
        ledger.transfer(
                positions.balance(position), instrument.pool().row, closing.charge, TransferKind.CLOSE_OUT, cause);
        ledger.closeIfEmpty(instrument, position);
    }

    /** Fixes the deleveraging price, and returns the limit of the liquidation order, in ticks. */
    public long houseLimit(ClearedInstrument instrument) {
        long mark = instrument.prices().mark;
        boolean isBuy = instrument.house().lots(sums.lots).signum() < 0;
        if (!instrument.keepsCover()) {
            ClearingTerms terms = instrument.contract().terms();
            int rangePpm = terms.houseRangePpm() == ClearingTerms.ABSENT
                    ? terms.tiers().get(0).maintenancePpm()
                    : terms.houseRangePpm();
            return instrument.worsen(mark, isBuy, Contract.share(mark, rangePpm));
        }
        sums.ticks = instrument.worsen(
                mark, isBuy, Math.min(instrument.contract().range(mark), ticksPaidBy(sums.charges, instrument)));
        long fund = instrument.pool().cash()
                - sums.charges
                + instrument.quote().commonPool().cash();
        return instrument.worsen(
                sums.ticks,
                isBuy,
                ticksPaidBy(Math.min(fund, instrument.budget().left(clock.nowNs)), instrument));
    }

    /** The lots that the liquidation account can trade at a price beyond its limit, with what better fills have saved. */
    public long lotsPaidBySavings(ClearedInstrument instrument, long limitTicks, long ticks) {
        long beyond = (limitTicks - ticks) * sums.lots.signum();
        if (beyond <= 0 || instrument.settlementTerms().liquidationFeePpm() == ClearingTerms.ABSENT) {
            return 0;
        }
        Contract contract = instrument.contract();
        int house = instrument.house().row;
        // Its result if the rest closed at the limit, less its result if everything had.
        contract.value(positions.get(house, LOTS, scratch), limitTicks)
                .subtract(positions.operand(house, Positions.SETTLED_VALUE))
                .subtract(contract.value(other.set(sums.lots), limitTicks - instrument.prices().mark));
        return scratch.divide(contract.tickValue())
                .divide(beyond)
                .atMost(positions.get(house, LOTS, other).abs())
                .saturated();
    }

    private long ticksPaidBy(long money, ClearedInstrument instrument) {
        return scratch.set(money / instrument.contract().tickValue())
                .divide(other.set(sums.lots).abs())
                .saturated();
    }

    /** Closes the liquidation account's remaining position against opposite positions, and notes their accounts. */
    public void deleverage(ClearedInstrument instrument, BitSet deleveraged) {
        int house = instrument.house().row;
        if (positions.get(house, LOTS, sums.deleveraged).signum() == 0) {
            return;
        }
        opposite.fill(instrument.positions(), -positions.direction(house));
        closing.ticks = sums.ticks;
        closing.charge = 0;
        while (positions.direction(house) != 0 && !opposite.isEmpty()) {
            deleverage(instrument, opposite.remove(), deleveraged);
        }
    }

    private void deleverage(ClearedInstrument instrument, int position, BitSet deleveraged) {
        deleveraged.set(positions.accountId(position));
        positions.spare(position, closing.money);
        positions
                .get(position, LOTS, closing.lots)
                .abs()
                .atMost(positions.get(instrument.house().row, LOTS, scratch).abs());
        describe(position);
        events.deleveraged(instrument, position, closing);
        handToHouse(instrument, position, PositionCause.DELEVERAGING);
    }

    /** Books what the liquidation account has spent of the budget, and throws if it has kept a position or spent more. */
    public void end(ClearedInstrument instrument) {
        if (instrument.house().lots(scratch).signum() != 0) {
            throw new IllegalStateException(
                    "the liquidation account has kept " + scratch + " lots of instrument " + instrument.id());
        }
        long loss = instrument.houseLoss();
        sums.spent = Math.max(0, loss - sums.charges);
        instrument.budget().spend(sums.spent, clock.nowNs);
        // Another derivative, or a payout, could empty the common insurance fund before the next settlement cycle.
        ledger.transfer(
                instrument.quote().commonPool().row,
                instrument.pool().row,
                Math.max(0, loss - instrument.pool().cash()),
                TransferKind.BUDGET,
                cause);
        events.liquidationEnded(instrument, sums);
    }
}
