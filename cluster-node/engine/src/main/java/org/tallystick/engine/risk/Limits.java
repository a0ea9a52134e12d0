package org.tallystick.engine.risk;

import java.util.Arrays;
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
import org.tallystick.engine.request.LimitSetting;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.request.Problem;
import org.tallystick.engine.request.RecentTrade;

/**
 * The limits of {@code docs/protection.md}. The market asks {@link #check} about every request, and tells of every change
 * of an order's price or open quantity. Only the orders of participants that have a limit are counted.
 */
public final class Limits implements OrderCheck {
    private static final Refusal EXCEEDED = new Refusal(RejectReason.LIMIT_EXCEEDED, null);
    private static final LimitKind[] KINDS = Arrays.copyOf(LimitKind.values(), LimitKind.NULL_VAL.ordinal());

    /** What limits need to know of an instrument. */
    public interface Instruments {
        Amounts amounts(int instrumentId);

        /** The last trade price without its sign; 0 before the first trade. */
        long lastPriceSize(int instrumentId);
    }

    private final Orders orders;
    private final OrderIds byId;
    private final Instruments instruments;
    private final LimitTable table = new LimitTable();
    private final OrderUse asked = new OrderUse();
    private final OrderUse change = new OrderUse();
    private AccountOwners owners;

    /** The price at which each order is counted, by handle. */
    private long[] prices = {};

    private boolean isEmpty = true;
    private long nowNs;
    private long message;
    private long changes;

    public Limits(Orders orders, OrderIds byId, Instruments instruments) {
        this.orders = orders;
        this.byId = byId;
        this.instruments = instruments;
    }

    public void owners(AccountOwners accounts) {
        owners = accounts;
    }

    public void advance(long timeNs) {
        nowNs = timeNs;
    }

    public boolean isEmpty() {
        return isEmpty;
    }

