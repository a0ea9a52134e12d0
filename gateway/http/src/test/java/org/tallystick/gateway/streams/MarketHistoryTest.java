package org.tallystick.gateway.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.gateway.streams.Watcher.fields;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.gateway.history.History;
import org.tallystick.gateway.market.OrderInfo;
import org.tallystick.gateway.market.OwnFill;
import org.tallystick.gateway.market.OwnTransaction;
import org.tallystick.gateway.socket.SocketLimits;

@Tag("slow")
class MarketHistoryTest {
    private static final String DATA = "/assets/ELM/data/";

    @TempDir
    Path folder;

    @Test
    void shouldTellFromTheStoreWhatTheSocketTold() throws Exception {
        EngineDay day = new EngineDay(2_000, 3);
        try (StreamServer live = new StreamServer(day);
                StreamServer stored = new StreamServer(day, 2, SocketLimits.DEFAULT).withHistory(folder)) {
            Watcher watcher = live.watch("FLOW").subscribe(ChannelsTest.ALL);
            day.run(2_000);
            live.catchUp().awaitDelivery(watcher);
            stored.catchUp();
            assertEquals(watcher.list("trades ELM"), pages(stored, DATA + "trades?limit=70", "trades", "before"));
            assertEquals(watcher.list("fills"), pages(stored, "/fills?limit=150", "fills", "after"));
            assertEquals(
                    watcher.list("candles ELM 15m"),
                    pages(stored, DATA + "priceHistory?timescale=15m&limit=9", "candles", "before"));
            for (String list : List.of(
                    "trades?limit=70", "priceHistory?timescale=15m&limit=9", "LOBHistory?timescale=15m&limit=9")) {
                String field = list.startsWith("trades") ? "trades" : list.startsWith("price") ? "candles" : "books";
                assertEquals(pages(stored, DATA + list, field, "before"), pages(stored, DATA + list, field, "after"));
                List<JsonNode> newest = new ArrayList<>(stored.get(DATA + list + "&order=desc")
                        .get(field)
                        .valueStream()
                        .toList());
                Collections.reverse(newest);
                assertEquals(stored.get(DATA + list).get(field).valueStream().toList(), newest);
            }
            List<JsonNode> ended = watcher.list("reports").stream()
                    .map(report -> report.get("order"))
                    .filter(order -> !order.has("standing"))
                    .toList();
            assertEquals(ended, pages(stored, "/orders/ended?limit=400", "orders", "before"));

            ended.stream()
                    .filter(order -> order.has("clientOrderID"))
                    .limit(10)
                    .forEach(order -> assertEquals(
                            order.toString(),
                            stored.history
                                    .orderByClientId(
                                            1, 0, order.get("clientOrderID").asText())
                                    .json()
                                    .toString()));

            Map<String, JsonNode> ofEachKind = new TreeMap<>();
            watcher.list("reports")
                    .forEach(report -> ofEachKind.putIfAbsent(fields(List.of(report), "event order/reason"), report));
            for (JsonNode report : ofEachKind.values()) {
                long seq = report.get("seq").asLong();
                assertEquals(text(live.market.transaction(1, seq)), text(stored.history.transaction(1, seq)));
                OrderInfo order = live.market.order(report.at("/order/orderID").asLong());
                if (order != null) {
                    assertEquals(
                            order.json(),
                            stored.history.order(1, order.orderId()).json());
                    assertEquals(order.trades(), stored.history.fills(order).size());
                    JsonNode step = stored.get("/orders/" + order.orderId() + "/why?limit=1&before=" + (seq + 1))
                            .at("/steps/0");
                    assertEquals(report.get("event"), step.get("event"));
                    assertFalse(
                            step.get("text").asText().matches(".*\\b(none|null)\\b.*")
                                    || step.get("rules").isEmpty(),
                            step::toString);
                }
            }
            assertEquals(
                    "UNKNOWN_ORDER",
                    stored.get("/orders/" + Collections.max(watcher.orders.keySet()) + "/why", "OTHER")
                            .get("code")
                            .asText());
        }
    }

