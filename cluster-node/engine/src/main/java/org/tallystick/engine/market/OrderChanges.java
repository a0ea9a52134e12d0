package org.tallystick.engine.market;

import static org.tallystick.codecs.types.RejectReason.NONE;

import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.book.OrderTerms;
import org.tallystick.engine.book.OrderText;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.OrderChange;

/** Cancel, replace, reduce and status: each request is checked completely and then carried out. */
final class OrderChanges {
    private final ListedInstruments instruments;
    private final LiveOrders live;
    private final Orders orders;
    private final OrderTerms terms;
    private final Executions executions;
    private final Withdrawals withdrawals;
    private final Pegs pegs;
    private final MarketEvents events;
    private final OrderText previousText = new OrderText();

    OrderChanges(LiveOrders live, Executions executions, Withdrawals withdrawals, Pegs pegs, MarketEvents events) {
        this.instruments = live.instruments();
        this.live = live;
        this.orders = live.orders();
        this.terms = orders.terms();
        this.executions = executions;
        this.withdrawals = withdrawals;
        this.pegs = pegs;
        this.events = events;
    }

    RejectReason cancel(OrderChange request) {
        int order = find(request);
        RejectReason reason = checkFound(request, order);
        if (reason != NONE) {
            events.orderChangeRejected(request, ChangeKind.CANCEL, reason);
            return reason;
        }
        withdrawals.withdraw(order, CancelReason.REQUESTED);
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
        if (request.quantity >= orders.leavesQty(order)) {
            withdrawals.withdraw(order, CancelReason.REDUCED_TO_ZERO);
        } else {
            Instrument instrument = instruments.of(order);
            instrument.book().reduce(order, request.quantity);
            instrument.touched();
            events.orderReduced(order, request.quantity);
        }
        return NONE;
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

    RejectReason replace(OrderChange request) {
        int order = find(request);
        RejectReason reason = checkFound(request, order);
        if (reason == NONE) {
            reason = checkReplace(request, order, instruments.of(order));
        }
        if (reason == NONE
                && OrderRules.isPostOnly(orders.flags(order))
                && request.price != NewOrder.ABSENT
                && terms.standing(order) == Standing.ACTIVE) {
            reason = OrderRules.checkPassive(instruments.of(order), orders.side(order), request.price);
        }
        if (reason != NONE) {
            events.orderChangeRejected(request, ChangeKind.REPLACE, reason);
            return reason;
        }
        long open = newOpenQuantity(request, order);
        if (open <= 0) {
            withdrawals.withdraw(order, CancelReason.REPLACED_BELOW_FILLED);
        } else {
            replace(order, instruments.of(order), request, open);
        }
        return NONE;
    }

    private RejectReason checkReplace(OrderChange request, int order, Instrument instrument) {
        if (!OrderRules.allowsReplace(instrument)) {
            return RejectReason.NOT_ALLOWED_IN_PHASE;
        }
        if (instrument.hasDueOrders()) {
            return RejectReason.WORK_PENDING;
        }
        RejectReason reason = checkNewName(request, order);
        if (reason == NONE && !request.text.isEmpty()) {
            reason = request.refuse(OrderField.CL_ORD_TEXT, checkNewText(request, order));
        }
        if (reason == NONE && request.price != NewOrder.ABSENT) {
            boolean hasLimit = !orders.hasTerms(order) || OrderRules.hasLimit(orders.ordType(order));
            reason = hasLimit ? OrderRules.checkLimit(request.price, instrument) : RejectReason.PRICE_NOT_ALLOWED;
        }
        if (reason == NONE && request.stopPrice != NewOrder.ABSENT) {
            boolean waits = terms.has(order, Term.STOP_PRICE) && terms.standing(order) != Standing.ACTIVE;
            reason = request.refuse(
                    OrderField.STOP_PX,
                    waits ? OrderRules.checkLimit(request.stopPrice, instrument) : RejectReason.FIELD_NOT_ALLOWED);
        }
        if (reason == NONE
                && DarkOrders.movesLimit(request, orders, order)
                && DarkOrders.movedLimit(orders, order, request.stopPrice, instrument) == Instrument.NO_PRICE) {
            reason = request.refuse(OrderField.STOP_PX, RejectReason.BAD_VALUE);
        }
        if (reason == NONE && request.quantity != NewOrder.ABSENT) {
            reason = checkNewQuantity(request, order, instrument);
        }
        return reason;
    }

    private RejectReason checkNewName(OrderChange request, int order) {
        if (!givesNewName(request, order)) {
            return NONE;
        }
        int holder = live.names().find(request.accountId, request.clOrdId);
        if (holder != Orders.NONE) {
            return holder == order ? NONE : RejectReason.DUPLICATE_CL_ORD_ID;
        }
        return live.hasRoom(1) ? NONE : RejectReason.BOUND_REACHED;
    }

    private RejectReason checkNewText(OrderChange request, int order) {
        if (!request.text.isPrintable()) {
            return RejectReason.BAD_TEXT;
        }
        int holder = terms.texts().find(request.accountId, request.text);
        if (holder != Orders.NONE) {
            return holder == order ? NONE : RejectReason.DUPLICATE_CL_ORD_ID;
        }
        boolean addsNumber =
                givesNewName(request, order) && live.names().find(request.accountId, request.clOrdId) != order;
        return !terms.texts().isNamed(order) || live.hasRoom(addsNumber ? 2 : 1) ? NONE : RejectReason.BOUND_REACHED;
    }

    private boolean givesNewName(OrderChange request, int order) {
        return request.clOrdId != NewOrder.ABSENT && request.clOrdId != orders.clOrdId(order);
    }

    private RejectReason checkNewQuantity(OrderChange request, int order, Instrument instrument) {
        RejectReason reason = OrderRules.checkQuantity(request.quantity, instrument);
        if (reason != NONE) {
            return reason;
        }
        long filled = orders.cumQty(order);
        if (request.quantityMeaning == QuantityMeaning.TOTAL) {
            return request.quantity <= filled ? NONE : OrderRules.checkOrderQuantity(request.quantity, instrument);
        }
        if (request.assumedCumQty != NewOrder.ABSENT && request.assumedCumQty != filled) {
            return RejectReason.STALE_FILLED_QUANTITY;
        }
        if (request.quantity > Long.MAX_VALUE - filled) {
            return RejectReason.QUANTITY_OVERFLOW;
        }
        return OrderRules.checkOrderQuantity(filled + request.quantity, instrument);
    }

    private long newOpenQuantity(OrderChange request, int order) {
        if (request.quantity == NewOrder.ABSENT) {
            return orders.leavesQty(order);
        }
        return request.quantityMeaning == QuantityMeaning.TOTAL
                ? request.quantity - orders.cumQty(order)
                : request.quantity;
    }

    private void replace(int order, Instrument instrument, OrderChange request, long open) {
        long previousName = orders.clOrdId(order);
        long previousPrice = orders.price(order);
        long previousOpen = orders.leavesQty(order);
        long price = DarkOrders.movesLimit(request, orders, order)
                ? DarkOrders.movedLimit(orders, order, request.stopPrice, instrument)
                : newPrice(order, instrument, request.price);
        boolean isNewStop =
                request.stopPrice != NewOrder.ABSENT && request.stopPrice != terms.get(order, Term.STOP_PRICE);
        boolean priorityKept = price == previousPrice && open <= previousOpen && !isNewStop;
        rename(order, request);
        if (priorityKept) {
            instrument.book().reduce(order, previousOpen - open);
        } else {
            live.leave(instrument, order);
            orders.reprice(order, price, open);
            if (orders.hasTerms(order)) {
                terms.standing(order, newStanding(order, isNewStop));
            }
            if (isNewStop) {
                terms.set(order, Term.STOP_PRICE, request.stopPrice);
                instrument.special().trailAnew();
            }
        }
        events.orderReplaced(order, previousName, previousPrice, previousOpen, priorityKept, previousText);
        if (!priorityKept) {
            executions.place(instrument, order);
        }
        instrument.touched();
    }

    /** The price of a request is the limit of a peg, not its price. */
    private long newPrice(int order, Instrument instrument, long stated) {
        if (!terms.has(order, Term.PEG_TYPE)) {
            return stated == NewOrder.ABSENT ? orders.price(order) : stated;
        }
        if (stated != NewOrder.ABSENT) {
            terms.set(order, Term.PEG_LIMIT, stated);
        }
        return pegs.priceNow(instrument, order);
    }

    private Standing newStanding(int order, boolean isNewStop) {
        if (terms.has(order, Term.PEG_TYPE)) {
            return Pegs.standingAt(orders.price(order));
        }
        return isNewStop && terms.standing(order) == Standing.ELECTED ? Standing.SLEEPING : terms.standing(order);
    }

    private void rename(int order, OrderChange request) {
        if (givesNewName(request, order)) {
            live.names().rename(order, request.clOrdId);
        }
        previousText.clear();
        if (!request.text.isEmpty()) {
            renameText(order, request.text);
        }
    }

    private void renameText(int order, OrderText text) {
        terms.texts().read(order, previousText);
        if (previousText.isSameAs(text)) {
            previousText.clear();
        }
        terms.texts().name(order, text);
    }

    private int find(OrderChange request) {
        if (request.origClOrdId != NewOrder.ABSENT) {
            return live.names().find(request.accountId, request.origClOrdId);
        }
        return request.origText.isEmpty()
                ? live.find(request.orderId)
                : terms.texts().find(request.accountId, request.origText);
    }

    private RejectReason checkFound(OrderChange request, int order) {
        if (instruments.get(request.instrumentId) == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        if (order == Orders.NONE) {
            return RejectReason.UNKNOWN_ORDER;
        }
        if (orders.accountId(order) != request.accountId) {
            return RejectReason.NOT_OWNER;
        }
        return orders.instrumentId(order) != request.instrumentId ? RejectReason.INSTRUMENT_MISMATCH : NONE;
    }
}
