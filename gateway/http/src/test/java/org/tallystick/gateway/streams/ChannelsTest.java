package org.tallystick.gateway.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.gateway.streams.Watcher.fields;
import static org.tallystick.gateway.streams.Watcher.units;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.gateway.socket.SocketLimits;
import org.tallystick.testing.Seeded;

class ChannelsTest {
    static final String[] ALL = {
        "book ELM",
        "book FIR",
        "orders ELM",
        "orders FIR",
        "trades ELM",
        "trades FIR",
        "candles ELM 15m",
        "phases FIR",
        "ticker",
        "reports",
        "fills",
        "positions"
    };

    /** More days with {@code -Dtallystick.streams.days=N}. */
    @Test
    @Tag("slow")
    void shouldShowTheBooksOfTheEngineToAReaderWhoChangesGateways() throws Exception {
        for (long seed : Seeded.seeds(Integer.getInteger("tallystick.streams.days", 1))) {
            EngineDay day = new EngineDay(4_000, seed);
            try (StreamServer one = new StreamServer(day);
                    StreamServer other = new StreamServer(day)) {
                Watcher staying = one.watch("FLOW").subscribe(ALL);
                Watcher moving = other.watch("FLOW").subscribe(ALL);
                Random random = new Random(seed);
                for (boolean isOpen = true; isOpen; ) {
                    isOpen = day.run(1 + random.nextInt(300));
                    StreamServer next = random.nextBoolean() ? one : other;
                    // After a turn at the first gateway, the other one is behind the reader.
                    moving = next.watch("FLOW").resume(moving).sync();
                    next.catchUp();
                    assertLikeEngine(day, one.catchUp(), staying, "seed " + seed);
                    assertLikeEngine(day, next, moving, "seed " + seed);
                }
                assertEquals(staying.items, moving.items);
                List<JsonNode> reports = moving.list("reports");
                assertEquals(
                        reports.size(),
                        reports.get(reports.size() - 1).get("reportSeq").asInt());
                assertTrue(Stream.of("REFRESHED", "TRIGGERED", "REPEGGED", "EXPIRED")
                        .allMatch(fields(reports, "event")::contains));
                assertEquals(
                        2
                                * (moving.list("trades ELM").size()
                                        + moving.list("trades FIR").size()),
                        moving.list("fills").size());
            }
        }
    }

    private static void assertLikeEngine(EngineDay day, StreamServer server, Watcher watcher, String seed) {
        server.awaitDelivery(watcher);
        for (String ticker : EngineDay.TICKERS) {
            List<String> displayed = day.displayed(ticker);
            assertEquals(displayed, watcher.book("orders " + ticker), seed);
            var levels = displayed.stream()
                    .map(order -> order.split(" "))
                    .collect(Collectors.groupingBy(
                            order -> order[0] + " " + order[1],
                            LinkedHashMap::new,
                            Collectors.summarizingLong(order -> Long.parseLong(order[2]))));
            assertEquals(
                    levels.entrySet().stream()
                            .map(level ->
                                    level.getKey() + " " + level.getValue().getSum() + " "
                                            + level.getValue().getCount())
                            .toList(),
                    watcher.book("book " + ticker),
                    seed);
        }
        assertEquals(
                day.openOrders(),
                watcher.orders.values().stream()
                        .filter(order -> order.has("standing"))
                        .collect(Collectors.toMap(
                                order -> order.get("orderID").asLong(),
                                order -> units(order.get("openQty")) + " " + units(order.get("filledQty")) + " "
                                        + order.get("standing").asText())),
                seed);
    }

    @Test
    void shouldResumeAtAGatewayThatHasJustStartedOrSayWhyNot() throws Exception {
        EngineDay day = new EngineDay(2_000, 2);
        Duration minute = Duration.ofMinutes(1);
        try (StreamServer behind =
                new StreamServer(day, 1_000, new SocketLimits(9, 1 << 20, minute, minute, Duration.ZERO))) {
            Watcher first = behind.watch("FLOW").subscribe(ALL);
            Watcher second = behind.watch("FLOW").subscribe("book ELM", "reports");
            day.run(1_500);
            try (StreamServer started = new StreamServer(day);
                    StreamServer forgetful = new StreamServer(day, 10, SocketLimits.DEFAULT)) {
                Watcher resumed = started.watch("FLOW").resume(first);
                assertLikeEngine(day, started, resumed, "resumed");
                assertFalse(fields(resumed.messages, "type").contains("snapshot"));

                Watcher late = forgetful.watch("FLOW").resume(second);
                assertEquals(
                        "TOO_OLD, TOO_OLD", fields(List.of(late.await("snapshot"), late.await("snapshot")), "gap"));
                assertEquals(resumed.book("book ELM"), late.book("book ELM"));
                assertEquals(day.openOrders().keySet(), late.orders.keySet());
                assertEquals(
                        "AHEAD",
                        behind.watch("FLOW")
                                .resume(late)
                                .await("snapshot")
                                .get("gap")
                                .asText());
            }
        }
    }

