package org.tallystick.engine.risk;

import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.function.IntConsumer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Scope;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.index.OrderIds;
import org.tallystick.engine.index.OwnedOrders;
import org.tallystick.engine.request.EngineClock;
import org.tallystick.engine.request.LimitSetting;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.request.Problem;
import org.tallystick.engine.request.RecentTrade;

/**
 * The limits of {@code docs/reference/protection.md}. The market asks {@link #check} about every request, and reports
 * every change of an order's price or open quantity. Only the orders of participants that have a limit are counted.
 */
public final class Limits implements OrderCheck {
    private static final Refusal EXCEEDED = new Refusal(RejectReason.LIMIT_EXCEEDED, null);
    private static final LimitKind[] KINDS = Arrays.copyOf(LimitKind.values(), LimitKind.NULL_VAL.ordinal());

    private static final int LEAST_PREFETCHED_SETS = 256;

    /** What limits need to know of an instrument. */
    public interface Instruments {
        Amounts amounts(int instrumentId);

        /** The last trade price without its sign; 0 before the first trade. */
        long lastPriceSize(int instrumentId);
    }

    private final Orders orders;
    private final OrderIds byId;
    private final Instruments instruments;
    private final EngineClock clock;
    private final LimitTable table = new LimitTable();
    private final OrderUse asked = new OrderUse();

    /** The sets of the latest order, which is checked, entered and filled in a row. */
    private final OrderLimits latest = new OrderLimits();

    private AccountOwners owners;

    /** The price at which each order is counted, by handle. */
    private long[] prices = {};

    private boolean isEmpty = true;
    private long message;
    private long changes;

    public Limits(Orders orders, OrderIds byId, Instruments instruments, EngineClock clock) {
        this.clock = clock;
        this.orders = orders;
        this.byId = byId;
        this.instruments = instruments;
    }

    public void owners(AccountOwners accounts) {
        owners = accounts;
    }

    /** Combinations of owner and instrument that have limits. */
    public int count() {
        return table.count();
    }

    public boolean isEmpty() {
        return isEmpty;
    }

    /** Sets or removes a limit of an owner and an instrument that exist. Returns the problem, or null. */
    public Problem set(LimitSetting limit, long nextTradeId) {
        Problem problem = LimitRules.check(limit);
        Owner owner = limit.owner();
        LimitSet set = find(owner, limit.instrumentId());
        if (problem != null || set == null && limit.removes()) {
            return problem;
        }
        if (set == null) {
            if (table.count() == MessageLimits.MAX_LIMIT_SETS) {
                return Problem.of(RejectReason.BOUND_REACHED);
            }
            set = open(owner, limit.instrumentId());
        }
        set.set(limit, clock.nowNs, nextTradeId);
        if (set.settings().isEmpty()) {
            table.remove(set);
        }
        changed();
        return null;
    }

    private void changed() {
        isEmpty = table.count() == 0;
        changes++;
        latest.forget();
    }

    /** Null where the owner has no limit for that instrument, or for all. */
    public LimitSet find(Owner owner, int instrumentId) {
        return table.allOf(owner.participantId()).get(LimitTable.key(owner, instrumentId));
    }

    private LimitSet open(Owner owner, int instrumentId) {
        if (!table.hasLimits(owner.participantId())) {
            forEachOrder(new Owner(owner.participantId(), Owner.NO_ID, Owner.NO_ID), this::findFirstPrice);
        }
        LimitSet set = table.add(owner, instrumentId);
        forEachOrder(owner, order -> {
            if (instrumentId == Owner.NO_ID || instrumentId == orders.instrumentId(order)) {
                Amounts amounts = instruments.amounts(orders.instrumentId(order));
                long open = orders.leavesQty(order);
                set.add(
                        orders.sideIndex(order),
                        orders.flags(order),
                        1,
                        amounts.quantity(open),
                        amounts.value(prices[order], open));
            }
        });
        return set;
    }

    private void forEachOrder(Owner owner, IntConsumer visitor) {
        if (owner.scope() == Scope.PARTICIPANT) {
            int account = AccountOwners.ANY;
            while ((account = owners.nextAccount(owner.id(), account)) != AccountOwners.ANY) {
                forEachOrder(byId.accounts(), account, visitor);
            }
        } else {
            forEachOrder(owner.scope() == Scope.ACCOUNT ? byId.accounts() : byId.sessions(), owner.id(), visitor);
        }
    }

