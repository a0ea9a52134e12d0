package org.tallystick.engine.request;

import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Scope;

/** What a limit, a block, a collar or the check of money says of an order that it refuses; {@code refusal} in the schema has the same fields. */
public final class LimitBreach {
    public LimitKind kind = LimitKind.NULL_VAL;
    public Scope scope = Scope.NULL_VAL;
    public long value = NewOrder.ABSENT;
    public long asked = NewOrder.ABSENT;
    public long collarPrice = NewOrder.ABSENT;
    public long shortfall = NewOrder.ABSENT;
    public int assetId = Owner.NO_ID;

    /** Whether a refusal for this reason has one. */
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
