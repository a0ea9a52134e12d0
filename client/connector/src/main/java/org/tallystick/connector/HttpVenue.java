package org.tallystick.connector;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.tallystick.base.Addresses;
import org.tallystick.base.Daemons;
import org.tallystick.client.protection.Refusal;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.Ending;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.RejectReason;

/** A Tallystick exchange through the HTTP API of its gateways. Each request under way has a thread. */
public final class HttpVenue implements PolledExchange, AutoCloseable {
    private static final long CONNECT_TIMEOUT_S = 10;

    /** Orders beyond these pages of the list are followed by their info. */
    private static final int MAX_PAGES = 10;

    private static final int MAX_DEPARTED = 1_024;

    /** An asset's number, and the decimals whose smallest units all prices and quantities count. */
    public record Units(int assetId, int priceDecimals, int qtyDecimals) {}

    private final GatewayCalls calls;
    private final Map<String, Units> assets = new ConcurrentHashMap<>();

    /** The assets that are on a shard. Only the symbol names them, since two shards may use the same number. */
    private final Set<String> onShards = ConcurrentHashMap.newKeySet();

    private final ExecutorService threads = Executors.newCachedThreadPool(Daemons.named("connector-http"));
    private final String account;
    private final Set<String> rejectedSymbols = ConcurrentHashMap.newKeySet();

    /** Symbols that are no longer listed, the oldest first. The last reports of their orders need their decimals. */
    private final Set<String> departed = new LinkedHashSet<>();

    private volatile boolean hasReusedSymbol;

    private HttpVenue(GatewayCalls calls, String account) {
        this.calls = calls;
        this.account = account;
    }

    /** Connects for the participant's first account. */
    public static HttpVenue connect(List<URI> gateways, HttpCredentials credentials) throws IOException {
        return connect(gateways, credentials, null);
    }

    /**
     * Checks credentials and account, and reads the assets. Tries each gateway once, and fails with what each said. Throws an
     * {@link IllegalArgumentException} for an {@code http://} address beyond loopback.
     */
    public static HttpVenue connect(List<URI> gateways, HttpCredentials credentials, String account)
            throws IOException {
        for (URI gateway : gateways) {
            if ("http".equals(gateway.getScheme())
                    && (gateway.getHost() == null || !Addresses.isLoopback(gateway.getHost()))) {
                throw new IllegalArgumentException(
                        gateway + " is not loopback, so credentials and orders would cross the"
                                + " network in plain text: use https://, or connectAllowingPlain behind a tunnel that encrypts");
            }
        }
        return connectAllowingPlain(gateways, credentials, account);
    }

    /** Connects also to {@code http://} addresses beyond loopback, for use inside a tunnel. The account may be null. */
    public static HttpVenue connectAllowingPlain(List<URI> gateways, HttpCredentials credentials, String account)
            throws IOException {
        HttpVenue venue = new HttpVenue(new GatewayCalls(gateways, credentials), account);
        StringJoiner problems = new StringJoiner("; ", "cannot connect: ", "");
        for (int i = 0; i < gateways.size() && !Thread.currentThread().isInterrupted(); i++) {
            venue.calls.use(i);
            CompletableFuture<HttpVenue> attempt = venue.begin(() -> {
                venue.readAssets();
                venue.calls.call(venue.openOrdersPath("limit=1"), null);
                return venue;
            });
            try {
                return attempt.get(CONNECT_TIMEOUT_S, TimeUnit.SECONDS);
            } catch (ExecutionException e) {
                problems.add(e.getCause().getMessage());
            } catch (TimeoutException e) {
                problems.add(gateways.get(i) + ": no answer within " + CONNECT_TIMEOUT_S + " s");
                attempt.cancel(true);
            } catch (InterruptedException e) {
                problems.add("interrupted");
                Thread.currentThread().interrupt();
            }
        }
        venue.close();
        throw new IOException(problems.toString());
    }

    /** The assets by ticker. They are read again when a request names an unknown one. */
    public Map<String, Units> assets() {
        return Collections.unmodifiableMap(assets);
    }