    private static void forEachOrder(OwnedOrders.Owners lists, int ownerId, IntConsumer visitor) {
        for (int order = lists.first(ownerId); order != Orders.NONE; order = lists.next(order)) {
            visitor.accept(order);
        }
    }

    /** The sets of a participant, its accounts and its sessions, by a key that is a place in the list of them. */
    public NavigableMap<Long, LimitSet> allOf(int participantId) {
        return table.allOf(participantId);
    }

    /** The messages a second that a participant may send in all instruments; 0 without such a limit, else at least 1. */
    public long messageRate(int participantId) {
        LimitSet set = table.get(Scope.PARTICIPANT, participantId, Owner.NO_ID);
        LimitSetting rate = set == null ? null : set.get(LimitKind.MESSAGE_RATE);
        return rate == null ? 0 : Math.max(1, rate.value() / MessageLimits.DECIMAL_ONE);
    }

    /** The position limit of an order's account or participant, or null. The check of money applies it. */
    public LimitSetting positionLimit(Scope scope, OrderCandidate order) {
        int ownerId = scope == Scope.ACCOUNT ? order.accountId : order.participantId;
        LimitSet set = table.get(scope, ownerId, order.instrumentId);
        return set == null ? null : set.get(LimitKind.POSITION);
    }

    /** Rises whenever a limit changes. It is not part of the state. */
    public long changes() {
        return changes;
    }

    public boolean hasSession(int sessionId) {
        return !table.ofOwner(new Owner(Owner.NO_ID, Owner.NO_ID, sessionId)).isEmpty();
    }

    public void forget(Owner owner) {
        remove(table.ofOwner(owner));
    }

    public void setTimeBack() {
        table.setTimeBack(clock.nowNs);
    }

    public void forgetInstrument(int instrumentId) {
        remove(table.ofInstrument(instrumentId));
    }

    private void remove(List<LimitSet> sets) {
        sets.forEach(table::remove);
        changed();
    }

    /** Whether there are so many sets that they leave the CPU cache between their orders. */
    public boolean isWorthPrefetching() {
        return table.count() >= LEAST_PREFETCHED_SETS;
    }

    /** Reads the sets that an account's order will probably need. The ids may be any numbers. */
    public long prefetch(int accountId, int instrumentId) {
        return table.prefetch(accountId, instrumentId);
    }

    /** The orders that are checked from now on are of another message. */
    public void beginMessage() {
        message++;
    }

    /** Passes most orders without flags with few comparisons, at the price for their value. Only {@link #check} rejects. */
    public boolean certainlyAllow(NewOrder order, long price) {
        OrderLimits limits = limitsOf(order.accountId, order.sessionId, order.instrumentId);
        return limits == null || limits.certainlyAllow(order.side.ordinal(), price, order.quantity);
    }

    /** The same for a replace. */
    public boolean certainlyAllow(int order, long price, long open) {
        OrderLimits limits = limitsOf(order);
        return limits == null || limits.certainlyAllow(orders.sideIndex(order), price, open);
    }

    private OrderLimits limitsOf(int order) {
        return limitsOf(orders.accountId(order), orders.sessionId(order), orders.instrumentId(order));
    }

    private OrderLimits limitsOf(int accountId, int sessionId, int instrumentId) {
        return latest.isFor(accountId, sessionId, instrumentId)
                ? latest
                : findLimits(accountId, sessionId, instrumentId);
    }

    private OrderLimits findLimits(int accountId, int sessionId, int instrumentId) {
        int participantId = owners.participantOf(accountId);
        if (!latest.isOfSession(participantId, sessionId) && !table.findSession(participantId, sessionId, latest)) {
            return null;
        }
        latest.begin(accountId, instrumentId, instruments.amounts(instrumentId));
        table.collect(participantId, accountId, sessionId, instrumentId, latest);
        return latest;
    }

