package org.tallystick.gateway.fix.message;

import org.tallystick.codecs.types.RejectReason;

/** The gateway itself rejects a request. It names the reason as the exchange would. */
public final class RefusedRequestException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final RejectReason reason;

    /** Of a quote whose entries are all rejected: the groups that list them. Else null. */
    transient FixBody quoteGroups;

    /** Of a cancel or replace: the report of its order, if the exchange has listed it. Else null. */
    transient ExchangeReport order;

    public RefusedRequestException(RejectReason reason, String why) {
        super(reason + ": " + why, null, false, false);
        this.reason = reason;
    }

    /** States the order that the request has named, so that the response has its id and status. */
    public void about(ExchangeReport named) {
        order = named;
    }

    public RejectReason reason() {
        return reason;
    }
}
