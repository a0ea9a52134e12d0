package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceChecks.refuseIf;
import static org.tallystick.engine.reference.ReferenceInstrument.those;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Standing;

/** New orders: single ones, pairs and brackets. */
record ReferenceEntry(ReferenceMarket market, ReferenceExchange.Access access) {
    void enter(List<Request.New> requests) {
        RejectReason denied =
                access.check(requests.get(0).sessionId(), requests.get(0).accountId());
        if (denied != RejectReason.NONE) {
            requests.forEach(request -> reject(request, denied, null));
            return;
        }
        List<ReferenceOrder> orders = new ArrayList<>();
        int at = 0;
        try {
            for (; at < requests.size(); at++) {
                orders.add(check(requests, at));
            }
            for (at = 1; requests.size() == 3 && at < 3; at++) {
                checkLeg(requests.get(0), requests.get(at), at == 1);
            }
        } catch (ReferenceChecks.FailedCheck failed) {
            for (int i = 0; i < requests.size(); i++) {
                if (i == at) {
                    reject(requests.get(i), failed.reason, failed.field);
                } else {
                    reject(requests.get(i), RejectReason.LINKED_ORDER_REJECTED, null);
                }
            }
            return;
        }
        market.lastOrderId += orders.size();
        if (orders.size() > 1) {
            ReferenceLinks.link(orders);
        }
        for (ReferenceOrder order : orders) {
            market.add(order);
            market.name(order);
            market.events.add(new Event.Accepted(order.state()));
        }
        List<ReferenceOrder> held = those(orders, order -> order.standing == Standing.HELD);
        held.forEach(market.trading::place);
        orders.removeAll(held);
        for (ReferenceOrder order : orders) {
            if (order.open > 0) {
                market.trading.place(order);
            }
        }
    }

    private void reject(Request.New request, RejectReason reason, OrderField field) {
        market.events.add(new Event.Rejected(request.asRejected(market.rulesVersion), reason, field));
    }

    /** Checks one order of a message, and answers it as it would be accepted. */
    private ReferenceOrder check(List<Request.New> all, int index) {
        Request.New request = all.get(index);
        refuseIf(
                request.instrumentId() != all.get(0).instrumentId(),
                RejectReason.LINK_ACROSS_INSTRUMENTS,
                OrderField.INSTRUMENT);
        if (all.size() == 2 || index > 0) {
            refuseIf(
                    request.ordType() == OrdType.MARKET || request.ordType() == OrdType.MARKET_TO_LIMIT,
                    RejectReason.CANNOT_REST,
                    OrderField.ORD_TYPE);
            refuseIf(request.isIocOrFok(), RejectReason.CANNOT_REST, OrderField.TIME_IN_FORCE);
        }

        ReferenceInstrument instrument = ReferenceChecks.instrument(market, request.instrumentId());
        ReferenceChecks.checkOrder(market, instrument, request);
        checkNames(request, all.subList(0, index));
        ReferenceOrder order = prepare(instrument, new ReferenceOrder(market.lastOrderId + 1 + index, request));
        checkBounds(instrument, order, all.size());
        refuseIf(order.type == OrdType.DARK, RejectReason.NO_REFERENCE_PRICE);
        refuseIf(order.is(OrdType.TRAILING_STOP) && order.stopPrice() == null, RejectReason.NO_REFERENCE_PRICE);
        refuseIf(
                order.is(OrdType.MARKET) && order.isForOneAuction() && instrument.lastTradePrice == null,
                RejectReason.NO_REFERENCE_PRICE);
        refuseIf(order.is(OrdType.MARKET_TO_LIMIT) && order.price == null, RejectReason.NO_LIQUIDITY);
        refuseIf(
                request.has(Request.New.POST_ONLY)
                        && order.standing == Standing.ACTIVE
                        && instrument.wouldTrade(order.isBuy(), order.price),
                RejectReason.WOULD_TRADE);
        return order;
    }

