package org.tallystick.engine.ledger;

import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.Scope;
import org.tallystick.engine.book.Divisor;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.index.DueHeap;
import org.tallystick.engine.request.EngineClock;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.risk.Amounts;

/** What clearing keeps of an instrument: its contract and assets, and of a derivative its marks, positions and pool. */
public final class ClearedInstrument {
    /** Stands for a price that is not there. All prices of a cleared instrument are positive. */
    public static final long NO_TICKS = 0;

    static final long MILLISECOND_NS = 1_000_000;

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
        /** The part of the premium that traders can move. */
        public final ExactNumber bookPremium = new ExactNumber();
    }

    /** By participant id. */
    final ByAccount<Holding> holdings = new ByAccount<>();

    int uncountedOrders;

    private final int id;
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
    private final AccountBalances balances;
    private final PriceGuard guard;
    private final LiquidationBudget budget = new LiquidationBudget();
    private Contract contract;
    private long step;
    private boolean keepsCover;
    private boolean isTrading;

    /** The base asset is null for a derivative. */
    ClearedInstrument(
            int id,
            Contract contract,
            Asset quote,
            Asset base,
            DueHeap timedMarks,
            EngineClock clock,
            AccountBalances balances) {
        this.id = id;
        this.contract = contract;
        this.quote = quote;
        this.base = base;
        this.timedMarks = timedMarks;
        this.clock = clock;
        this.balances = balances;
        guard = new PriceGuard(clock);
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

    public PriceGuard guard() {
        return guard;
    }

    public LiquidationBudget budget() {
        return budget;
    }

    void keepCover() {
        keepsCover = isDerivative;
    }

    /** Whether it is a derivative under rules that keep every account covered. */
    public boolean keepsCover() {
        return keepsCover;
    }

    public boolean isPerpetual() {
        return contract.terms().kind() == ClearingKind.PERPETUAL;
    }

    /** Whether its computed marks are held near an outside price. */
    public boolean isProtected() {
        return keepsCover && prices.index != NO_TICKS;
    }

    /** The nearest mark that the band allows. */
    public long withinBand(long ticks) {
        return isProtected() ? PriceGuard.within(ticks, guard.anchor, contract.band(guard.anchor)) : ticks;
    }

    /** In ticks. */
    public long step() {
        return step;
    }

    void findStep() {
        step = contract.step(prices.mark);
    }

    /** The price that is so many ticks worse for a side than another, as far as the instrument has prices. */
    public long worsen(long ticks, boolean isBuy, long distance) {
        return isBuy ? ticks + Math.min(distance, contract.mostTicks() - ticks) : ticks - Math.min(distance, ticks - 1);
    }

    /** The terms have passed the {@link ContractRules}. Margins and stresses are wrong until the next run. */
    public void replaceTerms(MarginTerms terms) {
        contract = new Contract(terms.applyTo(contract.terms()), contract.units());
        guard.maxAgeMs = terms.maxPriceAgeMs();
    }

    /** What a house without a position will cost the pool in the next run. */
    long houseLoss() {
        return Math.max(0, house.settledValue.saturated());
    }

    /** The most that a reduce-only order may have open, once its account has traded so much more on the order's side. */
    public long reducible(int accountId, boolean isBuy, long traded) {
        Position position = positions.get(accountId);
        long lotSize = contract.units().lotSize();
        return (position == null ? scratch.set(0) : scratch.set(position.lots))
                .multiply(isBuy ? -lotSize : lotSize)
                .add(-traded)
                .atLeastZero()
                .saturated();
    }

    /** What an account or a participant would use of its position limit with so many lots more, in the unit of limits. */
    public long exposure(Owner owner, ExactNumber more) {
        Position position = owner.scope() == Scope.ACCOUNT ? positions.get(owner.accountId()) : null;
        Holding holding = owner.scope() == Scope.ACCOUNT ? null : holdings.get(owner.participantId());
        scratch.set(more);
        if (position != null || holding != null) {
            scratch.add(holding == null ? position.exposure : holding.exposure);
        }
        long scale = Amounts.powerOfTen(contract.units().qtyDecimals());
        scratch.multiply(contract.units().lotSize())
                .multiply(Math.max(1, MessageLimits.DECIMAL_ONE / scale))
                .divideUp(Math.max(1, scale / MessageLimits.DECIMAL_ONE));
        return scratch.isAbove(MessageLimits.MAX_DECIMAL) ? Long.MAX_VALUE : scratch.saturated();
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
        position.backing(scratch)
                .add(position.unsettledLoss)
                .atMost(position.spare(other))
                .subtract(position.settledValue);
        return price(contract.liquidationTicks(position.lots, scratch));
    }

    /** Turns the lots that a position would have with all its buys, and with all its sells, into the initial margin. */
    ExactNumber initialMargin(ExactNumber withBuys, ExactNumber withSells) {
        return initialMargin(withBuys.atLeast(withSells.negate()));
    }

    /** Turns an exposure into the initial margin. */
    ExactNumber initialMargin(ExactNumber lots) {
        return contract.initialMargin(contract.value(lots, prices.mark));
    }

    /** Works out what an account's position needs at the present mark, as if its orders had no losses. */
    void revalue(Position position) {
        CountedOrders.addLoss(position, scratch.set(position.orderLoss).negate());
        if (keepsCover) {
            position.lossOnFall.set(0);
            position.lossOnRise.set(0);
            addStress(position, position.lots, other.set(position.settledValue).subtract(value(position, scratch)));
        }
        review(position);
    }

    /** Adds what signed lots lose at a step from the mark, where they lose so much at the mark. */
    private void addStress(Position position, ExactNumber lots, ExactNumber loss) {
        contract.value(scratch.set(lots), step);
        position.lossOnFall.add(loss).add(scratch);
        position.lossOnRise.add(loss).subtract(scratch);
    }

    private void review(Position position) {
        Balance.Needs needs = position.balance.needs();
        needs.unsettledLosses.subtract(position.unsettledLoss);
        needs.maintenance.subtract(position.maintenance);
        position.unsettledLoss
                .set(position.settledValue)
                .subtract(value(position, position.maintenance))
                .atLeastZero();
        contract.maintenanceMargin(position.maintenance.abs());
        needs.unsettledLosses.add(position.unsettledLoss);
        needs.maintenance.add(position.maintenance);
        reviewExposure(position);
    }

    /** The lots of a position's counted orders have changed. */
    void reviewExposure(Position position) {
        ExactNumber initials = position.balance.needs().initial.subtract(position.initial);
        position.holding.exposure.subtract(position.exposure);
        position.exposure
                .set(position.lots)
                .add(position.buys)
                .atLeast(scratch.set(position.sells).subtract(position.lots));
        position.holding.exposure.add(position.exposure);
        initials.add(initialMargin(position.initial.set(position.exposure)));
        reviewLosses(position);
    }

    /** The losses of a position's counted orders have changed. */
    void reviewLosses(Position position) {
        if (keepsCover) {
            position.balance
                    .needs()
                    .stresses
                    .subtract(position.stress)
                    .add(position.stress
                            .set(position.lossOnFall)
                            .atLeast(position.lossOnRise)
                            .atLeastZero());
        }
        position.balance.update(scratch);
        balances.changed(position.balance);
    }

    /** Sets a number to what an order loses at a step below the mark (-1) or above it (1), and answers that number. */
    ExactNumber lossAtStep(int direction, long lots, boolean isBuy, long limitTicks, ExactNumber into) {
        return contract.orderLossAfter(into.set(direction * step), lots, isBuy, limitTicks, prices.mark);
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
            if (keepsCover) {
                addStress(position, change, contract.value(other.set(change), ticks - prices.mark));
            }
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
        findStep();
        prices.lastRunNs = clock.nowNs;
        scheduleMark();
    }

    /** An index or a given mark was accepted. */
    public void anchor(long ticks) {
        accruePremium();
        if (keepsCover) {
            guard.accept(ticks);
        }
    }

    public void index(long ticks) {
        anchor(ticks);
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
            long periodNs = clock.nowNs - prices.fundingSinceNs;
            // A mark that was pushed within a wider band could else cost more than a covered account can pay.
            scratch.set(Math.max(0, step - contract.band(guard.anchor))).multiply(periodNs);
            perLot.set(prices.bookPremium).atMost(scratch).atLeast(scratch.negate());
            contract.value(perLot.add(prices.premium).subtract(prices.bookPremium), 1)
                    .divide(periodNs);
        } else {
            perLot.set(0);
        }
        prices.premium.set(0);
        prices.bookPremium.set(0);
        prices.fundingSinceNs = clock.nowNs;
    }

    private void accruePremium() {
        if (prices.index != NO_TICKS) {
            long timeNs = isTrading && isPerpetual() ? clock.nowNs - prices.premiumNs : 0;
            prices.premium.add(scratch.set(prices.mark - prices.index).multiply(timeNs));
            prices.bookPremium.add(scratch.set(guard.hasAnchor() ? prices.mark - guard.anchor : 0)
                    .multiply(timeNs));
            prices.premiumNs = clock.nowNs;
        }
    }
}