    /** Sets or removes a limit of an owner and an instrument that exist. Answers why not, or null. */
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
        set.set(limit, nowNs, nextTradeId);
        if (set.settings().isEmpty()) {
            table.remove(set);
        }
        changed();
        return null;
    }

    private void changed() {
        isEmpty = table.count() == 0;
        changes++;
    }

    /** Null where the owner has no limit for that instrument, or for all. */
    public LimitSet find(Owner owner, int instrumentId) {
        return table.allOf(owner.participantId()).get(LimitTable.key(owner, instrumentId));
    }

    private LimitSet open(Owner owner, int instrumentId) {
        if (table.participant(owner.participantId()) == null) {
            forEachOrder(new Owner(owner.participantId(), Owner.NO_ID, Owner.NO_ID), this::findFirstPrice);
        }
        LimitSet set = table.add(owner, instrumentId);
        forEachOrder(owner, order -> {
            if (instrumentId == Owner.NO_ID || instrumentId == orders.instrumentId(order)) {
                measure(order, 0);
                set.add(change);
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
        LimitTable.Sets sets = table.participant(participantId);
        LimitSetting rate = sets == null || sets.general == null ? null : sets.general.get(LimitKind.MESSAGE_RATE);
        return rate == null ? 0 : Math.max(1, rate.value() / MessageLimits.DECIMAL_ONE);
    }

    /** Rises whenever a limit changes. It is no part of the state. */
    public long changes() {
        return changes;
    }

    public boolean hasSession(int sessionId) {
        return table.session(sessionId) != null;
    }

    public void forgetSession(int sessionId) {
        table.ofSession(sessionId).forEach(table::remove);
        changed();
    }

    /** The orders that are checked from now on are of another message. */
    public void beginMessage() {
        message++;
    }

    @Override
    public Refusal check(OrderCandidate order) {
        LimitTable.Sets participant = table.participant(order.participantId);
        if (participant == null) {
            return null;
        }
        Amounts amounts = instruments.amounts(order.instrumentId);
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
        if (refuses(participant, order, quantity, value)
                || refuses(table.account(order.accountId), order, quantity, value)
                || refuses(table.session(order.sessionId), order, quantity, value)) {
            return EXCEEDED;
        }
        if (order.way == OrderCandidate.Way.LINKED) {
            asked.add(order.side, order.flags, 0, 0, amounts.value(order.countedPrice, order.quantity) - value);
        }
        return null;
    }

    private boolean refuses(LimitTable.Sets sets, OrderCandidate order, long quantity, long value) {
        if (sets == null) {
            return false;
        }
        LimitSet general = sets.general;
        LimitSet own = sets.of(order.instrumentId);
        boolean isCertain = (general == null || general.certainlyAllows(asked, quantity, value, message, nowNs))
                && (own == null || own.certainlyAllows(asked, quantity, value, message, nowNs));
        return !isCertain && refuses(general, own, order);
    }

    private boolean refuses(LimitSet general, LimitSet own, OrderCandidate order) {
        Amounts amounts = instruments.amounts(order.instrumentId);
        for (LimitKind kind : KINDS) {
            LimitSet set = own != null && own.get(kind) != null ? own : general;
            if (set != null && set.get(kind) != null && set.refuses(kind, order, asked, amounts, message, nowNs)) {
                return true;
            }
        }
        return false;
    }

    /** An order was accepted. */
    public void entered(int order) {
        if (!isEmpty) {
            count(order, 0, true);
        }
    }

    /** The price or the open quantity of an order may have changed. */
    public void changed(int order, long previousOpen) {
        if (!isEmpty) {
            count(order, previousOpen, false);
        }
    }

    /** The same by a replace that loses priority, which takes a token. */
    public void replaced(int order, long previousOpen) {
        if (!isEmpty) {
            count(order, previousOpen, true);
        }
    }

    private void count(int order, long previousOpen, boolean pays) {
        int accountId = orders.accountId(order);
        LimitTable.Sets participant = table.participant(owners.participantOf(accountId));
        if (participant == null) {
            return;
        }
        if (pays && previousOpen == 0) {
            findFirstPrice(order);
        }
        measure(order, previousOpen);
        int instrumentId = orders.instrumentId(order);
        count(participant, instrumentId, pays);
        count(table.account(accountId), instrumentId, pays);
        count(table.session(orders.sessionId(order)), instrumentId, pays);
    }

    private void count(LimitTable.Sets sets, int instrumentId, boolean pays) {
        if (sets != null) {
            count(sets.general, pays);
            count(sets.of(instrumentId), pays);
        }
    }

    private void count(LimitSet set, boolean pays) {
        if (set != null) {
            set.add(change);
            if (pays) {
                set.pay(message, nowNs);
            }
        }
    }

    private void findFirstPrice(int order) {
        makeRoom(order);
        prices[order] = hasOwnPrice(order) ? 0 : instruments.lastPriceSize(orders.instrumentId(order));
    }

    private void makeRoom(int order) {
        if (order >= prices.length) {
            prices = Arrays.copyOf(prices, Math.max(Orders.LEAST_ORDERS, 2 * Integer.highestOneBit(order)));
        }
    }

    /** Works out the change since the order was counted last, and notes its price. */
    private void measure(int order, long previousOpen) {
        Amounts amounts = instruments.amounts(orders.instrumentId(order));
        long open = orders.leavesQty(order);
        long before = prices[order];
        long own = ownPrice(order);
        long price = own == Orders.NO_PRICE ? before : Math.abs(own);
        prices[order] = price;
        change.clear();
        change.add(
                orders.sideIndex(order),
                orders.flags(order),
                Long.signum(open) - Long.signum(previousOpen),
                amounts.quantity(open) - amounts.quantity(previousOpen),
                amounts.value(price, open) - amounts.value(before, previousOpen));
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
        int accountId = orders.accountId(order);
        LimitTable.Sets participant = table.participant(owners.participantOf(accountId));
        if (participant != null) {
            Amounts amounts = instruments.amounts(orders.instrumentId(order));
            long quantity = amounts.quantity(units);
            long value = amounts.value(price, units);
            measure(order, orders.leavesQty(order) + units);
            traded(participant, order, quantity, value);
            traded(table.account(accountId), order, quantity, value);
            traded(table.session(orders.sessionId(order)), order, quantity, value);
        }
    }

    private void traded(LimitTable.Sets sets, int order, long quantity, long value) {
        if (sets != null) {
            traded(sets.general, order, quantity, value);
            traded(sets.of(orders.instrumentId(order)), order, quantity, value);
        }
    }

    private void traded(LimitSet set, int order, long quantity, long value) {
        if (set != null) {
            set.add(change);
            set.traded(orders.sideIndex(order), quantity, value, nowNs);
        }
    }

    public void busted(RecentTrade trade) {
        long quantity = instruments.amounts(trade.instrumentId).quantity(trade.quantity);
        for (int side = 0; side < 2; side++) {
            int accountId = trade.accountIds[side];
            busted(table.participant(owners.participantOf(accountId)), trade, side, quantity);
            busted(table.account(accountId), trade, side, quantity);
            busted(table.session(trade.sessionIds[side]), trade, side, quantity);
        }
    }

    private static void busted(LimitTable.Sets sets, RecentTrade trade, int side, long quantity) {
        LimitSet own = sets == null ? null : sets.of(trade.instrumentId);
        if (own != null) {
            own.busted(side, quantity, trade.tradeId);
        }
    }

    /** The price at which an order is counted that has none of its own; {@link Orders#NO_PRICE} for all other orders. */
    public long keptPrice(int order) {
        boolean isCounted = !isEmpty && table.participant(owners.participantOf(orders.accountId(order))) != null;
        return isCounted && !hasOwnPrice(order) ? prices[order] : Orders.NO_PRICE;
    }

    /** As a snapshot says, after the limits: counts the order at the price that {@link #keptPrice} gave. */
    public void restorePrice(int order, long price) {
        if (price < 0 || keptPrice(order) == Orders.NO_PRICE) {
            throw new IllegalStateException("limits do not count order " + orders.orderId(order) + " at " + price);
        }
        int accountId = orders.accountId(order);
        Amounts amounts = instruments.amounts(orders.instrumentId(order));
        long open = orders.leavesQty(order);
        change.clear();
        change.add(orders.sideIndex(order), 0, 0, 0, amounts.value(price, open) - amounts.value(prices[order], open));
        prices[order] = price;
        count(table.participant(owners.participantOf(accountId)), orders.instrumentId(order), false);
        count(table.account(accountId), orders.instrumentId(order), false);
        count(table.session(orders.sessionId(order)), orders.instrumentId(order), false);
    }
}
