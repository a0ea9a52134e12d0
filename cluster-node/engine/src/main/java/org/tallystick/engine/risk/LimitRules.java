package org.tallystick.engine.risk;

import static org.tallystick.codecs.MessageLimits.DECIMAL_ONE;

import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.Permission;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.request.LimitSetting;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.request.Problem;

/** Which fields go with which kind of limit. */
final class LimitRules {
    private static final String VALUE = "limitValue";
    private static final String PERMISSION = "permission";
    private static final int LAST_HOUR = 23;

    private LimitRules() {}

    static boolean isDaily(LimitKind kind) {
        return kind == LimitKind.DAY_QUANTITY || kind == LimitKind.DAY_VALUE;
    }

    /** Null where the limit can be. */
    static Problem check(LimitSetting limit) {
        LimitKind kind = limit.kind();
        if (kind == LimitKind.NULL_VAL) {
            return new Problem(RejectReason.MISSING_FIELD, "limitKind");
        }
        if (kind == LimitKind.POSITION && limit.instrumentId() == Owner.NO_ID) {
            return new Problem(RejectReason.MISSING_FIELD, "instrumentId");
        }
        if (kind == LimitKind.POSITION && limit.owner().sessionId() != Owner.NO_ID) {
            return new Problem(RejectReason.FIELD_NOT_ALLOWED, "targetSessionId");
        }
        int hour = limit.dayStartHour();
        if (hour != Owner.NO_ID && (!isDaily(kind) || limit.removes() || hour < 0 || hour > LAST_HOUR)) {
            return new Problem(RejectReason.FIELD_NOT_ALLOWED, "dayStartHour");
        }
        if (limit.removes()) {
            return null;
        }
        boolean isCount = kind == LimitKind.OPEN_ORDERS || kind == LimitKind.MESSAGE_RATE;
        long most = kind == LimitKind.MESSAGE_RATE
                ? MessageLimits.MAX_MESSAGE_RATE * DECIMAL_ONE
                : MessageLimits.MAX_DECIMAL;
        long value = limit.value();
        if (limit.hasValue() && (value < 0 || value > most || isCount && value % DECIMAL_ONE != 0)) {
            return new Problem(RejectReason.BAD_VALUE, VALUE);
        }
        if (kind == LimitKind.MARKET || kind == LimitKind.SHORT_SALES) {
            return checkPermission(limit);
        }
        return limit.permission() == Permission.NULL_VAL
                ? null
                : new Problem(RejectReason.FIELD_NOT_ALLOWED, PERMISSION);
    }

    private static Problem checkPermission(LimitSetting limit) {
        Permission permission = limit.permission();
        boolean isMarket = limit.kind() == LimitKind.MARKET;
        if (permission == Permission.NULL_VAL) {
            return new Problem(RejectReason.MISSING_FIELD, PERMISSION);
        }
        if (isMarket && permission == Permission.MARKED) {
            return new Problem(RejectReason.BAD_VALUE, PERMISSION);
        }
        if (limit.hasValue() && (isMarket || permission == Permission.ALLOWED)) {
            return new Problem(RejectReason.FIELD_NOT_ALLOWED, VALUE);
        }
        boolean hasHolding = limit.hasValue() || permission == Permission.MARKED;
        return hasHolding && limit.instrumentId() == Owner.NO_ID
                ? new Problem(RejectReason.MISSING_FIELD, "instrumentId")
                : null;
    }
}
