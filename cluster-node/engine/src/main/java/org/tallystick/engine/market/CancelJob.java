package org.tallystick.engine.market;

import org.tallystick.engine.book.Orders;
import org.tallystick.engine.request.OrderFilter;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.risk.AccountOwners;

/** An unfinished mass cancel by conditions, or kill; {@code CancelJobRecord} says what its values mean. */
public final class CancelJob {
    public final OrderFilter filter;
    public final long endOrderId;
    int accountId;

    /** Order to visit next; {@link Orders#NONE} where none is left of the account or session. */
    int next = Orders.NONE;

    public CancelJob(OrderFilter filter, long endOrderId, int accountId) {
        this.filter = filter;
        this.endOrderId = endOrderId;
        this.accountId = accountId;
    }

    public int accountId() {
        return accountId;
    }

    public int next() {
        return next;
    }

    /** The participant whose orders it reaches, or {@link AccountOwners#ANY}. */
    int target() {
        return Math.max(AccountOwners.ANY, filter.participantId);
    }

    boolean walksSession() {
        return filter.targetSessionId != Owner.NO_ID;
    }
}
