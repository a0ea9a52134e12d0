package org.tallystick.engine.market;

import static org.tallystick.codecs.types.RejectReason.NONE;
import static org.tallystick.engine.book.SpecialTerms.ABSENT;

import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.book.BookSide;
import org.tallystick.engine.book.EntryList;
import org.tallystick.engine.book.OrderTerms;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.request.NewOrder;

/** New orders, alone or linked: all of a message are checked completely, then accepted, then placed. */
final class OrderEntry {
    private static final int BRACKET = 3;

    private final ListedInstruments instruments;
    private final LiveOrders live;
    private final Orders orders;
    private final OrderTerms terms;
    private final Executions executions;
    private final LinkedOrders links;
    private final Pegs pegs;
    private final MarketEvents events;
    private final int[] linked = new int[BRACKET];

    // Set by the exchange.
    long maxAuctionOrders = Long.MAX_VALUE;
    long maxFollowers;
    int rulesVersion = 1;
    long nowNs;

    OrderEntry(LiveOrders live, Executions executions, LinkedOrders links, Pegs pegs, MarketEvents events) {
        this.instruments = live.instruments();
        this.live = live;
        this.orders = live.orders();
        this.terms = orders.terms();
        this.executions = executions;
        this.links = links;
        this.pegs = pegs;
        this.events = events;
    }

    RejectReason newOrder(NewOrder request) {
        Instrument instrument = instruments.get(request.instrumentId);
        RejectReason reason = checkOrder(request, instrument);
        if (reason == NONE) {
            reason = checkText(request);
        }
        if (reason == NONE) {
            reason = checkMarket(request, instrument, 1);
        }
        if (reason != NONE) {
            events.orderRejected(request, reason);
            return reason;
        }
        Standing standing = standingOf(request, instrument);
        int order = create(request, instrument, standing, false);
        events.orderAccepted(order);
        if (orders.hasTerms(order)) {
            live.admit(order);
            executions.place(instrument, order);
        } else {
            executions.enter(instrument, order);
        }
        instrument.touched();
        return NONE;
    }

    /** Two orders are a pair; three are entry, take-profit and stop of a bracket. All are of one account. */
    RejectReason newLinkedOrders(NewOrder[] requests) {
        Instrument instrument = instruments.get(requests[0].instrumentId);
        boolean isBracket = requests.length == BRACKET;
        for (int i = 0; i < requests.length; i++) {
            RejectReason reason = checkLinked(requests, i, instrument);
            if (reason != NONE) {
                return refuse(requests, i, reason);
            }
        }
        for (int i = 1; isBracket && i < BRACKET; i++) {
            RejectReason reason = TermRules.checkBracketLeg(requests[i], requests[0], i == BRACKET - 1);
            if (reason != NONE) {
                return refuse(requests, i, reason);
            }
        }
        for (int i = 0; i < requests.length; i++) {
            linked[i] = create(
                    requests[i],
                    instrument,
                    isBracket && i > 0 ? Standing.HELD : standingOf(requests[i], instrument),
                    true);
            live.admit(linked[i]);
        }
        if (isBracket) {
            links.bracket(linked[0], linked[1], linked[2]);
            live.rest(instrument, linked[1]);
            live.rest(instrument, linked[2]);
        } else {
            links.pair(linked[0], linked[1]);
        }
        for (int i = 0; i < requests.length; i++) {
            events.orderAccepted(linked[i]);
        }
        executions.place(instrument, linked[0]);
        if (!isBracket && orders.isLive(linked[1])) {
            executions.place(instrument, linked[1]);
        }
        instrument.touched();
        return NONE;
    }

    private RejectReason refuse(NewOrder[] requests, int culprit, RejectReason reason) {
        for (int i = 0; i < requests.length; i++) {
            events.orderRejected(requests[i], i == culprit ? reason : RejectReason.LINKED_ORDER_REJECTED);
        }
        return reason;
    }

    private RejectReason checkLinked(NewOrder[] requests, int index, Instrument instrument) {
        NewOrder request = requests[index];
        RejectReason reason =
                requests.length == BRACKET && index == 0 ? NONE : TermRules.checkLeg(request, requests[0]);
        if (reason == NONE) {
            reason = checkOrder(request, instrument);
        }
        for (int i = 0; reason == NONE && i < index; i++) {
            if (requests[i].clOrdId == request.clOrdId) {
                reason = RejectReason.DUPLICATE_CL_ORD_ID;
            }
        }
        for (int i = 0; reason == NONE && i < index && !request.terms.text.isEmpty(); i++) {
            if (requests[i].terms.text.isSameAs(request.terms.text)) {
                reason = request.refuse(OrderField.CL_ORD_TEXT, RejectReason.DUPLICATE_CL_ORD_ID);
            }
        }
        if (reason == NONE) {
            reason = checkText(request);
        }
        return reason == NONE ? checkMarket(request, instrument, requests.length) : reason;
    }

