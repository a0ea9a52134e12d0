package org.tallystick.engine.seededbugs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.market.Exchange;
import org.tallystick.engine.randomflows.Flow;
import org.tallystick.engine.reference.Event;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.risk.OrderCandidate;
import org.tallystick.engine.risk.OrderCheck;
import org.tallystick.engine.undertest.ExchangeUnderTest;

/** A market with a check that notes what it lets pass. No order may stand or trade other than as it was checked last. */
public final class CheckedMarket {
    private static final OrderCheck.Refusal REFUSAL =
            new OrderCheck.Refusal(RejectReason.BOUND_REACHED, CancelReason.FILL_LIMIT);

    private record Passed(Standing standing, long price, long quantity) {}

    private record Name(int accountId, long clOrdId) {}

    private final Map<Name, Passed> newOrders = new HashMap<>();
    private final Map<Long, Passed> liveOrders = new HashMap<>();
    private final Set<OrderCandidate.Way> refusedWays;
    private final int refusesOneIn;
    private final ExchangeUnderTest market;

    private Exchange exchange;
    private Orders orders;
    private int asked;
    private long effects;

    private CheckedMarket(Flow flow, int refusesOneIn, Set<OrderCandidate.Way> refusedWays) {
        this.refusesOneIn = refusesOneIn;
        this.refusedWays = refusedWays;
        market = new ExchangeUnderTest(flow.terms(), 1, this::equip);
    }

    /** Runs flows, and returns what escaped the check, or else the paths on which it rejected an order. */
    public static String run(List<Flow> flows, int refusesOneIn) {
        Set<OrderCandidate.Way> refusedWays = EnumSet.noneOf(OrderCandidate.Way.class);
        try {
            flows.forEach(flow -> new CheckedMarket(flow, refusesOneIn, refusedWays).run(flow));
            return "refused " + refusedWays;
        } catch (AssertionError escaped) {
            return escaped.getMessage();
        }
    }

    private void equip(Exchange equipped, Orders itsOrders) {
        exchange = equipped;
        orders = itsOrders;
        exchange.checks().add(this::check);
        exchange.effects().add((tradeId, price, quantity, buy, sell, aggressor) -> {
            effects++;
            requireChecked(buy, quantity, true);
            requireChecked(sell, quantity, true);
        });
    }

    private void run(Flow flow) {
        long trades = 0;
        for (Request request : flow.requests()) {
            trades += market.ask(request).stream()
                    .filter(Event.Trade.class::isInstance)
                    .count();
            assertEquals(trades, effects, "unchecked: trades that the effect has heard of");
            market.checkInvariants();
            exchange.instruments()
                    .forEach(instrument -> exchange.forEachOrder(instrument, order -> requireChecked(order, 0, false)));
            newOrders.clear();
        }
    }

    private OrderCheck.Refusal check(OrderCandidate order) {
        asked++;
        if (asked % refusesOneIn == 0) {
            refusedWays.add(order.way);
            return REFUSAL;
        }
        Passed passed = new Passed(order.standing, order.price, order.quantity);
        if (order.order == Orders.NONE) {
            newOrders.put(new Name(order.accountId, order.clOrdId), passed);
        } else {
            liveOrders.put(orders.orderId(order.order), passed);
        }
        return null;
    }

    private void requireChecked(int order, long justFilled, boolean hasTraded) {
        Passed passed = liveOrders.computeIfAbsent(
                orders.orderId(order), id -> newOrders.get(new Name(orders.accountId(order), orders.clOrdId(order))));
        Standing standing = orders.terms().standing(order);
        boolean canTrade = hasTraded || standing == Standing.ACTIVE || standing == Standing.IN_AUCTION;
        boolean isAsChecked = passed != null
                && orders.leavesQty(order) + justFilled <= passed.quantity
                && (standing == Standing.PARKED || orders.price(order) == passed.price)
                && (!canTrade && passed.standing != Standing.HELD || standing == passed.standing);
        assertTrue(
                isAsChecked,
                () -> "unchecked: order " + orders.orderId(order) + " is " + standing + " with "
                        + orders.leavesQty(order) + " at " + orders.price(order) + ", after " + passed);
    }
}
