package org.tallystick.gateway.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.gateway.streams.Watcher.fields;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.Socket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.Side;
import org.tallystick.gateway.socket.SocketLimits;

@Tag("slow")
class SocketBoundsTest {
    private static final Duration LONG = Duration.ofMinutes(5);

    private final EngineDay day = EngineDay.empty();

    /** Makes megabytes of reports, in steps that a healthy reader follows. */
    private void flood(StreamServer server, Watcher healthy, int steps) {
        for (int step = 0; step < steps; step++) {
            for (int i = 0; i < 100; i++) {
                day.trade(1, 10_00);
            }
            day.buy(1).limit(9_00).send();
            server.catchUp().awaitDelivery(healthy);
        }
    }

    @Test
    void shouldMergeBooksAndKeepTradesAndReportsForASlowReader() throws Exception {
        try (StreamServer server = new StreamServer(day)) {
            Watcher slow = server.watch("FLOW")
                    .subscribe("book ELM", "trades ELM", "reports")
                    .reading(false);
            Watcher healthy = server.watch(null).subscribe("book ELM", "trades ELM");
            flood(server, healthy, 20);
            slow.reading(true).through(day.seq());
            assertEquals(List.of("bids 900 20 20"), slow.book("book ELM"));
            assertTrue(slow.messages.stream()
                            .filter(message -> message.has("checksum"))
                            .count()
                    < healthy.messages.stream()
                            .filter(message -> message.has("checksum"))
                            .count());
            assertEquals(healthy.list("trades ELM"), slow.list("trades ELM"));
            assertEquals(20 * 401, slow.list("reports").size());
        }
    }

    /** The window is to the burst as the default one is to the largest sweep: it holds half of the reports. */
    @Test
    void shouldSendEveryReportOfASweepAndAMassCancelThatExceedTheWindow() throws Exception {
        int orders = Integer.getInteger("tallystick.burst", 3_000);
        try (StreamServer server = new StreamServer(day, orders, SocketLimits.DEFAULT)) {
            Watcher reader = server.watch("FLOW").subscribe("reports", "fills", "trades ELM");
            for (int i = 0; i < 2 * orders; i++) {
                day.sell(1).limit(i < orders ? 10_00 : 11_00).send();
            }
            day.buy(orders).limit(10_00).send();
            day.session.massCancel(3, 1, 1, Side.SELL);

            server.catchUp().awaitDelivery(reader);

            List<JsonNode> reports = reader.list("reports");
            assertEquals(5 * orders + 1, reports.size());
            for (int i = 0; i < reports.size(); i++) {
                assertEquals(i + 1, reports.get(i).get("reportSeq").asInt());
            }
            assertEquals(2 * orders, reader.list("fills").size());
            assertEquals(orders, reader.list("trades ELM").size());
        }
    }

    /** So many readers are served in several groups, each at its own moment of the market. */
    @Test
    void shouldSendEachOfManyReadersEveryTradeOfBurstsThatExceedTheWindow() throws Exception {
        try (StreamServer server = new StreamServer(day, 60, SocketLimits.DEFAULT)) {
            List<Watcher> readers =
                    Stream.generate(() -> server.watch(null)).limit(70).toList();
            readers.forEach(reader -> reader.subscribe("book ELM", "trades ELM"));
            for (int burst = 1; burst <= 3; burst++) {
                for (int i = 0; i < 100; i++) {
                    day.sell(1).limit(10_00).send();
                }
                day.buy(100).limit(10_00).send();
                day.buy(1).limit(9_00).send();
                server.catchUp();
            }

            for (Watcher reader : readers) {
                server.awaitDelivery(reader);
                assertEquals(300, reader.list("trades ELM").size());
                assertEquals(readers.get(0).list("trades ELM"), reader.list("trades ELM"));
                assertEquals(List.of("bids 900 3 3"), reader.book("book ELM"));
            }
        }
    }

    @Test
    void shouldCloseAReaderWhoseReportsAreNoLongerKept() throws Exception {
        try (StreamServer server = new StreamServer(day, 500, SocketLimits.DEFAULT)) {
            Watcher stuck = server.watch("FLOW").subscribe("reports").reading(false);
            flood(server, server.watch(null).subscribe("trades ELM"), 30);
            assertEquals("4008 SLOW_READER", stuck.reading(true).closed());
            List<JsonNode> reports = stuck.list("reports");
            assertEquals(
                    reports.size(),
                    reports.get(reports.size() - 1).get("reportSeq").asInt());
        }
    }

    @Test
    void shouldCloseAReaderWhoseWriteTakesTooLong() throws Exception {
        try (StreamServer server =
                new StreamServer(day, 100_000, new SocketLimits(9, 1 << 30, Duration.ofMillis(1), LONG, LONG))) {
            Watcher stuck = server.watch("FLOW").subscribe("reports").reading(false);
            flood(server, server.watch(null).subscribe("book ELM"), 30);
            assertEquals("4008 SLOW_READER", stuck.reading(true).closed());
        }
    }

    @Test
    void shouldTakeBackTheMemoryThatStuckReadersHold() throws Exception {
        try (StreamServer server = new StreamServer(day, 100_000, new SocketLimits(9, 100, LONG, LONG, LONG))) {
            Watcher healthy = server.watch(null).subscribe("book ELM");
            Watcher stuck = server.watch("FLOW").subscribe("reports").reading(false);
            flood(server, healthy, 30);
            assertEquals(List.of("bids 900 30 30"), healthy.book("book ELM"));
            assertTrue(stuck.reading(true).probing().closed().matches("(1006|4008).*"));
        }
    }

