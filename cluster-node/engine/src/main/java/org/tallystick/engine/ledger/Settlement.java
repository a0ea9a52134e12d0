package org.tallystick.engine.ledger;

import static org.tallystick.codecs.clearing.Contract.HOUSE;
import static org.tallystick.engine.ledger.Positions.LOTS;
import static org.tallystick.engine.ledger.Positions.SETTLED_VALUE;

import java.util.BitSet;
import java.util.function.IntBinaryOperator;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.codecs.types.PositionCause;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.index.RecentTrades;
import org.tallystick.engine.request.NewOrder;

/**
 * The part of a settlement cycle that collects losses and distributes gains. {@link Liquidations} and the market do the
 * rest. A loop over positions runs too seldom to be compiled in time, so each loop only calls a method for one position.
 */
public final class Settlement {
    private static final long ABSENT = NewOrder.ABSENT;

    private final Ledger ledger;
    private final Positions positions;
    private final LedgerEvents events;
    private final LedgerEvents.Cause cause = new LedgerEvents.Cause();
    private final LedgerEvents.CycleTotals sums = new LedgerEvents.CycleTotals();
    private final LedgerEvents.Closing closing = new LedgerEvents.Closing();
    private final Funding.Payment noFunding = new Funding.Payment();
    private final Funding.Payment funding = new Funding.Payment();
    private final BitSet defaulters = new BitSet();
    private final RecentTrades trades;
    private final IntBinaryOperator sessions;
    private final ExactNumber due = new ExactNumber();
    private final ExactNumber scratch = new ExactNumber();
    private final ExactNumber allLots = new ExactNumber();
    private final ExactNumber allValues = new ExactNumber();
    private Funding.Payment payment;
    private TransferKind kind;

    /** {@code sessions} is that of {@link Liquidations}. */
    public Settlement(Ledger ledger, LedgerEvents events, RecentTrades trades, IntBinaryOperator sessions) {
        this.trades = trades;
        this.sessions = sessions;
        this.ledger = ledger;
        positions = ledger.positions();
        this.events = events;
    }

    /** Sets the mark price. The order losses are stale until they are recounted. */
    public void begin(ClearedInstrument instrument, long ticks, MarkKind markKind) {
        instrument.mark(ticks, false);
        announce(instrument, markKind, noFunding);
    }

    /** The same for funding. The rate may be absent, and so may the time at which it was scheduled. */
    public void beginFunding(ClearedInstrument instrument, long rate, long scheduledNs) {
        instrument.mark(instrument.prices().mark, scheduledNs != ABSENT);
        if (ledger.isFair() && hasUnsettled(instrument)) {
            announce(instrument, MarkKind.PRE_FUNDING, noFunding);
            settle(instrument);
        }
        funding.rate = rate;
        funding.scheduledNs = scheduledNs;
        instrument.funding().pay(funding);
        announce(instrument, MarkKind.FUNDING, funding);
    }

    /** The unsettled amounts add up to 0, so the liquidation account never has the only one. */
    private boolean hasUnsettled(ClearedInstrument instrument) {
        RowIndex index = instrument.positions();
        int id = index.nextId(HOUSE);
        while (id != 0 && findUnsettled(instrument, index.row(id)).signum() == 0) {
            id = index.nextId(id);
        }
        return id != 0;
    }

    private void announce(ClearedInstrument instrument, MarkKind markKind, Funding.Payment owed) {
        payment = owed;
        kind = markKind == MarkKind.FUNDING ? TransferKind.FUNDING : TransferKind.SETTLEMENT;
        cause.set(instrument.id(), ABSENT);
        events.markSet(instrument, markKind, owed);
    }

    /** Collects and distributes at the mark price, and clears all order losses of the instrument. */
    public void settle(ClearedInstrument instrument) {
        Asset asset = instrument.quote();
        collect(instrument);
        if (!defaulters.isEmpty()) {
            trades.markDefaulted(instrument.id(), defaulters);
            defaulters.clear();
        }
        sums.collected = asset.settlement.cash();
        sums.fromPool = cover(instrument.pool(), asset);
        sums.fromCommonPool = cover(asset.commonPool(), asset);
        long money = asset.settlement.cash();
        distribute(instrument, money);
        sums.paid = money - asset.settlement.cash();
        ledger.transfer(
                asset.settlement.row, instrument.pool().row, asset.settlement.cash(), TransferKind.SURPLUS, cause);
        positions.set(instrument.house().row, SETTLED_VALUE, instrument.value(instrument.house(), scratch));
        events.runSettled(instrument, sums);
    }

    private ExactNumber findUnsettled(ClearedInstrument instrument, int position) {
        return instrument.value(position, due).subtract(positions.operand(position, SETTLED_VALUE));
    }

