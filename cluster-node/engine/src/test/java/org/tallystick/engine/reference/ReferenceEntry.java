package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceChecks.refuseIf;
import static org.tallystick.engine.reference.ReferenceInstrument.those;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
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
            for (at = 1; isBracket(requests) && at < requests.size(); at++) {
                checkLeg(requests, at);
            }
            // Limits count an order as it was asked for, before the check of money cuts it or gives it a limit.
            List<ReferenceOrder> asked =
                    orders.stream().map(ReferenceOrder::copy).toList();
            for (at = 0; at < requests.size(); at++) {
                checkControls(orders.get(at), asked.subList(0, at));
                market.funds.check(orders.get(at), null, orders.subList(0, at));
            }
        } catch (ReferenceChecks.FailedCheck failed) {
            for (int i = 0; i < requests.size(); i++) {
                if (i == at) {
                    reject(requests.get(i), failed);
                } else {
                    reject(requests.get(i), RejectReason.LINKED_ORDER_REJECTED, null);
                }
            }
            return;
        }
        ReferenceLinks.link(orders, isBracket(requests));
        orders.forEach(this::accept);
        orders.forEach(market.funds::hold);
        List<ReferenceOrder> held = those(orders, order -> order.standing == Standing.HELD);
        held.forEach(market.trading::place);
        orders.removeAll(held);
        place(orders);
    }

    /** Checks and accepts one side of a mass quote, without placing it. */
    ReferenceOrder acceptQuote(Request.New side) {
        ReferenceOrder order = check(List.of(side), 0);
        checkControls(order, List.of());
        market.funds.check(order, null, List.of());
        accept(order);
        market.funds.hold(order);
        return order;
    }

    private void accept(ReferenceOrder order) {
        if (order.displayed() == order.open) {
            order.set(StatedTerm.DISPLAY_QTY, null);
            order.stand(order.standing);
        }
        market.lastOrderId++;
        market.limits.takeTokens(order);
        market.add(order);
        market.name(order);
        market.events.add(new Event.Accepted(order.state()));
    }

    void place(List<ReferenceOrder> orders) {
        for (ReferenceOrder order : orders) {
            if (order.open > 0) {
                market.trading.place(order);
            }
        }
    }

    private static boolean isBracket(List<Request.New> all) {
        return all.size() == 3 || all.get(0).terms().contingency() == StatedLink.ONE_TRIGGERS_OTHER;
    }

    private void checkControls(ReferenceOrder order, List<ReferenceOrder> earlier) {
        market.massCancels.checkNotBlocked(order, order.request.sessionId());
        if (!order.is(OrdType.MARKET) && (market.isVersion7() || !order.is(OrdType.MARKET_TO_LIMIT))) {
            market.instrumentOf(order).protection.checkCollar(order);
        }
        market.limits.check(order, null, earlier);
    }

    void reject(Request.New request, ReferenceChecks.FailedCheck failed) {
        reject(request, failed.reason, failed.field);
        market.tell(failed.detail);
    }

    private void reject(Request.New request, RejectReason reason, OrderField field) {
        market.events.add(new Event.Rejected(request.asRejected(market.rulesVersion), reason, field));
    }

    /** Checks one order of a message, and answers it as it would be accepted. */
    private ReferenceOrder check(List<Request.New> all, int index) {
        Request.New request = all.get(index);
        StatedTerms link = all.get(0).terms();
        refuseIf(
                request.terms().has(StatedTerm.CONTINGENCY_TYPE)
                        && (all.size() == 1
                                || request.terms().contingency() != link.contingency()
                                || all.size() == 3 && link.contingency() == StatedLink.ONE_TRIGGERS_OTHER),
                RejectReason.FIELD_NOT_ALLOWED,
                OrderField.CONTINGENCY_TYPE);
        refuseIf(
                request.instrumentId() != all.get(0).instrumentId(),
                RejectReason.LINK_ACROSS_INSTRUMENTS,
                OrderField.INSTRUMENT);
        if (all.size() == 2 && !isBracket(all) || index > 0) {
            refuseIf(
                    request.ordType() == OrdType.MARKET || request.ordType() == OrdType.MARKET_TO_LIMIT,
                    RejectReason.CANNOT_REST,
                    OrderField.ORD_TYPE);
            refuseIf(request.isIocOrFok(), RejectReason.CANNOT_REST, OrderField.TIME_IN_FORCE);
        }

        ReferenceInstrument instrument = ReferenceChecks.instrument(market, request.instrumentId());
        ReferenceChecks.checkOrder(market, instrument, request);
        checkNames(request, all.subList(0, index));
        ReferenceOrder order = new ReferenceOrder(market.lastOrderId + 1 + index, request);
        order.set(StatedTerm.CONTINGENCY_TYPE, link.get(StatedTerm.CONTINGENCY_TYPE));
        boolean isHeld = index > 0 && isBracket(all);
        boolean trailsLater = isHeld && order.is(OrdType.TRAILING_STOP) && ReferenceLinks.reduces(order.terms);
        if (trailsLater) {
            order.stand(Standing.HELD);
        } else {
            prepare(instrument, order);
        }
        order.beginValue(instrument);
        checkBounds(instrument, order, all.size());
        refuseIf(
                (isHeld || request.isStop())
                                && !market.quotas.allowsUncounted(instrument, order.participantId(), all.size())
                        || !market.reduceOnly.hasRoom(order, all.size()),
                RejectReason.BOUND_REACHED);
        refuseIf(order.type == OrdType.DARK, RejectReason.NO_REFERENCE_PRICE);
        refuseIf(
                order.is(OrdType.TRAILING_STOP) && order.stopPrice() == null && !trailsLater,
                RejectReason.NO_REFERENCE_PRICE);
        refuseIf(
                order.is(OrdType.MARKET) && order.isForOneAuction() && instrument.currentPrice == null,
                RejectReason.NO_REFERENCE_PRICE);
        refuseIf(order.is(OrdType.MARKET_TO_LIMIT) && order.price == null, RejectReason.NO_LIQUIDITY);
        refuseIf(
                request.has(Request.New.POST_ONLY)
                        && order.standing == Standing.ACTIVE
                        && instrument.wouldTrade(order.isBuy(), order.price),
                RejectReason.WOULD_TRADE);
        market.makers.check(order, all.size());
        if (isHeld) {
            order.stand(Standing.HELD);
        }
        return order;
    }

    private static void checkLeg(List<Request.New> all, int index) {
        Request.New entry = all.get(0);
        Request.New leg = all.get(index);
        boolean takeProfit = all.size() == 3 ? index == 1 : leg.ordType() == OrdType.LIMIT;
        boolean reduces = ReferenceLinks.reduces(entry.terms());
        List<OrdType> stops = reduces
                ? List.of(OrdType.STOP, OrdType.STOP_LIMIT, OrdType.TRAILING_STOP)
                : List.of(OrdType.STOP, OrdType.STOP_LIMIT);
        List<OrdType> types = takeProfit ? List.of(OrdType.LIMIT) : stops;
        refuseIf(leg.side() == entry.side(), RejectReason.BAD_BRACKET, OrderField.SIDE);
        refuseIf(!types.contains(leg.ordType()), RejectReason.BAD_BRACKET, OrderField.ORD_TYPE);
        refuseIf(leg.quantity() != entry.quantity(), RejectReason.BAD_BRACKET, OrderField.ORDER_QTY);
        refuseIf(leg.isAtOpeningOrClose(), RejectReason.BAD_BRACKET, OrderField.TIME_IN_FORCE);
        refuseIf(leg.has(Request.New.POST_ONLY), RejectReason.BAD_BRACKET, OrderField.FLAGS);
        Long level = takeProfit ? leg.price() : leg.terms().get(StatedTerm.STOP_PRICE);
        if (reduces && entry.price() != null && level != null) {
            boolean mustBeAbove = takeProfit == (entry.side() == Side.BUY);
            refuseIf(
                    mustBeAbove ? level <= entry.price() : level >= entry.price(),
                    RejectReason.BAD_BRACKET,
                    takeProfit ? OrderField.PRICE : OrderField.STOP_PX);
        }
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
        int participant = order.participantId();
        boolean follows = order.is(OrdType.PEGGED) || order.is(OrdType.TRAILING_STOP);
        ReferenceQuotas shares = market.quotas;
        refuseIf(
                !market.hasRoomFor(participant, count)
                        || (instrument.isCall() || instrument.isDerivative())
                                && !shares.allowsInCall(instrument, participant, count)
                        || order.isForOneAuction()
                                && !shares.allows(
                                        market.terms.maxAuctionOrders(),
                                        those(instrument.live, ReferenceOrder::isForOneAuction),
                                        participant,
                                        count)
                        || follows
                                && !shares.allows(
                                        market.terms.maxWorkPerStep(),
                                        those(
                                                instrument.ofType(order.request.ordType()),
                                                other -> other.standing != Standing.IN_AUCTION),
                                        participant,
                                        count),
                RejectReason.BOUND_REACHED);
    }

    /** Gives an order its standing, and the prices that it takes from the market. */
    private static void prepare(ReferenceInstrument instrument, ReferenceOrder order) {

        order.stand(order.request.isStop() ? Standing.SLEEPING : Standing.ACTIVE);
        if (order.request.isAtOpeningOrClose() || order.is(OrdType.MARKET) && instrument.isCall()) {
            order.stand(order.standingIn(instrument.phase));
        } else if (order.is(OrdType.TRAILING_STOP)) {
            order.bestTrade = instrument.lastPriceOnTick();
            ReferenceSettling.tighten(instrument, order);
        } else if (order.is(OrdType.MARKET_TO_LIMIT) && instrument.bestAgainst(order.isBuy()) != null) {
            order.price = instrument.bestAgainst(order.isBuy()).price;
        } else if (order.request.isDark()) {
            order.price = instrument.darkLimit(order.request);
            order.set(StatedTerm.PEG_OFFSET, null);
            if (order.is(OrdType.DARK) && instrument.currentPrice != null) {
                order.type = order.stopPrice() >= instrument.currentPrice ? OrdType.DARK_ABOVE : OrdType.DARK_BELOW;
            }
        } else if (order.is(OrdType.PEGGED)) {
            order.set(StatedTerm.PEG_LIMIT, order.price);
            order.price = ReferencePegs.of(instrument).priceOf(order);
            order.stand(order.price == null ? Standing.PARKED : Standing.ACTIVE);
        }
    }
}
