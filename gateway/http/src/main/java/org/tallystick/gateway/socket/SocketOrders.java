package org.tallystick.gateway.socket;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.market.Sparse;

/**
 * Picks the orders from the messages of a socket, and builds their responses. They do not wait for the hub's next tick.
 */
record SocketOrders(Function<ObjectNode, CompletableFuture<ObjectNode>> results) {
    /** @param isAdmitted whether it passed the door, so that it counts against its user's limit and not the socket's */
    record Answer(boolean isAdmitted, CompletableFuture<byte[]> message) {}

    /** {@return null for a message that is about no order} */
    Answer take(byte[] bytes) {
        ObjectNode request;
        try {
            request = ApiJson.parse(bytes);
        } catch (ApiException e) {
            return null;
        }
        JsonNode id = request.remove("id");
        try {
            CompletableFuture<ObjectNode> result = results.apply(request);
            return result == null ? null : new Answer(true, result.thenApply(done -> message(done, id)));
        } catch (ApiException e) {
            return new Answer(
                    false,
                    CompletableFuture.completedFuture(
                            message(ApiJson.object().put("status", e.status()).set("error", e.body()), id)));
        }
    }

    private static byte[] message(ObjectNode result, JsonNode id) {
        ObjectNode message = Sparse.object().put("type", result.has("error") ? "error" : "order");
        if (result.remove("error") instanceof ObjectNode error) {
            error.properties().forEach(field -> message.set(field.getKey(), field.getValue()));
        }
        message.setAll(result);
        return ApiJson.bytes(message.set("id", id));
    }
}
