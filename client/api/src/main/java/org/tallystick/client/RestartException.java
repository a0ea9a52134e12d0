package org.tallystick.client;

/** A {@link RestartPoint} does not fit the session or the exchange. The session has sent no order, and has ended. */
public final class RestartException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    /** Why the point was rejected. */
    private final Reason reason;

    /** Why a point was rejected. */
    public enum Reason {
        /** The point is from another exchange, or from a copy whose history has diverged. */
        OTHER_EXCHANGE,
        /** The point names another participant or session, or the session was removed since. */
        OTHER_SESSION,
        /** The point is beyond the last report that the exchange has sent. */
        FUTURE,
        /** Another site has taken over since the point was stored. */
        BEFORE_TAKEOVER,
        /** The exchange was restored from a backup, which may lack reports that the program had processed. */
        LOST_IN_RESTORE
    }

    RestartException(Reason reason, String detail) {
        super("the restart point was rejected (" + reason + "): " + detail
                + (reason == Reason.BEFORE_TAKEOVER || reason == Reason.LOST_IN_RESTORE
                        ? ". Take positions and cash from the exchange, and start without the point"
                        : ". Check the stored file, the session's name and the exchange's address"));
        this.reason = reason;
    }

    /** {@return why the point was rejected} */
    public Reason reason() {
        return reason;
    }
}
