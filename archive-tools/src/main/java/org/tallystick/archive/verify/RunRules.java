package org.tallystick.archive.verify;

import static java.math.BigInteger.ONE;
import static java.math.BigInteger.ZERO;
import static java.math.BigInteger.valueOf;

import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.schema.OrderNumber;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.MarkKind;

/**
 * Works out who must pay, be liquidated and be deleveraged in the settlement cycles of one derivative, and compares the
 * events with that.
 */
final class RunRules {
    private static final String PRICE = "price";
    private static final String POSITION = "position";

    final DailyBudget budget = new DailyBudget();
    final Refunds refunds;

    private final Exposures exposures;
    private final Valuation valuation;
    private final Cover cover;
    private final Predicate<Rules.Feature> inForce;

    /** What accounts have yet to pay: first their losses, then their charges. */
    private final NavigableMap<Integer, BigInteger> payments = new TreeMap<>();

    private final Deque<Liquidation> liquidations = new ArrayDeque<>();

    /** The changes of positions that the last liquidation, deleveraging or expiry calls for. */
    private final List<Move> moves = new ArrayList<>();

    /** The orders that must be cancelled, by order id. */
    private final Map<Long, Exposure> doomedOrders = new TreeMap<>();

    private MarkKind cycle = MarkKind.NULL_VAL;

    /** Null unless the liquidation account has a position to close. */
    private Unwinding unwinding;

    private record Liquidation(Exposure exposure, BigInteger collateral, BigInteger lots, BigInteger charge) {}

    private record Move(int accountId, BigInteger lots, long ticks) {}

    private record Counterparty(Exposure exposure, BigInteger spare) {
        /** The least spare money per lot first, then by id. */
        int rank(Counterparty other) {
            int order = spare.multiply(other.exposure.lots.abs()).compareTo(other.spare.multiply(exposure.lots.abs()));
            return order == 0 ? Integer.compare(exposure.accountId, other.exposure.accountId) : order;
        }
    }

    /** How the liquidation account must close its position. */
    private final class Unwinding {
        final BigInteger lots;
        final BigInteger charges;
        final BigInteger allowance;
        final long price;
        final long limit;
        BigInteger deleveraged = ZERO;
        boolean hasOrder;

        /** Null until the liquidation account's orders have ended, since their trades change positions and cash. */
        private Queue<Counterparty> queue;

        Unwinding(BigInteger lots, BigInteger charges, long nowNs) {
            this.lots = lots;
            this.charges = charges;
            BigInteger pools = exposures.pool().add(valueOf(cover.asset.balance(LedgerAccount.COMMON_POOL, 0)));
            allowance = valueOf(budget.leftAt(nowNs)).min(pools);
            BigInteger perTick = valuation.value(lots.abs(), ONE);
            BigInteger paidTicks = charges.divide(perTick).min(valuation.range());
            price = valuation.worsened(lots, paidTicks);
            limit = valuation.worsened(lots, paidTicks.add(allowance.divide(perTick)));
        }

        /** The signed lots that can close at a price beyond the limit, so that the whole costs no more than at the limit. */
        BigInteger paidBySavings(long ticks) {
            Exposure house = exposures.house;
            BigInteger direction = valueOf(lots.signum());
            BigInteger extraPerLot = valuation.value(direction, valueOf(limit - ticks));
            if (extraPerLot.signum() <= 0 || !valuation.hasRefunds()) {
                return ZERO;
            }
            BigInteger allowed = valuation.value(lots.subtract(house.lots), valueOf(valuation.mark - limit));
            return allowed.subtract(house.unsettledLoss())
                    .divide(extraPerLot)
                    .min(house.lots.abs())
                    .multiply(direction);
        }

        Counterparty next() {
            if (queue == null) {
                queue = new PriorityQueue<>(Counterparty::rank);
                exposures.all().stream()
                        .filter(each -> each.lots.signum() == -lots.signum())
                        .forEach(each -> queue.add(new Counterparty(each, cover.spare(each))));
            }
            return queue.poll();
        }
    }

    RunRules(Exposures exposures, Predicate<Rules.Feature> inForce) {
        this.inForce = inForce;
        refunds = new Refunds(exposures);
        this.exposures = exposures;
        valuation = exposures.valuation;
        cover = exposures.cover;
    }

    /** The valuation has the new mark, and the positions are not yet settled. */
    void begin(MarkKind kind, BigInteger fundingPerLot) {
        cycle = kind;
        for (Exposure each : exposures.all()) {
            BigInteger loss = each.unsettledLoss().add(FundingRules.owedBy(each.lots, fundingPerLot));
            if (loss.signum() > 0) {
                expectPayment(each.accountId, loss.min(cover.spare(each)));
            }
        }
    }

    private void expectPayment(int accountId, BigInteger amount) {
        if (amount.signum() > 0) {
            payments.put(accountId, amount);
        }
    }

