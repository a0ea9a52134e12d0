package org.tallystick.engine.market;

import static org.tallystick.codecs.types.RejectReason.NONE;

import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.book.OrderTerms;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.OrderChange;

/** What the matching rules ask of a replace, and what it would make of its order. It changes no order. */
final class ReplaceRules {
    private final LiveOrders live;
    private final Orders orders;
    private final OrderTerms terms;
    private final PegPrices pegs;

    ReplaceRules(LiveOrders live, PegPrices pegs) {
        this.live = live;
        this.orders = live.orders();
        this.terms = orders.terms();
        this.pegs = pegs;
    }

    RejectReason check(OrderChange request, int order, Instrument instrument) {
        return isCertainlyGood(request, order, instrument) ? NONE : judge(request, order, instrument);
    }

    /** Accepts most replaces with few comparisons. Only {@link #judge} rejects. */
    private boolean isCertainlyGood(OrderChange request, int order, Instrument instrument) {
        return request.isMove()
                && orders.isOrdinary(order, instrument.id())
                && instrument.tradesAt(request.price)
                && (request.quantity == NewOrder.ABSENT || isWhole(request, order, instrument));
    }

    /** Where nothing is filled, both meanings of the quantity agree. */
    private boolean isWhole(OrderChange request, int order, Instrument instrument) {
        return orders.cumQty(order) == 0
                && request.assumedCumQty == NewOrder.ABSENT
                && instrument.isOrderQuantity(request.quantity);
    }

    private RejectReason judge(OrderChange request, int order, Instrument instrument) {
        RejectReason reason = checkReplace(request, order, instrument);
        if (reason == NONE
                && OrderRules.isPostOnly(orders.flags(order))
                && request.price != NewOrder.ABSENT
                && terms.standing(order) == Standing.ACTIVE) {
            reason = OrderRules.checkPassive(instrument, orders.side(order), request.price);
        }
        return reason;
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
            Standing standing = terms.standing(order);
            boolean waits = OrderRules.isStop(orders.ordType(order))
                    && standing != Standing.ACTIVE
                    && standing != Standing.IN_AUCTION;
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
        return live.hasRoom(request.accountId, 1) ? NONE : RejectReason.BOUND_REACHED;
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
        return !terms.texts().isNamed(order) || live.hasRoom(request.accountId, addsNumber ? 2 : 1)
                ? NONE
                : RejectReason.BOUND_REACHED;
    }

    boolean givesNewName(OrderChange request, int order) {
        return request.clOrdId != NewOrder.ABSENT && request.clOrdId != orders.clOrdId(order);
    }

    private RejectReason checkNewQuantity(OrderChange request, int order, Instrument instrument) {
        RejectReason reason = OrderRules.checkQuantity(request.quantity, instrument);
        if (reason != NONE) {
            return reason;
        }
        long filled = orders.cumQty(order);
        boolean hasMinimum = !live.isExit(order);
        if (request.quantityMeaning == QuantityMeaning.TOTAL) {
            return request.quantity <= filled
                    ? NONE
                    : OrderRules.checkOrderQuantity(request.quantity, instrument, hasMinimum);
        }
        if (request.assumedCumQty != NewOrder.ABSENT && request.assumedCumQty != filled) {
            return RejectReason.STALE_FILLED_QUANTITY;
        }
        if (request.quantity > Long.MAX_VALUE - filled) {
            return RejectReason.QUANTITY_OVERFLOW;
        }
        return OrderRules.checkOrderQuantity(filled + request.quantity, instrument, hasMinimum);
    }

    /** 0 or less where the replace ends the order. */
    long newOpenQuantity(OrderChange request, int order) {
        if (request.quantity == NewOrder.ABSENT) {
            return orders.leavesQty(order);
        }
        return request.quantityMeaning == QuantityMeaning.TOTAL
                ? request.quantity - orders.cumQty(order)
                : request.quantity;
    }

    /** The price of a request is the limit of a peg, not its price. */
    long newPrice(OrderChange request, int order, Instrument instrument) {
        boolean isStated = request.price != NewOrder.ABSENT;
        if (DarkOrders.movesLimit(request, orders, order)) {
            return DarkOrders.movedLimit(orders, order, request.stopPrice, instrument);
        }
        if (terms.has(order, Term.PEG_TYPE)) {
            return isStated ? pegs.priceNow(instrument, order, request.price) : pegs.priceNow(instrument, order);
        }
        return isStated ? request.price : orders.price(order);
    }

    boolean keepsPriority(OrderChange request, int order, long newPrice, long newOpen) {
        return newPrice == orders.price(order) && newOpen <= orders.leavesQty(order) && !isNewStop(request, order);
    }

    boolean isNewStop(OrderChange request, int order) {
        return request.stopPrice != NewOrder.ABSENT && request.stopPrice != terms.get(order, Term.STOP_PRICE);
    }

    Standing newStanding(OrderChange request, int order, long newPrice) {
        if (terms.has(order, Term.PEG_TYPE)) {
            return Pegs.standingAt(newPrice);
        }
        Standing standing = terms.standing(order);
        return (standing == Standing.ELECTED || standing == Standing.AT_BAND) && isNewStop(request, order)
                ? Standing.SLEEPING
                : standing;
    }
}
