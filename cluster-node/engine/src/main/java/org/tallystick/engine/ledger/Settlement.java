package org.tallystick.engine.ledger;

import static org.tallystick.codecs.clearing.Contract.HOUSE;
import static org.tallystick.engine.ledger.Positions.LOTS;
import static org.tallystick.engine.ledger.Positions.SETTLED_VALUE;

import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.codecs.types.PositionCause;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.request.NewOrder;

/** The part of a settlement cycle that collects losses and distributes gains. {@link Liquidations} and the market do the rest. */
public final class Settlement {
    private static final long ABSENT = NewOrder.ABSENT;

    private final Ledger ledger;
    private final Positions positions;
    private final LedgerEvents events;
    private final LedgerEvents.Cause cause = new LedgerEvents.Cause();
    private final LedgerEvents.CycleTotals sums = new LedgerEvents.CycleTotals();
    private final ExactNumber fundingPerLot = new ExactNumber();
    private final ExactNumber due = new ExactNumber();
    private final ExactNumber scratch = new ExactNumber();
    private final ExactNumber allLots = new ExactNumber();
    private final ExactNumber allValues = new ExactNumber();
    private TransferKind kind;

    public Settlement(Ledger ledger, LedgerEvents events) {
        this.ledger = ledger;
        positions = ledger.positions();
        this.events = events;
    }

    /** Sets the mark price. Funding takes a rate, which may be absent. The order losses are stale until they are recounted. */
    public void begin(ClearedInstrument instrument, long ticks, MarkKind markKind, long rate) {
        fundingPerLot.set(0);
        if (markKind == MarkKind.FUNDING) {
            instrument.endFundingPeriod(rate, fundingPerLot);
        }
        kind = markKind == MarkKind.FUNDING ? TransferKind.FUNDING : TransferKind.SETTLEMENT;
        cause.set(instrument.id(), ABSENT);
        instrument.mark(ticks);
        events.markSet(instrument, markKind, rate, fundingPerLot);
    }

    /** Collects and distributes at the mark price, and clears all order losses of the instrument. */
    public void settle(ClearedInstrument instrument) {
        Asset asset = instrument.quote();
        collect(instrument);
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

    private ExactNumber findDue(ClearedInstrument instrument, int position) {
        return instrument
                .value(position, due)
                .subtract(positions.operand(position, SETTLED_VALUE))
                .subtract(positions.get(position, LOTS, scratch).multiply(fundingPerLot));
    }

    private void collect(ClearedInstrument instrument) {
        RowIndex index = instrument.positions();
        sums.positions = index.count();
        sums.losses.set(0);
        sums.gains.set(0);
        positions.get(instrument.house().row, LOTS, allLots);
        positions.get(instrument.house().row, SETTLED_VALUE, allValues);
        for (int id = index.nextId(HOUSE); id != 0; id = index.nextId(id)) {
            int each = index.row(id);
            allLots.add(positions.operand(each, LOTS));
            allValues.add(positions.operand(each, SETTLED_VALUE));
            if (findDue(instrument, each).signum() >= 0) {
                sums.gains.add(due);
                continue;
            }
            sums.losses.add(due.negate());
            long paid = positions.spare(each, scratch).atLeastZero().atMost(due).saturated();
            ledger.transfer(positions.balance(each), instrument.quote().settlement.row, paid, kind, cause);
            if (due.isAbove(paid)) {
                events.lossUnpaid(instrument, id, due, paid);
            }
        }
        if (allLots.signum() != 0 || allValues.signum() != 0) {
            throw new IllegalStateException("the ledger does not balance: the positions of instrument "
                    + instrument.id() + " sum to " + allLots + " lots, settled at " + allValues);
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
            int each = index.row(id);
            if (findDue(instrument, each).signum() > 0) {
                long paid = (isShort ? scratch.set(due).multiply(money).divide(sums.gains) : due).saturated();
                ledger.transfer(instrument.quote().settlement.row, positions.balance(each), paid, kind, cause);
                if (isShort) {
                    events.haircutApplied(instrument, id, due, paid);
                }
            }
            positions.set(each, SETTLED_VALUE, instrument.value(each, scratch));
            instrument.revalue(each);
            ledger.closeIfEmpty(instrument, each);
        }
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
    }

    private void expire(ClearedInstrument instrument, int position) {
        if (positions.get(position, LOTS, scratch).signum() != 0) {
            ledger.change(instrument, position, scratch.negate(), instrument.prices().mark, PositionCause.EXPIRY);
        }
        ledger.closeIfEmpty(instrument, position);
    }
}
