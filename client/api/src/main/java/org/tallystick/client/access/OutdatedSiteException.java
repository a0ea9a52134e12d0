package org.tallystick.client.access;

/** A site lacks a takeover that this client has seen, so another site has replaced it. The client sends it no command. */
public final class OutdatedSiteException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    /** The client's. */
    private final long seenId;

    /** The site's. */
    private final long statedId;

    OutdatedSiteException(long seenId, long statedId, String advice) {
        super("refusing an old site of the exchange: takeover " + seenId + " has replaced it, and it states "
                + (statedId == 0 ? "no takeover" : "takeover " + statedId) + ". Connect to the new site" + advice);
        this.seenId = seenId;
        this.statedId = statedId;
    }

    /** {@return the id of the latest takeover that the client has seen} */
    public long seenId() {
        return seenId;
    }

    /** {@return the id that the site states, 0 for none} */
    public long statedId() {
        return statedId;
    }
}
