package org.tallystick.engine.request;

import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.book.OrderText;
import org.tallystick.engine.book.Orders;

/** A cancel, replace, reduce or status request as asked for; absent optional values are {@link NewOrder#ABSENT}. */
public final class OrderChange {
    public int sessionId;
    public int accountId;
    public int instrumentId;
    /** Name of the order meant, or absent where {@link #orderId} names it. */
    public long origClOrdId;

    public long orderId;
    /** Replace only: new name. */
    public long clOrdId;
    /** Replace only: new price. */
    public long price;
    /** Replace: new quantity as {@link #quantityMeaning} says. Reduce: quantity to take off. */
    public long quantity;
    /** Replace only: filled quantity the client assumes. */
    public long assumedCumQty;

    public QuantityMeaning quantityMeaning;

    /** Replace only: new stop price. */
    public long stopPrice = NewOrder.ABSENT;

    /** Text id of the order meant; counts where {@link #origClOrdId} is absent. */
    public final OrderText origText = new OrderText();

    /** Replace only: new text id. */
    public final OrderText text = new OrderText();

    /** Set by the check that refuses it, where that names a field; otherwise null. */
    public OrderField rejectField;

    /** Meaningful after a refusal that {@linkplain LimitBreach#comesWith has one}. */
    public final LimitBreach breach = new LimitBreach();

    /** The handle of the account's live order that it names, once that is found. */
    public int found = Orders.NONE;

    /** Whether a replace states a price, and at most a quantity besides. */
    public boolean isMove() {
        return price != NewOrder.ABSENT && clOrdId == NewOrder.ABSENT && stopPrice == NewOrder.ABSENT && text.isEmpty();
    }

    /** Notes the field if there is a reason, and answers the reason. */
    public RejectReason refuse(OrderField field, RejectReason reason) {
        rejectField = reason == RejectReason.NONE ? null : field;
        return reason;
    }
}
