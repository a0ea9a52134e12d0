package org.tallystick.gateway.fix.message;

import org.tallystick.codecs.types.RejectReason;

/** The gateway itself rejects a request. It names the reason as the exchange would. */
public final class RefusedRequestException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final RejectReason reason;

    /** Of a quote whose entries are all rejected: the groups that list them. Else null. */
    transient FixBody quoteGroups;

    public RefusedRequestException(RejectReason reason, String why) {
        super(reason + ": " + why, null, false, false);
        this.reason = reason;
    }

    public RejectReason reason() {
        return reason;
    }
}
