package org.tallystick.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.gateway.ShardFixture.FAR;
import static org.tallystick.gateway.ShardFixture.column;
import static org.tallystick.gateway.ShardFixture.order;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.access.Shard;
import org.tallystick.testing.Polling;
import org.tallystick.testing.WebClient;

/** A gateway whose shards stop, come back, are restored, or are not what its file says. */
@Timeout(300)
@Tag("slow")
class ShardAwayTest {
    private static final String BOTH = "SERVING SERVING";
    private static final String ONE_AWAY = "AWAY SERVING";
    private static final String AWAY = "503 SHARD_AWAY";
    private static final String NODE = "node";
    private static final String TWICE = "{'clientOrderID':'twice','side':'buy','type':'limit','qty':1,'limit':9}";

    @Test
    void shouldTradeOnWhileAShardIsAway(@TempDir Path folder) throws IOException {
        try (ShardFixture fixture = new ShardFixture(folder)) {
            Gateway gateway = fixture.start();
            WebClient alice = fixture.user("ALICE", gateway, BOTH);
            String cookie = alice.post("/session", "").header("Set-Cookie").split(";")[0];
            alice = new WebClient(gateway.address()).with("Cookie", cookie);
            alice.post("/assets/XYZ/orders/makeOrder", TWICE).ok();
            alice.post("/orders/cancelOrder/by-client-id/twice", "").ok();
            String resting = alice.post("/assets/ABC/orders/makeOrder", TWICE).text("orderID");
            try (SocketClient socket = new SocketClient(alice)) {
                assertFindsARejectionInTheHistories(alice, socket);
                socket.send("{'op':'subscribe','channel':'reports'}");
                long seq = socket.await("type=snapshot shard=0").get("seq").asLong();

                fixture.exchange(0).close();
                socket.await("type=shard shard=0 state=AWAY");
                assertSaysWhatIsAway(alice, resting);
                assertEquals(
                        "SHARD_AWAY",
                        socket.ask("{'op':'cancelOrder','orderID':'" + resting + "'}")
                                .get("code")
                                .asText());
                order(alice, "XYZ", "buy", "8").ok();
                socket.await("type=update shard=5 reports/0/order/limit=8.00");
                socket.send("{'op':'subscribe','channel':'book','asset':'ABC'}");
                socket.await("type=subscribed missingShards/0=0");
                socket.await("type=heartbeat live=false shards/0/live=false shards/1/live=true");

                Gateway later = fixture.start();
                WebClient atLater = fixture.user("ALICE", later, ONE_AWAY);
                assertEquals(AWAY, order(atLater, "ABC", "buy", "9").error(), "it remembers the symbol");
                order(atLater, "XYZ", "buy", "9").ok();

                fixture.exchange(0).startWithoutEvents(NODE);
                Polling.await("the reconnection", () -> fixture.log.contains("shard 0: reached the exchange again"));
                assertEquals(ONE_AWAY, column(alice.get("/shards").ok(), "state"), "its book is still stale");
                fixture.exchange(0).serveEvents();
                socket.await("type=shard shard=0 state=SERVING");
                socket.await("type=snapshot channel=book bids/0/0=9.00");
                fixture.user("ALICE", later, BOTH)
                        .post("/orders/cancelOrder/" + resting, "")
                        .ok();
                socket.await("type=update channel=reports shard=0 reports/0/event=CANCELLED prevSeq=" + seq);
                assertFalse(alice.get("/positions").ok().has("missingShards"));
            }
        }
    }

    /** No shard has a rejected order in memory. */
    private static void assertFindsARejectionInTheHistories(WebClient alice, SocketClient socket) {
        String rejected = TWICE.replace("twice", "bad").replace("'qty':1", "'qty':0");
        alice.post("/assets/ABC/orders/makeOrder", rejected);
        alice.post("/assets/XYZ/orders/makeOrder", rejected);
        assertEquals(
                "XYZ",
                alice.await("/orders/by-client-id/bad", found -> found.status() == 200)
                        .text("ticker"));
        assertEquals(
                "XYZ",
                alice.post("/orders/cancelOrder/by-client-id/bad", "")
                        .json()
                        .at("/order/ticker")
                        .asText());
        assertEquals(
                "REJECTED",
                socket.ask("{'op':'cancelOrder','clientOrderID':'bad'}")
                        .at("/order/status")
                        .asText());
    }

