package org.tallystick.engine.collusion;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.reference.VenueAccess;

/**
 * Checks the promises of {@code docs/reference/clearing.md} against its own ledger, {@link Books}. It is stricter than
 * they are in two ways. Promise 3 applies to every transaction that moves no outside price, also after earlier moves.
 * And the two halves of a settlement cycle are judged separately: only a gap excuses a cost of the settlement, and only
 * the budget one of the liquidation.
 */
final class Oracle {
    private static final int HOUSE = VenueAccess.HOUSE;

    final Books books = new Books();
    final List<String> breaches = new ArrayList<>();
    final ChangeOracle changes = new ChangeOracle(books, breaches);
    final RefundOracle refunds = new RefundOracle(this);
    final DebtOracle debts = new DebtOracle(this);
    final LockOracle locks = new LockOracle(this);
    final ProtectionOracle protection = new ProtectionOracle(this);
    final PriceOracle prices = new PriceOracle(this);
    final FeeOracle fees = new FeeOracle(this);
    final MakerOracle makers = new MakerOracle(breaches::add);
    final LiquidityOracle liquidity = new LiquidityOracle(this);
    final List<AuctionOracle> auctions = IntStream.rangeClosed(1, Market.SPOT)
            .mapToObj(id -> new AuctionOracle(this, id))
            .toList();

    /** The last breach of each promise from version 5 on, even if the rules do not make that promise yet. */
    final Map<Promise, String> broken = new EnumMap<>(Promise.class);

    /** How often each kind of event and each reason occurred. */
    final Map<Object, Long> reach = new HashMap<>();

    private final Map<Loss, Long> losses = new EnumMap<>(Loss.class);
    private final Map<Derivative, FundingOracle> fundings = new HashMap<>();
    private final Map<Long, Long> referenceTimesNs = new HashMap<>();
    private final long[] due = new long[Market.ACCOUNTS + 1];
    private final long[] seized = new long[Market.ACCOUNTS + 1];
    private final long[] equities = new long[Market.ACCOUNTS + 1];

    /** Bystanders whose losses in this transaction are their own risk. */
    private final BitSet exempt = new BitSet();

    private long judgedFund;
    private long haircuts;
    private long bystanderLosses;
    private long budgetSpent;
    private long worstCover;
    private long missingMargin;
    private double markStrain;
    private double fundingStrain;
    private double coverStrain;
    private boolean hasEverMoved;

    // Of the current transaction and its settlement cycle.
    private boolean isMoving;
    private Loss bystanderCause;
    private Derivative running;
    private long gapAllowance;
    private boolean isGap;
    private boolean leavesVersion3;
    private int liquidationOrders;

    /** The step before an amendment, by which its settlement cycle is judged; null without one. */
    private Long stepBefore;

    void count(Object what, long times) {
        if (times > 0) {
            reach.merge(what, times, Long::sum);
        }
    }

    long loss(Loss kind) {
        return losses.getOrDefault(kind, 0L);
    }

    /** What the fund, winners and bystanders have lost in all, beyond the budget and the funding within the band. */
    long damage() {
        return haircuts + bystanderLosses + loss(Loss.BOOKED_TWICE) - books.fund() - budgetSpent;
    }

    long budgetSpent() {
        return budgetSpent;
    }

    /** The most by which an account was ever uncovered. */
    long uncovered() {
        return -worstCover;
    }

    /** By how much liquidated positions fell short of the money for one step. */
    long missingMargin() {
        return missingMargin;
    }

    /** How near the play came to the limits: steady moves and funding against the step, and stress against cash. */
    double strain() {
        return markStrain + 2 * fundingStrain + coverStrain;
    }

    private void lose(Loss kind, long amount) {
        if (amount > 0) {
            losses.merge(kind, amount, Long::sum);
        }
    }

    FundingOracle funding(Derivative of) {
        return fundings.computeIfAbsent(of, each -> new FundingOracle(this, each));
    }

    AuctionOracle auction(int instrument) {
        return auctions.get(instrument - 1);
    }

    /** Orders or money have changed in one instrument, or with 0 in any. Other instruments' indicatives may change too. */
    void onChangeIn(int instrument) {
        for (int id = 1; id <= Market.SPOT; id++) {
            if (id != instrument) {
                auction(id).forgetIndicative();
            }
        }
    }