    private ExactNumber findDue(ClearedInstrument instrument, int position) {
        return findUnsettled(instrument, position).subtract(payment.owedBy(positions.get(position, LOTS, scratch)));
    }

    private void collect(ClearedInstrument instrument) {
        RowIndex index = instrument.positions();
        sums.positions = index.count();
        sums.losses.set(0);
        sums.gains.set(0);
        positions.get(instrument.house().row, LOTS, allLots);
        positions.get(instrument.house().row, SETTLED_VALUE, allValues);
        for (int id = index.nextId(HOUSE); id != 0; id = index.nextId(id)) {
            collect(instrument, index.row(id));
        }
        if (allLots.signum() != 0 || allValues.signum() != 0) {
            throw new IllegalStateException("the ledger does not balance: the positions of instrument "
                    + instrument.id() + " sum to " + allLots + " lots, settled at " + allValues);
        }
    }

    private void collect(ClearedInstrument instrument, int each) {
        allLots.add(positions.operand(each, LOTS));
        allValues.add(positions.operand(each, SETTLED_VALUE));
        if (findDue(instrument, each).signum() >= 0) {
            sums.gains.add(due);
            return;
        }
        sums.losses.add(due.negate());
        long paid = positions.spare(each, scratch).atLeastZero().atMost(due).saturated();
        ledger.transfer(positions.balance(each), instrument.quote().settlement.row, paid, kind, cause);
        if (due.isAbove(paid)) {
            leaveUnpaid(instrument, positions.accountId(each), paid);
        }
    }

    private void leaveUnpaid(ClearedInstrument instrument, int accountId, long paid) {
        events.lossUnpaid(instrument, accountId, due, paid);
        if (ledger.isFair()) {
            ledger.debts().add(instrument, accountId, due.add(-paid).saturated());
            defaulters.set(accountId);
        }
    }

    private long cover(Balance pool, Asset asset) {
        long amount = Math.min(
                pool.cash(),
                scratch.set(sums.gains)
                        .add(-asset.settlement.cash())
                        .atLeastZero()
                        .saturated());
        ledger.transfer(pool.row, asset.settlement.row, amount, TransferKind.COVER, cause);
        return amount;
    }

    private void distribute(ClearedInstrument instrument, long money) {
        RowIndex index = instrument.positions();
        boolean isShort = sums.gains.isAbove(money);
        for (int id = index.nextId(HOUSE); id != 0; id = index.nextId(id)) {
            distribute(instrument, index.row(id), money, isShort);
        }
    }

    private void distribute(ClearedInstrument instrument, int each, long money, boolean isShort) {
        if (findDue(instrument, each).signum() > 0) {
            long paid = (isShort ? scratch.set(due).multiply(money).divide(sums.gains) : due).saturated();
            ledger.transfer(instrument.quote().settlement.row, positions.balance(each), paid, kind, cause);
            if (isShort) {
                events.haircutApplied(instrument, positions.accountId(each), due, paid);
            }
        }
        positions.set(each, SETTLED_VALUE, instrument.value(each, scratch));
        instrument.revalue(each);
        ledger.closeIfEmpty(instrument, each);
    }

    /** Works out what all positions need, without moving money. The losses of their orders must then be counted again. */
    public static void recount(ClearedInstrument instrument) {
        RowIndex index = instrument.positions();
        for (int id = index.nextId(HOUSE); id != 0; id = index.nextId(id)) {
            instrument.revalue(index.row(id));
        }
    }

    /**
     * Closes all positions of an instrument that is settled and has no orders, and merges its insurance fund into the
     * common one.
     */
    public void expire(ClearedInstrument instrument) {
        RowIndex index = instrument.positions();
        expire(instrument, instrument.house().row);
        for (int id = index.nextId(HOUSE); id != 0; id = index.nextId(id)) {
            expire(instrument, index.row(id));
        }
        index.release();
        instrument.holdings.release();
        ledger.mergePool(instrument);
        instrument.prices().isExpired = true;
        instrument.funding().restore(ABSENT, ABSENT);
    }

    private void expire(ClearedInstrument instrument, int position) {
        if (positions.get(position, LOTS, scratch).signum() != 0) {
            if (ledger.isFair() && positions.isOfAccount(position)) {
                closing.lots.set(scratch);
                closing.ticks = instrument.prices().mark;
                closing.sessionId = sessions.applyAsInt(positions.accountId(position), positions.sessionId(position));
                events.positionExpired(instrument, position, closing);
            }
            ledger.change(instrument, position, scratch.negate(), instrument.prices().mark, PositionCause.EXPIRY);
        }
        ledger.closeIfEmpty(instrument, position);
    }
}