    @Override
    public Refusal check(OrderCandidate order) {
        OrderLimits limits = limitsOf(order.accountId, order.sessionId, order.instrumentId);
        boolean isPlain = order.way != OrderCandidate.Way.LINKED && (order.flags & NewOrder.SHORT_SALE) == 0;
        if (limits == null || isPlain && limits.certainlyAllow(order.side, order.checkedPrice, order.quantity)) {
            return null;
        }
        Amounts amounts = limits.amounts();
        long quantity = amounts.quantity(order.quantity);
        long value = amounts.value(order.checkedPrice, order.quantity);
        if (order.leg == 0) {
            asked.clear();
        }
        asked.add(order.side, order.flags, 1, quantity, value);
        if (order.order != Orders.NONE) {
            long open = orders.leavesQty(order.order);
            asked.add(order.side, order.flags, -1, -amounts.quantity(open), -amounts.value(prices[order.order], open));
        }
        if (refuses(Scope.PARTICIPANT, order.participantId, order, amounts)
                || refuses(Scope.ACCOUNT, order.accountId, order, amounts)
                || refuses(Scope.SESSION, order.sessionId, order, amounts)) {
            return EXCEEDED;
        }
        if (order.way == OrderCandidate.Way.LINKED) {
            asked.add(order.side, order.flags, 0, 0, amounts.value(order.countedPrice, order.quantity) - value);
        }
        return null;
    }

    private boolean refuses(Scope scope, int ownerId, OrderCandidate order, Amounts amounts) {
        LimitSet general = table.get(scope, ownerId, Owner.NO_ID);
        LimitSet own = table.get(scope, ownerId, order.instrumentId);
        if (general == null && own == null) {
            return false;
        }
        for (LimitKind kind : KINDS) {
            LimitSet set = own != null && own.get(kind) != null ? own : general;
            if (set != null
                    && set.get(kind) != null
                    && set.refuses(kind, order, asked, amounts, message, clock.nowNs)) {
                return true;
            }
        }
        return false;
    }

    /** An order was accepted. */
    public void entered(int order) {
        if (!isEmpty) {
            enter(order);
        }
    }

    /** The price or the open quantity of an order may have changed. */
    public void changed(int order, long previousOpen) {
        if (!isEmpty) {
            change(order, previousOpen);
        }
    }

    /** An order has ended without a fill. */
    public void ended(int order, long previousOpen) {
        if (!isEmpty) {
            end(order, previousOpen, false);
        }
    }

    /** The same for the cancel of a resting limit order. The order is counted at its limit, which saves a cache miss. */
    public void cancelled(int order, long previousOpen) {
        if (!isEmpty) {
            end(order, previousOpen, true);
        }
    }

    private void change(int order, long previousOpen) {
        OrderLimits limits = limitsOf(order);
        if (limits != null) {
            count(limits, order, previousOpen, priceNow(order));
        }
    }

    private void end(int order, long previousOpen, boolean isAtItsLimit) {
        OrderLimits limits = limitsOf(order);
        if (limits != null) {
            long price = isAtItsLimit ? Math.abs(orders.price(order)) : prices[order];
            limits.uncount(orders.sideIndex(order), orders.flags(order), price, previousOpen);
        }
    }

    /** An order was changed by a replace that loses priority, which takes a token. */
    public void replaced(int order, long previousOpen) {
        if (!isEmpty) {
            replace(order, previousOpen);
        }
    }

    private void enter(int order) {
        OrderLimits limits = limitsOf(order);
        if (limits != null) {
            long open = orders.leavesQty(order);
            long quantity = limits.amounts().quantity(open);
            long value = limits.amounts().value(findFirstPrice(order), open);
            limits.countMessage(orders.sideIndex(order), orders.flags(order), 1, quantity, value, message, clock.nowNs);
        }
    }

    private void replace(int order, long previousOpen) {
        OrderLimits limits = limitsOf(order);
        if (limits != null) {
            long quantity = quantityChange(limits.amounts(), order, previousOpen);
            long value = revalue(limits.amounts(), order, previousOpen, priceNow(order));
            limits.countMessage(
                    orders.sideIndex(order),
                    orders.flags(order),
                    ordersChange(order),
                    quantity,
                    value,
                    message,
                    clock.nowNs);
        }
    }

