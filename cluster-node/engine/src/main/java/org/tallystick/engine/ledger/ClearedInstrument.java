package org.tallystick.engine.ledger;

import static org.tallystick.engine.ledger.ExactTable.NONE;
import static org.tallystick.engine.ledger.Positions.COST;
import static org.tallystick.engine.ledger.Positions.EXPOSURE;
import static org.tallystick.engine.ledger.Positions.INITIAL;
import static org.tallystick.engine.ledger.Positions.LOSS_ON_FALL;
import static org.tallystick.engine.ledger.Positions.LOSS_ON_RISE;
import static org.tallystick.engine.ledger.Positions.LOTS;
import static org.tallystick.engine.ledger.Positions.MAINTENANCE;
import static org.tallystick.engine.ledger.Positions.ORDER_LOSS;
import static org.tallystick.engine.ledger.Positions.SETTLED_VALUE;
import static org.tallystick.engine.ledger.Positions.STRESS;
import static org.tallystick.engine.ledger.Positions.UNSETTLED_LOSS;

import java.util.function.BooleanSupplier;
import java.util.function.LongUnaryOperator;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.OutsidePrice;
import org.tallystick.codecs.types.Scope;
import org.tallystick.engine.book.Divisor;
import org.tallystick.engine.book.OrderBook;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.request.EngineClock;
import org.tallystick.engine.request.InstrumentDefinition;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.risk.Amounts;

/**
 * The clearing state of an instrument: its contract and assets, and for a derivative its mark prices, positions and
 * insurance fund.
 */
public final class ClearedInstrument {
    /** Stands for a price that is not there. All prices of a cleared instrument are positive. */
    public static final long NO_TICKS = 0;

    static final long MILLISECOND_NS = 1_000_000;

    /** The prices of a derivative, in ticks, and its times. {@code ClearingRecord} says what each means. */
    public static final class Prices {
        public long mark;
        public long index;
        public long lastTrade;
        public long lastCycleNs;
        public boolean isExpired;
    }

    /** By participant id. */
    final RowIndex holdings = new RowIndex();

    int uncountedOrders;

    private final int id;
    private final boolean isDerivative;
    private final Asset quote;
    private final Asset base;

    /** By side, the asset that a spot order holds. */
    private final Asset[] held;

    /** By side, its balances. A derivative has none here. */
    private final RowIndex[] holders;

    private final Balance pool;
    private final Position house;
    private final ByAccount<Position> byAccount;
    private final Positions positions;
    private final Prices prices = new Prices();
    private final ExactNumber scratch = new ExactNumber();
    private final ExactNumber other = new ExactNumber();

    /** By side, the order losses of all accounts. */
    private final ExactNumber[] orderLosses = {new ExactNumber(), new ExactNumber()};

    private final CycleSchedule schedule;
    private final Funding funding;
    private final EngineClock clock;
    private final AccountBalances balances;
    private final PriceGuard guard;
    private final LiquidationBudget budget = new LiquidationBudget();
    private Contract contract;
    private SettlementTerms settlementTerms = SettlementTerms.NONE;
    private OrderBook book;
    private BooleanSupplier isCall;
    private QuoteLoss.ParkedPegs parkedPegs;
    private int ordersThroughMark;
    private Divisor tick;
    private Divisor lot;
    private long step;
    private boolean keepsCover;
    private boolean isTrading;

