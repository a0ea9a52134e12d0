package org.tallystick.engine.ledger;

import static org.tallystick.codecs.clearing.Contract.HOUSE;

import java.util.BitSet;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.IntBinaryOperator;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.PositionCause;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.request.EngineClock;
import org.tallystick.engine.request.NewOrder;

/**
 * What a run does to weak positions, after it has settled: {@link #closeOut}, and where that leaves the house a position,
 * {@link #houseLimit}, {@link #deleverage} and {@link #end}. Between these, the market cancels orders and trades.
 */
public final class Liquidations {
    private final Ledger ledger;
    private final LedgerEvents events;
    private final EngineClock clock;
    private final IntBinaryOperator sessions;
    private final LedgerEvents.Cause cause = new LedgerEvents.Cause();
    private final LedgerEvents.Closing closing = new LedgerEvents.Closing();
    private final LedgerEvents.HouseSums sums = new LedgerEvents.HouseSums();
    private final Queue<Position> opposite = new PriorityQueue<>(this::compareSparePerLot);
    private final ExactNumber tooFew = new ExactNumber();
    private final ExactNumber middle = new ExactNumber();
    private final ExactNumber scratch = new ExactNumber();
    private final ExactNumber other = new ExactNumber();

    /** {@code sessions} turns an account and the session that traded last into the session that gets the report. */
    public Liquidations(Ledger ledger, LedgerEvents events, EngineClock clock, IntBinaryOperator sessions) {
        this.ledger = ledger;
        this.events = events;
        this.clock = clock;
        this.sessions = sessions;
    }

    /** Liquidates. Notes the accounts that it liquidated, and the others with counted orders whose available is negative. */
    public void closeOut(ClearedInstrument instrument, BitSet closed, BitSet called) {
        ByAccount<Position> positions = instrument.positions();
        cause.set(instrument.id(), NewOrder.ABSENT);
        sums.charges = 0;
        for (Position each = positions.after(HOUSE); each != null; each = positions.after(each.accountId())) {
            if (each.lots.signum() != 0
                    && each.backing(closing.money).atMost(each.spare(scratch)).isBelow(each.maintenance)) {
                closed.set(each.accountId());
                liquidate(instrument, each);
            } else if (each.hasOrders() && each.balance.available(scratch).signum() < 0) {
                called.set(each.accountId());
            }
        }
    }

    private void liquidate(ClearedInstrument instrument, Position position) {
        closing.ticks = instrument.prices().mark;
        closing.lots.set(position.lots).abs();
        if (instrument.keepsCover()) {
            long range = instrument.contract().range(closing.ticks);
            findFewestLots(instrument, position, range);
            instrument.contract().value(scratch.set(closing.lots), range).atMost(position.spare(other));
        } else {
            scratch.set(closing.money);
        }
        closing.charge = scratch.atLeastZero().saturated();
        sums.charges += closing.charge;
        describe(position);
        events.closedOut(instrument, position, position.balance.cash, closing);
        handToHouse(instrument, position, PositionCause.CLOSE_OUT);
    }

    /** Halves the interval. A further lot frees at least as much margin as it is charged, so more lots never do worse. */
    private void findFewestLots(ClearedInstrument instrument, Position position, long range) {
        tooFew.set(0);
        while (middle.set(closing.lots).subtract(tooFew).isAbove(1)) {
            middle.divide(2).add(tooFew);
            instrument
                    .initialMargin(scratch.set(position.lots).abs().subtract(middle))
                    .add(instrument.contract().value(other.set(middle), range));
            (closing.money.isBelow(scratch) ? tooFew : closing.lots).set(middle);
        }
    }

    private void describe(Position position) {
        closing.lots.multiply(position.lots.signum());
        closing.sessionId = sessions.applyAsInt(position.accountId(), position.sessionId());
    }

    private void handToHouse(ClearedInstrument instrument, Position position, PositionCause why) {
        ledger.change(instrument, position, scratch.set(closing.lots).negate(), closing.ticks, why);
        ledger.change(instrument, instrument.house(), closing.lots, closing.ticks, why);
        ledger.transfer(position.balance, instrument.pool(), closing.charge, TransferKind.CLOSE_OUT, cause);
        ledger.closeIfEmpty(instrument, position);
    }

    /** Fixes the deleveraging price, and answers the limit of the house's order, in ticks. */
    public long houseLimit(ClearedInstrument instrument) {
        long mark = instrument.prices().mark;
        boolean isBuy = sums.lots.set(instrument.house().lots).signum() < 0;
        if (!instrument.keepsCover()) {
            ClearingTerms terms = instrument.contract().terms();
            int rangePpm = terms.houseRangePpm() == ClearingTerms.ABSENT
                    ? terms.tiers().get(0).maintenancePpm()
                    : terms.houseRangePpm();
            return instrument.worsen(mark, isBuy, Contract.share(mark, rangePpm));
        }
        sums.ticks = instrument.worsen(
                mark, isBuy, Math.min(instrument.contract().range(mark), ticksPaidBy(sums.charges, instrument)));
        long fund = instrument.pool().cash - sums.charges + instrument.quote().commonPool().cash;
        return instrument.worsen(
                sums.ticks,
                isBuy,
                ticksPaidBy(Math.min(fund, instrument.budget().left(clock.nowNs)), instrument));
    }

    private long ticksPaidBy(long money, ClearedInstrument instrument) {
        return scratch.set(money / instrument.contract().tickValue())
                .divide(other.set(sums.lots).abs())
                .saturated();
    }

    /** Closes what the house still has against opposite positions, and notes their accounts. */
    public void deleverage(ClearedInstrument instrument, BitSet deleveraged) {
        ExactNumber left = instrument.house().lots;
        if (sums.deleveraged.set(left).signum() == 0) {
            return;
        }
        ByAccount<Position> positions = instrument.positions();
        for (Position each = positions.after(HOUSE); each != null; each = positions.after(each.accountId())) {
            if (each.lots.signum() == -left.signum()) {
                opposite.add(each);
            }
        }
        closing.ticks = sums.ticks;
        closing.charge = 0;
        while (left.signum() != 0 && !opposite.isEmpty()) {
            Position position = opposite.remove();
            deleveraged.set(position.accountId());
            position.spare(closing.money);
            closing.lots.set(position.lots).abs().atMost(scratch.set(left).abs());
            describe(position);
            events.deleveraged(instrument, position, closing);
            handToHouse(instrument, position, PositionCause.DELEVERAGING);
        }
        opposite.clear();
    }

    /** Both positions are long, or both short. */
    private int compareSparePerLot(Position first, Position second) {
        int order = first.spare(scratch)
                        .multiply(second.lots)
                        .subtract(second.spare(other).multiply(first.lots))
                        .signum()
                * first.lots.signum();
        return order == 0 ? Integer.compare(first.accountId(), second.accountId()) : order;
    }

    /** Books what the house has spent of the budget, and throws if it has kept a position or spent more. */
    public void end(ClearedInstrument instrument) {
        if (instrument.house().lots.signum() != 0) {
            throw new IllegalStateException(
                    "the house has kept " + instrument.house().lots + " lots of instrument " + instrument.id());
        }
        long loss = instrument.houseLoss();
        sums.spent = Math.max(0, loss - sums.charges);
        instrument.budget().spend(sums.spent, clock.nowNs);
        // Another derivative, or a payout, could empty the common pool before the next run.
        ledger.transfer(
                instrument.quote().commonPool(),
                instrument.pool(),
                Math.max(0, loss - instrument.pool().cash),
                TransferKind.BUDGET,
                cause);
        events.liquidationEnded(instrument, sums);
    }
}