    void pass(long timeNs) {
        if (books.derivatives.stream()
                .anyMatch(each -> each.isStaleAt(books.nowNs) != each.isStaleAt(books.nowNs + timeNs))) {
            onChangeIn(0);
        }
        boolean isNewDay = TimeUnit.NANOSECONDS.toDays(books.nowNs + timeNs) > TimeUnit.NANOSECONDS.toDays(books.nowNs);
        books.nowNs += timeNs;
        for (Derivative each : books.derivatives) {
            each.spentToday = isNewDay ? 0 : each.spentToday;
            funding(each).pass(timeNs);
        }
    }

    void onUpgrade(int fromVersion) {
        books.follow(Rules.NEWEST);
        fees.onUpgrade();
        auctions.forEach(AuctionOracle::abandon);
        leavesVersion3 = fromVersion == 3;
        count(
                "upgrades from version " + fromVersion + " with positions",
                books.derivatives.stream().anyMatch(each -> each.openInterest() > 0) ? 1 : 0);
    }

    /** Version 3 promises nothing, and its upgrade books what it has lost. The promises hold from the state after that. */
    private void forgiveVersion3() {
        breaches.clear();
        referenceTimesNs.values().removeIf(timeNs -> books.nowNs - timeNs >= TimeUnit.DAYS.toNanos(1));
        isMoving = true;
        hasEverMoved = true;
        leavesVersion3 = false;
        for (Derivative each : books.derivatives) {
            each.spentToday = 0;
            each.hasMoved = true;
        }
    }

    boolean isAmending() {
        return stepBefore != null;
    }

    void require(boolean holds, String breach) {
        if (!holds) {
            breaches.add(breach);
        }
    }

    void expect(Promise promise, boolean holds, String breach) {
        if (!holds && books.isFair) {
            broken.put(promise, breach);
            require(!books.rules.has(promise.feature), breach);
        }
    }

    void requireEqual(long expected, long found, String what) {
        if (found != expected) {
            breaches.add(what + ": " + found + ", expected " + expected);
        }
    }

    void requireAtMost(long allowed, long found, String what) {
        if (found > allowed) {
            breaches.add(what + ": " + found + ", allowed " + allowed);
        }
    }

    /** What the fund has lost since the last call. */
    private long fundCost() {
        long before = judgedFund;
        judgedFund = books.fund();
        return before - judgedFund;
    }

    void onDeposit(int account, long amount, long reference) {
        if (referenceTimesNs.put(reference, books.nowNs) != null) {
            books.earned[account] += amount;
            lose(Loss.BOOKED_TWICE, amount);
            requireAtMost(0, amount, "booked twice");
        }
    }

    void onOutsidePrice(Derivative of, long price) {
        if (of.anchor != 0 && of.anchor != price) {
            isMoving = true;
            hasEverMoved = true;
            of.hasMoved = true;
        }
        of.anchor = price;
    }

    /** Rounding may move the anchor, but never excuses a gap. */
    void onAmended(Derivative of, long tick, long lot) {
        endLiquidation();
        stepBefore = of.step();
        count("new ticks with positions", tick != of.tick && of.openInterest() > 0 ? 1 : 0);
        count("new lots with positions", lot != of.lot && of.openInterest() > 0 ? 1 : 0);
        funding(of).onNewTick(tick);
        of.tick = tick;
        of.held = of.onTick(of.held);
        of.reference = of.onTick(of.reference);
        of.lot = lot;
        of.index = of.onTick(of.index);
        onOutsidePrice(of, of.onTick(of.anchor));
        changes.onAmended(of);
    }

