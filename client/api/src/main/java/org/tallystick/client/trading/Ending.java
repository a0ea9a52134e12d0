package org.tallystick.client.trading;

/** The one end of a {@link Dialog}. */
public enum Ending {
    FILLED,

    /** On request or by the exchange: see {@link Dialog#cancelReason}. */
    CANCELLED,

    EXPIRED,

    /** Never placed: see {@link Dialog#rejectReason}. */
    REJECTED,

    /** It did not reach the exchange, and never will: it became too old, or the session ended before it was sent. */
    GIVEN_UP,

    /** The exchange does not have it any more, and no report says why. More may be filled than the dialog shows. */
    GONE,

    /** The session has ended, so this client hears no more. <b>The order may be live</b>; the next client finds it. */
    SESSION_ENDED,
    /** A side of a quote that was never placed, because the side before it stays in its place: see {@link Dialog#keptId}. */
    KEPT
}