    @Override
    public CompletableFuture<PolledOrder> place(String clientId, OrderTicket ticket) {
        return begin(() -> {
            Units units = units(ticket.symbol());
            ObjectNode body = GatewayCalls.JSON
                    .createObjectNode()
                    .put("clientOrderID", clientId)
                    .put("side", ticket.side().name())
                    .put("type", ticket.price() == Dialog.ABSENT ? "market" : "limit")
                    .put("qty", DecimalText.toString(ticket.quantity(), units.qtyDecimals))
                    .put("timeInForce", ticket.timeInForce().name());
            if (ticket.price() != Dialog.ABSENT) {
                body.put("limit", DecimalText.toString(ticket.price(), units.priceDecimals));
            }
            if (ticket.isPostOnly()) {
                body.put("postOnly", true);
            }
            if (ticket.isReduceOnly()) {
                body.put("reduceOnly", true);
            }
            if (account != null) {
                body.put("account", account);
            }
            return order(callAsset(ticket.symbol(), "/orders/makeOrder", body).json());
        });
    }

    @Override
    public CompletableFuture<Void> cancel(String symbol, long orderId) {
        return begin(() -> {
            String path = "/orders/cancelOrder/" + orderId;
            try {
                callAsset(symbol, path, GatewayCalls.JSON.createObjectNode());
            } catch (Refusal e) {
                // After a rename, the symbol may be unknown or another instrument's.
                boolean mayBeRenamed =
                        e.reason() == RejectReason.UNKNOWN_INSTRUMENT || hasReusedSymbol || !onShards.isEmpty();
                String present = mayBeRenamed
                        ? calls.call("/orders/" + orderId, null)
                                .json()
                                .path("ticker")
                                .asText(symbol)
                        : symbol;
                if (present.equals(symbol)) {
                    throw e;
                }
                callAsset(present, path, GatewayCalls.JSON.createObjectNode());
            }
            return null;
        });
    }

    @Override
    public CompletableFuture<List<PolledOrder>> openOrders() {
        return begin(() -> {
            List<PolledOrder> orders = new ArrayList<>();
            String after = "0";
            for (int page = 0; page < MAX_PAGES && after != null; page++) {
                GatewayCalls.Reply reply = calls.call(openOrdersPath("after=" + encode(after)), null);
                for (JsonNode row : reply.json()) {
                    if (assets.containsKey(row.path("ticker").asText())) {
                        orders.add(order(row));
                    }
                }
                after = reply.next();
            }
            return orders;
        });
    }

    /** A rejected request is not repeated, but the next one finds a symbol that was listed again. */
    private GatewayCalls.Reply callAsset(String symbol, String rest, JsonNode body)
            throws IOException, InterruptedException {
        if (rejectedSymbols.remove(symbol)) {
            readAssets();
        }
        String path = assetPath(symbol, rest);
        try {
            return calls.call(path, body);
        } catch (Refusal e) {
            if (e.reason() == RejectReason.UNKNOWN_INSTRUMENT) {
                rejectedSymbols.add(symbol);
            }
            throw e;
        }
    }

    private String assetPath(String symbol, String rest) throws IOException, InterruptedException {
        int assetId = units(symbol).assetId;
        return "/assets/" + (onShards.contains(symbol) ? encode(symbol) : assetId) + rest;
    }

    /** An order that the list lacks is followed by its info, so a shard that is away need not hold up the others. */
    private String openOrdersPath(String query) {
        return "/orders/open?" + query + (onShards.isEmpty() ? "" : "&partial=true")
                + (account == null ? "" : "&account=" + encode(account));
    }

    @Override
    public CompletableFuture<PolledOrder> orderInfo(String clientId, long orderId) {
        String path = orderId == Dialog.ABSENT ? "/orders/by-client-id/" + encode(clientId) : "/orders/" + orderId;
        return begin(() -> {
            JsonNode json;
            try {
                json = calls.call(path, null).json();
            } catch (Refusal e) {
                // A refused question says nothing about the order.
                throw e.reason() == RejectReason.UNKNOWN_ORDER ? e : new IOException(e.getMessage(), e);
            }
            if (json.path("historyBehind").asBoolean()) {
                // Else the missing fills would be reported without their prices.
                throw new IOException(
                        "the gateway's history is behind, and lacks fills of order " + json.get("orderID"));
            }
            return order(json);
        });
    }

    @Override
    public CompletableFuture<PolledBook> book(String symbol, int depth) {
        return begin(() -> {
            Units units = units(symbol);
            JsonNode json =
                    callAsset(symbol, "/data/LOBSnapshot?depth=" + depth, null).json();
            return new PolledBook(
                    symbol,
                    number(json, "seq", 0),
                    quotes(json.required("bids"), units),
                    quotes(json.required("asks"), units));
        });
    }

    /** Ends all requests under way. */
    @Override
    public void close() {
        threads.shutdownNow();
    }

