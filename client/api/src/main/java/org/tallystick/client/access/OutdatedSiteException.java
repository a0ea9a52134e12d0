package org.tallystick.client.access;

/**
 * Signals that the client has reached an old site of the exchange, which another site has replaced in a takeover (site
 * failover) that this client has seen. The client sends no command to the old site.
 */
public final class OutdatedSiteException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    /** The client's. */
    private final long seenId;

    OutdatedSiteException(long seenId, long statedId, String advice) {
        super("refusing an old site of the exchange: takeover " + seenId + " has replaced it, and it states "
                + (statedId == 0 ? "no takeover" : "takeover " + statedId) + ". Connect to the new site" + advice);
        this.seenId = seenId;
    }

    /** {@return the id of the latest takeover that the client has seen} */
    public long seenId() {
        return seenId;
    }
}
