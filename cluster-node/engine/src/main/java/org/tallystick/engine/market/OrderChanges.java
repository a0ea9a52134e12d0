package org.tallystick.engine.market;

import static org.tallystick.codecs.types.RejectReason.NONE;

import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.book.OrderTerms;
import org.tallystick.engine.book.OrderText;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.OrderChange;

/** Cancel, replace, reduce and status. Only a replace can lead into the book, so the others are checked here. */
final class OrderChanges {
    private final ListedInstruments instruments;
    private final LiveOrders live;
    private final Orders orders;
    private final OrderTerms terms;
    private final Executions executions;
    private final Cancellations cancellations;
    private final ReplaceRules rules;
    private final MarketEvents events;
    private final OrderText previousText = new OrderText();

    OrderChanges(
            LiveOrders live,
            Executions executions,
            Cancellations cancellations,
            ReplaceRules rules,
            MarketEvents events) {
        this.instruments = live.instruments();
        this.live = live;
        this.orders = live.orders();
        this.terms = orders.terms();
        this.executions = executions;
        this.cancellations = cancellations;
        this.rules = rules;
        this.events = events;
    }

    RejectReason cancel(OrderChange request) {
        int order = find(request);
        RejectReason reason = checkFound(request, order);
        if (reason != NONE) {
            events.orderChangeRejected(request, ChangeKind.CANCEL, reason);
            return reason;
        }
        if (cancellations.postpone(order, CancelReason.REQUESTED)) {
            events.orderStatus(order);
        } else {
            cancellations.withdraw(order, CancelReason.REQUESTED);
        }
        return NONE;
    }

    RejectReason reduce(OrderChange request) {
        int order = find(request);
        RejectReason reason = checkFound(request, order);
        if (reason == NONE) {
            reason = OrderRules.checkQuantity(request.quantity, instruments.of(order));
        }
        if (reason != NONE) {
            events.orderChangeRejected(request, ChangeKind.REDUCE, reason);
            return reason;
        }
        if (cancellations.links().isInUncross(order)) {
            live.uncrosses().waitingOf(order).reduce(request.quantity);
            events.orderStatus(order);
        } else {
            reduceOrEnd(order, request.quantity);
        }
        return NONE;
    }

    void reduceOrEnd(int order, long quantity) {
        if (quantity >= orders.leavesQty(order)) {
            cancellations.withdraw(order, CancelReason.REDUCED_TO_ZERO);
        } else {
            reduce(order, quantity);
        }
    }

    /** Takes off less than is open. */
    void reduce(int order, long quantity) {
        Instrument instrument = instruments.of(order);
        instrument.book().reduce(order, quantity);
        instrument.touched();
        live.limits().changed(order, orders.leavesQty(order) + quantity);
        events.orderReduced(order, quantity);
        live.recount(instrument, order);
    }

    RejectReason status(OrderChange request) {
        int order = find(request);
        RejectReason reason = checkFound(request, order);
        if (reason != NONE) {
            events.orderChangeRejected(request, ChangeKind.STATUS, reason);
            return reason;
        }
        events.orderStatus(order);
        return NONE;
    }

    /** A replace that has passed the {@link PreTradeChecks}. */
    void replace(OrderChange request, int order, Instrument instrument) {
        long open = rules.newOpenQuantity(request, order);
        if (open <= 0) {
            cancellations.withdraw(order, CancelReason.REPLACED_BELOW_FILLED);
        } else {
            change(order, instrument, request, open);
        }
    }

    private void change(int order, Instrument instrument, OrderChange request, long open) {
        long previousName = orders.clOrdId(order);
        long previousPrice = orders.price(order);
        long previousOpen = orders.leavesQty(order);
        long price = rules.newPrice(request, order, instrument);
        boolean isNewStop = rules.isNewStop(request, order);
        if (terms.has(order, Term.PEG_TYPE)) {
            instrument.special().pegs.revisit(order);
            if (request.price != NewOrder.ABSENT) {
                terms.set(order, Term.PEG_LIMIT, request.price);
            }
        }
        boolean priorityKept = rules.keepsPriority(request, order, price, open);
        rename(order, request);
        if (priorityKept) {
            instrument.book().reduce(order, previousOpen - open);
            live.limits().changed(order, previousOpen);
        } else {
            live.leave(instrument, order);
            orders.reprice(order, price, open);
            if (orders.hasTerms(order)) {
                terms.standing(order, rules.newStanding(request, order, price));
            }
            if (isNewStop) {
                terms.set(order, Term.STOP_PRICE, request.stopPrice);
                TrailingStops.onNewStop(instrument, order);
            }
            live.limits().replaced(order, previousOpen);
        }
        events.orderReplaced(order, previousName, previousPrice, previousOpen, priorityKept, previousText);
        live.recount(instrument, order);
        if (!priorityKept) {
            executions.place(instrument, order);
        }
        instrument.touched();
    }

    private void rename(int order, OrderChange request) {
        int oldIds = live.oldIds();
        if (rules.givesNewName(request, order)) {
            live.names().rename(order, request.clOrdId);
        }
        previousText.clear();
        if (!request.text.isEmpty()) {
            renameText(order, request.text);
        }
        live.quotas().countIds(live.participantOf(order), live.oldIds() - oldIds);
    }

    private void renameText(int order, OrderText text) {
        terms.texts().read(order, previousText);
        if (previousText.isSameAs(text)) {
            previousText.clear();
        }
        terms.texts().name(order, text);
    }

    /** The order that a request names, or {@link Orders#NONE}. */
    int find(OrderChange request) {
        if (request.origClOrdId != NewOrder.ABSENT) {
            return live.names().find(request.accountId, request.origClOrdId);
        }
        return request.origText.isEmpty()
                ? live.find(request.orderId)
                : terms.texts().find(request.accountId, request.origText);
    }

    RejectReason checkFound(OrderChange request, int order) {
        RejectReason reason = instruments.refusalOf(request.instrumentId);
        if (reason != NONE) {
            return reason;
        }
        if (order == Orders.NONE) {
            return RejectReason.UNKNOWN_ORDER;
        }
        if (orders.accountId(order) != request.accountId) {
            return RejectReason.NOT_OWNER;
        }
        request.found = order;
        return orders.instrumentId(order) != request.instrumentId ? RejectReason.INSTRUMENT_MISMATCH : NONE;
    }
}