    private <T> CompletableFuture<T> begin(Callable<T> request) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        Future<?> job = threads.submit(() -> {
            try {
                answer.complete(request.call());
            } catch (Exception e) {
                answer.completeExceptionally(e);
            }
        });
        answer.whenComplete((value, failure) -> job.cancel(answer.isCancelled()));
        return answer;
    }

    private void readAssets() throws IOException, InterruptedException {
        JsonNode listed = calls.call("/assets/all?partial=true", null).json();
        synchronized (departed) {
            departed.addAll(assets.keySet());
            for (JsonNode asset : listed) {
                departed.remove(learn(asset));
            }
            while (departed.size() > MAX_DEPARTED) {
                String oldest = departed.iterator().next();
                List.of(departed, assets.keySet(), onShards, rejectedSymbols).forEach(set -> set.remove(oldest));
            }
        }
    }

    /** Returns the symbol. It keeps its first decimals, because the program's numbers are scaled by them. */
    private String learn(JsonNode asset) throws IOException {
        String symbol = asset.required("ticker").asText();
        int id = (int) number(asset, "assetID", 0);
        if (asset.has("shard")) {
            onShards.add(symbol);
        }
        Units first = assets.getOrDefault(
                symbol, new Units(id, (int) number(asset, "priceDecimals", 0), (int) number(asset, "qtyDecimals", 0)));
        if (first.assetId != id) {
            hasReusedSymbol = true;
        }
        assets.put(symbol, new Units(id, first.priceDecimals, first.qtyDecimals));
        return symbol;
    }

    private Units units(String symbol) throws IOException, InterruptedException {
        if (!assets.containsKey(symbol)) {
            readAssets();
        }
        if (!assets.containsKey(symbol)) {
            throw new Refusal(RejectReason.UNKNOWN_INSTRUMENT, "there is no asset " + symbol);
        }
        return assets.get(symbol);
    }

    private PolledOrder order(JsonNode json) throws IOException, InterruptedException {
        String status = json.path("status").asText();
        String reason = json.path("reason").asText();
        Ending ending = switch (status) {
            case "NEW", "PARTIALLY_FILLED" -> null;
            case "FILLED" -> Ending.FILLED;
            case "CANCELED" -> Ending.CANCELLED;
            case "EXPIRED" -> Ending.EXPIRED;
            case "REJECTED" ->
                throw new Refusal(
                        GatewayCalls.named(reason, RejectReason.values(), RejectReason.BAD_VALUE),
                        "the order was rejected");
            default -> throw new IOException("an order of the answer has the status '" + status + "'");
        };
        Units units = units(json.required("ticker").asText());
        List<PolledOrder.Part> fills = new ArrayList<>();
        for (JsonNode fill : json.path("fills")) {
            fills.add(new PolledOrder.Part(
                    number(fill, "price", units.priceDecimals),
                    number(fill, "qty", units.qtyDecimals),
                    number(fill, "filledQty", units.qtyDecimals)));
        }
        return new PolledOrder(
                json.path("clientOrderID").asText(),
                number(json, "orderID", 0),
                (int) number(json, "accountID", 0),
                number(json, "seq", 0),
                json.hasNonNull("limit") ? number(json, "limit", units.priceDecimals) : Dialog.ABSENT,
                number(json, "qty", units.qtyDecimals),
                number(json, "filledQty", units.qtyDecimals),
                fills,
                ending,
                GatewayCalls.named(reason, CancelReason.values(), null));
    }

    private static List<PolledBook.Quote> quotes(JsonNode levels, Units units) throws IOException {
        List<PolledBook.Quote> quotes = new ArrayList<>();
        for (JsonNode level : levels) {
            boolean isHuge =
                    DecimalText.parse(level.path("volume").asText(), units.qtyDecimals) == DecimalText.TOO_LARGE;
            quotes.add(new PolledBook.Quote(
                    number(level, "price", units.priceDecimals),
                    isHuge ? Long.MAX_VALUE : number(level, "volume", units.qtyDecimals),
                    (int) number(level, "orders", 0)));
        }
        return List.copyOf(quotes);
    }

    private static long number(JsonNode json, String field, int decimals) throws IOException {
        long value = DecimalText.parse(json.path(field).asText(), decimals);
        if (!DecimalText.isNumber(value)) {
            throw new IOException(
                    "the field " + field + " of the answer is not a number with " + decimals + " decimals");
        }
        return value;
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
