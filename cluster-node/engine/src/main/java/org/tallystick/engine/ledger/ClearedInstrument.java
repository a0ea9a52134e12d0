package org.tallystick.engine.ledger;

import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.engine.book.Divisor;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.index.DueHeap;
import org.tallystick.engine.request.EngineClock;
import org.tallystick.engine.request.NewOrder;

/** What clearing keeps of an instrument: its contract and assets, and of a derivative its marks, positions and pool. */
public final class ClearedInstrument {
    /** Stands for a price that is not there. All prices of a cleared instrument are positive. */
    public static final long NO_TICKS = 0;

    private static final long MILLISECOND_NS = 1_000_000;

    /** The prices of a derivative, in ticks, and its times. {@code ClearingRecord} says what each means. */
    public static final class Prices {
        public long mark;
        public long index;
        public long lastTrade;
        public long lastRunNs;
        public long fundingSinceNs;
        public long premiumNs;
        public boolean isExpired;
        public final ExactNumber premium = new ExactNumber();
    }

    private final int id;
    private final Contract contract;
    private final boolean isDerivative;
    private final Asset quote;
    private final Asset base;

    /** By side, the asset that a spot order holds. */
    private final Asset[] held;

    /** By side, its balances. A derivative has none here. */
    private final ByAccount<Balance>[] holders;

    private final Divisor tick;
    private final Divisor lot;
    private final Balance pool;
    private final Position house = new Position();
    private final ByAccount<Position> positions = new ByAccount<>();
    private final Prices prices = new Prices();
    private final ExactNumber scratch = new ExactNumber();
    private final ExactNumber other = new ExactNumber();
    private final DueHeap timedMarks;
    private final EngineClock clock;
    private boolean isTrading;

    /** The base asset is null for a derivative. */
    ClearedInstrument(int id, Contract contract, Asset quote, Asset base, DueHeap timedMarks, EngineClock clock) {
        this.id = id;
        this.contract = contract;
        this.quote = quote;
        this.base = base;
        this.timedMarks = timedMarks;
        this.clock = clock;
        held = new Asset[] {quote, base};
        holders = ByAccount.pair(
                base == null ? new ByAccount<>() : quote.balances(),
                base == null ? new ByAccount<>() : base.balances());
        isDerivative = contract.terms().isDerivative();
        tick = new Divisor(contract.units().tickSize());
        lot = new Divisor(contract.units().lotSize());
        pool = new Balance(quote.id(), LedgerAccount.POOL);
    }

    public int id() {
        return id;
    }

    public Contract contract() {
        return contract;
    }

    public boolean isDerivative() {
        return isDerivative;
    }

    public Asset quote() {
        return quote;
    }

    Asset base() {
        return base;
    }

    /** The asset that a spot order holds. Side 0 is a buy, side 1 a sell. */
    Asset heldBy(int side) {
        return held[side];
    }

    ByAccount<Balance> holders(int side) {
        return holders[side];
    }

    /** What a spot order holds; negative where that exceeds 63 bits. A sell needs no limit. */
    long hold(int side, long limit, long quantity) {
        return contract.hold(lots(quantity), side, ticks(limit));
    }

    public Balance pool() {
        return pool;
    }

    public Position house() {
        return house;
    }

    public ByAccount<Position> positions() {
        return positions;
    }

    public Prices prices() {
        return prices;
    }

    public boolean hasMark() {
        return prices.mark != NO_TICKS;
    }

    /** Of a positive price on the tick. */
    public long ticks(long price) {
        return tick.exactQuotient(price);
    }

    /** Of a quantity on the lot. */
    long lots(long quantity) {
        return lot.exactQuotient(quantity);
    }

    /** {@link Orders#NO_PRICE} for {@link #NO_TICKS}. */
    public long price(long ticks) {
        return ticks == NO_TICKS ? Orders.NO_PRICE : ticks * contract.units().tickSize();
    }

    /** Sets a number to the value of a position at the mark, and answers that number. */
    public ExactNumber value(Position position, ExactNumber into) {
        return contract.value(into.set(position.lots), prices.mark);
    }

    /** The price at which a position would be closed out, or {@link Orders#NO_PRICE}. */
    public long liquidationPrice(Position position) {
        if (position.balance == null) {
            return Orders.NO_PRICE;
        }
        position.backing(scratch).add(position.unsettledLoss).subtract(position.settledValue);
        return price(contract.liquidationTicks(position.lots, scratch));
    }