    /** An account pays its loss or its charge. */
    void onPayment(int accountId, long amount) {
        BigInteger due = Objects.requireNonNullElse(payments.remove(accountId), ZERO);
        if (!due.equals(valueOf(amount))) {
            throw Imbalance.ofRule(
                    cover.owner(accountId) + " pays " + cover.asset.amount(amount),
                    cover.asset.amount(due) + ", what it owes as far as its spare cash goes");
        }
    }

    void onSettled(long nowNs) {
        checkBooked();
        if (cycle == MarkKind.FINAL || cycle == MarkKind.PRE_FUNDING) {
            return;
        }
        BigInteger houseLots = exposures.house.lots;
        BigInteger charges = ZERO;
        for (Exposure each : exposures.all()) {
            Liquidation due = each.lots.signum() == 0 ? null : liquidationOf(each);
            if (due != null) {
                liquidations.add(due);
                refunds.onCharge(each.accountId, due.lots, due.charge);
                houseLots = houseLots.add(due.lots);
                charges = charges.add(due.charge);
            }
        }
        if (houseLots.signum() == 0) {
            refunds.share();
        } else {
            unwinding = new Unwinding(houseLots, charges, nowNs);
        }
    }

    /** Null if the position has its margin. Each lot frees at least as much margin as it is charged, so bisection finds the fewest. */
    private Liquidation liquidationOf(Exposure exposure) {
        BigInteger collateral = cover.collateral(exposure);
        BigInteger size = exposure.lots.abs();
        if (collateral.compareTo(valuation.maintenanceMargin(size)) >= 0) {
            return null;
        }
        BigInteger chargePerLot = valuation.value(ONE, valuation.range());
        BigInteger tooFew = ZERO;
        BigInteger enough = size;
        while (enough.subtract(tooFew).compareTo(ONE) > 0) {
            BigInteger lots = tooFew.add(enough).shiftRight(1);
            BigInteger needed = valuation.initialMargin(size.subtract(lots)).add(lots.multiply(chargePerLot));
            if (collateral.compareTo(needed) >= 0) {
                enough = lots;
            } else {
                tooFew = lots;
            }
        }
        BigInteger charge =
                enough.multiply(chargePerLot).min(cover.spare(exposure)).max(ZERO);
        return new Liquidation(exposure, collateral, enough.multiply(valueOf(exposure.lots.signum())), charge);
    }

    void onClosedOut(EventFields event) {
        checkBooked();
        Liquidation due = liquidations.poll();
        if (due == null || due.exposure.accountId != event.accountId()) {
            throw Imbalance.ofRule(
                    cover.owner(event.accountId()) + " is liquidated",
                    due == null
                            ? "no further liquidation, by collateral and maintenance margins"
                            : "that " + cover.owner(due.exposure.accountId) + " is next");
        }
        exposures.expectTicks("the price", event.number(PRICE), valuation.mark);
        exposures.expectLots("the position", event.exact(POSITION), due.exposure.lots);
        exposures.expectAmount("the cash", event.exact("cash"), cover.cash(event.accountId()));
        exposures.expectAmount("the collateral", event.exact("backing"), due.collateral);
        exposures.expectAmount(
                "the maintenance margin", event.exact("maintenance"), valuation.maintenanceMargin(due.exposure.lots));
        exposures.expectLots("the liquidated quantity", event.exact("closed"), due.lots);
        exposures.expectAmount("the charge", event.exact("charge"), due.charge);
        expectPayment(event.accountId(), due.charge);
        expectMoveToHouse(due.exposure, due.lots, valuation.mark, false);
    }

    private void expectMoveToHouse(Exposure from, BigInteger lots, long ticks, boolean keepsCounted) {
        moves.add(new Move(from.accountId, lots.negate(), ticks));
        moves.add(new Move(Contract.HOUSE, lots, ticks));
        BigInteger rest = from.lots.subtract(lots);
        from.orders.forEach((orderId, order) -> {
            boolean mayStay = inForce.test(Rules.Feature.LASTING_STOPS)
                    && order.protects(rest)
                    && (keepsCounted || !order.isCounted());
            if (!mayStay) {
                doomedOrders.put(orderId, from);
            }
        });
    }

    void onExpired(EventFields event) {
        checkBooked();
        if (cycle != MarkKind.FINAL) {
            throw Imbalance.ofRule("a position in " + valuation.symbol + " expires", "a final price before it");
        }
        BigInteger lots = exposures.of(event.accountId()).lots;
        exposures.expectTicks("the final price", event.number(PRICE), valuation.mark);
        exposures.expectLots("the expired position", event.exact(POSITION), lots);
        moves.add(new Move(event.accountId(), lots.negate(), valuation.mark));
    }

    /** A position changes without a trade, which the named event must have announced. */
    void onMove(int accountId, BigInteger lots, long ticks, String announcement) {
        Move move = new Move(accountId, lots, ticks);
        if (!moves.remove(move)) {
            throw Imbalance.ofRule(text(move) + " without a trade", announcement + " that states this");
        }
    }

    private String text(Move move) {
        return "the position of " + cover.owner(move.accountId) + " changes by " + valuation.quantity(move.lots)
                + " at " + valuation.price(move.ticks);
    }

