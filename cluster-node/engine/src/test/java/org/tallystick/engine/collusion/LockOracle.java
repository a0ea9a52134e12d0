package org.tallystick.engine.collusion;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.Side;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.VenueAccess;

/**
 * The part of the {@link Oracle} for doubtful prices: what the guard must hold, what may leave an account meanwhile, and
 * what must be free to leave.
 */
final class LockOracle {
    private static final long MOST_LOSS_AT_QUOTES_PPM = 100_000;

    private final Oracle oracle;
    private final Books books;

    /** The least that the present bust may leave available to each of its accounts with a stale position. */
    private final Map<Integer, Long> beforeBust = new HashMap<>();

    LockOracle(Oracle oracle) {
        this.oracle = oracle;
        books = oracle.books;
    }

    private boolean hasStalePosition(int account) {
        return books.isFair && books.derivatives.stream().anyMatch(each -> isLockedIn(each, account));
    }

    /** From version 7 on, orders are at risk without a position too. */
    private boolean isLockedIn(Derivative of, int account) {
        return (of.lots[account] != 0 || followsRisk()) && of.isStaleAt(books.nowNs);
    }

    private boolean followsRisk() {
        return books.rules.has(Rules.Feature.RISK_LOCKS);
    }

    /** Whether the account may only close positions. */
    private boolean isLocked(int account) {
        return account != VenueAccess.HOUSE && (books.isFirm ? isShortOfItsRisk(account) : hasStalePosition(account));
    }

    private boolean isShortOfItsRisk(int account) {
        long risk = risk(account);
        return risk > 0 && books.available(account) < risk;
    }

    /** What an account may have lost without the exchange knowing. */
    private long risk(int account) {
        Derivative future = books.derivative(Market.FUTURE);
        return staleRisk(account) + (future.isStaleAt(books.nowNs) ? 0 : lossAtQuotes(future, account));
    }

    private long staleRisk(int account) {
        long sum = 0;
        for (Derivative each : books.derivatives) {
            sum += staleRisk(account, each, 0, 0);
        }
        return sum;
    }

    /** The same in one derivative, without so much of the account's buys and sells. */
    private long staleRisk(int account, Derivative of, long fewerBuys, long fewerSells) {
        long longest = books.exposure(account, of, Side.BUY) - fewerBuys;
        long shortest = books.exposure(account, of, Side.SELL) - fewerSells;
        return isLockedIn(of, account)
                ? Math.max(
                        of.value(Math.max(longest, shortest), of.mark),
                        of.value(Math.max(0, shortest), of.held - of.mark))
                : 0;
    }

    /** A lock is measured before its command. So a reduce-only order need not leave what its own quantity adds to the lock. */
    private boolean leavesEarlierLock(Books.Order order) {
        int account = order.account();
        Derivative of = books.derivative(order.instrument());
        long own = order.isReduceOnly() && order.counts() ? order.open() : 0;
        long ownBuys = order.side() == Side.BUY ? own : 0;
        long added = staleRisk(account, of, 0, 0) - staleRisk(account, of, ownBuys, own - ownBuys);
        return books.isFirm && books.available(account) >= risk(account) - added;
    }

    /** What closing the position against the quotes beyond the band would lose. */
    private long lossAtQuotes(Derivative future, int account) {
        long left = Math.abs(future.lots[account]);
        long loss = 0;
        long[] closed = new long[Market.ACCOUNTS + 1];
        Side side = future.lots[account] > 0 ? Side.SELL : Side.BUY;
        // A lock is measured before its command, and so before a new order moves the prices of parked pegs.
        boolean countsParked = followsRisk()
                && books.entering.stream()
                        .map(books.orders::get)
                        .noneMatch(each -> each != null && each.instrument() == future.id);
        for (Books.Order quote : books.resting(future.id, side, each -> countsParked ? books.unparked(each) : each)) {
            long quantity = books.entering.contains(quote.id()) || quote.isMarket() ? 0 : Math.min(left, quote.open());
            if (quote.isReduceOnly() && followsRisk()) {
                quantity = Math.min(quantity, Math.max(0, books.opposed(quote) - closed[quote.account()]));
                closed[quote.account()] += quantity;
            }
            loss += future.value(quantity, lossOfAUnit(future, account, quote.price()));
            left -= quantity;
        }
        return loss;
    }

    private long lossOfAUnit(Derivative future, int account, long quote) {
        long sign = Long.signum(future.lots[account]);
        boolean isLifted = future.isCall() && !followsRisk();
        if (quote == 0 || future.index == 0 || isLifted || sign * (future.anchor - quote) <= future.band()) {
            return 0;
        }
        return Math.min(Math.max(0, sign * (future.mark - quote)), future.share(future.mark, MOST_LOSS_AT_QUOTES_PPM));
    }