    /** Turns the lots that a position would have with all its buys, and with all its sells, into the initial margin. */
    ExactNumber initialMargin(ExactNumber withBuys, ExactNumber withSells) {
        if (withBuys.isBelow(withSells.negate())) {
            withBuys.set(withSells);
        }
        return contract.initialMargin(contract.value(withBuys, prices.mark));
    }

    /** Works out anew what an account's position needs, after it, its orders or the mark have changed. */
    void review(Position position) {
        Balance.Needs needs = position.balance.needs();
        needs.unsettledLosses.subtract(position.unsettledLoss);
        needs.maintenance.subtract(position.maintenance);
        needs.initial.subtract(position.initial);
        position.unsettledLoss
                .set(position.settledValue)
                .subtract(value(position, position.maintenance))
                .atLeastZero();
        contract.maintenanceMargin(position.maintenance.abs());
        initialMargin(
                position.initial.set(position.lots).add(position.buys),
                scratch.set(position.lots).subtract(position.sells));
        needs.unsettledLosses.add(position.unsettledLoss);
        needs.maintenance.add(position.maintenance);
        needs.initial.add(position.initial);
        position.balance.update(scratch);
    }

    /** Adds a signed number of lots to a position, at a price. */
    void trade(Position position, ExactNumber change, long ticks) {
        boolean enlarges = position.lots.signum() != -change.signum();
        position.settledValue.add(contract.value(scratch.set(change), ticks));
        other.set(position.lots).abs();
        if (enlarges) {
            position.cost.add(scratch);
        }
        position.lots.add(change);
        if (!enlarges && position.lots.signum() == change.signum()) {
            contract.value(position.cost.set(position.lots), ticks);
        } else if (!enlarges) {
            position.cost.multiply(scratch.set(position.lots).abs()).divide(other);
        }
        if (position.balance != null) {
            review(position);
        }
    }

    /** Its phase has changed. */
    public void onPhase(boolean isContinuous) {
        accruePremium();
        restorePhase(isContinuous);
    }

    /** The same without time passing, as a snapshot says. */
    public void restorePhase(boolean isContinuous) {
        isTrading = isContinuous;
        scheduleMark();
    }

    /** Lets its next timed mark become due, if it can have one. */
    public void scheduleMark() {
        int intervalMs = contract.terms().markIntervalMs();
        timedMarks.remove(id);
        if (intervalMs != ClearingTerms.ABSENT
                && isTrading
                && hasMark()
                && prices.lastRunNs + intervalMs * MILLISECOND_NS >= 0) {
            timedMarks.add(id, prices.lastRunNs + intervalMs * MILLISECOND_NS, id);
        }
        clock.firstMarkNs = timedMarks.firstTimeNs();
    }

    /** A run begins at this mark. */
    void mark(long ticks) {
        accruePremium();
        prices.mark = ticks;
        prices.lastRunNs = clock.nowNs;
        scheduleMark();
    }

    public void index(long ticks) {
        accruePremium();
        if (prices.index == NO_TICKS) {
            prices.fundingSinceNs = clock.nowNs;
            prices.premiumNs = clock.nowNs;
        }
        prices.index = ticks;
    }

    /** Ends a period of funding. Sets a number to what a lot owes at a rate, or by the premium if the rate is absent. */
    void endFundingPeriod(long rate, ExactNumber perLot) {
        accruePremium();
        if (rate != NewOrder.ABSENT) {
            contract.value(perLot.set(rate), prices.mark).divide(Contract.MILLION * 1_000L);
        } else if (clock.nowNs > prices.fundingSinceNs) {
            contract.value(perLot.set(prices.premium), 1).divide(clock.nowNs - prices.fundingSinceNs);
        } else {
            perLot.set(0);
        }
        prices.premium.set(0);
        prices.fundingSinceNs = clock.nowNs;
    }

    private void accruePremium() {
        if (prices.index != NO_TICKS) {
            prices.premium.add(
                    scratch.set(isTrading ? prices.mark - prices.index : 0).multiply(clock.nowNs - prices.premiumNs));
            prices.premiumNs = clock.nowNs;
        }
    }
}
