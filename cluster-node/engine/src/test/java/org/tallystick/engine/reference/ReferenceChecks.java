package org.tallystick.engine.reference;

import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.codecs.types.TrailUnit;

/** What an order may say of itself, check by check: section 2 of the matching rules. A failed check throws. */
final class ReferenceChecks {
    /** A request is refused; the field is null where none is named. */
    static final class FailedCheck extends RuntimeException {
        private static final long serialVersionUID = 1;

        final RejectReason reason;
        final OrderField field;

        /** What the refusal says besides, or null. */
        final transient Fields detail;

        FailedCheck(RejectReason reason, OrderField field, Fields detail) {
            super(null, null, false, false);
            this.detail = detail;
            this.reason = reason;
            this.field = field;
        }
    }

    private ReferenceChecks() {}

    static void refuseIf(boolean fails, RejectReason reason) {
        refuseIf(fails, reason, null);
    }

    static void refuseIf(boolean fails, RejectReason reason, OrderField field) {
        if (fails) {
            throw new FailedCheck(reason, field, null);
        }
    }

    /** Refuses a command for one of its fields. */
    static void blameIf(boolean fails, RejectReason reason, String badField) {
        blameIf(fails, reason, badField, null);
    }

    /** The same, with the bound that the field misses; that may be null. */
    static void blameIf(boolean fails, RejectReason reason, String badField, Long bound) {
        if (fails) {
            throw new FailedCheck(
                    reason, null, Fields.of("blamed").with("badField", badField).with("badFieldBound", bound));
        }
    }

    static ReferenceInstrument instrument(ReferenceMarket market, Fields command) {
        RejectReason reason = whyNoInstrument(market, command.id("instrumentId"));
        blameIf(reason != RejectReason.NONE, reason, "instrumentId");
        return market.instruments.get(command.id("instrumentId"));
    }

    private static RejectReason whyNoInstrument(ReferenceMarket market, int id) {
        if (!market.instruments.containsKey(id)) {
            return market.assets.containsKey(id) ? RejectReason.UNSUPPORTED : RejectReason.UNKNOWN_INSTRUMENT;
        }
        return market.instruments.get(id).isExpired() ? RejectReason.EXPIRED : RejectReason.NONE;
    }

    /** All that comes after the instrument and before the names. */
    static void checkOrder(ReferenceMarket market, ReferenceInstrument instrument, Request.New order) {
        boolean first = market.rulesVersion == 1;
        refuseIf(
                order.has(Request.New.REDUCE_ONLY)
                        && (!instrument.isDerivative()
                                || (market.keepsCover() ? order.has(Request.New.QUOTE) : order.canRest())),
                RejectReason.UNSUPPORTED);
        boolean isPlainStop = order.ordType() == OrdType.STOP || order.ordType() == OrdType.STOP_LIMIT;
        refuseIf(
                order.has(Request.New.ON_MARK) && !(instrument.isDerivative() && isPlainStop),
                RejectReason.UNSUPPORTED);
        refuseIf(
                first
                        && (order.isStop()
                                || order.timeInForce() == TimeInForce.GTD
                                || order.flags() != 0
                                || !order.terms().equals(StatedTerms.NONE)),
                RejectReason.UNSUPPORTED);
        checkContradictions(order);
        OrdType type = order.ordType();
        boolean needsMatching = order.isIocOrFok()
                || type == OrdType.MARKET_TO_LIMIT
                || type == OrdType.MARKET && (first || order.price() != null);
        refuseIf(needsMatching && instrument.isCall(), RejectReason.NOT_ALLOWED_IN_PHASE);
        checkTakesOrders(instrument);
        checkQuantity(instrument, order.quantity(), null);
        checkTotal(market, order, order.quantity());
        refuseIf(first && type == OrdType.MARKET && order.price() != null, RejectReason.PRICE_NOT_ALLOWED);
        refuseIf(
                (type == OrdType.LIMIT || type == OrdType.STOP_LIMIT) && order.price() == null,
                RejectReason.PRICE_MISSING);
        checkPrice(instrument, order.price(), null);

        checkPrice(instrument, order.terms().get(StatedTerm.STOP_PRICE), OrderField.STOP_PX);
        refuseIf(order.isDark() && instrument.darkLimit(order) == null, RejectReason.BAD_VALUE, OrderField.PEG_OFFSET);
        Long display = order.terms().get(StatedTerm.DISPLAY_QTY);
        checkQuantity(instrument, display, OrderField.DISPLAY_QTY);
        refuseIf(
                display != null && display > order.quantity(),
                RejectReason.DISPLAY_ABOVE_QUANTITY,
                OrderField.DISPLAY_QTY);
        Long expiry = order.terms().get(StatedTerm.EXPIRE_TIME);
        refuseIf(expiry != null && expiry <= market.nowNs, RejectReason.EXPIRY_IN_PAST, OrderField.EXPIRE_TIME);
        Long least = order.terms().get(StatedTerm.MIN_QTY);
        checkQuantity(instrument, least, OrderField.MIN_QTY);
        refuseIf(least != null && least > order.quantity(), RejectReason.MIN_QTY_ABOVE_QUANTITY, OrderField.MIN_QTY);
    }

