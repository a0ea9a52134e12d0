package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceChecks.refuseIf;

import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Standing;

/** Cancel, replace, reduce and status: section 5 of the matching rules. */
record ReferenceChanges(ReferenceMarket market, ReferenceExchange.Access access) {
    void change(Request.Change request) {
        try {
            ReferenceOrder order = checkFound(request);
            switch (request.kind()) {
                case CANCEL -> cancel(order);
                case STATUS -> market.events.add(new Event.Status(order.state()));
                case REDUCE -> reduce(order, request.quantity());
                default -> replace(request, order, checkReplace(request, order));
            }
        } catch (ReferenceChecks.FailedCheck failed) {
            market.events.add(Event.ChangeRejected.of(request, failed.reason, failed.field));
            market.tell(failed.detail);
        }
    }

    ReferenceOrder find(Request.Change request) {
        if (request.origClOrdId() != null) {
            return market.named(request.accountId(), request.origClOrdId());
        }
        if (!request.origText().isEmpty()) {
            return market.named(request.accountId(), request.origText());
        }
        return request.orderId() == null ? null : market.live.get(request.orderId());
    }

    private ReferenceOrder checkFound(Request.Change request) {
        RejectReason denied = access.check(request.sessionId(), request.accountId());
        refuseIf(denied != RejectReason.NONE, denied);
        refuseIf(
                request.origClOrdId() == null && request.origText().isEmpty() && request.orderId() == null,
                RejectReason.MISSING_FIELD);
        ReferenceInstrument instrument = ReferenceChecks.instrument(market, request.instrumentId());
        ReferenceOrder order = find(request);
        refuseIf(order == null, RejectReason.UNKNOWN_ORDER);
        refuseIf(order.request.accountId() != request.accountId(), RejectReason.NOT_OWNER);
        refuseIf(market.instrumentOf(order) != instrument, RejectReason.INSTRUMENT_MISMATCH);
        return order;
    }

    private void cancel(ReferenceOrder order) {
        if (market.waits.defersCancel(order, CancelReason.REQUESTED, RareCase.CANCEL_WAITS)) {
            market.events.add(new Event.Status(order.state()));
        } else {
            market.cancel(order, CancelReason.REQUESTED);
        }
    }

    private void reduce(ReferenceOrder order, long quantity) {
        ReferenceChecks.checkQuantity(market.instrumentOf(order), quantity, null);
        if (market.waits.defersReduce(order, quantity)) {
            market.events.add(new Event.Status(order.state()));
        } else if (quantity >= order.open) {
            market.cancel(order, CancelReason.REDUCED_TO_ZERO);
        } else {
            market.reduce(order, quantity);
        }
    }

    /** Answers the new open quantity. */
    private long checkReplace(Request.Change request, ReferenceOrder order) {
        ReferenceInstrument instrument = market.instrumentOf(order);
        ReferenceChecks.checkTakesOrders(instrument);
        checkNames(request, order);
        refuseIf(request.price() != null && order.request.runsAsMarketOrder(), RejectReason.PRICE_NOT_ALLOWED);
        ReferenceChecks.checkPrice(instrument, request.price(), null);
        boolean waitingStop =
                order.request.isStop() && order.standing != Standing.ACTIVE && order.standing != Standing.IN_AUCTION;
        refuseIf(request.stopPrice() != null && !waitingStop, RejectReason.FIELD_NOT_ALLOWED, OrderField.STOP_PX);
        ReferenceChecks.checkPrice(instrument, request.stopPrice(), OrderField.STOP_PX);
        refuseIf(
                order.request.isDark() && newLimit(request, order) == null, RejectReason.BAD_VALUE, OrderField.STOP_PX);
        ReferenceChecks.checkQuantity(instrument, request.quantity(), null);
        long open = order.open;
        if (request.quantity() != null) {
            boolean total = request.quantityMeaning() == QuantityMeaning.TOTAL;
            open = total ? request.quantity() - order.filled : request.quantity();
            refuseIf(
                    !total && request.assumedCumQty() != null && request.assumedCumQty() != order.filled,
                    RejectReason.STALE_FILLED_QUANTITY);
            refuseIf(open > Long.MAX_VALUE - order.filled, RejectReason.QUANTITY_OVERFLOW);
            if (open > 0) {
                ReferenceChecks.checkTotal(market, order.request, open + order.filled);
            }
        }
        refuseIf(
                order.request.has(Request.New.POST_ONLY)
                        && order.standing == Standing.ACTIVE
                        && request.price() != null
                        && instrument.wouldTrade(order.isBuy(), request.price()),
                RejectReason.WOULD_TRADE);
        return open;
    }