    /** The base asset is null for a derivative. */
    ClearedInstrument(
            int id,
            Contract contract,
            Asset quote,
            Asset base,
            CycleSchedule schedule,
            EngineClock clock,
            AccountBalances balances,
            Positions positions) {
        this.id = id;
        this.contract = contract;
        this.quote = quote;
        this.base = base;
        this.schedule = schedule;
        funding = new Funding(this, schedule, clock);
        this.clock = clock;
        this.balances = balances;
        this.positions = positions;
        byAccount = new ByAccount<>(row -> new Position(positions, row));
        house = new Position(positions, positions.begin(id, Contract.HOUSE, NONE, NONE));
        guard = new PriceGuard(clock);
        held = new Asset[] {quote, base};
        holders = base == null
                ? new RowIndex[] {new RowIndex(), new RowIndex()}
                : new RowIndex[] {quote.balances(), base.balances()};
        isDerivative = contract.terms().isDerivative();
        tick = new Divisor(contract.units().tickSize());
        lot = new Divisor(contract.units().lotSize());
        pool = Balance.ofExchange(balances.table, quote.id(), LedgerAccount.POOL);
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

    RowIndex holders(int side) {
        return holders[side];
    }

    public Balance pool() {
        return pool;
    }

    public Position house() {
        return house;
    }

    public ByAccount<Position> positions() {
        return byAccount;
    }

    /** The table that has the rows of its positions. */
    public Positions table() {
        return positions;
    }

    /** Whether an account has a position here, and lacks cover. */
    public boolean isUncovered(int accountId) {
        return !balances.table.isCovered(positions.balance(byAccount.row(accountId)));
    }

    /** Sets a number to what an account has available of the quote asset, and returns that number. */
    public ExactNumber available(int accountId, ExactNumber into) {
        return balances.table.available(quote.balances().row(accountId), into);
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

    public Funding funding() {
        return funding;
    }

    public SettlementTerms settlementTerms() {
        return settlementTerms;
    }

    /** The terms have passed the {@link ContractRules}. A payment that is due stays so, unless the interval changes. */
    public void settlementTerms(SettlementTerms terms) {
        boolean isNewInterval = terms.fundingIntervalMs() != settlementTerms.fundingIntervalMs();
        settlementTerms = terms;
        schedule.changed(funding);
        if (isNewInterval) {
            funding.scheduleNext();
        }
    }

    /** The same from a snapshot, which also has the schedule. */
    public void restoreTerms(SettlementTerms terms) {
        settlementTerms = terms;
    }

    /** Connects the instrument's book, its parked pegs, and whether it is in a call phase. */
    public void quotedBy(OrderBook quotes, QuoteLoss.ParkedPegs pegs, BooleanSupplier isInCall) {
        book = quotes;
        parkedPegs = pegs;
        isCall = isInCall;
    }

    OrderBook book() {
        return book;
    }

    QuoteLoss.ParkedPegs parkedPegs() {
        return parkedPegs;
    }

    boolean isCall() {
        return isCall.getAsBoolean();
    }

    /** Counts the orders that would lose against the mark price. Only then can a future have quotes beyond its band. */
    void countThroughMark(int change) {
        boolean hadAny = ordersThroughMark > 0;
        ordersThroughMark += change;
        if (hadAny != ordersThroughMark > 0 && !isPerpetual()) {
            quote.doubtfulPrices.onOrdersThroughMark(this, !hadAny);
        }
    }

    /** The running sum of the order losses of one side. Side 0 has the buys. */
    ExactNumber orderLosses(int side) {
        return orderLosses[side];
    }

    /** 1 if an account is long, -1 if it is short, else 0. */
    public int direction(int accountId) {
        return positions.direction(byAccount.row(accountId));
    }

    boolean isTrading() {
        return isTrading;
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

    /** Whether its computed mark prices are held near an outside price. */
    public boolean isProtected() {
        return keepsCover && prices.index != NO_TICKS;
    }

    /** The nearest mark price within the band. */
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

    /**
     * The clearing terms have passed the {@link ContractRules}. Margins and stresses are stale until the next
     * settlement cycle.
     */
    public void replaceTerms(MarginTerms terms) {
        contract = new Contract(terms.applyTo(contract.terms()), contract.units());
        guard.maxAgeMs = terms.maxPriceAgeMs();
        quote.doubtfulPrices.changed(guard);
    }

    /** Converts its ticks and lots. Where they change, its orders must be converted too, and a settlement cycle must follow. */
    public void amend(InstrumentDefinition next, Contract amended) {
        funding.accrue();
        Contract.Units old = contract.units();
        LongUnaryOperator convert =
                ticks -> ticks == NO_TICKS ? ticks : next.nearestPrice(ticks * old.tickSize()) / next.tickSize();
        prices.mark = convert.applyAsLong(prices.mark);
        prices.index = convert.applyAsLong(prices.index);
        prices.lastTrade = convert.applyAsLong(prices.lastTrade);
        guard.anchor = convert.applyAsLong(guard.anchor);
        guard.held = convert.applyAsLong(guard.held);
        funding.convert(old.tickSize(), next.tickSize());
        for (int each = byAccount.nextId(Contract.HOUSE); each != 0; each = byAccount.nextId(each)) {
            positions.convert(byAccount.row(each), old.lotSize(), next.lotSize(), scratch);
        }
        contract = amended;
        tick = new Divisor(next.tickSize());
        lot = new Divisor(next.lotSize());
    }

    /** What a flat liquidation account will cost the insurance fund in the next settlement cycle. */
    long houseLoss() {
        return Math.max(0, positions.saturated(house.row, SETTLED_VALUE));
    }

    /** The most that a reduce-only order may have open, once its account has traded so much more on the order's side. */
    public long reducible(int accountId, boolean isBuy, long traded) {
        int position = byAccount.row(accountId);
        long lotSize = contract.units().lotSize();
        return positions
                .get(position, LOTS, scratch)
                .multiply(isBuy ? -lotSize : lotSize)
                .add(-traded)
                .atLeastZero()
                .saturated();
    }

    /** The same for an untriggered order: the position that the account has once its counted orders of the other side fill. */
    public long protectable(int accountId, boolean isBuy) {
        int position = byAccount.row(accountId);
        return positions
                .get(position, LOTS, scratch)
                .multiply(isBuy ? -1 : 1)
                .add(positions.operand(position, Positions.counted(isBuy ? 1 : 0)))
                .multiply(contract.units().lotSize())
                .atLeastZero()
                .saturated();
    }

    /** What an account or a participant would use of its position limit with so many lots more, in the unit of limits. */
    public long exposure(Owner owner, ExactNumber more) {
        scratch.set(more)
                .add(
                        owner.scope() == Scope.ACCOUNT
                                ? positions.operand(byAccount.row(owner.accountId()), EXPOSURE)
                                : positions.holdings.operand(holdings.row(owner.participantId()), Holdings.EXPOSURES));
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

    /** Sets a number to the value of a position at the mark price, and returns that number. */
    public ExactNumber value(Position position, ExactNumber into) {
        return value(position.row, into);
    }

    ExactNumber value(int position, ExactNumber into) {
        return contract.value(positions.get(position, LOTS, into), prices.mark);
    }

    /** The price at which a position would be liquidated, or {@link Orders#NO_PRICE}. */
    public long liquidationPrice(Position view) {
        int position = view.row;
        if (!positions.isOfAccount(position)) {
            return Orders.NO_PRICE;
        }
        positions
                .backing(position, scratch)
                .add(positions.operand(position, UNSETTLED_LOSS))
                .atMost(positions.spare(position, other))
                .subtract(positions.operand(position, SETTLED_VALUE));
        return price(contract.liquidationTicks(view.lots(other), scratch));
    }

    /** Turns the lots that a position would have with all its buys, and with all its sells, into the initial margin. */
    ExactNumber initialMargin(ExactNumber withBuys, ExactNumber withSells) {
        return initialMargin(withBuys.atLeast(withSells.negate()));
    }

    /** Turns an exposure into the initial margin. */
    ExactNumber initialMargin(ExactNumber lots) {
        return contract.initialMargin(contract.value(lots, prices.mark));
    }

    /** Computes what an account's position needs at the current mark price, as if its orders had no losses. */
    void revalue(int position) {
        positions.addOrderLoss(
                position, positions.get(position, ORDER_LOSS, scratch).negate());
        if (keepsCover) {
            positions.get(position, SETTLED_VALUE, other).subtract(value(position, scratch));
            contract.value(positions.get(position, LOTS, scratch), step);
            positions.clear(position, LOSS_ON_FALL);
            positions.clear(position, LOSS_ON_RISE);
            addStress(position, scratch, other);
        }
        review(position);
    }

    /** Adds the losses of lots that gain so much in a step up, and lose so much at the mark price. It changes the latter. */
    private void addStress(int position, ExactNumber stepValue, ExactNumber loss) {
        positions.add(position, LOSS_ON_FALL, loss.add(stepValue));
        positions.add(position, LOSS_ON_RISE, loss.subtract(stepValue).subtract(stepValue));
    }

    private void review(int position) {
        positions.get(position, SETTLED_VALUE, other).subtract(value(position, scratch));
        positions.setNeed(position, UNSETTLED_LOSS, Balances.UNSETTLED_LOSSES, other.atLeastZero());
        positions.setNeed(position, MAINTENANCE, Balances.MAINTENANCES, contract.maintenanceMargin(scratch.abs()));
        reviewExposure(position);
    }

    /** The lots of a position's counted orders have changed. */
    void reviewExposure(int position) {
        positions.setExposure(position, positions.exposure(position, scratch));
        positions.setNeed(position, INITIAL, Balances.INITIALS, initialMargin(scratch));
        reviewLosses(position);
    }

    /** The losses of a position's counted orders have changed. */
    void reviewLosses(int position) {
        if (keepsCover) {
            positions.setNeed(position, STRESS, Balances.STRESSES, positions.stress(position, scratch));
        }
        balances.changed(positions.balance(position));
    }

    /** Sets a number to what an order loses at a step below the mark price (-1) or above it (1), and returns that number. */
    ExactNumber lossAtStep(int direction, long lots, boolean isBuy, long limitTicks, ExactNumber into) {
        return contract.orderLossAfter(into.set(direction * step), lots, isBuy, limitTicks, prices.mark);
    }

    /** Adds a signed number of lots to a position, at a price. */
    void trade(int position, ExactNumber change, long ticks) {
        boolean enlarges = positions.direction(position) != -change.signum();
        positions.add(position, SETTLED_VALUE, contract.value(scratch.set(change), ticks));
        positions.get(position, LOTS, other).abs();
        positions.add(position, LOTS, change);
        if (enlarges) {
            positions.add(position, COST, scratch);
        } else if (positions.direction(position) == change.signum()) {
            positions.set(position, COST, contract.value(positions.get(position, LOTS, scratch), ticks));
        } else {
            positions.get(position, LOTS, scratch).abs().multiply(positions.operand(position, COST));
            positions.set(position, COST, scratch.divide(other));
        }
        if (positions.isOfAccount(position)) {
            if (keepsCover) {
                contract.value(scratch.set(change), step);
                addStress(position, scratch, contract.value(other.set(change), ticks - prices.mark));
            }
            review(position);
        }
    }

    /** Its phase has changed. */
    public void onPhase(boolean isContinuous) {
        funding.accrue();
        restorePhase(isContinuous);
    }

    /** The same without time passing, as a snapshot says. */
    public void restorePhase(boolean isContinuous) {
        isTrading = isContinuous;
        scheduleMark();
    }

    /** Schedules its next timed mark price, if it can have one. */
    public void scheduleMark() {
        int intervalMs = contract.terms().markIntervalMs();
        boolean isTimed = intervalMs != ClearingTerms.ABSENT && isTrading && hasMark();
        schedule.set(schedule.marks, id, isTimed ? prices.lastCycleNs + intervalMs * MILLISECOND_NS : NewOrder.ABSENT);
    }

    /** Begins a settlement cycle at this mark price. Scheduled funding does not postpone the next timed mark price. */
    void mark(long ticks, boolean isScheduledFunding) {
        funding.accrue();
        prices.mark = ticks;
        countThroughMark(-ordersThroughMark);
        orderLosses[0].set(0);
        orderLosses[1].set(0);
        findStep();
        prices.lastCycleNs = isScheduledFunding ? prices.lastCycleNs : clock.nowNs;
        scheduleMark();
    }

    /** An index price or an explicit mark price was accepted. */
    public void anchor(long ticks) {
        funding.accrue();
        if (keepsCover) {
            guard.accept(ticks);
            quote.doubtfulPrices.changed(guard);
        }
    }

    /** The price guard has rejected a price that may be true. */
    public void holdPrice(OutsidePrice kind, long ticks) {
        guard.hold(kind, ticks);
        quote.doubtfulPrices.changed(guard);
    }

    public long withBasis(long indexTicks) {
        return contract.anchor(indexTicks, settlementTerms.basisPpm());
    }

    public void index(long ticks) {
        boolean isFirst = prices.index == NO_TICKS;
        anchor(withBasis(ticks));
        prices.index = ticks;
        if (isFirst) {
            funding.begin();
        }
    }

    /** Engine time has fallen from a later time. */
    public void setTimeBack(long fromNs) {
        funding.setTimeBack();
        prices.lastCycleNs = Math.min(prices.lastCycleNs, clock.nowNs);
        guard.setTimeBack(fromNs);
        quote.doubtfulPrices.changed(guard);
        budget.setTimeBack(clock.nowNs);
        scheduleMark();
    }
}
