package org.tallystick.engine.market;

import static org.tallystick.codecs.types.RejectReason.NONE;
import static org.tallystick.engine.book.SpecialTerms.ABSENT;

import org.tallystick.codecs.types.ContingencyType;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.SpecialTerms;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.request.NewOrder;

/** Which terms go with which order. Pure checks that name the field, in the order of {@code docs/reference/matching-rules.md}. */
final class TermRules {
    private TermRules() {}

    static RejectReason checkContradictions(NewOrder request) {
        OrdType type = request.ordType;
        boolean canRest = !Orders.isImmediate(type, request.timeInForce);
        boolean isPostOnly = OrderRules.isPostOnly(request.flags);
        boolean isShortBuy = (request.flags & NewOrder.SHORT_SALE) != 0 && request.side == Side.BUY;
        boolean isForAuction = OrderRules.isForOneAuction(request.timeInForce);
        boolean takesPrice =
                type == OrdType.MARKET ? !isForAuction : OrderRules.hasLimit(type) && type != OrdType.MARKET_TO_LIMIT;
        if (!request.terms.text.isEmpty() && !request.terms.text.isPrintable()) {
            return request.refuse(OrderField.CL_ORD_TEXT, RejectReason.BAD_TEXT);
        }
        if (isPostOnly && !canRest) {
            return request.refuse(OrderField.FLAGS, RejectReason.CANNOT_REST);
        }
        if (isPostOnly && type != OrdType.LIMIT || isShortBuy) {
            return request.refuse(OrderField.FLAGS, RejectReason.FIELD_NOT_ALLOWED);
        }
        if (type == OrdType.PEGGED && !canRest) {
            return request.refuse(OrderField.TIME_IN_FORCE, RejectReason.CANNOT_REST);
        }
        if (isForAuction && type != OrdType.LIMIT && type != OrdType.MARKET) {
            return request.refuse(OrderField.TIME_IN_FORCE, RejectReason.FIELD_NOT_ALLOWED);
        }
        if (request.price != ABSENT && !takesPrice) {
            return request.refuse(OrderField.PRICE, RejectReason.PRICE_NOT_ALLOWED);
        }
        return checkPresence(request, canRest);
    }

    private static RejectReason checkPresence(NewOrder request, boolean canRest) {
        SpecialTerms terms = request.terms;
        boolean isStop = OrderRules.isStop(request.ordType);
        boolean isTrailing = request.ordType == OrdType.TRAILING_STOP;
        boolean isPegged = request.ordType == OrdType.PEGGED;
        boolean isDated = request.timeInForce == TimeInForce.GTD;
        if (!isTrailing && terms.has(Term.STOP_PRICE) != isStop) {
            return request.refuse(
                    OrderField.STOP_PX, isStop ? RejectReason.STOP_PRICE_MISSING : RejectReason.FIELD_NOT_ALLOWED);
        }
        if (terms.has(Term.DISPLAY_QTY) && !canRest) {
            return request.refuse(OrderField.DISPLAY_QTY, RejectReason.ICEBERG_CANNOT_REST);
        }
        if (terms.has(Term.EXPIRE_TIME) != isDated) {
            return request.refuse(
                    OrderField.EXPIRE_TIME, isDated ? RejectReason.EXPIRY_MISSING : RejectReason.FIELD_NOT_ALLOWED);
        }
        if (terms.has(Term.MIN_QTY) && request.timeInForce != TimeInForce.IOC) {
            return request.refuse(OrderField.MIN_QTY, RejectReason.FIELD_NOT_ALLOWED);
        }
        if (isTrailing ? !hasTrail(terms) : terms.has(Term.TRAIL_OFFSET) || terms.has(Term.TRAIL_UNIT)) {
            return request.refuse(
                    OrderField.TRAIL_OFFSET,
                    isTrailing ? RejectReason.BAD_TRAIL_OFFSET : RejectReason.FIELD_NOT_ALLOWED);
        }
        if (terms.has(Term.PEG_TYPE) != isPegged) {
            return request.refuse(
                    OrderField.PEG_TYPE, isPegged ? RejectReason.PEG_TYPE_MISSING : RejectReason.FIELD_NOT_ALLOWED);
        }
        boolean takesOffset = isPegged || DarkOrders.isDark(request.ordType) && request.price == ABSENT;
        if (terms.has(Term.PEG_OFFSET) && !takesOffset) {
            return request.refuse(OrderField.PEG_OFFSET, RejectReason.FIELD_NOT_ALLOWED);
        }
        return NONE;
    }

