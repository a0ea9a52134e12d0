package org.tallystick.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.tallystick.client.access.ClientKey;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.testing.Polling;
import org.tallystick.testing.WebClient;

/**
 * Changes by the client's id, batches, and orders over the socket. Each test has an instrument and two users of its
 * own.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OrderMessagesTest {
    private static final String BATCH = "/orders/batch";
    private static final String OPEN = "/orders/open";
    private static final String CANCEL = "/orders/cancelOrder/";
    private static final String CANCEL_A = "{'op':'cancelOrder','clientOrderID':'a'}";
    private final GatewayFixture fixture = new GatewayFixture();
    private final Gateway one = fixture.start();
    /** Its clock is frozen, so each user has four requests there. */
    private final Gateway strict =
            fixture.start(config -> config.rateLimit(2).clock(Clock.fixed(Instant.now(), ZoneOffset.UTC)));

    private int tests;
    private String ticker;
    private WebClient user;
    private WebClient other;

    @BeforeEach
    void define() {
        tests++;
        ticker = "T" + tests;
        fixture.setUp(market -> market.instrument(ticker)
                .participant("U" + tests, "main", "second")
                .participant("V" + tests));
        user = fixture.user("U" + tests, one);
        other = fixture.user("V" + tests, one);
        Stream.of(user, other, user.at(strict.address()).bearing(fixture.token("U" + tests)))
                .forEach(each -> each.get(OPEN).ok());
    }

    @AfterAll
    void stop() {
        fixture.close();
    }

    private static String terms(String side, String price, String id) {
        return "'side':'%s','type':'limit','qty':5,'limit':%s%s}"
                .formatted(side, price, id == null ? "" : ",'clientOrderID':'" + id + "'");
    }

    private WebClient.Answer make(WebClient who, String side, String price, String id) {
        return who.post("/assets/" + ticker + "/orders/makeOrder", "{" + terms(side, price, id));
    }

    private String bid(String price, String id) {
        return "{'op':'makeOrder','assetID':'" + ticker + "'," + terms("buy", price, id);
    }

    private static String batchOf(String... entries) {
        return "{'requests':[" + String.join(",", entries) + "]}";
    }

    private static String told(JsonNode result) {
        JsonNode error = result.has("error") ? result.get("error") : result;
        return result.get("status") + " "
                + error.path("code").asText(result.at("/order/status").asText())
                + (result.has("repeated") ? " again" : "");
    }

    private static String told(WebClient.Answer batch) {
        return batch.ok()
                .get("results")
                .valueStream()
                .map(OrderMessagesTest::told)
                .collect(Collectors.joining(", "));
    }

    @Test
    void shouldChangeAnOrderByAnyIdThatItHad() {
        String id = make(user, "buy", "9", "a/1").text("orderID");
        assertEquals(
                "404 UNKNOWN_ORDER clientOrderID",
                other.post(CANCEL + "by-client-id/a%2F1", "").error());
        assertEquals(
                "404 UNKNOWN_ORDER clientOrderID",
                user.post("/assets/ABC" + CANCEL + "by-client-id/a%2F1", "").error());
        assertEquals(
                "404 UNKNOWN_ORDER clientOrderID",
                user.post(CANCEL + "by-client-id/a%2F1?account=second", "").error());
        for (WebClient each : List.of(user, user.at(strict.address()))) {
            assertEquals(
                    id + " 9.50 b",
                    each.post("/orders/replaceOrder/by-client-id/a%2F1", "{'limit':9.5,'clientOrderID':'b'}")
                            .text("orderID", "limit", "clientOrderID"));
            assertEquals(
                    "3",
                    each.post("/assets/" + ticker + "/orders/reduceOrder/by-client-id/b", "{'qty':2,'requestID':'r'}")
                            .text("openQty"));
            assertEquals(
                    "CANCELED",
                    each.send("DELETE", CANCEL + "by-client-id/a%2F1?requestID=c", "")
                            .join()
                            .text("status"));
        }
    }

    @Test
    void shouldTellALateChangeWhatBecameOfTheOrder() {
        String filled = make(user, "buy", "10", "filled").text("orderID");
        String cancelled = make(user, "buy", "9", "cancelled").text("orderID");
        make(user, "buy", "-1", "rejected");
        make(other, "sell", "10", null).ok();
        user.post(CANCEL + cancelled, "").ok();
        Map.of(
                        "/assets/" + ticker + CANCEL + filled, "orderID FILLED 10.00",
                        CANCEL + "by-client-id/filled", "clientOrderID FILLED 10.00",
                        "/orders/replaceOrder/" + filled + "?limit=8", "orderID FILLED 10.00",
                        CANCEL + cancelled, "orderID CANCELED",
                        CANCEL + "by-client-id/rejected", "clientOrderID REJECTED",
                        CANCEL + "by-client-id/never", "clientOrderID",
                        CANCEL + "987654321", "orderID")
                .forEach((path, expected) -> {
                    WebClient.Answer late = user.post(path, "");
                    assertEquals(
                            "404 UNKNOWN_ORDER " + expected,
                            (late.error() + " "
                                            + late.json().at("/order/status").asText() + " "
                                            + late.json()
                                                    .at("/order/fills/0/price")
                                                    .asText())
                                    .strip(),
                            path);
                });
        assertFalse(other.post(CANCEL + filled, "").json().has("order"));
    }

    @Test
    void shouldApplyABatchInItsOrderAndOnce() {
        String batch = batchOf(
                        bid("9", "a"),
                        bid("9.001", null),
                        "{'op':'replaceOrder','origClientOrderID':'a','limit':8}",
                        CANCEL_A,
                        CANCEL_A,
                        "{'op':'buy'}",
                        "{'op':'cancelOrder'}",
                        bid("7", null))
                .replace("]}", "],'requestID':'batch'}");
        String results =
                "200 NEW%1$s, 400 PRICE_OFF_TICK, 200 NEW%1$s, 200 CANCELED%1$s, 404 UNKNOWN_ORDER%1$s, 400 BAD_VALUE, 400 MISSING_FIELD, 200 NEW%1$s";
        WebClient.Answer first = user.post(BATCH, batch);
        assertEquals(results.formatted(""), told(first));
        assertEquals("8.00", first.text("results/3/order/limit"));
        assertEquals(results.formatted(" again"), told(user.post(BATCH, batch)));
        assertEquals(
                first.ok().at("/results/0/order"), make(user, "buy", "9", "a").ok());
        assertEquals(1, user.get(OPEN).ok().size());
    }

    @Test
    void shouldBoundABatch() {
        String[] entries =
                IntStream.range(0, 51).mapToObj(i -> bid("9", "n" + i)).toArray(String[]::new);
        for (String body : List.of(batchOf(entries), batchOf())) {
            assertEquals("400 BAD_VALUE requests", user.post(BATCH, body).error());
        }
        user.post(BATCH, batchOf(Arrays.copyOf(entries, 50))).ok();
        assertEquals(
                IntStream.range(0, 50).mapToObj(i -> "n" + i).toList(),
                user.get(OPEN).ok().findValuesAsText("clientOrderID"));
    }

    @Test
    void shouldApplyTheReplayOfASignedBatchOnce() {
        ClientKey key = fixture.exchange().developmentKey();
        String batch = batchOf(bid("9", null), bid("9", null));
        WebClient signer = new WebClient(strict.address())
                .signing(
                        key,
                        new WebClient(strict.address())
                                .get("/session")
                                .ok()
                                .get("timeMs")
                                .asLong(),
                        "POST",
                        BATCH,
                        batch);
        assertEquals("200 NEW, 200 NEW", told(signer.post(BATCH, batch)));
        assertEquals("200 NEW again, 200 NEW again", told(signer.post(BATCH, batch)));
    }

    @Test
    void shouldCountEachOrderAgainstOneLimit() {
        WebClient limited = user.at(strict.address());
        try (SocketClient socket = new SocketClient(limited)) {
            assertEquals("200 NEW", told(socket.ask(bid("9", "a"))));
            WebClient.Answer batch =
                    limited.post(BATCH, batchOf(bid("9", "b"), bid("9", "c"), bid("9", "d"), CANCEL_A));
            assertEquals("200 NEW, 200 NEW, 429 RATE_LIMITED, 200 CANCELED", told(batch));
            assertEquals("0", batch.header("RateLimit-Remaining"));
            assertEquals("429 RATE_LIMITED", told(socket.ask(bid("9", "d"))));
            assertEquals("200 CANCELED", told(socket.ask("{'op':'cancelOrder','clientOrderID':'b'}")));
        }
    }

    @Test
    void shouldHoldEachOrderToTheRoles() throws IOException {
        TokenStore tokens = new TokenStore(fixture.folder());
        make(user, "buy", "9", "a").ok();
        WebClient viewer = user.bearing(tokens.create("U" + tests, List.of("view"), ""));
        WebClient risk = user.bearing(tokens.create("U" + tests, List.of("risk"), ""));
        assertEquals("403 MISSING_ROLE", viewer.post(BATCH, batchOf(CANCEL_A)).error());
        try (SocketClient anybody = new SocketClient(new WebClient(one.address()));
                SocketClient viewing = new SocketClient(viewer)) {
            assertEquals("401 UNAUTHENTICATED", told(anybody.ask(bid("9", null))));
            assertEquals("403 MISSING_ROLE", told(viewing.ask(CANCEL_A)));
        }
        assertEquals("403 MISSING_ROLE, 200 CANCELED", told(risk.post(BATCH, batchOf(bid("9", null), CANCEL_A))));
        String token = fixture.token("U" + tests);
        try (SocketClient revoked = new SocketClient(user.bearing(token))) {
            revoked.ask("{'op':'ping'}");
            tokens.revoke(TokenStore.idOf(token));
            // The next heartbeat may close the socket first.
            CompletableFuture.runAsync(() -> revoked.send(bid("9", null)));
            assertEquals(4001, Polling.until(() -> revoked.closed.getNow(null), Objects::nonNull));
        }
        assertEquals(0, user.get(OPEN).ok().size());
    }

    @Test
    void shouldTakeOrdersFromASocketInTheirOrderAndOnce() {
        int orders = 700;
        try (SocketClient socket = new SocketClient(user)) {
            int made = socket.send(bid("9", "a"));
            int cancelled = socket.send(CANCEL_A);
            int late = socket.send(CANCEL_A);
            List<Integer> ids = IntStream.range(0, orders)
                    .mapToObj(i -> socket.send(bid("8", "n" + i)))
                    .toList();
            ids.forEach(id -> assertEquals("200 NEW", told(socket.answer(id))));
            assertEquals("200 CANCELED", told(socket.answer(cancelled)));
            assertEquals(
                    "error CANCELED",
                    socket.answer(late).get("type").asText() + " "
                            + socket.answer(late).at("/order/status").asText());
            assertEquals(
                    socket.answer(made).get("order"),
                    make(user, "buy", "9", "a").ok());
            assertEquals("200 NEW again", told(socket.ask(bid("9", "a"))));
            assertEquals("400 UNKNOWN_FIELD", told(socket.ask(bid("9,'postonly':true", null))));
        }
        assertEquals(
                IntStream.range(0, orders).mapToObj(i -> "n" + i).toList(),
                user.get(OPEN).ok().findValuesAsText("clientOrderID"));
    }
}