    private static String text(OwnTransaction own) {
        return own.seq() + " " + own.orders().stream().map(OrderInfo::json).toList()
                + own.fills().stream().map(OwnFill::json).toList()
                + own.others().size();
    }

    private static List<JsonNode> pages(StreamServer server, String path, String field, String direction) {
        boolean isForward = direction.equals("after");
        List<JsonNode> all = new ArrayList<>();
        for (String cursor = ""; cursor != null; ) {
            JsonNode page = server.get(path + (isForward ? "&order=asc" : "") + cursor);
            assertTrue(page.has(field), () -> page + " " + server.log);
            all.addAll(isForward ? all.size() : 0, page.get(field).valueStream().toList());
            cursor = page.has("next") ? "&" + direction + "=" + page.get("next").asText() : null;
        }
        return all;
    }

    @Test
    void shouldAnswerPricesAndBooksByDayWeekAndMonth() throws Exception {
        EngineDay day = EngineDay.empty();
        try (StreamServer server = new StreamServer(day).withHistory(folder)) {
            assertEquals("1 ELM 0.01, 2 FIR 0.005", fields(server.get("/assets/all"), "assetID ticker tickSize"));
            assertEquals(server.get("/assets/2"), server.get("/assets/FIR"));
            assertEquals(
                    "EMPTY_BOOK -, EMPTY_BOOK -, BAD_VALUE timescale, BAD_VALUE limit, BAD_VALUE from",
                    fields(
                            Stream.of(
                                            "marketPrice",
                                            "BASpread",
                                            "priceHistory?timescale=yearly",
                                            "trades?limit=1001",
                                            "LOBHistory?from=today")
                                    .map(path -> server.get(DATA + path))
                                    .toList(),
                            "code field"));
            day.buy(5).limit(9_00).send();
            day.sell(7).limit(20_01).send();
            day.buy(0).limit(9_00).text("refused").send();
            assertEquals(
                    "QUANTITY_NOT_POSITIVE",
                    server.catchUp().history.orderByClientId(1, 0, "refused").reason());
            assertNull(new History(server.market, null).orderByClientId(1, 0, "never used"), "needs no store");
            assertEquals(
                    "11.01 14.505 5", fields(List.of(server.catchUp().get(DATA + "BASpread")), "spread mid bidVolume"));
            assertEquals("14.505 MID", fields(List.of(server.get(DATA + "marketPrice")), "price source"));
            day.at("2026-01-31T23:59:59.999999999Z").trade(1, 11_00);
            day.at("2026-02-01T00:00:00Z").trade(2, 10_00);
            day.buy(1).limit(9_00).send();
            day.at("2026-02-02T00:00:00Z").trade(4, 12_00);
            day.buy(1).limit(9_00).send();
            assertEquals("12.00 10.00", fields(List.of(server.catchUp().get("/assets/ELM")), "last previousClose"));
            assertEquals("9.00 3 7", fields(server.get(DATA + "LOBSnapshot").get("bids"), "price orders volume"));
            Map.of(
                            "daily",
                            "01-31 11.00 11.00 1, 02-01 10.00 10.00 2, 02-02 12.00 12.00 4; 01-30 5, 01-31 5, 02-01 6, 02-02 7",
                            "weekly",
                            "01-26 11.00 10.00 3, 02-02 12.00 12.00 4; 01-26 6, 02-02 7",
                            "monthly",
                            "01-01 11.00 11.00 1, 02-01 10.00 12.00 6; 01-01 5, 02-01 7")
                    .forEach((scale, expected) -> assertEquals(
                            expected,
                            (fields(
                                                    server.get(DATA + "priceHistory?timescale=" + scale)
                                                            .get("candles"),
                                                    "time open close volume")
                                            + "; "
                                            + fields(
                                                    pages(
                                                            server,
                                                            DATA + "LOBHistory?limit=1&timescale=" + scale,
                                                            "books",
                                                            "before"),
                                                    "time bids/0/volume"))
                                    .replaceAll("2026-|T00:00:00.0{6}Z", "")));
            JsonNode oldest = server.get(DATA + "priceHistory?timescale=1d&from=2026-01-01&limit=2&order=asc");
            assertEquals(
                    "2026-01-31T00:00:00.000000Z, 2026-02-01T00:00:00.000000Z", fields(oldest.get("candles"), "time"));
            assertEquals(oldest.at("/candles/1/time"), oldest.get("next"));
            assertEquals(
                    "2",
                    fields(
                            server.get(DATA + "trades?from=2026-02-01%2000:00:00&until=1769990400000")
                                    .get("trades"),
                            "qty"));
            assertEquals(
                    "2",
                    fields(
                            server.get(DATA + "trades?from=2026-02-01T01:00:00+01:00&until=2026-02-02T00:00:00Z")
                                    .get("trades"),
                            "qty"));
        }
    }

