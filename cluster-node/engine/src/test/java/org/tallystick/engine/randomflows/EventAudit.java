package org.tallystick.engine.randomflows;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.CapacityKind;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.engine.reference.Event;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.MarketView;
import org.tallystick.engine.reference.ReferenceExchange;
import org.tallystick.engine.reference.Request;

/**
 * Holds the events of a market against each other, knowing nothing of its rules: ids have no gaps, quantities are
 * conserved, an order that ended is not heard of again, no aggressor fills more than its bound or trades
 * outside the bands.
 */
final class EventAudit {
    /** What is known of one live order. */
    private static final class Account {
        BigInteger given;
        BigInteger withdrawn = BigInteger.ZERO;
        long open;
        long filled;
        /** As an aggressor, since it was last replaced or restated. */
        long fills;
    }

    private MarketTerms terms;
    private final Map<Long, Account> live = new HashMap<>();
    private final BandAudit bands;
    private final MoneyAudit money = new MoneyAudit();
    private long lastOrderId;
    private long lastTradeId;
    private int rulesVersion;

    EventAudit(MarketTerms terms) {
        this.terms = terms;
        bands = new BandAudit(terms);
        lastOrderId = ReferenceExchange.firstId(terms.shard()) - 1;
        lastTradeId = lastOrderId;
    }

    /** Takes the events of one request, and which instruments it leaves in the middle of an uncross. */
    void note(List<Event> events, int rulesVersion, IntPredicate isUncrossing) {
        this.rulesVersion = rulesVersion;
        events.forEach(this::note);
        money.note(events, rulesVersion);
        if (rulesVersion >= 4) {
            money.checkSolvency(rulesVersion, isUncrossing);
        }
        require(live.size() <= terms.maxOpenOrders(), "bound of live orders");
    }

    private void note(Event event) {
        if (event instanceof Event.Accepted accepted) {
            accept(accepted.order());
        } else if (event instanceof Event.Trade trade) {
            trade(trade);
        } else if (event instanceof Event.Replaced replaced) {
            replace(replaced);
        } else if (event instanceof Event.Restated restated) {
            restate(restated.order(), restated.reason());
        } else if (event instanceof Event.Reduced reduced) {
            withdraw(reduced.order(), reduced.reducedQty());
        } else if (event instanceof Event.Cancelled cancelled) {
            end(cancelled.order(), cancelled.cancelledQty());
        } else if (event instanceof Event.Expired expired) {
            end(expired.order(), expired.expiredQty());
        } else if (event instanceof Event.Told told) {
            bands.note(told.fields());
            if ("CapacitySet".equals(told.fields().message())) {
                terms = terms.withCapacity(
                        told.fields().choice("capacityKind", CapacityKind.class),
                        told.fields().number("capacity"));
            }
        }
    }

    private void accept(Event.OrderState order) {
        require(order.orderId() == ++lastOrderId, "order ids without gaps");
        require(order.leavesQty() > 0 && order.cumQty() == 0, "nothing of a new order is filled");
        Account account = new Account();
        account.given = BigInteger.valueOf(order.leavesQty());
        account.open = order.leavesQty();
        live.put(order.orderId(), account);
    }

    private void trade(Event.Trade trade) {
        require(trade.tradeId() == ++lastTradeId, "trade ids without gaps");
        require(trade.quantity() > 0, "something is traded");
        Event.TradeSide aggressor = trade.aggressor() == AggressorSide.BUY ? trade.buy() : trade.sell();
        require(bands.allows(trade, account(aggressor.orderId()).fills == 0, rulesVersion), "a trade within the bands");
        for (Event.TradeSide side : List.of(trade.buy(), trade.sell())) {
            Account account = account(side.orderId());
            account.open -= trade.quantity();
            account.filled += trade.quantity();
            check(account, side.orderId(), side.leavesQty(), side.cumQty());
            boolean buys = side == trade.buy();
            if (trade.aggressor() == (buys ? AggressorSide.BUY : AggressorSide.SELL)) {
                require(++account.fills <= terms.maxFillsPerCommand(), "bound of fills");
            }
            require(
                    side.price() == null || (buys ? side.price() >= trade.price() : side.price() <= trade.price()),
                    "a trade within both limits");
        }
    }

    private void replace(Event.Replaced replaced) {
        Event.OrderState order = replaced.order();
        Account account = account(order.orderId());
        require(account.open == replaced.previousLeavesQty(), "open quantity before a replace");
        resize(account, order);
    }

    private void restate(Event.OrderState order, RestateReason reason) {
        Account account = account(order.orderId());
        if (reason == RestateReason.DECREMENTED
                || reason == RestateReason.OTHER_FILLED
                || reason == RestateReason.POSITION_REDUCED) {
            withdraw(order, account.open - order.leavesQty());
        } else {
            boolean isCut = reason == RestateReason.ACTIVATED
                    && (order.flags() & Request.New.REDUCE_ONLY) != 0
                    && order.leavesQty() < account.open;
            require(
                    reason == RestateReason.ENTRY_FILLED || isCut || account.open == order.leavesQty(),
                    "restated quantity");
            resize(account, order);
        }
    }

    private void resize(Account account, Event.OrderState order) {
        account.fills = 0;
        account.given = account.given.add(BigInteger.valueOf(order.leavesQty() - account.open));
        account.open = order.leavesQty();
        check(account, order.orderId(), order.leavesQty(), order.cumQty());
    }

    private void withdraw(Event.OrderState order, long quantity) {
        Account account = account(order.orderId());
        require(quantity > 0, "something is taken off");
        account.open -= quantity;
        account.withdrawn = account.withdrawn.add(BigInteger.valueOf(quantity));
        check(account, order.orderId(), order.leavesQty(), order.cumQty());
    }

    private void end(Event.OrderState order, long quantity) {
        withdraw(order, quantity);
        require(order.leavesQty() == 0, "nothing is open in the end");
    }

    private Account account(long orderId) {
        Account account = live.get(orderId);
        require(account != null, "events are about orders that were accepted and have not ended");
        return account;
    }

    private void check(Account account, long orderId, long leavesQty, long cumQty) {
        require(account.open == leavesQty && leavesQty >= 0, "open quantity");
        require(account.filled == cumQty && cumQty >= 0, "filled quantity");
        BigInteger sum = BigInteger.valueOf(leavesQty).add(BigInteger.valueOf(cumQty));
        require(sum.bitLength() <= 63, "the total fits 63 bits");
        require(sum.add(account.withdrawn).equals(account.given), "quantity is conserved");
        if (leavesQty == 0) {
            live.remove(orderId);
        }
    }

    /** The state holds the orders that were accepted and have not ended, and no others. */
    void check(List<MarketView> views) {
        int count = 0;
        for (MarketView view : views) {
            for (Event.OrderState order : view.orders()) {
                Account account = account(order.orderId());
                require(account.open == order.leavesQty() && account.filled == order.cumQty(), "state of an order");
                count++;
            }
        }
        require(count == live.size(), "orders that have not ended are in the state");
    }

    static void require(boolean condition, String what) {
        if (!condition) {
            throw new AssertionError("does not hold: " + what);
        }
    }
}
