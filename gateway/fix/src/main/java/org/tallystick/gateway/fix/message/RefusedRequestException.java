package org.tallystick.gateway.fix.message;

import org.tallystick.codecs.types.RejectReason;

/** The gateway itself rejects a request. It names the reason as the exchange would. */
public final class RefusedRequestException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final RejectReason reason;

    public RefusedRequestException(RejectReason reason, String why) {
        super(reason + ": " + why, null, false, false);
        this.reason = reason;
    }

    public RejectReason reason() {
        return reason;
    }
}