    private void checkNames(Request.Change request, ReferenceOrder order) {
        int oldNames = 0;
        if (request.clOrdId() != null && !order.names.contains(request.clOrdId())) {
            refuseIf(market.named(request.accountId(), request.clOrdId()) != null, RejectReason.DUPLICATE_CL_ORD_ID);
            refuseIf(!market.hasRoomFor(order.participantId(), ++oldNames), RejectReason.BOUND_REACHED);
        }
        ReferenceChecks.checkText(request.text());
        if (!request.text().isEmpty() && !order.names.contains(request.text())) {
            refuseIf(
                    market.named(request.accountId(), request.text()) != null,
                    RejectReason.DUPLICATE_CL_ORD_ID,
                    OrderField.CL_ORD_TEXT);
            refuseIf(
                    !order.terms.text().isEmpty() && !market.hasRoomFor(order.participantId(), oldNames + 1),
                    RejectReason.BOUND_REACHED,
                    OrderField.CL_ORD_TEXT);
        }
    }

    private void replace(Request.Change request, ReferenceOrder order, long open) {
        if (open <= 0) {
            market.cancel(order, CancelReason.REPLACED_BELOW_FILLED);
            return;
        }
        ReferenceInstrument instrument = market.instrumentOf(order);
        ReferenceOrder wanted = asReplaced(request, order, open);
        boolean samePrice = Objects.equals(wanted.price, order.price);
        boolean sameStop = Objects.equals(wanted.stopPrice(), order.stopPrice());
        boolean keeps = samePrice && sameStop && open <= order.open;
        if (!keeps) {
            market.massCancels.checkNotBlocked(wanted, request.sessionId());
            if (!samePrice) {
                instrument.protection.checkCollar(wanted);
            }
            market.limits.check(wanted, order, List.of());
        }
        // A peg can get another limit and keep its place.
        market.funds.check(wanted, order, List.of());
        if (!keeps) {
            market.limits.takeTokens(order);
        }
        instrument.touch();
        Event.OrderState before = order.state();
        order.clOrdId = request.clOrdId() == null ? order.clOrdId : request.clOrdId();
        order.terms = request.text().isEmpty() ? wanted.terms : wanted.terms.named(request.text());
        market.name(order);
        if (!sameStop) {
            order.bestTrade = null;
        }
        if (!keeps) {
            instrument.takeOut(order);
            order.stand(wanted.standing);
        }
        order.price(wanted.price);
        order.open = open;
        String previousText = order.terms.text().equals(before.terms().text())
                ? ""
                : before.terms().text();
        market.tell(
                order,
                new Event.Replaced(
                        order.state(), before.clOrdId(), before.price(), before.leavesQty(), keeps, previousText));
        if (!keeps) {
            market.trading.place(order);
        }
    }

    /** A copy of an order with the prices, quantity and standing that a replace would give it. */
    private ReferenceOrder asReplaced(Request.Change request, ReferenceOrder order, long open) {
        ReferenceOrder wanted = order.copy();
        wanted.open = open;
        wanted.price = newLimit(request, order);
        if (order.is(OrdType.PEGGED)) {
            if (request.price() != null) {
                wanted.set(StatedTerm.PEG_LIMIT, request.price());
            }
            wanted.price = ReferencePegs.of(market.instrumentOf(order)).priceOf(wanted);
            wanted.standing = wanted.price == null ? Standing.PARKED : Standing.ACTIVE;
        }
        if (request.stopPrice() != null && !request.stopPrice().equals(order.stopPrice())) {
            wanted.set(StatedTerm.STOP_PRICE, request.stopPrice());
            wanted.standing = order.standing == Standing.ELECTED
                            || market.noteIf(order.standing == Standing.AT_BAND, RareCase.WAITING_STOP_REPLACED)
                    ? Standing.SLEEPING
                    : order.standing;
        }
        return wanted;
    }

    private Long newLimit(Request.Change request, ReferenceOrder order) {
        if (request.price() != null || request.stopPrice() == null || !order.request.isDark()) {
            return request.price() == null ? order.price : request.price();
        }
        ReferenceInstrument instrument = market.instrumentOf(order);
        BigInteger offset = instrument.ticksOf(order.price).subtract(instrument.ticksOf(order.stopPrice()));
        return instrument.priceOf(instrument.ticksOf(request.stopPrice()).add(offset));
    }
}
