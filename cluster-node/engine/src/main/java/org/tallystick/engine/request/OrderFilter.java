package org.tallystick.engine.request;

import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.engine.book.Orders;

/** A mass cancel by conditions, or a kill, with its counts so far. A condition that is not stated is {@link Owner#NO_ID}. */
public final class OrderFilter {
    /** The session that asked, and its participant. */
    public int sessionId;

    public int askerId;
    public long massCancelId = NewOrder.ABSENT;
    public CancelReason reason = CancelReason.MASS_CANCEL;

    public int participantId = Owner.NO_ID;
    public int accountId = Owner.NO_ID;
    public int targetSessionId = Owner.NO_ID;
    public int instrumentId = Owner.NO_ID;
    public Side side = Side.NULL_VAL;

    public long cancelled;
    public long tooLate;

    /** The participant's condition is left to the caller. */
    public boolean matches(Orders orders, int order) {
        return (accountId == Owner.NO_ID || accountId == orders.accountId(order))
                && (targetSessionId == Owner.NO_ID || targetSessionId == orders.sessionId(order))
                && (instrumentId == Owner.NO_ID || instrumentId == orders.instrumentId(order))
                && (side == Side.NULL_VAL || side == orders.side(order));
    }

    public boolean kills(Owner owner) {
        return reason == CancelReason.KILLED
                && participantId == owner.participantId()
                && accountId == owner.accountId()
                && targetSessionId == owner.sessionId();
    }
}