    @Test
    void shouldTellHiddenOrdersToTheirOwnerOnly() throws Exception {
        EngineDay day = EngineDay.empty();
        day.trade(1, 10_00);
        try (StreamServer server = new StreamServer(day)) {
            Watcher owner = server.watch("FLOW").subscribe("reports", "positions");
            Watcher stranger = server.watch("OTHER").subscribe(ALL);
            day.buy(777).stop(12_00).send();
            day.buy(777).when(9_00).send();
            day.session.alert().account(2).on(1).when(10_05).note("<b>up</b>").send();
            server.catchUp().awaitDelivery(stranger);
            assertFalse(fields(stranger.sync().messages, "type").contains("update"));
            assertEquals(
                    "10.05 AT_OR_ABOVE <b>up</b>",
                    fields(
                            server.watch("FLOW")
                                    .subscribe("reports")
                                    .messages
                                    .get(2)
                                    .get("alerts"),
                            "triggerPrice direction note"));

            day.sell(777).limit(10_05).display(10).send();
            server.catchUp().awaitDelivery(stranger);
            JsonNode slice = stranger.list("orders ELM").get(0);
            day.buy(13).market().send();
            server.catchUp().awaitDelivery(stranger);
            assertEquals(List.of("asks 1005 7"), stranger.book("orders ELM"));
            assertNotEquals(
                    slice.get(2), stranger.list("orders ELM").get(0).get(2), "the next slice looks like a new order");
            Stream.of("\"777", "\"764", "account", "orderID", "FLOW")
                    .forEach(secret -> assertFalse(stranger.messages.toString().contains(secret), secret));

            server.awaitDelivery(owner);
            assertEquals(
                    "ACCEPTED, ACCEPTED, ALERT_SET, ACCEPTED, ACCEPTED, TRADE, TRADE, REFRESHED, TRADE, TRADE, ALERT_TRIGGERED",
                    fields(owner.list("reports"), "event"));
            assertEquals(
                    "2 14 10.04642857142, 3 -14 10.04642857142",
                    fields(owner.list("positions"), "accountID qty averagePrice"));
            assertEquals(
                    stranger.list("orders ELM").get(0).get(2),
                    owner.list("reports").get(7).at("/order/entryID"));
        }
    }

    @Test
    void shouldFollowAnAuction() throws Exception {
        EngineDay day = EngineDay.empty();
        try (StreamServer server = new StreamServer(day)) {
            Watcher watcher = server.watch(null).subscribe("auction ELM", "phases ELM", "ticker");
            day.session.tradingPhase(1, TradingPhase.PRE_OPEN);
            day.buy(30).limit(10_00).send();
            day.sell(20).limit(10_00).send();
            day.session.engine().onTimer(0, server.market.genesis().number("log_position"));
            day.session.tradingPhase(1, TradingPhase.OPENING_AUCTION);
            server.catchUp().awaitDelivery(watcher);
            assertEquals("10.00 20 10 -", auction(watcher));
            day.session.uncross(1, Long.MIN_VALUE);
            day.session.tradingPhase(1, TradingPhase.CONTINUOUS);
            server.catchUp().awaitDelivery(watcher);
            assertEquals("- - - 20", auction(watcher));
            assertEquals(
                    "CONTINUOUS, PRE_OPEN, OPENING_AUCTION, CONTINUOUS", fields(watcher.list("phases ELM"), "phase"));
            assertEquals(
                    "ELM 10.00 10.00 - 20, FIR - - - -", fields(watcher.list("ticker"), "ticker last bid ask volume"));
        }
    }

    private static String auction(Watcher watcher) {
        return fields(
                watcher.messages.stream()
                        .filter(message -> message.path("channel").asText().equals("auction"))
                        .reduce((a, b) -> b)
                        .stream()
                        .toList(),
                "indicative/price indicative/volume indicative/surplus uncross/volume");
    }
}