    private static boolean hasTrail(SpecialTerms terms) {
        long offset = terms.get(Term.TRAIL_OFFSET);
        return terms.has(Term.TRAIL_UNIT)
                && offset >= 1
                && (terms.get(Term.TRAIL_UNIT) == TrailUnit.TICKS.value() || offset < TrailingStops.BASIS_POINTS);
    }

    static RejectReason checkValues(NewOrder request, Instrument instrument, long nowNs) {
        SpecialTerms terms = request.terms;
        RejectReason reason = NONE;
        if (terms.has(Term.STOP_PRICE)) {
            reason = request.refuse(OrderField.STOP_PX, OrderRules.checkLimit(terms.get(Term.STOP_PRICE), instrument));
        }
        if (reason == NONE
                && DarkOrders.isDark(request.ordType)
                && DarkOrders.limitOf(request, instrument) == Instrument.NO_PRICE) {
            reason = request.refuse(OrderField.PEG_OFFSET, RejectReason.BAD_VALUE);
        }
        if (reason == NONE && terms.has(Term.DISPLAY_QTY)) {
            reason = request.refuse(
                    OrderField.DISPLAY_QTY,
                    checkPart(request, Term.DISPLAY_QTY, instrument, RejectReason.DISPLAY_ABOVE_QUANTITY));
        }
        if (reason == NONE && terms.has(Term.EXPIRE_TIME) && terms.get(Term.EXPIRE_TIME) <= nowNs) {
            reason = request.refuse(OrderField.EXPIRE_TIME, RejectReason.EXPIRY_IN_PAST);
        }
        if (reason == NONE && terms.has(Term.MIN_QTY)) {
            reason = request.refuse(
                    OrderField.MIN_QTY,
                    checkPart(request, Term.MIN_QTY, instrument, RejectReason.MIN_QTY_ABOVE_QUANTITY));
        }
        return reason;
    }

    private static RejectReason checkPart(NewOrder request, Term part, Instrument instrument, RejectReason above) {
        RejectReason reason = OrderRules.checkQuantity(request.terms.get(part), instrument);
        return reason == NONE && request.terms.get(part) > request.quantity ? above : reason;
    }

    /** Whether an order can be a leg, in a message that begins with another order or with itself. */
    static RejectReason checkLeg(NewOrder request, NewOrder first) {
        if (request.instrumentId != first.instrumentId) {
            return request.refuse(OrderField.INSTRUMENT, RejectReason.LINK_ACROSS_INSTRUMENTS);
        }
        if (request.ordType == OrdType.MARKET || request.ordType == OrdType.MARKET_TO_LIMIT) {
            return request.refuse(OrderField.ORD_TYPE, RejectReason.CANNOT_REST);
        }
        if (OrderRules.isImmediate(request.timeInForce)) {
            return request.refuse(OrderField.TIME_IN_FORCE, RejectReason.CANNOT_REST);
        }
        return NONE;
    }

    /** The link that a message states with its first order; {@link NewOrder#ABSENT} where it states none. */
    static long linkOf(NewOrder request) {
        return request.terms.tagged.get(OrderField.CONTINGENCY_TYPE);
    }

    /** Whether a fill of a leg reduces the other, and brackets follow the rules of that link. */
    static boolean reduces(long link) {
        return link != ABSENT && link != ContingencyType.ONE_CANCELS_OTHER.value();
    }

    static RejectReason checkLink(NewOrder[] requests, int index) {
        long link = linkOf(requests[index]);
        boolean fits = index == 0
                ? requests.length == 2 || link != ContingencyType.ONE_TRIGGERS_OTHER.value()
                : link == ABSENT || link == linkOf(requests[0]);
        return fits ? NONE : requests[index].refuse(OrderField.CONTINGENCY_TYPE, RejectReason.FIELD_NOT_ALLOWED);
    }

