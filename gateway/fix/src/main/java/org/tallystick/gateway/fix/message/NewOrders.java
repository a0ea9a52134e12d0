package org.tallystick.gateway.fix.message;

import java.math.BigInteger;
import java.util.List;
import java.util.regex.Pattern;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TrailUnit;
import quickfix.FieldMap;
import quickfix.field.PositionEffect;

/** Reads one new order of FIX into the builder of a session. The exchange checks that its attributes are consistent. */
final class NewOrders {
    static final String POST_ONLY = "6";
    static final String REDUCE_ONLY = "E";

    // The values of PegOffsetType(836).
    static final String IN_BASIS_POINTS = "1";
    static final String IN_TICKS = "2";
    private static final String AS_PRICE = "0";

    static final String ALL_OR_NONE = "G";

    /** Not held, work, held, OK to cross, do not reduce, reinstate on a halt and strict limit ask for nothing that an order lacks here. */
    static final List<String> WITHOUT_EFFECT = List.of("1", "2", "5", "B", "F", "J", "b");

    private static final Pattern ZERO = Pattern.compile("0*\\.?0*");

    private NewOrders() {}

    private static boolean isZero(FieldMap order, int tag) {
        return order.isSetField(tag) && ZERO.matcher(FixFields.get(order, tag)).matches();
    }

    /** Whether a tag holds the 0 that many engines send for a value that the order does not have. */
    static boolean isFiller(FieldMap order, int tag, Tradable security) {
        String type = FixFields.get(order, FixFields.ORD_TYPE, "?");
        boolean mayBeFiller = tag == FixFields.MIN_QTY
                || tag == FixFields.STOP_PX
                        && ("125BK".contains(type) || "P".equals(type) && security.kind() != InstrumentKind.SPREAD)
                || tag == FixFields.PRICE
                        && ("35K".contains(type) || "1P".contains(type) && security.kind() != InstrumentKind.SPREAD);
        return mayBeFiller && isZero(order, tag);
    }

    /** Price(44) or StopPx(99); absent if the tag is missing or {@linkplain #isFiller holds a filler}. */
    static long price(FieldMap order, int tag, Tradable security) {
        return isFiller(order, tag, security) ? FixValues.ABSENT : FixValues.price(order, tag, security);
    }

    static boolean isToClose(FieldMap order) {
        return "C".equals(FixFields.get(order, PositionEffect.FIELD));
    }

    /** The limit that the replace of a limit-if-touched order states, by Price(44) or by its distance from the stop price. */
    static long limitIfTouched(FieldMap replace, Tradable security, long stop, long limit) {
        long ticks = offsetOf(replace, security);
        if (ticks == FixValues.ABSENT || ticks == 0 && limit != FixValues.ABSENT) {
            return limit;
        }
        BigInteger stated = BigInteger.valueOf(ticks)
                .multiply(BigInteger.valueOf(security.tickSize()))
                .add(BigInteger.valueOf(stop));
        if (stop == FixValues.ABSENT
                || stated.abs().bitLength() >= Long.SIZE
                || limit != FixValues.ABSENT && limit != stated.longValue()) {
            throw new RefusedRequestException(
                    RejectReason.BAD_VALUE, "StopPx(99) plus PegOffsetValue(211) must be the order's Price(44)");
        }
        return stated.longValue();
    }

    static List<String> instructionsOf(FieldMap order) {
        String execInst = FixFields.get(order, FixFields.EXEC_INST);
        return execInst == null ? List.of() : List.of(execInst.split(" "));
    }