    /** An index, a given mark or a final price was accepted, and is about to give this anchor. */
    void onPrice(Derivative of, long price, long anchor, boolean isFinal) {
        if (books.isFair && of.maxJumpPpm > 0) {
            boolean isNearTheMark = books.isFirm && isFinal && isNear(of, of.mark, price);
            oracle.require(
                    books.isConfirming ? isNear(of, of.held, price) : isNear(of, of.anchor, anchor) || isNearTheMark,
                    "a price has passed the guard");
        }
        of.held = 0;
        of.reference = books.isFirm && !books.rules.has(Rules.Feature.RESETTING_ANCHORS) ? of.reference : 0;
        of.anchorNs = books.nowNs;
    }

    private static boolean isNear(Derivative of, long from, long price) {
        return Math.abs(price - from) <= Math.max(of.tick, of.share(from, of.maxJumpPpm));
    }

    /** Comes before a withdrawal or a transfer. */
    void onPayment(int account, long amount) {
        Derivative future = books.derivative(Market.FUTURE);
        long position = future.lots[account];
        long best = books.best(future.id, position > 0 ? Side.SELL : Side.BUY);
        long lossAtTheBest = future.value(Math.abs(position), lossOfAUnit(future, account, best));
        oracle.count("payments limited by the quotes of a future", books.isFair && lossAtTheBest > 0 ? 1 : 0);
        onSpending(account, amount, books.isFirm ? 0 : lossAtTheBest, "payment");
    }

    /** Comes before cash goes into a hold, or pays for a spot order that had none. */
    void onSpotSpending(int account, long amount) {
        onSpending(account, amount, 0, "spending on spot");
    }

    private void onSpending(int account, long amount, long withheld, String way) {
        if (books.isFair) {
            boolean isBarred = !books.isFirm && hasStalePosition(account);
            long available = books.available(account);
            long risk = risk(account);
            oracle.requireAtMost(isBarred ? 0 : available - withheld, amount, way);
            oracle.count("spending beside a lock", risk > 0 ? 1 : 0);
            oracle.expect(
                    Promise.DOUBTFUL_GAIN_STAYS,
                    amount <= available - risk,
                    way + " of " + amount + " from " + available + ", with " + risk + " at risk");
        }
    }

    /** A payment was rejected for a doubtful price, with the largest amount that would pass. */
    void onWithheldPayment(int account, long most) {
        requireMeasured(account, most + 1, "a payment");
    }

    /** An order was rejected for a doubtful price. No margin, order loss and fee together cost three times its value. */
    void onWithheldOrder(Request.New order) {
        Derivative of = books.derivative(order.instrumentId());
        if (order.price() != null && !of.isStaleAt(books.nowNs)) {
            long value = of.value(order.quantity(), Math.max(order.price(), of.mark));
            requireMeasured(order.accountId(), 3 * value, "an order");
        }
    }

    private void requireMeasured(int account, long cost, String what) {
        long available = books.available(account);
        long risk = risk(account);
        oracle.expect(
                Promise.MEASURED_LOCK,
                cost > available - risk,
                what + " for " + cost + " is withheld from " + available + ", with " + risk + " at risk");
    }

    /** An order of a derivative begins to count, grows, or gets a more aggressive limit. */
    void onRisk(Books.Order order) {
        if (!books.isFair || order.account() == VenueAccess.HOUSE) {
            return;
        }
        List<Books.Order> side = books.ordersOf(order.account(), order.instrument()).stream()
                .filter(each -> each.counts() && each.side() == order.side())
                .toList();
        long open = side.stream().allMatch(Books.Order::isReduceOnly)
                ? 1
                : side.stream().mapToLong(Books.Order::open).sum();
        boolean fits = open <= books.opposed(order);
        oracle.expect(
                Promise.DOUBTFUL_GAIN_STAYS,
                fits || !isShortOfItsRisk(order.account()),
                "an order that does not fit the position spends what is at risk");
        oracle.require(fits || !isLocked(order.account()), "orders of a locked account against its position");
        onClosing(order, order.limit());
    }

    /** Each position of a locked account may lose its share of the cash. */
    void onClosing(Books.Order order, long price) {
        int account = order.account();
        Derivative of = books.derivative(order.instrument());
        if (of.lots[account] == 0 || !isLocked(account) || leavesEarlierLock(order)) {
            return;
        }
        long money = books.cash[account];
        long margins = 0;
        for (Derivative each : books.derivatives) {
            money += Math.min(0, each.gainAt(account, each.mark));
            margins += each.maintenance(account);
        }
        long loss = of.value(of.lots[account], of.mark - price);
        oracle.count("locked accounts that close at a loss", loss > 0 ? 1 : 0);
        oracle.requireAtMost(money * of.maintenance(account) / margins, loss, "closing loss of a locked account");
    }

    void beginBust(int account) {
        if (account != VenueAccess.HOUSE && hasStalePosition(account)) {
            beforeBust.put(
                    account, Math.min(books.available(account), books.isFirm ? staleRisk(account) : Long.MAX_VALUE));
        }
    }

    /** The bookings of a bust, if there was one, are complete. */
    void endBust() {
        beforeBust.forEach((account, before) -> oracle.requireAtMost(
                books.available(account),
                books.isFirm ? Math.min(before, staleRisk(account)) : before,
                "what a bust must leave to a locked account"));
        beforeBust.clear();
    }
}
