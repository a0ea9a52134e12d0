package org.tallystick.gateway.http;

/**
 * Which shards serve a route. Except for the last five, a request that names a shard, an instrument or an id goes to
 * that one.
 */
public enum Scope {
    /** One, which the request must name. */
    ONE,
    /** The one that has an order with the client's id. */
    CLIENT_ID,
    /** The one that has all instruments of a mass quote. */
    QUOTES,
    /** The first that can respond. */
    FIRST,
    /** A command for all. */
    ALL,
    /** A command for all, unless one would reject it. */
    CLOSURE,
    /** The rows of all, in one response. */
    ROWS,
    /** The state of each, which shows an unavailable one without an error. */
    STATUS,
    /** Rows that every shard has, so the list is complete even if one is unavailable. */
    DEFINITIONS,
    /** The rows of all, and the last known instruments of an unavailable shard. */
    INSTRUMENTS,
    /** The rows of all, in pages by the orders' ids. */
    OPEN_ORDERS,
    /** The rows of all, in pages by shard and account. They are the rows of its CSV. */
    HOLDINGS,
    /** The rows of all, in pages by time. They are the rows of its CSV. */
    HISTORY,
    /** The rows of all, in pages by margin ratio. */
    RANKING,
    /** A command for all, which gives the currency one id. */
    NEW_CURRENCY,
    /** The first, and then all others, which copy its participant, account or token. */
    NEW_OWNER,
    /** The named one, unless another has the symbol. */
    NEW_ASSET,
    /** Any that knows the caller; a log-out goes to all. */
    ANY,
    /** That of each entry. */
    BATCH,
    /** That of each message. */
    SOCKET,
    /** None: the gateway responds itself. */
    GATEWAY;

    /** {@return whether the rows of all shards are merged} */
    public boolean isList() {
        return switch (this) {
            case ROWS, STATUS, DEFINITIONS, INSTRUMENTS, OPEN_ORDERS, HOLDINGS, HISTORY, RANKING -> true;
            default -> false;
        };
    }

    public boolean takesShard() {
        return compareTo(ANY) < 0;
    }
}