    private RejectReason checkOrder(NewOrder request, Instrument instrument) {
        if (instrument == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        RejectReason reason = OrderRules.checkNew(request, instrument, rulesVersion, nowNs);
        return reason == NONE && !live.names().isFree(request.accountId, request.clOrdId)
                ? RejectReason.DUPLICATE_CL_ORD_ID
                : reason;
    }

    private RejectReason checkText(NewOrder request) {
        boolean isFree = request.terms.text.isEmpty()
                || terms.texts().find(request.accountId, request.terms.text) == Orders.NONE;
        return isFree ? NONE : request.refuse(OrderField.CL_ORD_TEXT, RejectReason.DUPLICATE_CL_ORD_ID);
    }

    /** Whether there is room for so many orders, and the prices that this one needs. */
    private RejectReason checkMarket(NewOrder request, Instrument instrument, int count) {
        // An uncross is one transaction: the orders that wait for it are bounded, and with them its trades.
        if (!live.hasRoom(count) || instrument.isCall() && instrument.book().orderCount() + count > maxAuctionOrders) {
            return RejectReason.BOUND_REACHED;
        }
        OrdType type = request.ordType;
        Standing standing = standingOf(request, instrument);
        if (standing != Standing.ACTIVE || OrderRules.isForOneAuction(request.timeInForce)) {
            SpecialOrders special = instruments.special(instrument);
            EntryList list = special.listOf(type, request.timeInForce, standing);
            if (list != null
                    && list.size() + count > (list == special.auctionOrders ? maxAuctionOrders : maxFollowers)) {
                return RejectReason.BOUND_REACHED;
            }
            boolean lacksPrice =
                    (type == OrdType.MARKET || type == OrdType.DARK) && instrument.lastPrice() == Instrument.NO_PRICE
                            || type == OrdType.TRAILING_STOP
                                    && TrailingStops.firstStop(instrument, request) == Instrument.NO_PRICE;
            return lacksPrice ? RejectReason.NO_REFERENCE_PRICE : NONE;
        }
        if (type == OrdType.MARKET_TO_LIMIT && opposite(request, instrument).isEmpty()) {
            return RejectReason.NO_LIQUIDITY;
        }
        return OrderRules.isPostOnly(request.flags)
                ? OrderRules.checkPassive(instrument, request.side, request.price)
                : NONE;
    }

    private static BookSide opposite(NewOrder request, Instrument instrument) {
        return instrument.book().side(request.side != Side.BUY);
    }

    /** Where a new order goes; a peg is parked until it has its price. */
    private static Standing standingOf(NewOrder request, Instrument instrument) {
        if (OrderRules.isForOneAuction(request.timeInForce)
                && !OrderRules.isItsAuction(request.timeInForce, instrument)) {
            return Standing.AWAITING_AUCTION;
        }
        return switch (request.ordType) {
            case STOP, STOP_LIMIT, TRAILING_STOP, DARK_ABOVE, DARK_BELOW, DARK -> Standing.SLEEPING;
            case PEGGED -> Standing.PARKED;
            case MARKET -> instrument.isCall() ? Standing.IN_AUCTION : Standing.ACTIVE;
            default -> Standing.ACTIVE;
        };
    }

    private int create(NewOrder request, Instrument instrument, Standing standing, boolean isLinked) {
        if (standing == Standing.SLEEPING && DarkOrders.isDark(request.ordType)) {
            DarkOrders.resolve(request, instrument);
        }
        int order = live.create(request);
        if (request.terms.get(Term.DISPLAY_QTY) == request.quantity) {
            request.terms.set(Term.DISPLAY_QTY, ABSENT);
        }
        if (isLinked
                || standing != Standing.ACTIVE
                || !request.terms.areAbsent()
                || OrderRules.isForOneAuction(request.timeInForce)) {
            terms.open(order, request.terms);
            terms.standing(order, standing);
        }
        if (request.ordType == OrdType.MARKET_TO_LIMIT) {
            orders.reprice(order, opposite(request, instrument).bestPrice(), request.quantity);
        } else if (request.ordType == OrdType.TRAILING_STOP) {
            terms.set(order, Term.STOP_PRICE, TrailingStops.firstStop(instrument, request));
            instrument.special().trailAnew();
        } else if (request.ordType == OrdType.PEGGED) {
            terms.set(order, Term.PEG_LIMIT, request.price);
            orders.reprice(order, pegs.priceNow(instrument, order), request.quantity);
            terms.standing(order, Pegs.standingAt(orders.price(order)));
        }
        return order;
    }
}
