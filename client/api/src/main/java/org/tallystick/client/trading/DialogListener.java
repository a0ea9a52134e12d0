package org.tallystick.client.trading;

import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.RejectReason;

/**
 * Hears orders. Each is placed, then has fills and changes, then exactly one end, then silence. An order that is never
 * placed has its end alone. The dialog already shows what the call announces.
 */
public interface DialogListener {
    /** The exchange has accepted the order; or it was {@linkplain Dialog#isRecovered found} there, perhaps with fills. */
    default void onPlaced(Dialog order) {}

    /** The order has traded. The price is {@link Dialog#ABSENT} for the sum of fills whose reports are lost. See also {@link Dialog#lastFee}. */
    default void onFill(Dialog order, long price, long quantity) {}

    /** The order was replaced or reduced, or the exchange has restated it. */
    default void onChanged(Dialog order) {}

    /** The price condition of a stop or a dark order holds. */
    default void onTriggered(Dialog order) {}

    /** A request about the order was refused, or with the reason {@code NONE} given up. The order is as it was. */
    default void onChangeRefused(Dialog order, ChangeKind request, RejectReason reason) {}

    /** The last call for this order; {@link Dialog#ending} says how it ended. */
    default void onEnded(Dialog order) {}
}
