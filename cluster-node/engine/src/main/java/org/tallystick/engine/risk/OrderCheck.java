package org.tallystick.engine.risk;

import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.RejectReason;

/** A rule that may keep an order out of the book, such as a limit. It is asked on every way into the book. */
public interface OrderCheck {
    /**
     * Judges an order that the matching rules allow. It changes nothing: a later check may still reject the order.
     *
     * @param order valid during the call
     * @return null where it passes
     */
    Refusal check(OrderCandidate order);

    /**
     * Why an order does not pass. A check states both reasons, because the way of the order decides which is used.
     *
     * @param reject for a request, which then changes nothing
     * @param cancel for a live order that the exchange was about to move, and cancels instead
     */
    record Refusal(RejectReason reject, CancelReason cancel) {}
}
