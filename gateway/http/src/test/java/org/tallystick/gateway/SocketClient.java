package org.tallystick.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.testing.Polling;
import org.tallystick.testing.WebClient;

/** A WebSocket of a user, which keeps the responses by the ids of their requests. */
final class SocketClient implements WebSocket.Listener, AutoCloseable {
    final CompletableFuture<Integer> closed = new CompletableFuture<>();
    final List<JsonNode> messages = new CopyOnWriteArrayList<>();
    private final Map<Integer, JsonNode> answers = new ConcurrentHashMap<>();
    private final StringBuilder parts = new StringBuilder();
    private final WebSocket socket;
    private int requests;

    SocketClient(WebClient user) {
        WebSocket.Builder builder = WebClient.HTTP.newWebSocketBuilder();
        user.headers().forEach(builder::header);
        socket = builder.buildAsync(URI.create("ws://" + user.address().getAuthority() + "/api/v1/ws"), this)
                .join();
    }

    /** {@return the id that it gave to an object, which may have single quotes} */
    int send(String request) {
        requests++;
        socket.sendText("{\"id\":" + requests + "," + request.substring(1).replace('\'', '"'), true)
                .join();
        return requests;
    }

    JsonNode answer(int id) {
        return Polling.until(() -> answers.get(id), Objects::nonNull);
    }

    /** Waits for a message with these values, as in "type=update shard=5", and forgets it and those before it. */
    JsonNode await(String values) {
        Predicate<JsonNode> fits = message -> Stream.of(values.split(" "))
                .map(pair -> pair.split("="))
                .allMatch(pair -> pair[1].equals(message.at("/" + pair[0]).asText()));
        JsonNode found = Polling.until(
                        () -> List.copyOf(messages), all -> all.stream().anyMatch(fits))
                .stream()
                .filter(fits)
                .findFirst()
                .orElseThrow();
        for (int left = messages.indexOf(found); left >= 0; left--) {
            messages.remove(0);
        }
        return found;
    }

    JsonNode ask(String request) {
        return answer(send(request));
    }

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence text, boolean isLast) {
        parts.append(text);
        if (isLast) {
            JsonNode message = ApiJson.parse(parts.toString().getBytes(StandardCharsets.UTF_8));
            messages.add(message);
            answers.put(message.path("id").asInt(), message);
            parts.setLength(0);
        }
        from.request(1);
        return null;
    }

    @Override
    public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
        closed.complete(code);
        return null;
    }

    @Override
    public void close() {
        socket.abort();
    }
}
