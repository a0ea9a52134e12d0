package org.tallystick.gateway.fix.message;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderTermsDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TrailUnit;
import quickfix.FieldMap;
import quickfix.field.ExpireDate;
import quickfix.field.PositionEffect;

/**
 * The order attributes that a replace may restate, but cannot change. The exchange never sees them, so the gateway
 * compares them.
 */
final class FixedTerms {
    private static final List<FixFields.PlainField> PLAIN = FixFields.PLAIN.stream()
            .filter(field -> field.isStated()
                    && field.tag() != FixFields.PRICE
                    && field.tag() != FixFields.STOP_PX
                    && field.tag() != FixFields.ORDER_QTY)
            .toList();

    private FixedTerms() {}

    /** Rejects a replace that states a value different from the order's. {@code closes} asks for a reduce-only order. */
    static void check(
            FieldMap request, ExecutionReportDecoder order, Tradable security, boolean closes, ExpiryDates dates) {
        FixOrderType type = ReportWriter.typeOf(order);
        require(FixValues.side(request) == order.side(), FixFields.SIDE);
        require(FixValues.isShortSale(request) == order.flags().shortSale(), FixFields.SIDE);
        require(!closes || order.flags().reduceOnly(), PositionEffect.FIELD);
        require(
                type.isRestatedBy(FixFields.get(request, FixFields.ORD_TYPE), NewOrders.instructionsOf(request)),
                FixFields.ORD_TYPE);
        if (request.isSetField(FixFields.TIME_IN_FORCE) || FixOrderType.isOnClose(request)) {
            require(NewOrders.timeInForce(request) == order.timeInForce(), FixFields.TIME_IN_FORCE);
        }
        if (order.timeInForce() == TimeInForce.GTD && ExpiryDates.decides(request)) {
            // The order may be older than its calendar.
            long expiryNs = order.terms().expireTime();
            require(
                    expiryNs == FixValues.endOfDay(FixValues.date(request, ExpireDate.FIELD))
                            || expiryNs == dates.endNs(request),
                    ExpireDate.FIELD);
        } else if (request.isSetField(ExpireDate.FIELD)) {
            TagCheck.requireExpiryDate(
                    request, String.valueOf((char) order.timeInForce().value()));
        }
        if (request.isSetField(FixFields.EXEC_INST)) {
            require(hasInstructions(order, type, NewOrders.instructionsOf(request)), FixFields.EXEC_INST);
        }
        requireFlag(request, FixFields.TRIGGER_ON_MARK, order.flags().onMark());
        requireFlag(request, FixFields.MMP, order.flags().mmp());
        requireFlag(request, FixFields.KEEP_ON_DISCONNECT, order.flags().keepOnDisconnect());
        if (request.isSetField(FixFields.PEG_OFFSET)) {
            NewOrders.requireOffsetUnit(request, order.ordType() == OrdType.TRAILING_STOP);
            require(type == FixOrderType.IF_TOUCHED || hasOffset(request, order, security), FixFields.PEG_OFFSET);
        }
        TaggedTerms tagged = new TaggedTerms().read(order);
        for (FixFields.PlainField field : PLAIN) {
            if (request.isSetField(field.tag()) && !NewOrders.isFiller(request, field.tag(), security)) {
                long stated = FixValues.of(request, field, security);
                long value = field.definition().valueIn(order.terms(), tagged);
                // The exchange drops a display quantity that hides nothing.
                boolean showsAll = field.tag() == FixFields.MAX_FLOOR
                        && value == FixValues.ABSENT
                        && stated >= newQuantity(request, order, security);
                // Reports have milliseconds.
                boolean isAsReported = field.tag() == FixFields.EXPIRE_TIME
                        && value != FixValues.ABSENT
                        && stated == TimeUnit.MILLISECONDS.toNanos(TimeUnit.NANOSECONDS.toMillis(value));
                require(stated == value || showsAll || isAsReported, field.tag());
            }
        }
    }

    private static long newQuantity(FieldMap request, ExecutionReportDecoder order, Tradable security) {
        return request.isSetField(FixFields.ORDER_QTY)
                ? FixValues.quantity(request, FixFields.ORDER_QTY, security)
                : order.orderQty();
    }

    /** A replace may leave out reduce-only, which a bracket's leg has without stating it. */
    private static boolean hasInstructions(ExecutionReportDecoder order, FixOrderType type, List<String> stated) {
        return stated.stream().allMatch(each -> has(order, type, each))
                && order.flags().postOnly() == stated.contains(NewOrders.POST_ONLY);
    }

    private static boolean has(ExecutionReportDecoder order, FixOrderType type, String instruction) {
        return switch (instruction) {
            case NewOrders.POST_ONLY -> order.flags().postOnly();
            case NewOrders.REDUCE_ONLY -> order.flags().reduceOnly();
            case NewOrders.ALL_OR_NONE -> order.timeInForce() == TimeInForce.FOK;
            default -> instruction.equals(type.instruction) || NewOrders.WITHOUT_EFFECT.contains(instruction);
        };
    }

    private static boolean hasOffset(FieldMap request, ExecutionReportDecoder order, Tradable security) {
        OrderTermsDecoder terms = order.terms();
        long stated = NewOrders.offsetOf(request, security);
        boolean isInBasisPoints = NewOrders.IN_BASIS_POINTS.equals(FixFields.get(request, FixFields.PEG_OFFSET_TYPE));
        if (order.ordType() == OrdType.TRAILING_STOP) {
            return Math.abs(stated) == terms.trailOffset()
                    && isInBasisPoints == (terms.trailUnit() == TrailUnit.BASIS_POINTS);
        }
        return stated == (terms == null || terms.pegOffset() == FixValues.ABSENT ? 0 : terms.pegOffset());
    }

    private static void requireFlag(FieldMap request, int tag, boolean isSet) {
        require(!request.isSetField(tag) || FixFields.isYes(request, tag) == isSet, tag);
    }

    private static void require(boolean isUnchanged, int tag) {
        if (!isUnchanged) {
            throw new RefusedRequestException(
                    RejectReason.FIELD_NOT_ALLOWED,
                    "a replace changes OrderQty(38), Price(44) and StopPx(99), but not tag " + tag);
        }
    }
}
