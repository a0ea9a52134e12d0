package org.tallystick.codecs.internal;

import org.tallystick.codecs.types.RestateReason;

/** Which restatements keep an order's queue priority. */
public final class QueuePriority {
    private QueuePriority() {}

    /** {@return whether a restatement only reduces or rounds the order, which then keeps its priority} */
    public static boolean isKeptBy(RestateReason reason) {
        return reason == RestateReason.DECREMENTED
                || reason == RestateReason.OTHER_FILLED
                || reason == RestateReason.POSITION_REDUCED
                || reason == RestateReason.AMENDED;
    }
}