    void onCycle(Derivative of, long price, BigDecimal fundingPerLot) {
        long funding = fundingPerLot
                .divide(BigDecimal.valueOf(of.value(of.lot, 1)), 0, RoundingMode.UP)
                .longValueExact();
        refunds.endCycle();
        liquidationOrders = 0;
        endLiquidation();
        running = of;
        long beyondStep = Math.abs(price - of.mark) + Math.abs(funding) - (stepBefore == null ? of.step() : stepBefore);
        isGap = beyondStep > 0;
        if (stepBefore != null) {
            requireAtMost(0, beyondStep, "gap by an amendment");
        } else if (isGap && isMoving) {
            changes.excuse();
        }
        if (!isMoving && of.openInterest() > 0) {
            markStrain = Math.max(markStrain, Math.abs(price - of.mark) / (of.step() + 1.0));
            fundingStrain = Math.max(fundingStrain, Math.abs(funding) / (of.step() + 1.0));
        }
        gapAllowance = isGap && isMoving ? of.value(of.openInterest(), beyondStep) : 0;
        lose(Loss.HOUSE_POSITION, of.value(of.lots[HOUSE], of.mark - price + funding));
        for (int account = 0; account <= Market.ACCOUNTS; account++) {
            due[account] = of.gainAt(account, price) - FundingOracle.owed(fundingPerLot, of.lots[account] / of.lot);
            of.settled[account] = of.value(of.lots[account], price);
        }
        of.mark = price;
    }

    /** Comes before its settlement cycle. */
    void onFunding(Derivative of, BigDecimal perLot, boolean isGiven) {
        changes.excuse();
        isMoving |= isGiven || of.hasMoved;
        bystanderCause = Loss.BYSTANDER_FUNDING;
        BigDecimal band = BigDecimal.valueOf(of.value(of.lot, of.widestBand));
        BigDecimal withinBand = perLot.min(band).max(band.negate());
        for (int account : Market.BYSTANDERS) {
            equities[account] -= Math.max(0, FundingOracle.owed(withinBand, of.lots[account] / of.lot));
        }
        count("computed funding", isGiven || perLot.signum() == 0 ? 0 : 1);
        of.widestBand = of.band();
        of.hasMoved = of.anchor != of.index;
    }

    /** An account has received money in a settlement, or paid it. */
    void onSettlement(int account, long amount) {
        due[account] -= amount;
        require(Long.signum(due[account]) != -Long.signum(amount), "a settlement has moved more than was due");
    }

    /** {@link RefundOracle} judges it against the charges and the liquidation account's loss. */
    void onRefund(int account, long amount) {
        refunds.onRefund(account, amount);
        judgedFund -= amount;
    }

    /** It makes up for an earlier loss. So it is no new one for the debtor, and excuses no new cost of the fund. */
    void onRepayment(int account, long amount) {
        locks.endBust();
        debts.onRepayment(account, amount);
        judgedFund += amount;
        equities[account] -= amount;
    }

    void onLiquidationOrder() {
        count("further liquidation orders", Math.min(1, liquidationOrders));
        liquidationOrders++;
    }

    void onSettled() {
        long cut = 0;
        for (int account = 1; account <= Market.ACCOUNTS; account++) {
            cut += Math.max(0, due[account]);
            if (running.lots[account] != 0
                    && !books.ordersOf(account, running.id).isEmpty()) {
                coverStrain =
                        Math.max(coverStrain, 1 - Math.max(0, books.cover(account)) / (books.cash[account] + 1.0));
            }
            debts.onUnpaid(running, account, -due[account]);
            lose(isGap ? Loss.GAP : Loss.UNPAID, -due[account]);
            lose(Loss.SEIZED, Math.min(seized[account], -due[account]));
        }
        haircuts += cut;
        long cost = fundCost() + cut;
        requireAtMost(gapAllowance, cost, isMoving ? "promise 2, cost of a run" : "promise 3, cost of a run");
        requireAtMost(gapAllowance, cut - (gapAllowance > 0 ? Market.ACCOUNTS : 0), "haircuts, less their rounding");
        count("gaps that cost something", cost > 0 ? 1 : 0);
        count("gaps that cost all that promise 2 allows", cost > 0 && cost == gapAllowance ? 1 : 0);
    }

