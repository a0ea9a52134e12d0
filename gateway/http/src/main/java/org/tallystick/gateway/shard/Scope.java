package org.tallystick.gateway.shard;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.tallystick.gateway.http.Routes;

/** Which shards answer a route. Except for the last five, a request that names a shard, an instrument or an id goes to that one. */
public enum Scope {
    /** One, which the request must name. */
    ONE,
    /** The one that has an order with the client's id. */
    CLIENT_ID,
    /** The one that has all instruments of a mass quote. */
    QUOTES,
    /** The first that can answer. */
    FIRST,
    /** A command for all. */
    ALL,
    /** The rows of all, in one answer. */
    ROWS,
    /** The rows of all, in pages by the orders' ids. */
    OPEN_ORDERS,
    /** The rows of all, in pages by shard and account. */
    HOLDINGS,
    /** The rows of all, in pages by time. */
    HISTORY,
    /** A command for all, which gives the currency one id. */
    NEW_CURRENCY,
    /** The named one, unless another has the symbol. */
    NEW_ASSET,
    /** Any that knows the caller; a log-out goes to all. */
    ANY,
    /** That of each entry. */
    BATCH,
    /** That of each message. */
    SOCKET,
    /** None: the gateway answers. */
    GATEWAY;

    private static final Map<Scope, List<String>> PATHS = new EnumMap<>(Scope.class);

    static {
        // Besides these, ONE is the scope of every path with an asset or an order's id.
        ONE.is("/alerts/cancelAlert/{alertID}", "/fills/{seq}/proof");
        ONE.is("/seal/key", "/seal/checkpoint", "/seal/consistency");
        ONE.is("/admin/deposit", "/admin/withdraw", "/admin/transfer", "/admin/send", "/admin/insure", "/admin/payout");
        CLIENT_ID.is("/orders/by-client-id/{clientOrderID}", "/orders/cancelOrder/by-client-id/{clientOrderID}");
        CLIENT_ID.is("/orders/replaceOrder/by-client-id/{clientOrderID}");
        CLIENT_ID.is("/orders/reduceOrder/by-client-id/{clientOrderID}");
        QUOTES.is("/orders/massQuote");
        FIRST.is("/calendars/{calendar}");
        ALL.is("/orders/cancelAll", "/orders/massCancel", "/orders/cancelAfter");
        ALL.is("/admin/block", "/admin/kill", "/admin/release", "/admin/limit", "/admin/shares");
        ALL.is("/admin/joinFrames");
        ALL.is("/admin/selfTradeDefault", "/admin/removeSession", "/admin/feeRates");
        ALL.is("/admin/halt", "/admin/resume", "/admin/calendar");
        ROWS.is("/health", "/assets/all", "/currencies", "/calendars", "/alerts/open", "/limits", "/admin/books");
        OPEN_ORDERS.is("/orders/open");
        HOLDINGS.is("/balances", "/positions");
        HISTORY.is("/fills", "/orders/ended", "/statement", "/margin/events");
        NEW_CURRENCY.is("/admin/currency");
        NEW_ASSET.is("/admin/asset");
        ANY.is("/session");
        BATCH.is("/orders/batch");
        SOCKET.is("/ws");
        GATEWAY.is("/openapi.json", "/shards");
    }

    private void is(String... paths) {
        PATHS.computeIfAbsent(this, same -> new ArrayList<>()).addAll(List.of(paths));
    }

    /** {@return the scope of a route's path; null where none is stated} */
    public static Scope of(String path) {
        if (path.contains("{assetID}") || path.contains("{orderID}")) {
            return ONE;
        }
        String below = path.substring(Routes.PREFIX.length());
        return Stream.of(values())
                .filter(scope -> PATHS.get(scope).contains(below))
                .findFirst()
                .orElse(null);
    }

    /** A route without a stated scope asks for its shard, which is never wrong. */
    static Scope orOne(String path) {
        return Objects.requireNonNullElse(of(path), ONE);
    }

    boolean isList() {
        return this == ROWS || this == OPEN_ORDERS || this == HOLDINGS || this == HISTORY;
    }

    boolean takesShard() {
        return compareTo(ANY) < 0;
    }
}
