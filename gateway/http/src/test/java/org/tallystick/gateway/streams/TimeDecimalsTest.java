package org.tallystick.gateway.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.gateway.Gateway;
import org.tallystick.gateway.GatewayConfig;
import org.tallystick.gateway.GatewayFixture;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.TimeDecimals;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.WebClient;

final class TimeDecimalsTest {
    private static final String NINE = "2200-01-01T00:00:00.123456789Z";
    private static final String SIX = "2200-01-01T00:00:00.123456Z";

    @Test
    void shouldTruncateTimesButNoTextOfAClient() {
        try (GatewayFixture fixture = new GatewayFixture();
                Gateway gateway = Gateway.builder(
                                GatewayConfig.of(fixture.admin(), GatewayFixture.OPERATOR, fixture.folder())
                                        .port(TestPorts.free())
                                        .timeout(Duration.ofSeconds(30))
                                        .build())
                        .timeDecimals(6)
                        .launch()) {
            WebClient alice = fixture.user("ALICE", gateway);
            JsonNode order = alice.post(
                            "/assets/ABC/orders/makeOrder",
                            "{'side':'buy','type':'limit','qty':1,'limit':1,'expireTime':'%s','clientOrderID':'%<s'}"
                                    .formatted(NINE))
                    .json();
            Watcher socket = new Watcher(gateway.address(), fixture.token("ALICE"))
                    .send("{'op':'subscribe','channel':'reports'}");

            for (String text : List.of(
                    order.toString(),
                    alice.text("GET", "/orders/open?format=csv").body(),
                    socket.await("snapshot").toString())) {
                assertTrue(text.contains(SIX) && text.contains(NINE), text);
                assertFalse(text.replaceFirst(NINE, "").matches("(?s).*\\.\\d{9}Z.*"), text);
            }
            assertTruncatesAllTimes(alice.get("/openapi.json").json().at("/components/schemas"));
        }
    }

    private static void assertTruncatesAllTimes(JsonNode schema) {
        schema.path("properties").properties().forEach(field -> {
            if (field.getValue().path("format").asText().equals("date-time")
                    || field.getValue().path("$ref").asText().endsWith("/Time")) {
                byte[] json =
                        TimeDecimals.SIX.truncate(ApiJson.bytes(ApiJson.object().put(field.getKey(), NINE)));
                assertEquals(SIX, ApiJson.parse(json).get(field.getKey()).asText(), field.getKey());
            }
        });
        schema.forEach(TimeDecimalsTest::assertTruncatesAllTimes);
    }

    @Test
    void shouldSeekToTheEndOfATruncatedTime() {
        assertEquals(1999, TimeDecimals.SIX.lastNsOf(1000));
        assertEquals(1001, TimeDecimals.SIX.lastNsOf(1001));
        assertEquals(1000, TimeDecimals.NINE.lastNsOf(1000));
    }

    @Test
    void shouldRejectOtherNumbers() {
        assertThrows(IllegalArgumentException.class, () -> TimeDecimals.of(3));
    }
}