    /** The lots have the sign of the position that the order closes. */
    void onHouseOrder(long limitPrice, BigInteger lots) {
        BigInteger due = unwinding().lots;
        if (unwinding.hasOrder) {
            due = unwinding.paidBySavings(valuation.ticks(limitPrice));
        } else {
            exposures.expectTicks("the limit of the liquidation order", limitPrice, unwinding.limit);
        }
        unwinding.hasOrder = true;
        BigInteger most = valuation.mostLots();
        Imbalance.expect(
                "what the liquidation order closes", lots, due.min(most).max(most.negate()), valuation::quantity);
    }

    void onDeleveraged(EventFields event) {
        Counterparty due = unwinding().next();
        if (due == null || due.exposure.accountId != event.accountId()) {
            throw Imbalance.ofRule(
                    cover.owner(event.accountId()) + " is deleveraged",
                    due == null
                            ? "an opposite position"
                            : "that " + cover.owner(due.exposure.accountId)
                                    + " is next, with the least spare cash per lot");
        }
        BigInteger rest = exposures.house.lots;
        BigInteger lots = due.exposure.isReducedBy(rest) || rest.signum() == 0 ? rest.negate() : due.exposure.lots;
        exposures.expectTicks("the deleveraging price", event.number(PRICE), unwinding.price);
        exposures.expectTicks("the mark", event.number("markPrice"), valuation.mark);
        exposures.expectLots("the position", event.exact(POSITION), due.exposure.lots);
        exposures.expectLots("the deleveraged quantity", event.exact("closed"), lots);
        exposures.expectAmount("the spare cash", event.exact("spare"), due.spare);
        unwinding.deleveraged = unwinding.deleveraged.subtract(lots);
        expectMoveToHouse(due.exposure, lots, unwinding.price, true);
    }

    /** The common insurance fund has topped up the instrument's fund. */
    void onTopUp() {
        unwinding();
        exposures.expectAmount(
                "the insurance fund after the common fund's payment",
                exposures.pool(),
                exposures.house.unsettledLoss());
    }

    void onLiquidationEnded(EventFields event) {
        BigInteger spent =
                exposures.house.unsettledLoss().subtract(unwinding().charges).max(ZERO);
        if (spent.compareTo(unwinding.allowance) > 0) {
            throw Imbalance.ofRule(
                    "the liquidation account loses " + cover.asset.amount(spent) + " beyond the charges",
                    "at most the " + cover.asset.amount(unwinding.allowance)
                            + " that budget and insurance funds allow");
        }
        exposures.expectTicks("the deleveraging price", event.number(PRICE), unwinding.price);
        exposures.expectLots("the position of the liquidation account", event.exact(POSITION), unwinding.lots);
        exposures.expectLots("the deleveraged quantity", event.exact("deleveraged"), unwinding.deleveraged);
        exposures.expectAmount("the sum of the charges", event.exact("charges"), unwinding.charges);
        exposures.expectAmount("the budget spent", event.exact("spent"), spent);
        exposures.expectAmount(
                "the budget spent today", event.exact("spentToday"), valueOf(budget.spend(spent.longValueExact())));
        refunds.share();
        unwinding = null;
    }

    private Unwinding unwinding() {
        checkLiquidated();
        if (unwinding == null) {
            throw Imbalance.ofRule(
                    "the liquidation account acts in " + valuation.symbol,
                    "a settlement cycle that gave it a position");
        }
        return unwinding;
    }

    private void checkBooked() {
        if (!payments.isEmpty()) {
            onPayment(payments.firstKey(), 0);
        }
        if (!moves.isEmpty()) {
            throw Imbalance.ofRule("a change of a position is missing", "that " + text(moves.get(0)));
        }
    }

    private void checkLiquidated() {
        checkBooked();
        Liquidation missed = liquidations.peek();
        if (missed != null) {
            throw Imbalance.ofRule(
                    cover.owner(missed.exposure.accountId) + " is not liquidated in " + valuation.symbol
                            + ", with collateral of " + cover.asset.amount(missed.collateral),
                    "that the liquidation account takes " + valuation.quantity(missed.lots));
        }
    }

    /** Before the next settlement cycle, and with {@code NULL_VAL} at the end of a transaction. */
    void checkEnded(MarkKind next) {
        if (cycle == MarkKind.PRE_FUNDING && next != MarkKind.FUNDING) {
            throw Imbalance.ofRule("a PRE_FUNDING cycle of " + valuation.symbol + " stands alone", "funding after it");
        }
        checkLiquidated();
        if (unwinding != null) {
            throw Imbalance.ofRule("a liquidation in " + valuation.symbol + " has not ended", "its sums");
        }
        refunds.checkPaid();
        doomedOrders.forEach((orderId, exposure) -> {
            if (exposure.orders.containsKey(orderId)) {
                throw Imbalance.ofRule(
                        cover.owner(exposure.accountId) + " keeps order " + OrderNumber.text(orderId),
                        "that its liquidation or deleveraging cancels it");
            }
        });
        doomedOrders.clear();
    }
}