    static void read(FieldMap order, Tradable security, Rules rules, ExpiryDates dates, OrderBuilder builder) {
        if (!order.isSetField(FixFields.ORDER_QTY)) {
            throw new RefusedRequestException(RejectReason.MISSING_FIELD, "OrderQty(38) is needed");
        }
        List<String> instructions = instructionsOf(order);
        FixOrderType type = FixOrderType.of(FixFields.get(order, FixFields.ORD_TYPE), instructions);
        Side side = FixValues.side(order);
        builder.text(FixValues.id(order, FixFields.CL_ORD_ID));
        if (side == Side.BUY) {
            builder.buy(0);
        } else if (FixValues.isShortSale(order)) {
            builder.sellShort(0);
        } else {
            builder.sell(0);
        }
        TimeInForce timeInForce = timeInForce(order);
        builder.timeInForce(timeInForce);
        if (timeInForce == TimeInForce.GTD && ExpiryDates.decides(order)) {
            builder.goodTill(dates.endNs(order));
        }
        for (FixFields.PlainField field : FixFields.PLAIN) {
            if (order.isSetField(field.tag()) && field.isStated() && !isFiller(order, field.tag(), security)) {
                builder.set(field.definition(), FixValues.of(order, field, security));
            }
        }
        instructions.forEach(instruction -> instruct(instruction, type, timeInForce, builder));
        offset(order, type, side, security, builder);
        builder.type(type.ordType(side));
        if (FixFields.isYes(order, FixFields.TRIGGER_ON_MARK)) {
            if (!rules.has(Rules.Feature.SOLVENCY)) {
                throw new RefusedRequestException(
                        RejectReason.UNSUPPORTED_RULES,
                        "TriggerOnMark(35005) needs version 4 of the rules: the operator must run tally cluster upgrade");
            }
            builder.onMark();
        }
        if (MmpMessages.hasFlag(order, FixFields.MMP, rules)) {
            builder.mmp();
        }
        if (MmpMessages.hasFlag(order, FixFields.KEEP_ON_DISCONNECT, rules)) {
            builder.keepOnDisconnect();
        }
    }

    /** Makes a bracket's leg good till cancelled and reduce-only, unless it states a time in force or PositionEffect(77) O. */
    static void completeLeg(FieldMap leg, FieldMap entry, boolean mayBeReduceOnly, OrderBuilder builder) {
        if (!leg.isSetField(FixFields.TIME_IN_FORCE) && !FixOrderType.isOnClose(leg)) {
            builder.goodTillCancel();
        }
        boolean isStated = instructionsOf(leg).contains(REDUCE_ONLY)
                || String.valueOf(PositionEffect.OPEN).equals(FixFields.get(leg, PositionEffect.FIELD));
        if (mayBeReduceOnly && !isStated) {
            if (instructionsOf(entry).contains(REDUCE_ONLY) || isToClose(entry)) {
                throw new RefusedRequestException(
                        RejectReason.BAD_BRACKET,
                        "a leg of a reduce-only entry opens the position again, so it needs PositionEffect(77) O");
            }
            builder.reduceOnly();
        }
    }

    static TimeInForce timeInForce(FieldMap order) {
        boolean isOnClose = FixOrderType.isOnClose(order);
        String code = FixFields.get(order, FixFields.TIME_IN_FORCE, "0");
        if (isOnClose ? !"0".equals(code) && !"7".equals(code) : "5".equals(code)) {
            throw new RefusedRequestException(
                    RejectReason.UNSUPPORTED, "TimeInForce(59) " + code + " is not supported with this OrdType(40)");
        }
        return isOnClose ? TimeInForce.AT_THE_CLOSE : TimeInForce.get((byte) code.charAt(0));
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

    /** Checks PegOffsetType(836), and returns whether it states basis points. */
    static boolean requireOffsetUnit(FieldMap order, boolean isTrailing) {
        String unit = FixFields.get(order, FixFields.PEG_OFFSET_TYPE, AS_PRICE);
        boolean isInBasisPoints = isTrailing && IN_BASIS_POINTS.equals(unit);
        if (!isInBasisPoints && !AS_PRICE.equals(unit) && !IN_TICKS.equals(unit)) {
            throw new RefusedRequestException(
                    RejectReason.UNSUPPORTED, "PegOffsetType(836) must be 0 or 2, or 1 for a trailing stop");
        }
        return isInBasisPoints;
    }

    private static void offset(FieldMap order, FixOrderType type, Side side, Tradable security, OrderBuilder builder) {
        boolean isTrailing = type.ordType(side) == OrdType.TRAILING_STOP;
        boolean isInBasisPoints = requireOffsetUnit(order, isTrailing);
        long offset = offsetOf(order, security);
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
            builder.offset(offset == 0 ? FixValues.ABSENT : offset);
        }
    }

    /** PegOffsetValue(211) in ticks or basis points. */
    static long offsetOf(FieldMap order, Tradable security) {
        if (!AS_PRICE.equals(FixFields.get(order, FixFields.PEG_OFFSET_TYPE, AS_PRICE))) {
            return FixValues.whole(order, FixFields.PEG_OFFSET);
        }
        long distance = FixValues.price(order, FixFields.PEG_OFFSET, security);
        if (distance != FixValues.ABSENT && distance % security.tickSize() != 0) {
            throw new RefusedRequestException(
                    RejectReason.PRICE_OFF_TICK, "PegOffsetValue(211) must be a multiple of the tick");
        }
        return distance == FixValues.ABSENT ? distance : distance / security.tickSize();
    }
}