    private static void checkLeg(Request.New entry, Request.New leg, boolean takeProfit) {
        List<OrdType> types = takeProfit ? List.of(OrdType.LIMIT) : List.of(OrdType.STOP, OrdType.STOP_LIMIT);
        refuseIf(leg.side() == entry.side(), RejectReason.BAD_BRACKET, OrderField.SIDE);
        refuseIf(!types.contains(leg.ordType()), RejectReason.BAD_BRACKET, OrderField.ORD_TYPE);
        refuseIf(leg.quantity() != entry.quantity(), RejectReason.BAD_BRACKET, OrderField.ORDER_QTY);
        refuseIf(leg.isAtOpeningOrClose(), RejectReason.BAD_BRACKET, OrderField.TIME_IN_FORCE);
        refuseIf(leg.has(Request.New.POST_ONLY), RejectReason.BAD_BRACKET, OrderField.FLAGS);
    }

    private void checkNames(Request.New request, List<Request.New> before) {
        String text = request.terms().text();
        boolean numberTaken = market.named(request.accountId(), request.clOrdId()) != null;
        boolean textTaken = market.named(request.accountId(), text) != null;
        for (Request.New other : before) {
            numberTaken |= other.clOrdId() == request.clOrdId();
            textTaken |= !text.isEmpty() && other.terms().text().equals(text);
        }
        refuseIf(numberTaken, RejectReason.DUPLICATE_CL_ORD_ID);
        refuseIf(textTaken, RejectReason.DUPLICATE_CL_ORD_ID, OrderField.CL_ORD_TEXT);
    }

    private void checkBounds(ReferenceInstrument instrument, ReferenceOrder order, int count) {
        long auctionRoom = market.terms.maxAuctionOrders() - count;
        boolean follows = order.is(OrdType.PEGGED) || order.is(OrdType.TRAILING_STOP);
        refuseIf(
                !market.hasRoomFor(count)
                        || instrument.isCall() && instrument.restingOrders() > auctionRoom
                        || order.isForOneAuction()
                                && those(instrument.live, ReferenceOrder::isForOneAuction)
                                                .size()
                                        > auctionRoom
                        || follows
                                && instrument.ofType(order.request.ordType()).size() + count
                                        > market.terms.maxWorkPerStep(),
                RejectReason.BOUND_REACHED);
    }

    /** Gives an order its standing, and the prices that it takes from the market. */
    private static ReferenceOrder prepare(ReferenceInstrument instrument, ReferenceOrder order) {
        if (Objects.equals(order.terms.get(StatedTerm.DISPLAY_QTY), order.open)) {
            order.set(StatedTerm.DISPLAY_QTY, null);
        }
        order.stand(order.request.isStop() ? Standing.SLEEPING : Standing.ACTIVE);
        if (order.request.isAtOpeningOrClose() || order.is(OrdType.MARKET) && instrument.isCall()) {
            order.stand(order.standingIn(instrument.phase));
        } else if (order.is(OrdType.TRAILING_STOP)) {
            order.bestTrade = instrument.lastTradePrice;
            ReferenceSettling.tighten(instrument, order);
        } else if (order.is(OrdType.MARKET_TO_LIMIT) && instrument.bestAgainst(order.isBuy()) != null) {
            order.price = instrument.bestAgainst(order.isBuy()).price;
        } else if (order.request.isDark()) {
            order.price = instrument.darkLimit(order.request);
            order.set(StatedTerm.PEG_OFFSET, null);
            if (order.is(OrdType.DARK) && instrument.lastTradePrice != null) {
                order.type = order.stopPrice() >= instrument.lastTradePrice ? OrdType.DARK_ABOVE : OrdType.DARK_BELOW;
            }
        } else if (order.is(OrdType.PEGGED)) {
            order.set(StatedTerm.PEG_LIMIT, order.price);
            order.price = ReferencePegs.of(instrument).priceOf(order);
            order.stand(order.price == null ? Standing.PARKED : Standing.ACTIVE);
        }
        return order;
    }
}
