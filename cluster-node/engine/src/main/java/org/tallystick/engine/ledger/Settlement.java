package org.tallystick.engine.ledger;

import static org.tallystick.codecs.clearing.Contract.HOUSE;

import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.codecs.types.PositionCause;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.request.NewOrder;

/** What a run does to money and positions: it collects and distributes. {@link Liquidations} and the market do the rest. */
public final class Settlement {
    private static final long ABSENT = NewOrder.ABSENT;

    private final Ledger ledger;
    private final LedgerEvents events;
    private final LedgerEvents.Cause cause = new LedgerEvents.Cause();
    private final LedgerEvents.RunSums sums = new LedgerEvents.RunSums();
    private final ExactNumber fundingPerLot = new ExactNumber();
    private final ExactNumber due = new ExactNumber();
    private final ExactNumber scratch = new ExactNumber();
    private final ExactNumber allLots = new ExactNumber();
    private final ExactNumber allValues = new ExactNumber();
    private TransferKind kind;

    public Settlement(Ledger ledger, LedgerEvents events) {
        this.ledger = ledger;
        this.events = events;
    }

    /** Sets the mark. Funding takes a rate, which may be absent. The order losses are wrong until they are counted anew. */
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

    /** Collects and distributes at the mark, and clears all order losses of the instrument. */
    public void settle(ClearedInstrument instrument) {
        Asset asset = instrument.quote();
        collect(instrument);
        sums.collected = asset.settlement.cash;
        sums.fromPool = cover(instrument.pool(), asset);
        sums.fromCommonPool = cover(asset.commonPool(), asset);
        long money = asset.settlement.cash;
        distribute(instrument, money);
        sums.paid = money - asset.settlement.cash;
        ledger.transfer(asset.settlement, instrument.pool(), asset.settlement.cash, TransferKind.SURPLUS, cause);
        instrument.value(instrument.house(), instrument.house().settledValue);
        events.runSettled(instrument, sums);
    }

    private ExactNumber findDue(ClearedInstrument instrument, Position position) {
        return instrument
                .value(position, due)
                .subtract(position.settledValue)
                .subtract(scratch.set(position.lots).multiply(fundingPerLot));
    }

    private void collect(ClearedInstrument instrument) {
        ByAccount<Position> positions = instrument.positions();
        sums.positions = positions.count();
        sums.losses.set(0);
        sums.gains.set(0);
        allLots.set(instrument.house().lots);
        allValues.set(instrument.house().settledValue);
        for (Position each = positions.after(HOUSE); each != null; each = positions.after(each.accountId())) {
            allLots.add(each.lots);
            allValues.add(each.settledValue);
            if (findDue(instrument, each).signum() >= 0) {
                sums.gains.add(due);
                continue;
            }
            sums.losses.add(due.negate());
            long paid = each.spare(scratch).atLeastZero().atMost(due).saturated();
            ledger.transfer(each.balance, instrument.quote().settlement, paid, kind, cause);
            if (due.isAbove(paid)) {
                events.lossUnpaid(instrument, each.accountId(), due, paid);
            }
        }
        if (allLots.signum() != 0 || allValues.signum() != 0) {
            throw new IllegalStateException("the ledger does not balance: the positions of instrument "
                    + instrument.id() + " sum to " + allLots + " lots, settled at " + allValues);
        }
    }

    private long cover(Balance pool, Asset asset) {
        long amount = Math.min(
                pool.cash,
                scratch.set(sums.gains)
                        .add(-asset.settlement.cash)
                        .atLeastZero()
                        .saturated());
        ledger.transfer(pool, asset.settlement, amount, TransferKind.COVER, cause);
        return amount;
    }

    private void distribute(ClearedInstrument instrument, long money) {
        ByAccount<Position> positions = instrument.positions();
        boolean isShort = sums.gains.isAbove(money);
        for (Position each = positions.after(HOUSE); each != null; each = positions.after(each.accountId())) {
            if (findDue(instrument, each).signum() > 0) {
                long paid = (isShort ? scratch.set(due).multiply(money).divide(sums.gains) : due).saturated();
                ledger.transfer(instrument.quote().settlement, each.balance, paid, kind, cause);
                if (isShort) {
                    events.haircutApplied(instrument, each.accountId(), due, paid);
                }
            }
            instrument.value(each, each.settledValue);
            instrument.revalue(each);
            ledger.closeIfEmpty(instrument, each);
        }
    }

    /** Works out what all positions need, without moving money. The losses of their orders must then be counted again. */
    public static void recount(ClearedInstrument instrument) {
        ByAccount<Position> positions = instrument.positions();
        for (Position each = positions.after(HOUSE); each != null; each = positions.after(each.accountId())) {
            instrument.revalue(each);
        }
    }

    /** Ends all positions of an instrument that is settled and has no orders, and merges its pool. */
    public void expire(ClearedInstrument instrument) {
        for (Position each = instrument.house();
                each != null;
                each = instrument.positions().after(each.accountId())) {
            if (each.lots.signum() != 0) {
                ledger.change(
                        instrument,
                        each,
                        scratch.set(each.lots).negate(),
                        instrument.prices().mark,
                        PositionCause.EXPIRY);
            }
            ledger.closeIfEmpty(instrument, each);
        }
        instrument.positions().release();
        instrument.holdings.release();
        ledger.transfer(
                instrument.pool(),
                instrument.quote().commonPool(),
                instrument.pool().cash,
                TransferKind.POOL_MERGE,
                cause);
        instrument.prices().isExpired = true;
    }
}
