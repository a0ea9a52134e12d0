package org.tallystick.gateway.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.tallystick.gateway.streams.Watcher.fields;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.gateway.Gateway;
import org.tallystick.gateway.GatewayConfig;
import org.tallystick.gateway.GatewayFixture;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.WebClient;

/** Whole gateways: two beside an exchange, then one on what it recorded. */
@Tag("slow")
class LiveAndRecordedTest {
    private static final String ORDER = "/assets/ABC/orders/makeOrder";
    private static final String TRADES = "/assets/ABC/data/trades";

    @Test
    void shouldGiveTheSameAnswersAtTwoGatewaysAndFromTheRecord() throws Exception {
        try (GatewayFixture fixture = new GatewayFixture()) {
            Gateway one = fixture.start();
            Gateway other = fixture.start();
            String alice = fixture.token("ALICE");
            Watcher before = new Watcher(one.address(), alice).subscribe("book ABC", "reports");
            String id = fixture.user("ALICE", one)
                    .post(ORDER, order("sell", 10))
                    .ok()
                    .get("orderID")
                    .asText();
            WebClient bob = fixture.user("BOB", one);
            for (int count = 1; count <= 3; count++) {
                bob.post(ORDER, order("buy", count)).ok();
                assertEquals(
                        count,
                        Watcher.get(other.address(), null, TRADES).get("trades").size());
            }
            for (String path : List.of(
                    TRADES,
                    "/assets/all",
                    "/assets/1/data/LOBHistory",
                    "/assets/1/data/priceHistory",
                    "/fills",
                    "/positions",
                    "/orders/ended",
                    "/orders/" + id + "/why")) {
                JsonNode answer = Watcher.get(one.address(), alice, path);
                assertFalse(
                        answer.has("code") || answer.toString().matches(".*(BOB|\"side\":\"BUY).*"), answer::toString);
                assertEquals(answer, Watcher.get(other.address(), alice, path));
            }
            one.close();
            assertEquals("1001 STOPPING", before.closed());
            long seq = fixture.user("BOB", other)
                    .post(ORDER, order("buy", 4))
                    .ok()
                    .get("seq")
                    .asLong();
            Watcher after = new Watcher(other.address(), alice).resume(before).through(seq);
            assertEquals("1 10, 2 9, 3 7, 4 4, 5 0", fields(after.list("reports"), "reportSeq order/openQty"));
            new TokenStore(fixture.folder()).revoke(TokenStore.idOf(alice));
            assertEquals("4001 UNAUTHENTICATED", after.closed());

            JsonNode trades = Watcher.get(other.address(), null, TRADES).get("trades");
            other.close();
            try (Gateway recorded =
                    Gateway.launch(GatewayConfig.ofRecorded(fixture.exchange().folder(), fixture.folder())
                            .port(TestPorts.free())
                            .build())) {
                assertPlays(recorded.address(), fixture.token("ALICE"), trades);
            }
        }
    }

    @Test
    void shouldPlayADayOnWhichATickerAndANameAreReused() {
        try (GatewayFixture fixture = new GatewayFixture()) {
            List<JsonNode> days = new ArrayList<>();
            try (Gateway live = fixture.start()) {
                WebClient operator = fixture.user("OPERATOR", live);
                for (int count = 1; count <= 2; count++) {
                    fixture.setUp(market -> market.instrument("ABC").participant("BOB"));
                    operator.post(ORDER, order("sell", count)).ok();
                    operator.bearing(operator.post("/admin/token?participant=BOB", "")
                                    .text("token"))
                            .post(ORDER, order("buy", count))
                            .ok();
                    days.add(operator.get(TRADES).ok());
                    Stream.of(
                                    "/assets/ABC/admin/amend?lotSize=5",
                                    "/assets/ABC/admin/rename?newSymbol=OLD",
                                    "/assets/OLD/admin/delist",
                                    "/admin/closeParticipant?participant=BOB")
                            .forEach(path -> operator.post(path, "").ok());
                }
            }
            try (Gateway recorded =
                    Gateway.launch(GatewayConfig.ofRecorded(fixture.exchange().folder(), fixture.folder())
                            .port(TestPorts.free())
                            .build())) {
                Watcher viewer = new Watcher(recorded.address(), null);
                for (int day : List.of(0, 1, 0)) {
                    viewer.send("{'op':'replay','seek':" + days.get(day).at("/trades/0/time") + "}");
                    new WebClient(recorded.address())
                            .await(TRADES, answer -> answer.json().equals(days.get(day)));
                }
            }
        }
    }

    private static void assertPlays(URI gateway, String alice, JsonNode trades) {
        Watcher viewer = new Watcher(gateway, alice).subscribe("book ABC", "trades ABC", "positions");
        assertEquals(List.of("asks 1000 10 1"), viewer.book("book ABC"));
        assertEquals(
                "speed",
                viewer.send("{'op':'replay','speed':0}")
                        .await("error")
                        .get("field")
                        .asText());
        viewer.send("{'op':'replay','playing':true,'speed':100}")
                .until(state -> state.has("last")
                        && state.get("last").equals(state.get("time"))
                        && !state.get("playing").asBoolean());
        assertEquals(trades.valueStream().toList(), viewer.sync().list("trades ABC"));
        for (int count : List.of(1, 3, 2)) {
            viewer.send("{'op':'replay','seek':" + trades.get(count - 1).get("time") + "}");
            assertEquals(
                    "SEEK, SEEK, SEEK",
                    fields(
                            Stream.generate(() -> viewer.await("snapshot"))
                                    .limit(3)
                                    .toList(),
                            "gap"));
            int sold = count * (count + 1) / 2;
            assertEquals(List.of("asks 1000 " + (10 - sold) + " 1"), viewer.book("book ABC"));
            assertEquals("-" + sold, fields(viewer.list("positions"), "qty"));
            assertEquals(count, Watcher.get(gateway, null, TRADES).get("trades").size());
        }
    }

    private static String order(String side, int quantity) {
        return "{\"type\":\"limit\",\"limit\":10,\"side\":\"" + side + "\",\"qty\":" + quantity + "}";
    }
}
