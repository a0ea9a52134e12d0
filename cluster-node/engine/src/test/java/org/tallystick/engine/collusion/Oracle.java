package org.tallystick.engine.collusion;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.codecs.types.Side;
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

    /** How often each kind of event and each reason occurred. */
    final Map<Object, Long> reach = new HashMap<>();

    private final Map<Loss, Long> losses = new EnumMap<>(Loss.class);
    private final Set<Long> references = new HashSet<>();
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

    private void requireAtMost(long allowed, long found, String what) {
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
        if (!references.add(reference)) {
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
        of.tick = tick;
        of.lot = lot;
        of.index = of.onTick(of.index);
        onOutsidePrice(of, of.onTick(of.anchor));
        changes.onAmended(of);
    }

    void onCycle(Derivative of, long price, long fundingPerLot) {
        long funding = Long.signum(fundingPerLot) * of.onLot(Math.abs(fundingPerLot)) / of.lot;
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
        gapAllowance = isGap && isMoving ? of.openInterest() * beyondStep : 0;
        lose(Loss.HOUSE_POSITION, of.lots[HOUSE] * (of.mark - price + funding));
        for (int account = 0; account <= Market.ACCOUNTS; account++) {
            due[account] = of.gainAt(account, price) - of.lots[account] / of.lot * fundingPerLot;
            of.settled[account] = of.lots[account] * price;
        }
        of.mark = price;
    }

    /** Comes before its settlement cycle. */
    void onFunding(Derivative of, long perLot, boolean isGiven) {
        isMoving |= isGiven || of.hasMoved;
        bystanderCause = Loss.BYSTANDER_FUNDING;
        long withinBand = Math.max(-of.widestBand * of.lot, Math.min(of.widestBand * of.lot, perLot));
        for (int account : Market.BYSTANDERS) {
            equities[account] -= Math.max(0, of.lots[account] / of.lot * withinBand);
        }
        count("computed funding", isGiven || perLot == 0 ? 0 : 1);
        of.widestBand = of.band();
        of.hasMoved = of.anchor != of.index;
    }

    /** An account has received money in a settlement, or paid it. */
    void onSettlement(int account, long amount) {
        due[account] -= amount;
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
        long spare = books.cover(account) + books.stress(account, of);
        missingMargin += Math.max(0, Math.abs(of.lots[account]) * of.step() - Math.max(0, spare));
        count("partial liquidations", lots == of.lots[account] ? 0 : 1);
        count("liquidations at a steady price", isMoving ? 0 : 1);
        of.trade(HOUSE, account, lots, of.mark);
        if (Market.BYSTANDERS.contains(account)) {
            bystanderCause = Loss.BYSTANDER_LIQUIDATED;
            exempt.set(account, Math.abs(of.mark - of.anchor) <= of.band());
        }
    }

    /** A liquidated account has paid the insurance fund. */
    void onCharge(int account, long amount) {
        seized[account] += Math.max(0, Math.min(amount, -books.cover(account) - books.stress(account, running)));
    }

    void onDeleveraging(Derivative of, int account, long lots, long price) {
        of.trade(HOUSE, account, lots, price);
        count("bystanders deleveraged at a steady price", !isMoving && Market.BYSTANDERS.contains(account) ? 1 : 0);
    }

    /** Comes before the trade changes the position. */
    void onFill(Derivative of, Books.Order order, long quantity) {
        if (order.isReduceOnly()) {
            long opposed = order.side() == Side.BUY ? -of.lots[order.account()] : of.lots[order.account()];
            requireAtMost(opposed, quantity, "fill of a reduce-only order");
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
