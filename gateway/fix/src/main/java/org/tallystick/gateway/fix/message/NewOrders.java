package org.tallystick.gateway.fix.message;

import java.util.List;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.gateway.fix.message.ListedReference.Security;
import quickfix.FieldMap;
import quickfix.field.CashOrderQty;
import quickfix.field.DiscretionInst;
import quickfix.field.DiscretionOffsetValue;
import quickfix.field.EffectiveTime;
import quickfix.field.ExpireDate;
import quickfix.field.MaxShow;
import quickfix.field.NoAllocs;
import quickfix.field.NoTradingSessions;
import quickfix.field.OrderPercent;
import quickfix.field.PegLimitType;
import quickfix.field.PegMoveType;
import quickfix.field.PegRoundDirection;
import quickfix.field.TargetStrategy;

/** Reads one new order of FIX into the builder of a session. The exchange judges whether its terms go together. */
final class NewOrders {
    static final String POST_ONLY = "6";
    static final String REDUCE_ONLY = "E";

    // The values of PegOffsetType(836).
    static final String IN_BASIS_POINTS = "1";
    static final String IN_TICKS = "2";
    private static final String AS_PRICE = "0";

    private static final String ALL_OR_NONE = "G";

    /** Not held, work, held, OK to cross and strict limit ask for nothing that an order lacks here. */
    private static final List<String> WITHOUT_EFFECT = List.of("1", "2", "5", "B", "b");

    /** Tags of FIX 4.4 that would change how an order trades. To pass them over would enter another order than was meant. */
    static final int[] UNSUPPORTED_TAGS = {
        CashOrderQty.FIELD, OrderPercent.FIELD, EffectiveTime.FIELD, MaxShow.FIELD, NoTradingSessions.FIELD,
        DiscretionInst.FIELD, DiscretionOffsetValue.FIELD, TargetStrategy.FIELD, NoAllocs.FIELD, PegMoveType.FIELD,
        PegLimitType.FIELD, PegRoundDirection.FIELD
    };

    private NewOrders() {}

    static void read(FieldMap order, Security security, OrderBuilder builder) {
        for (int tag : UNSUPPORTED_TAGS) {
            if (order.isSetField(tag)) {
                throw new RefusedRequestException(RejectReason.UNSUPPORTED, "the exchange does not support tag " + tag);
            }
        }
        if (!order.isSetField(FixFields.ORDER_QTY)) {
            throw new RefusedRequestException(RejectReason.MISSING_FIELD, "OrderQty(38) is needed");
        }
        String execInst = FixFields.get(order, FixFields.EXEC_INST);
        List<String> instructions = execInst == null ? List.of() : List.of(execInst.split(" "));
        FixOrderType type = FixOrderType.of(FixFields.get(order, FixFields.ORD_TYPE), instructions);
        Side side = FixValues.side(order);
        builder.text(FixValues.id(order, FixFields.CL_ORD_ID));
        if (side == Side.BUY) {
            builder.buy(0);
        } else if (FixValues.SELL_SHORT.equals(FixFields.get(order, FixFields.SIDE))) {
            builder.sellShort(0);
        } else {
            builder.sell(0);
        }
        TimeInForce timeInForce = timeInForce(order, type);
        builder.timeInForce(timeInForce);
        if (order.isSetField(ExpireDate.FIELD) && timeInForce == TimeInForce.GTD) {
            builder.goodTill(FixValues.endOfDay(order, ExpireDate.FIELD));
        }
        for (FixFields.PlainField field : FixFields.PLAIN) {
            if (order.isSetField(field.tag()) && field.isStated()) {
                builder.set(field.definition(), FixValues.of(order, field, security));
            }
        }
        instructions.forEach(instruction -> instruct(instruction, type, timeInForce, builder));
        offset(order, type, side, security, builder);
        builder.type(type.ordType(side));
    }

    static TimeInForce timeInForce(FieldMap order, FixOrderType type) {
        String code = FixFields.get(order, FixFields.TIME_IN_FORCE, "0");
        if (type.isOnClose() ? !"0".equals(code) && !"7".equals(code) : "5".equals(code)) {
            throw new RefusedRequestException(
                    RejectReason.UNSUPPORTED, "TimeInForce(59) " + code + " is not supported with this OrdType(40)");
        }
        return type.isOnClose() ? TimeInForce.AT_THE_CLOSE : TimeInForce.get((byte) code.charAt(0));
    }

    private static void instruct(String instruction, FixOrderType type, TimeInForce timeInForce, OrderBuilder builder) {
        if (POST_ONLY.equals(instruction)) {
            builder.postOnly();
        } else if (REDUCE_ONLY.equals(instruction)) {
            builder.reduceOnly();
        } else if (ALL_OR_NONE.equals(instruction)
                && (timeInForce == TimeInForce.IOC || timeInForce == TimeInForce.FOK)) {
            builder.fillOrKill();
        } else if (!instruction.equals(type.instruction) && !WITHOUT_EFFECT.contains(instruction)) {
            throw new RefusedRequestException(
                    RejectReason.UNSUPPORTED,
                    "ExecInst(18) " + FixFields.echo(instruction) + " is not supported for this order");
        }
    }

    private static void offset(FieldMap order, FixOrderType type, Side side, Security security, OrderBuilder builder) {
        String unit = FixFields.get(order, FixFields.PEG_OFFSET_TYPE, AS_PRICE);
        boolean isTrailing = type.ordType(side) == OrdType.TRAILING_STOP;
        boolean isInBasisPoints = isTrailing && IN_BASIS_POINTS.equals(unit);
        if (!isInBasisPoints && !AS_PRICE.equals(unit) && !IN_TICKS.equals(unit)) {
            throw new RefusedRequestException(
                    RejectReason.UNSUPPORTED, "PegOffsetType(836) must be 0 or 2, or 1 for a trailing stop");
        }
        long offset = AS_PRICE.equals(unit) ? ticks(order, security) : FixValues.whole(order, FixFields.PEG_OFFSET);
        if (isTrailing) {
            // Engines disagree on the sign, and the side says where the stop lies.
            builder.trailingStop(Math.abs(offset), isInBasisPoints ? TrailUnit.BASIS_POINTS : TrailUnit.TICKS);
        } else if (type.peg(side) != null) {
            builder.pegged(type.peg(side), offset);
        } else if (type == FixOrderType.IF_TOUCHED
                && offset == FixValues.ABSENT
                && !order.isSetField(FixFields.PRICE)) {
            throw new RefusedRequestException(
                    RejectReason.PRICE_MISSING,
                    "OrdType(40) J runs as a limit order, so it needs Price(44) or PegOffsetValue(211)");
        } else {
            builder.offset(offset);
        }
    }

    private static long ticks(FieldMap order, Security security) {
        long distance = FixValues.price(order, FixFields.PEG_OFFSET, security);
        if (distance != FixValues.ABSENT && distance % security.tick() != 0) {
            throw new RefusedRequestException(
                    RejectReason.PRICE_OFF_TICK, "PegOffsetValue(211) must be a multiple of the tick");
        }
        return distance == FixValues.ABSENT ? distance : distance / security.tick();
    }
}