    @Test
    void shouldCloseASilentClient() throws Exception {
        try (StreamServer server =
                        new StreamServer(day, 100, new SocketLimits(9, 1 << 20, LONG, Duration.ofMillis(300), LONG));
                Socket silent = new Socket("127.0.0.1", server.address().getPort())) {
            silent.setSoTimeout(60_000);
            silent.getOutputStream()
                    .write(
                            ("GET /api/v1/ws HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                                            + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n")
                                    .getBytes(StandardCharsets.US_ASCII));
            assertTrue(new String(silent.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1)
                    .endsWith("\u000f\u00a2PONG_TIMEOUT"));
        }
    }

    @Test
    void shouldRefuseBadRequestsAndStayOpen() throws Exception {
        try (StreamServer server = new StreamServer(day)) {
            Watcher watcher = server.watch(null);
            Map.of(
                            "[",
                            "INVALID_BODY - -",
                            "{'id':7}",
                            "MISSING_FIELD op 7",
                            "{'op':'replay'}",
                            "BAD_VALUE op -",
                            "{'op':'subscribe','channel':'books'}",
                            "BAD_VALUE channel -",
                            "{'op':'subscribe','channel':'book','asset':'OAK'}",
                            "UNKNOWN_INSTRUMENT asset -",
                            "{'op':'subscribe','channel':'candles','asset':1,'interval':'2s'}",
                            "BAD_VALUE interval -",
                            "{'op':'subscribe','channel':'ticker','resume':-1}",
                            "BAD_VALUE resume -",
                            "{'op':'subscribe','channel':'ticker','resum':1}",
                            "BAD_VALUE resum -",
                            "{'op':'subscribe','channel':'fills'}",
                            "UNAUTHENTICATED channel -")
                    .forEach((request, refusal) -> assertEquals(
                            refusal, fields(List.of(watcher.send(request).await("error")), "code field id")));
            watcher.subscribe("trades ELM")
                    .send("{'op':'unsubscribe','channel':'trades','asset':1}")
                    .await("unsubscribed");
            day.trade(1, 10_00);
            server.catchUp();
            assertEquals(List.of(), watcher.sync().list("trades ELM"));
            assertEquals("UPGRADE_REQUIRED", server.get("/ws").get("code").asText());
            server.hub.close();
            assertEquals("STOPPING", watcher.await("notice").get("code").asText());
            assertEquals("1001 STOPPING", watcher.closed());
        }
    }

    @Test
    void shouldBoundMessagesAndSubscriptions() throws Exception {
        IntStream.rangeClosed(3, 202)
                .forEach(id -> day.session.defineInstrument(id, "A" + id, "", InstrumentKind.SPOT, 2, 1, 0, 1, 1, 9));
        try (StreamServer server = new StreamServer(day)) {
            assertEquals(
                    "1009 MESSAGE_TOO_LARGE",
                    server.watch(null).send(" ".repeat(4_097)).closed());
            Watcher binary = server.watch(null);
            binary.socket.sendBinary(ByteBuffer.allocate(1), true);
            assertEquals("1003 TEXT_ONLY", binary.closed());
            Watcher hasty = server.watch(null);
            for (int i = 0; i < 3_000; i++) {
                hasty.socket
                        .sendText("{\"op\":\"ping\"}", true)
                        .exceptionally(closed -> null)
                        .join();
            }
            assertEquals("4029 RATE_LIMITED", hasty.closed());
            Watcher greedy = server.watch(null)
                    .subscribe(IntStream.rangeClosed(3, 202)
                            .mapToObj(id -> "book A" + id)
                            .toArray(String[]::new));
            greedy.ask("ticker");
            assertEquals(
                    "TOO_MANY_SUBSCRIPTIONS", greedy.await("error").get("code").asText());
        }
    }

    @Test
    void shouldRefuseASnapshotThatIsTooLarge() throws Exception {
        IntStream.rangeClosed(0, 50_000).forEach(i -> day.buy(1).limit(9_00).send());
        try (StreamServer server = new StreamServer(day)) {
            Watcher watcher = server.watch("FLOW");
            watcher.ask("reports");
            assertEquals("TOO_LARGE", watcher.await("error").get("code").asText());
            assertEquals(
                    List.of("bids 900 50001 50001"),
                    watcher.subscribe("book ELM").book("book ELM"));
        }
    }

    @Test
    void shouldBoundSocketsAndFreeTheirPlaces() throws Exception {
        try (StreamServer server = new StreamServer(day, 100, new SocketLimits(2, 1 << 20, LONG, LONG, LONG))) {
            Watcher first = server.watch(null).sync();
            Watcher second = server.watch(null);
            Throwable refusal = assertThrows(CompletionException.class, () -> server.watch(null))
                    .getCause();
            assertEquals(
                    503, ((WebSocketHandshakeException) refusal).getResponse().statusCode());
            second.socket.sendClose(1000, "");
            assertEquals("1000 ", second.closed());
            day.trade(1, 10_00);
            server.catchUp();
            first.through(day.seq()).sync();
            assertEquals("hello", fields(server.watch(null).messages, "type"));
        }
    }
}