    private static void checkContradictions(Request.New order) {
        StatedTerms terms = order.terms();
        OrdType type = order.ordType();
        checkText(terms.text());
        boolean postOnly = order.has(Request.New.POST_ONLY);
        refuseIf(postOnly && !order.canRest(), RejectReason.CANNOT_REST, OrderField.FLAGS);
        forbid(postOnly && type != OrdType.LIMIT, OrderField.FLAGS);
        forbid(order.has(Request.New.SHORT) && order.side() == Side.BUY, OrderField.FLAGS);
        boolean pegged = type == OrdType.PEGGED;
        refuseIf(pegged && !order.canRest(), RejectReason.CANNOT_REST, OrderField.TIME_IN_FORCE);
        forbid(order.isAtOpeningOrClose() && type != OrdType.LIMIT && type != OrdType.MARKET, OrderField.TIME_IN_FORCE);
        boolean trailing = type == OrdType.TRAILING_STOP;
        boolean priceless = type == OrdType.STOP
                || trailing
                || type == OrdType.MARKET_TO_LIMIT
                || type == OrdType.MARKET && order.isAtOpeningOrClose();
        refuseIf(priceless && order.price() != null, RejectReason.PRICE_NOT_ALLOWED, OrderField.PRICE);
        refuseIf(
                order.isStop() && !trailing && !terms.has(StatedTerm.STOP_PRICE),
                RejectReason.STOP_PRICE_MISSING,
                OrderField.STOP_PX);
        forbid(!order.isStop() && terms.has(StatedTerm.STOP_PRICE), OrderField.STOP_PX);
        refuseIf(
                terms.has(StatedTerm.DISPLAY_QTY) && !order.canRest(),
                RejectReason.ICEBERG_CANNOT_REST,
                OrderField.DISPLAY_QTY);
        boolean dated = order.timeInForce() == TimeInForce.GTD;
        refuseIf(dated && !terms.has(StatedTerm.EXPIRE_TIME), RejectReason.EXPIRY_MISSING, OrderField.EXPIRE_TIME);
        forbid(!dated && terms.has(StatedTerm.EXPIRE_TIME), OrderField.EXPIRE_TIME);
        forbid(terms.has(StatedTerm.MIN_QTY) && order.timeInForce() != TimeInForce.IOC, OrderField.MIN_QTY);
        Long offset = terms.get(StatedTerm.TRAIL_OFFSET);
        boolean trails = terms.has(StatedTerm.TRAIL_UNIT)
                && offset != null
                && offset >= 1
                && (terms.trailUnit() == TrailUnit.TICKS || offset <= 9_999);
        refuseIf(trailing && !trails, RejectReason.BAD_TRAIL_OFFSET, OrderField.TRAIL_OFFSET);
        forbid(!trailing && (terms.has(StatedTerm.TRAIL_UNIT) || offset != null), OrderField.TRAIL_OFFSET);
        refuseIf(pegged && !terms.has(StatedTerm.PEG_TYPE), RejectReason.PEG_TYPE_MISSING, OrderField.PEG_TYPE);
        forbid(!pegged && terms.has(StatedTerm.PEG_TYPE), OrderField.PEG_TYPE);
        forbid(
                (order.isDark() ? order.price() != null : !pegged) && terms.has(StatedTerm.PEG_OFFSET),
                OrderField.PEG_OFFSET);
    }

    private static void forbid(boolean fails, OrderField field) {
        refuseIf(fails, RejectReason.FIELD_NOT_ALLOWED, field);
    }

    static void checkText(String text) {
        refuseIf(!StatedTerms.echo(text).equals(text), RejectReason.BAD_TEXT, OrderField.CL_ORD_TEXT);
    }

    static ReferenceInstrument instrument(ReferenceMarket market, int id) {
        RejectReason reason = whyNoInstrument(market, id);
        refuseIf(reason != RejectReason.NONE, reason);
        return market.instruments.get(id);
    }

    static void checkTakesOrders(ReferenceInstrument instrument) {
        refuseIf(
                instrument.phase == TradingPhase.HALTED || instrument.phase == TradingPhase.CLOSED,
                RejectReason.NOT_ALLOWED_IN_PHASE);
        refuseIf(instrument.dueOrdersLeft, RejectReason.WORK_PENDING);
    }

    static void checkQuantity(ReferenceInstrument instrument, Long quantity, OrderField field) {
        if (quantity != null) {
            refuseIf(quantity <= 0, RejectReason.QUANTITY_NOT_POSITIVE, field);
            refuseIf(quantity % instrument.lot != 0, RejectReason.QUANTITY_OFF_LOT, field);
        }
    }

    static void checkTotal(ReferenceMarket market, Request.New order, long total) {
        ReferenceInstrument instrument = market.instruments.get(order.instrumentId());
        refuseIf(
                total < instrument.minQty
                        && !market.noteIf(
                                market.isFair() && order.has(Request.New.REDUCE_ONLY), RareCase.EXIT_BELOW_MINIMUM),
                RejectReason.QUANTITY_BELOW_MINIMUM);
        refuseIf(total > instrument.maxQty, RejectReason.QUANTITY_ABOVE_MAXIMUM);
    }

    static void checkPrice(ReferenceInstrument instrument, Long price, OrderField field) {
        if (price != null) {
            refuseIf(price <= 0 && instrument.kind != InstrumentKind.SPREAD, RejectReason.PRICE_NOT_POSITIVE, field);
            refuseIf(price % instrument.tick != 0, RejectReason.PRICE_OFF_TICK, field);
        }
    }
}
