package org.tallystick.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.testing.Polling;
import org.tallystick.testing.WebClient;

/** A WebSocket of a user, which keeps the answers by the ids of their requests. */
final class SocketClient implements WebSocket.Listener, AutoCloseable {
    final CompletableFuture<Integer> closed = new CompletableFuture<>();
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

    JsonNode ask(String request) {
        return answer(send(request));
    }

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence text, boolean isLast) {
        parts.append(text);
        if (isLast) {
            JsonNode message = ApiJson.parse(parts.toString().getBytes(StandardCharsets.UTF_8));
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
