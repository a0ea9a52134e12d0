package org.tallystick.engine.request;

import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Scope;

/**
 * The details of an order's rejection by a limit, a trading block, a collar or the funds check; {@code refusal} in the
 * schema has the same fields.
 */
public final class LimitBreach {
    public LimitKind kind = LimitKind.NULL_VAL;
    public Scope scope = Scope.NULL_VAL;
    public long value = NewOrder.ABSENT;
    public long asked = NewOrder.ABSENT;
    public long collarPrice = NewOrder.ABSENT;
    public long shortfall = NewOrder.ABSENT;
    public int assetId = Owner.NO_ID;

    /** Whether a rejection for this reason has such details. */
    public static boolean comesWith(RejectReason reason) {
        return reason == RejectReason.LIMIT_EXCEEDED
                || reason == RejectReason.BLOCKED
                || reason == RejectReason.PRICE_COLLAR
                || reason == RejectReason.INSUFFICIENT_FUNDS;
    }

    public LimitBreach clear() {
        kind = LimitKind.NULL_VAL;
        scope = Scope.NULL_VAL;
        value = NewOrder.ABSENT;
        asked = NewOrder.ABSENT;
        collarPrice = NewOrder.ABSENT;
        shortfall = NewOrder.ABSENT;
        assetId = Owner.NO_ID;
        return this;
    }

    public void copy(LimitBreach other) {
        kind = other.kind;
        scope = other.scope;
        value = other.value;
        asked = other.asked;
        collarPrice = other.collarPrice;
        shortfall = other.shortfall;
        assetId = other.assetId;
    }
}
