package org.tallystick.gateway.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.market.Sparse;

/** A WebSocket client as the manual describes it: it keeps books and lists, and checks sequences and checksums. */
final class Watcher implements WebSocket.Listener {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final Map<String, List<String>> KEYS = Map.of(
            "trades",
            List.of("tradeID"),
            "phases",
            List.of("seq"),
            "reports",
            List.of("reportSeq"),
            "fills",
            List.of("tradeID", "side"),
            "candles",
            List.of("time"),
            "tickers",
            List.of("ticker"),
            "positions",
            List.of("accountID", "ticker"),
            "balances",
            List.of("accountID", "currency"),
            "events",
            List.of("seq"));

    /** All but heartbeats; the end of the socket is a message of the type {@code closed}. */
    final List<JsonNode> messages = new ArrayList<>();

    final Map<String, Long> seqs = new TreeMap<>();
    final Map<String, Map<Object, JsonNode>> items = new HashMap<>();
    final Map<Long, JsonNode> orders = new HashMap<>();
    WebSocket socket;
    private final BlockingQueue<String> arrived = new LinkedBlockingQueue<>();
    private final StringBuilder parts = new StringBuilder();

    private volatile boolean isReading = true;

    Watcher(URI gateway, String token) {

        WebSocket.Builder builder = HTTP.newWebSocketBuilder();
        socket = (token == null ? builder : builder.header("Authorization", "Bearer " + token))
                .buildAsync(URI.create("ws://" + gateway.getAuthority() + "/api/v1/ws"), this)
                .join();
        await("hello");
    }

    static JsonNode get(URI gateway, String token, String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(gateway.resolve("/api/v1" + path));
        return parse(HTTP.sendAsync(
                        (token == null ? request : request.header("Authorization", "Bearer " + token)).build(),
                        HttpResponse.BodyHandlers.ofString())
                .join()
                .body());
    }

    static JsonNode parse(String text) {
        try {
            return ApiJson.MAPPER.readTree(text);
        } catch (JsonProcessingException e) {
            throw new AssertionError(text, e);
        }
    }

    /** Some fields of each object: {@code a b, a b}. */
    static String fields(Iterable<JsonNode> objects, String names) {
        StringJoiner all = new StringJoiner(", ");
        objects.forEach(object -> all.add(Stream.of(names.split(" "))
                .map(name -> object.at("/" + name).asText("-"))
                .collect(Collectors.joining(" "))));
        return all.toString();
    }

    static long units(JsonNode decimal) {
        return new BigDecimal(decimal.asText()).unscaledValue().longValueExact();
    }

    Watcher send(String singleQuoted) {
        socket.sendText(singleQuoted.replace('\'', '"'), true).join();
        return this;
    }

    /** Subscribes to {@code CHANNEL [ASSET [INTERVAL]]}, and waits for the snapshots. */
    Watcher subscribe(String... names) {
        Stream.of(names).forEach(this::ask);
        Stream.of(names).forEach(name -> await("snapshot"));
        return this;
    }

    void ask(String name) {
        String[] words = Arrays.copyOf(name.split(" "), 3);
        send(Sparse.object()
                .put("op", "subscribe")
                .put("channel", words[0])
                .put("asset", words[1])
                .put("interval", words[2])
                .put("resume", seqs.get(name))
                .toString());
    }

    /** Goes on where another one lost its connection. */
    Watcher resume(Watcher lost) {
        lost.socket.abort();
        seqs.putAll(lost.seqs);
        items.putAll(lost.items);
        orders.putAll(lost.orders);
        seqs.keySet().forEach(this::ask);
        return this;
    }

    /** Reads what the gateway has now: the second pong comes a tick after all that was due at the first. */
    Watcher sync() {
        send("{'op':'ping'}").await("pong");
        send("{'op':'ping'}").await("pong");
        return this;
    }

    /** Reads until a heartbeat says that all up to an event has come. */
    Watcher through(long seq) {
        until(message -> message.get("type").asText().equals("heartbeat")
                && message.get("seq").asLong() >= seq);
        return this;
    }

    JsonNode await(String type) {
        return until(message -> message.get("type").asText().equals(type));
    }