    private static void assertSaysWhatIsAway(WebClient alice, String resting) {
        WebClient.Answer refusal = order(alice, "ABC", "buy", "9");
        assertEquals(AWAY, refusal.error());
        assertTrue(refusal.json().get("message").asText().startsWith("shard 0 is unavailable"));
        assertEquals(AWAY, alice.post("/orders/cancelOrder/" + resting, "").error());
        assertEquals(AWAY, alice.get("/orders/by-client-id/unknown").error(), "a 404 would be final");
        assertEquals(
                AWAY, alice.post("/orders/cancelOrder/by-client-id/twice", "").error(), "only an ended order is near");
        assertEquals(AWAY, alice.get("/orders/by-client-id/twice").error());
        assertEquals("XYZ", alice.get("/orders/by-client-id/twice?shard=" + FAR).text("ticker"));
        assertEquals("ALICE", alice.get("/session").text("user/participant"));
        assertEquals(
                200,
                WebClient.HTTP
                        .sendAsync(
                                HttpRequest.newBuilder(alice.address().resolve("/ready"))
                                        .build(),
                                HttpResponse.BodyHandlers.discarding())
                        .join()
                        .statusCode());
        assertEquals(
                "ABC AWAY XYZ CONTINUOUS", alice.get("/assets/all").text("0/ticker", "0/phase", "1/ticker", "1/phase"));

        order(alice, "XYZ", "buy", "9").ok();
        assertEquals(AWAY, alice.get("/orders/open").error());
        assertEquals(503, alice.text("GET", "/fills?format=csv").statusCode());
        WebClient.Answer part = alice.get("/orders/open?partial=true");
        assertEquals("XYZ 0", column(part.ok(), "ticker") + " " + part.header("Tally-Missing-Shards"));
        for (String list : List.of("/fills", "/orders/ended", "/statement", "/balances", "/positions", "/limits")) {
            assertEquals(AWAY, alice.get(list).error(), list);
            assertEquals("0", alice.get(list + "?partial=true").text("missingShards/0"), list);
        }
        assertEquals("false", alice.get("/limits?partial=true").text("complete"));
        assertEquals("0", alice.get("/health").text("missingShards/0"));

        WebClient.Answer cancelled = alice.post("/orders/cancelAll", "");
        assertEquals("502 SHARD_MISSED", cancelled.error());
        assertEquals(
                "503 1",
                cancelled.json().at("/shards/0/status") + " " + cancelled.json().at("/shards/1/cancelled"));
        assertEquals(
                "502 SHARD_MISSED",
                alice.post("/orders/cancelAfter", "{'timeout':0}").error());
    }

    @Test
    void shouldReadOnlyARestoredShardAnew(@TempDir Path folder) throws IOException {
        try (ShardFixture fixture = new ShardFixture(folder)) {
            Gateway gateway = fixture.start();
            WebClient alice = fixture.user("ALICE", gateway, BOTH);
            fixture.exchange(0).close();
            fixture.exchange(0).copy(NODE, "backup");
            fixture.user("ALICE", gateway, ONE_AWAY);
            fixture.restart(0, NODE);
            fixture.user("ALICE", gateway, BOTH);
            try (SocketClient socket = new SocketClient(alice)) {
                socket.send("{'op':'subscribe','channel':'reports'}");
                for (int i = 0; i < 20; i++) {
                    order(alice, "ABC", "buy", "9").ok();
                }
                socket.await("type=update shard=0");
                fixture.exchange(0).close();
                fixture.restart(0, "backup");
                assertEquals(
                        0,
                        socket.await("type=snapshot shard=0 gap=OTHER_HISTORY")
                                .get("orders")
                                .size());
                WebClient outdated = alice.with("Tally-History", "0");
                assertEquals(
                        "409 OTHER_HISTORY Tally-History",
                        order(outdated, "ABC", "buy", "9").error());
                assertEquals(
                        "409 OTHER_HISTORY Tally-History",
                        outdated.post("/orders/batch", "{}").error());
                order(outdated, "XYZ", "buy", "9").ok();
                socket.await("type=update shard=5");
            }
        }
    }

    @Test
    void shouldSayThatAShardHasAnotherNumber(@TempDir Path folder) throws IOException {
        try (ShardFixture fixture = new ShardFixture(folder)) {
            List<Shard> swapped = List.of(new Shard(0, fixture.exchange(FAR)), new Shard(FAR, fixture.exchange(0)));
            String refusal = assertThrows(IllegalStateException.class, () -> fixture.start(swapped, config -> config))
                    .getMessage();
            assertTrue(refusal.contains("calls this cluster shard 0, but its genesis says shard 5"), refusal);

            Gateway gateway =
                    fixture.start(List.of(new Shard(1, fixture.exchange(0)), fixture.shard(FAR)), config -> config);
            WebClient alice = fixture.user("ALICE", gateway, ONE_AWAY);
            assertEquals(
                    "its genesis has a different number than the shard file gives it",
                    alice.get("/shards").text("0/reason"));
            assertEquals(
                    AWAY, order(alice, "ABC", "buy", "9").error(), "a shard that was never seen may have any symbol");
            assertEquals(AWAY, alice.get("/assets/all").error());
            assertEquals("XYZ", column(alice.get("/assets/all?partial=true").ok(), "ticker"));
            order(alice, "XYZ", "buy", "9").ok();
        }
    }
}
