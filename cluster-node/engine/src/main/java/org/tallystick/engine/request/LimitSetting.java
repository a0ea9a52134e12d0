package org.tallystick.engine.request;

import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.Permission;

/** One limit as {@code LimitRequest} states it; what is left out has the null value of the wire. */
public record LimitSetting(
        Owner owner, int instrumentId, LimitKind kind, long value, Permission permission, int dayStartHour) {
    public boolean hasValue() {
        return value != NewOrder.ABSENT;
    }

    public boolean removes() {
        return !hasValue() && permission == Permission.NULL_VAL;
    }
}