    static RejectReason checkBracketLeg(NewOrder request, NewOrder entry, boolean isStopLoss) {
        OrdType type = request.ordType;
        boolean reduces = reduces(linkOf(entry));
        boolean isStop = type == OrdType.STOP || type == OrdType.STOP_LIMIT || reduces && type == OrdType.TRAILING_STOP;
        if (request.side == entry.side) {
            return request.refuse(OrderField.SIDE, RejectReason.BAD_BRACKET);
        }
        if (isStopLoss ? !isStop : type != OrdType.LIMIT) {
            return request.refuse(OrderField.ORD_TYPE, RejectReason.BAD_BRACKET);
        }
        if (request.quantity != entry.quantity) {
            return request.refuse(OrderField.ORDER_QTY, RejectReason.BAD_BRACKET);
        }
        if (OrderRules.isForOneAuction(request.timeInForce)) {
            return request.refuse(OrderField.TIME_IN_FORCE, RejectReason.BAD_BRACKET);
        }
        if (OrderRules.isPostOnly(request.flags)) {
            return request.refuse(OrderField.FLAGS, RejectReason.BAD_BRACKET);
        }
        return reduces ? checkSideOfEntry(request, entry, isStopLoss) : NONE;
    }

    private static RejectReason checkSideOfEntry(NewOrder leg, NewOrder entry, boolean isStopLoss) {
        long price = isStopLoss ? leg.terms.get(Term.STOP_PRICE) : leg.price;
        boolean belongsAbove = entry.side == Side.BUY != isStopLoss;
        boolean fits =
                price == ABSENT || entry.price == ABSENT || (belongsAbove ? price > entry.price : price < entry.price);
        return fits ? NONE : leg.refuse(isStopLoss ? OrderField.STOP_PX : OrderField.PRICE, RejectReason.BAD_BRACKET);
    }

    /** Whether a live order of a snapshot can have these terms, with this standing and this price. */
    static boolean canBeLive(NewOrder state, Instrument instrument) {
        SpecialTerms terms = state.terms;
        OrdType type = state.ordType;
        boolean canRest = !Orders.isImmediate(type, state.timeInForce);
        Standing standing =
                terms.has(Term.STANDING) ? Standing.get((short) terms.get(Term.STANDING)) : Standing.NULL_VAL;
        boolean canStand = switch (standing) {
            case ACTIVE -> canRest;
            case SLEEPING, AT_BAND -> OrderRules.isStop(type);
            case ELECTED, HELD -> OrderRules.isStop(type) || type == OrdType.LIMIT;
            case PARKED -> type == OrdType.PEGGED;
            case AWAITING_AUCTION -> OrderRules.isForOneAuction(state.timeInForce);
            case IN_AUCTION -> !OrderRules.hasLimit(type);
            default -> false;
        };
        long shown = terms.get(Term.DISPLAYED_QTY);
        boolean awaitsStop = standing == Standing.HELD && type == OrdType.TRAILING_STOP && !terms.has(Term.STOP_PRICE);
        boolean isFunded = standing == Standing.IN_AUCTION && state.price != ABSENT;
        return canStand
                && type != OrdType.DARK
                && terms.text.isPrintable()
                && checkPresence(state, canRest) == NONE
                && isPriceIf(
                        isFunded || OrderRules.hasLimit(type) && standing != Standing.PARKED, state.price, instrument)
                && isPriceIf(OrderRules.isStop(type) && !awaitsStop, terms.get(Term.STOP_PRICE), instrument)
                && isPriceIf(terms.has(Term.PEG_LIMIT), terms.get(Term.PEG_LIMIT), instrument)
                && (terms.has(Term.DISPLAY_QTY) ? shown > 0 && shown <= terms.get(Term.DISPLAY_QTY) : shown == ABSENT);
    }

    private static boolean isPriceIf(boolean isWanted, long price, Instrument instrument) {
        return isWanted ? OrderRules.checkLimit(price, instrument) == NONE : price == ABSENT;
    }
}