    @Test
    void shouldKeepNegativePricesAndHugeSumsExact() throws Exception {
        EngineDay day = EngineDay.empty();
        day.session.defineInstrument(3, "WIDE", "", InstrumentKind.SPREAD, 18, 1, 0, 1, 1, Long.MAX_VALUE);
        day.session.tradingPhase(3, TradingPhase.CONTINUOUS);
        for (int id = 1; id <= 6; id++) {
            OrderBuilder order = day.session.order(3).account(1).id(id).limit(-9_000_000_000_000_000_001L);
            (id <= 4 ? order.buy(Long.MAX_VALUE) : order.sell(Long.MAX_VALUE)).send();
        }
        try (StreamServer server = new StreamServer(day).withHistory(folder)) {
            String twoOrders = "-9.000000000000000001 18446744073709551614";
            assertEquals(
                    twoOrders,
                    fields(server.get("/assets/WIDE/data/LOBSnapshot").get("bids"), "price volume"));
            assertEquals(
                    twoOrders,
                    fields(server.get("/assets/WIDE/data/priceHistory").get("candles"), "close volume"));
            assertEquals(
                    "-9.000000000000000001",
                    server.get("/orders/ended").at("/orders/0/averagePrice").asText());
        }
    }

    @Test
    void shouldContinueItsOwnStoreAndRebuildAnyOther() throws Exception {
        EngineDay day = EngineDay.empty();
        day.trade(1, 10_00);
        assertStarts(day, folder, "1", "[]");
        day.trade(2, 10_00);
        assertStarts(day, folder, "1, 2", "[]");

        EngineDay other = EngineDay.empty();
        other.trade(3, 10_00);
        assertStarts(other, folder, "3", "more than the stream. The old one is kept as history_before_0]");
        assertStarts(day, folder, "1, 2", "a diverged history");
        Files.writeString(folder.resolve("history/manifest.json"), "no manifest");
        assertStarts(other, folder, "3", "manifest.json is damaged. The old one is kept as history_before_0_3");
    }

    @Test
    void shouldNameADamagedSegmentInTheAnswersThatNeedIt() throws Exception {
        EngineDay day = EngineDay.empty();
        day.trade(1, 10_00);
        assertStarts(day, folder, "1", "[]");
        Path trades;
        try (Stream<Path> files = Files.walk(folder)) {
            trades = files.filter(file -> file.endsWith("trades.parquet"))
                    .findAny()
                    .orElseThrow();
        }
        Path aside = Files.move(trades, folder.resolve("aside"));

        try (StreamServer server = new StreamServer(day).withHistory(folder)) {
            assertEquals(
                    "the history's file " + trades.getParent().getFileName()
                            + "/trades.parquet is missing. Try another gateway",
                    server.get(DATA + "trades").path("message").asText());
            assertTrue(server.log.toString().contains(trades + " is missing"), server.log::toString);
            assertEquals("{\"restores\":[]}", server.get("/restores").toString());

            Files.move(aside, trades);
            assertEquals("1", fields(server.get(DATA + "trades").path("trades"), "qty"));
        }
    }

    private static void assertStarts(EngineDay day, Path store, String trades, String logged) throws Exception {
        try (StreamServer server = new StreamServer(day).withHistory(store)) {
            assertEquals(trades, fields(server.get(DATA + "trades").path("trades"), "qty"), server.log::toString);
            assertTrue(server.log.toString().contains(logged), server.log::toString);
        }
    }
}
