package org.tallystick.engine.market;

import static org.tallystick.engine.book.SpecialTerms.ABSENT;

import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.book.OrderTerms;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.request.NewOrder;

/** New orders that have passed the {@link PreTradeChecks}, alone or linked: all of a message are accepted, then placed. */
final class OrderEntry {

    private final LiveOrders live;
    private final Orders orders;
    private final OrderTerms terms;
    private final Executions executions;
    private final LinkedOrders links;
    private final PegPrices pegs;
    private final MarketEvents events;
    private final int[] linked = new int[NewOrderRules.BRACKET];

    OrderEntry(LiveOrders live, Executions executions, LinkedOrders links, PegPrices pegs, MarketEvents events) {

        this.live = live;
        this.orders = live.orders();
        this.terms = orders.terms();
        this.executions = executions;
        this.links = links;
        this.pegs = pegs;
        this.events = events;
    }

    void enter(NewOrder request, Instrument instrument) {
        int order = create(request, instrument, NewOrderRules.standingOf(request, instrument), false);
        live.limits().entered(order);
        events.orderAccepted(order);
        live.recount(instrument, order);
        if (orders.hasTerms(order)) {
            live.admit(order);
            executions.place(instrument, order);
        } else {
            executions.enter(instrument, order);
        }
        instrument.touched();
    }

    /** A pair, or the entry of a bracket and its legs. All are of one account. */
    void enterLinked(NewOrder[] requests, Instrument instrument) {
        boolean isBracket = NewOrderRules.isBracket(requests);
        for (int i = 0; i < requests.length; i++) {
            requests[i].terms.tagged.set(OrderField.CONTINGENCY_TYPE, TermRules.linkOf(requests[0]));
            linked[i] = create(requests[i], instrument, NewOrderRules.standingOf(requests, i, instrument), true);
            live.admit(linked[i]);
            live.limits().entered(linked[i]);
        }
        if (isBracket) {
            links.bracket(linked[0], linked[1], requests.length == NewOrderRules.BRACKET ? linked[2] : Orders.NONE);
            for (int leg = 1; leg < requests.length; leg++) {
                live.rest(instrument, linked[leg]);
            }
        } else {
            links.pair(linked[0], linked[1]);
        }
        for (int i = 0; i < requests.length; i++) {
            events.orderAccepted(linked[i]);
        }
        for (int i = 0; i < requests.length; i++) {
            live.recount(instrument, linked[i]);
        }
        executions.place(instrument, linked[0]);
        if (!isBracket && orders.isLive(linked[1])) {
            executions.place(instrument, linked[1]);
        }
        instrument.touched();
    }

    private int create(NewOrder request, Instrument instrument, Standing standing, boolean isLinked) {
        if (standing == Standing.SLEEPING && DarkOrders.isDark(request.ordType)) {
            DarkOrders.resolve(request, instrument);
        }
        int order = live.create(request);
        if (request.terms.get(Term.DISPLAY_QTY) >= request.quantity) {
            request.terms.set(Term.DISPLAY_QTY, ABSENT);
        }
        if (isLinked
                || standing != Standing.ACTIVE
                || !request.terms.areAbsent()
                || OrderRules.followsPosition(request, standing)
                || OrderRules.isForOneAuction(request.timeInForce)) {
            terms.open(order, request.terms);
            terms.standing(order, standing);
        }
        if (request.ordType == OrdType.MARKET_TO_LIMIT) {
            orders.reprice(order, NewOrderRules.opposite(request, instrument).bestPrice(), request.quantity);
        } else if (request.ordType == OrdType.TRAILING_STOP && standing != Standing.HELD) {
            terms.set(order, Term.STOP_PRICE, TrailingStops.firstStop(instrument, request));
            instrument.special().trailAnew();
        } else if (request.ordType == OrdType.PEGGED) {
            instrument.book().countPegs();
            terms.set(order, Term.PEG_LIMIT, request.price);
            orders.reprice(order, pegs.priceNow(instrument, order), request.quantity);
            terms.standing(order, Pegs.standingAt(orders.price(order)));
        }
        return order;
    }
}
