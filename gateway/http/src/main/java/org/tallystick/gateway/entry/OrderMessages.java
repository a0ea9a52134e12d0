package org.tallystick.gateway.entry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.ApiText;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.Entrance;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.http.Routes;

/** Orders and their changes as messages with an {@code op}, in a batch or over a socket. Each is a call of its own route. */
public final class OrderMessages {
    private static final int MAX_BATCH = 50;
    private static final String OP = "op";
    private static final String ASSET = "assetID";
    private static final String ORDER = "orderID";
    private static final String CLIENT_ID = "clientOrderID";
    private static final String FORMER_ID = "origClientOrderID";

    private final OrderRequests requests;
    private final Routes routes;
    private final Entrance entrance;
    private final Consumer<String> log;
    private final Map<String, Function<Call, CompletableFuture<?>>> actions;

    public OrderMessages(OrderRequests requests, Routes routes, Entrance entrance, Consumer<String> log) {
        this.requests = requests;
        this.routes = routes;
        this.entrance = entrance;
        this.log = log;
        actions = new TreeMap<>(new OrderRoutes(requests).actions());
    }

    /** Adds the route of batches. The door lets it pass like a cancel, and then counts each of its entries. */
    public void addRoute() {
        routes.post("/orders/batch", RouteRole.TRADE, this::batch).cancels();
    }

    private CompletableFuture<?> batch(Call call) {
        Fields fields = Fields.of(call);
        fields.objects("requests", MAX_BATCH);
        String own = fields.id("requestID");
        fields.end();
        String stated = own == null ? OrderRequests.idempotencyKey(call) : own;
        String id = stated == null ? OrderRequests.signature(call) : stated;
        OrderSequence sequence = new OrderSequence(requests.link(), call.executor());
        List<CompletableFuture<ObjectNode>> results = new ArrayList<>();
        for (JsonNode entry : call.body().get("requests")) {
            try {
                results.add(send(call, (ObjectNode) entry, id == null ? null : id + "#" + results.size(), sequence));
            } catch (ApiException e) {
                results.add(CompletableFuture.completedFuture(refused(e)));
            }
        }
        return CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> Map.of(
                        "results", results.stream().map(CompletableFuture::join).toList()));
    }

    /**
     * {@return what takes the messages of one socket, and gives the result of each} It gives null for a message that is about
     * no order, and throws an {@link ApiException} for one that it refuses at the door.
     */
    public Function<ObjectNode, CompletableFuture<ObjectNode>> ofSocket(Call upgrade) {
        Call socket = upgrade.detached();
        OrderSequence sequence = new OrderSequence(requests.link(), socket.executor());
        return message -> actions.containsKey(message.path(OP).asText()) ? send(socket, message, null, sequence) : null;
    }

    private CompletableFuture<ObjectNode> send(Call whole, ObjectNode message, String id, OrderSequence sequence) {
        ObjectNode body = message.deepCopy();
        body.removeNulls();
        String op = take(body, OP);
        if (op == null || !actions.containsKey(op)) {
            throw ApiException.badValue(
                    OP,
                    "op must be one of " + String.join(", ", actions.keySet())
                            + (op == null ? "" : ", not " + ApiException.quote(op)));
        }
        Map<String, String> path = new HashMap<>();
        path.put(ASSET, take(body, body.hasNonNull(ASSET) ? ASSET : "asset"));
        String name = (path.get(ASSET) == null ? "" : OrderRoutes.OF_ASSET) + "/orders/" + op;
        if (!OrderRoutes.MAKE.equals(op)) {
            name += takeOrder(body, op, path);
        } else if (path.get(ASSET) == null) {
            throw new ApiException(400, "MISSING_FIELD", "assetID is missing", ASSET);
        }
        Call part = whole.part(routes.named("POST", name), path, body, id);
        return sequence.add(entrance.admitPart(part), () -> actions.get(op).apply(part))
                .handle((order, failure) -> {
                    ObjectNode result = failure == null
                            ? ApiJson.object().put("status", 200).set("order", (JsonNode) order)
                            : refused(ApiException.of(
                                    failure,
                                    trace -> log.accept(
                                            op + " of " + part.caller().participant() + " failed: " + trace)));
                    return part.isRepeated() ? result.put("repeated", true) : result;
                });
    }

    /** Moves the id of the order that is to change into the path, and returns the end of its route. */
    private static String takeOrder(ObjectNode body, String op, Map<String, String> path) {
        if (body.hasNonNull(ORDER)) {
            path.put(ORDER, take(body, ORDER));
            return OrderRoutes.BY_ID;
        }
        // In a replace, clientOrderID is the new id.
        path.put(
                CLIENT_ID,
                take(body, body.hasNonNull(FORMER_ID) || OrderRoutes.REPLACE.equals(op) ? FORMER_ID : CLIENT_ID));
        if (path.get(CLIENT_ID) == null) {
            throw new ApiException(400, "MISSING_FIELD", "orderID or origClientOrderID must name the order", ORDER);
        }
        return OrderRoutes.BY_CLIENT_ID;
    }

    private static String take(ObjectNode body, String name) {
        JsonNode value = body.remove(name);
        if (value == null || value.isNull()) {
            return null;
        }
        if (!value.isTextual() && !value.isNumber()) {
            throw ApiException.badValue(name, name + " must be a string or a number");
        }
        return ApiText.of(value);
    }

    private static ObjectNode refused(ApiException error) {
        return ApiJson.object().put("status", error.status()).set("error", error.body());
    }
}