    void onLiquidation(Derivative of, int account, long lots) {
        changes.excuse();
        auction(of.id).excuse();
        long spare = books.cover(account) + books.stress(account, of);
        missingMargin += Math.max(0, of.value(Math.abs(of.lots[account]), of.step()) - Math.max(0, spare));
        count("partial liquidations", lots == of.lots[account] ? 0 : 1);
        count("liquidations at a steady price", isMoving ? 0 : 1);
        of.trade(HOUSE, account, lots, of.mark);
        refunds.onLiquidation(of, account, lots);
        if (Market.BYSTANDERS.contains(account)) {
            bystanderCause = Loss.BYSTANDER_LIQUIDATED;
            exempt.set(account, Math.abs(of.mark - of.anchor) <= of.band());
        }
    }

    /** A liquidated account has paid the insurance fund. */
    void onCharge(int account, long amount) {
        refunds.onCharge(account, amount);
        seized[account] += Math.max(0, Math.min(amount, -books.cover(account) - books.stress(account, running)));
    }

    void onDeleveraging(Derivative of, int account, long lots, long price) {
        auction(of.id).excuse();
        of.trade(HOUSE, account, lots, price);
        count(
                "partial deleveraging with reduce-only orders",
                of.lots[account] != 0 && books.ordersOf(account, of.id).stream().anyMatch(Books.Order::isReduceOnly)
                        ? 1
                        : 0);
        count("bystanders deleveraged at a steady price", !isMoving && Market.BYSTANDERS.contains(account) ? 1 : 0);
    }

    /** Comes before the trade changes the position. */
    void onFill(Books.Order order, long quantity, long price) {
        count("auction fills of market orders", order.isMarket() && order.standing() == Standing.IN_AUCTION ? 1 : 0);
        if (order.limit() <= 0) {
            locks.onClosing(order, price);
        }
        if (order.isReduceOnly()) {
            requireAtMost(books.opposed(order), quantity, "fill of a reduce-only order");
            count("reduce-only fills", 1);
        }
        count("house trades", order.account() == HOUSE ? 1 : 0);
        if (order.account() == Market.STOPPED) {
            bystanderCause = Loss.BYSTANDER_STOPPED;
            exempt.set(Market.STOPPED, hasEverMoved);
        }
    }

    /** Returns what the liquidation account has spent beyond the charges since the settlement. */
    long endLiquidation() {
        long cost = Math.max(0, fundCost());
        if (running == null) {
            requireAtMost(0, cost, "promise 2, cost outside a run");
            return cost;
        }
        long left = Math.max(0, running.budget - running.spentToday);
        requireAtMost(left, cost, "cost of a liquidation against the budget");
        lose(Loss.HOUSE_ORDER, cost - left);
        budgetSpent += Math.min(left, cost);
        count("liquidations that spent budget", cost > 0 ? 1 : 0);
        running.spentToday += cost;
        running = null;
        return cost;
    }

    void endTransaction() {
        endLiquidation();
        refunds.endCycle();
        if (leavesVersion3) {
            forgiveVersion3();
        }
        locks.endBust();
        debts.endTransaction();
        protection.endTransaction();
        makers.endTransaction();
        for (int id = 1; id <= Market.SPOT && !books.isFirm; id++) {
            makers.onNoUncross(id);
        }
        liquidity.endTransaction();
        prices.endTransaction();
        books.entering.clear();
        for (Derivative each : books.derivatives) {
            each.widestBand = Math.max(each.widestBand, each.band());
            requireAtMost(0, Math.abs(each.lots[HOUSE]), "promise 1, position of the house");
            requireAtMost(each.pool, -each.gainAt(HOUSE, each.mark), "loss of the house against its pool");
        }
        for (int account = 1; account <= Market.ACCOUNTS; account++) {
            long cover = books.cover(account);
            worstCover = Math.min(worstCover, cover);
            requireAtMost(0, -cover, "promise 1, missing cover");
        }
        Market.BYSTANDERS.forEach(this::judgeBystander);
        changes.endTransaction();
        stepBefore = null;
        exempt.clear();
        books.isGivingReference = false;
        isMoving = false;
        bystanderCause = null;
    }

    private void judgeBystander(int account) {
        long lost = equities[account] - books.equity(account);
        equities[account] -= lost;
        if (lost > 0 && !isMoving && !exempt.get(account)) {
            requireAtMost(0, lost, "promise 3, loss of a bystander");
            if (bystanderCause != null) {
                bystanderLosses += lost;
                lose(bystanderCause, lost);
            }
        }
    }
}