    JsonNode until(Predicate<JsonNode> isWanted) {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        try {
            while (true) {
                String text = arrived.poll(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS);
                assertNotNull(text, () -> "a message after " + messages.get(messages.size() - 1));
                JsonNode message = parse(text);
                apply(message);
                if (isWanted.test(message)) {
                    return message;
                }
                assertFalse(
                        Set.of("closed", "error").contains(message.get("type").asText()), text);
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private void apply(JsonNode message) {
        String type = message.get("type").asText();
        if (!type.equals("heartbeat")) {
            messages.add(message);
        }
        if (!type.equals("snapshot") && !type.equals("update")) {
            return;
        }
        String name = fields(List.of(message), "channel asset interval").replace(" -", "");
        Long before = seqs.put(name, message.get("seq").asLong());
        if (type.equals("update")) {
            assertEquals(before, message.get("prevSeq").asLong(), name);
        } else {
            assertEquals(before != null, message.has("gap"), "a second snapshot says why: " + name);
            items.put(name, new LinkedHashMap<>());
        }
        Map<Object, JsonNode> kept = items.get(name);
        KEYS.forEach((field, key) -> message.path(field).forEach(item -> {
            JsonNode earlier = kept.put(key.stream().map(item::get).toList(), item);
            assertTrue(
                    earlier == null
                            || Set.of("candles", "tickers", "positions", "balances")
                                    .contains(field),
                    () -> "twice: " + item);
        }));
        message.path("orders").forEach(order -> orders.put(order.get("orderID").asLong(), order));
        message.path("reports")
                .findValues("order")
                .forEach(order -> orders.put(
                        order.path("orderID").asLong(-order.get("seq").asLong()), order));
        if (message.has("checksum")) {
            CRC32 crc = new CRC32();
            crc.update((applySide(message, name, "bids") + "|" + applySide(message, name, "asks"))
                    .getBytes(StandardCharsets.US_ASCII));
            assertEquals(message.get("checksum").asLong(), crc.getValue(), name);
        }
    }

    private String applySide(JsonNode message, String name, String side) {
        for (JsonNode row : message.get(side)) {
            items.get(name)
                    .compute(
                            side + row.get(name.startsWith("book") ? 0 : 2),
                            (key, old) -> units(row.get(1)) == 0 ? null : row);
        }
        Map<String, BigDecimal> levels = new LinkedHashMap<>();
        side(name, side)
                .forEach(row -> levels.merge(
                        row.get(0).asText(), new BigDecimal(row.get(1).asText()), BigDecimal::add));
        return levels.entrySet().stream()
                .limit(10)
                .map(level -> level.getKey() + ":" + level.getValue().toPlainString())
                .collect(Collectors.joining(","));
    }

    private Stream<JsonNode> side(String name, String side) {
        return items.get(name).entrySet().stream()
                .filter(entry -> entry.getKey().toString().startsWith(side))
                .map(Map.Entry::getValue)
                .sorted(Comparator.<JsonNode>comparingLong(row -> units(row.get(0)) * (side.equals("bids") ? -1 : 1))
                        .thenComparingLong(row -> row.get(2).asLong()));
    }

    /** A book by priority: {@code bids PRICE QUANTITY} in units, and of a level its orders. */
    List<String> book(String name) {
        return Stream.of("bids", "asks")
                .flatMap(side -> side(name, side)
                        .map(row -> side + " " + units(row.get(0)) + " " + units(row.get(1))
                                + (name.startsWith("book") ? " " + row.get(2) : "")))
                .toList();
    }

    List<JsonNode> list(String name) {
        return List.copyOf(items.get(name).values());
    }

    Watcher reading(boolean does) {
        isReading = does;
        socket.request(does ? 2 : 1);
        return this;
    }

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean isLast) {
        parts.append(part);
        if (isLast) {
            arrived.add(parts.toString());
            parts.setLength(0);
        }
        return onPing(from, null);
    }

    @Override
    public CompletionStage<?> onPing(WebSocket from, ByteBuffer payload) {
        if (isReading) {
            from.request(1);
        }
        return null;
    }

    @Override
    public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
        arrived.add(ApiJson.object()
                .put("type", "closed")
                .put("why", code + " " + reason)
                .toString());
        return null;
    }

    @Override
    public void onError(WebSocket from, Throwable error) {
        onClose(from, 1006, error.toString());
    }

    /** Writes until that fails: the JDK's client misses the end of a connection that comes while it asks for no message. */
    Watcher probing() {
        socket.sendPong(ByteBuffer.allocate(0))
                .whenCompleteAsync(
                        (sent, error) -> {
                            if (error == null) {
                                probing();
                            } else {
                                onError(socket, error);
                            }
                        },
                        CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS));
        return this;
    }

    String closed() {
        return await("closed").get("why").asText();
    }
}