    private long priceNow(int order) {
        long own = ownPrice(order);
        return own == Orders.NO_PRICE ? prices[order] : Math.abs(own);
    }

    private void count(OrderLimits limits, int order, long previousOpen, long price) {
        long quantity = quantityChange(limits.amounts(), order, previousOpen);
        long value = revalue(limits.amounts(), order, previousOpen, price);
        limits.count(orders.sideIndex(order), orders.flags(order), ordersChange(order), quantity, value);
    }

    /** -1 for an order with nothing open, otherwise 0. A branch would often be mispredicted. */
    private long ordersChange(int order) {
        return orders.leavesQty(order) - 1 >> Long.SIZE - 1;
    }

    private long quantityChange(Amounts amounts, int order, long previousOpen) {
        return amounts.quantity(orders.leavesQty(order)) - amounts.quantity(previousOpen);
    }

    /** Notes an order's price, and returns the change of its value since the order was counted last. */
    private long revalue(Amounts amounts, int order, long previousOpen, long price) {
        long before = amounts.value(prices[order], previousOpen);
        prices[order] = price;
        return amounts.value(price, orders.leavesQty(order)) - before;
    }

    private long findFirstPrice(int order) {
        makeRoom(order);
        long own = ownPrice(order);
        prices[order] = own == Orders.NO_PRICE ? instruments.lastPriceSize(orders.instrumentId(order)) : Math.abs(own);
        return prices[order];
    }

    private void makeRoom(int order) {
        if (order >= prices.length) {
            prices = Arrays.copyOf(prices, Math.max(Orders.LEAST_ORDERS, 2 * Integer.highestOneBit(order)));
        }
    }

    private long ownPrice(int order) {
        long price = orders.price(order);
        return price == Orders.NO_PRICE ? orders.terms().get(order, Term.STOP_PRICE) : price;
    }

    private boolean hasOwnPrice(int order) {
        return ownPrice(order) != Orders.NO_PRICE;
    }

    /** Two orders have been filled. */
    public void traded(int buy, int sell, long price, long quantity) {
        if (!isEmpty) {
            traded(buy, Math.abs(price), quantity);
            traded(sell, Math.abs(price), quantity);
        }
    }

    private void traded(int order, long price, long units) {
        OrderLimits limits = limitsOf(order);
        if (limits != null) {
            long previousOpen = orders.leavesQty(order) + units;
            long quantity = quantityChange(limits.amounts(), order, previousOpen);
            long value = revalue(limits.amounts(), order, previousOpen, priceNow(order));
            limits.countFill(
                    orders.sideIndex(order),
                    orders.flags(order),
                    ordersChange(order),
                    quantity,
                    value,
                    price,
                    units,
                    clock.nowNs);
        }
    }

    public void busted(RecentTrade trade) {
        long quantity = instruments.amounts(trade.instrumentId).quantity(trade.quantity);
        for (int side = 0; side < 2; side++) {
            int accountId = trade.accountIds[side];
            busted(Scope.PARTICIPANT, owners.participantOf(accountId), trade, side, quantity);
            busted(Scope.ACCOUNT, accountId, trade, side, quantity);
            busted(Scope.SESSION, trade.sessionIds[side], trade, side, quantity);
        }
    }

    private void busted(Scope scope, int ownerId, RecentTrade trade, int side, long quantity) {
        LimitSet own = table.get(scope, ownerId, trade.instrumentId);
        if (own != null) {
            own.busted(side, quantity, trade.tradeId);
        }
    }

    /** The price at which an order is counted that has none of its own; {@link Orders#NO_PRICE} for all other orders. */
    public long keptPrice(int order) {
        boolean isCounted = !isEmpty && table.hasLimits(owners.participantOf(orders.accountId(order)));
        return isCounted && !hasOwnPrice(order) ? prices[order] : Orders.NO_PRICE;
    }

    /** As a snapshot says, after the limits: counts the order at the price that {@link #keptPrice} gave. */
    public void restorePrice(int order, long price) {
        if (price < 0 || keptPrice(order) == Orders.NO_PRICE) {
            throw new IllegalStateException("limits do not count order " + orders.orderId(order) + " at " + price);
        }
        count(limitsOf(order), order, orders.leavesQty(order), price);
    }
}
