package org.tallystick.gateway.entry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.tallystick.gateway.common.GuardedLog;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.ApiText;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.http.Scope;

/** Orders and their changes as messages with an {@code op}, in a batch or over a socket. Each is a call of its own route. */
public final class OrderMessages {
    private static final int MAX_BATCH = 50;
    private static final List<String> OPS =
            List.of(OrderRoutes.CANCEL, OrderRoutes.MAKE, OrderRoutes.REDUCE, OrderRoutes.REPLACE);
    private static final String OP = "op";
    private static final String ASSET = "assetID";
    private static final String ORDER = "orderID";
    private static final String CLIENT_ID = "clientOrderID";
    private static final String FORMER_ID = "origClientOrderID";

    private final Routes routes;
    private final Function<Call, Sender> senders;
    private final Consumer<String> log;

    /** Sends the messages of one batch or socket in their order. */
    @FunctionalInterface
    public interface Sender {
        /**
         * {@return the order in response to a message} It throws an {@link ApiException} for one that the gateway
         * itself rejects.
         */
        CompletableFuture<Object> send(String op, Call part);
    }

    /** {@code senders} makes the sender of each batch and socket. */
    public OrderMessages(Routes routes, Function<Call, Sender> senders, Consumer<String> log) {
        this.routes = routes;
        this.senders = senders;
        this.log = new GuardedLog(log);
    }

    /** {@return what makes senders to one cluster} */
    public static Function<Call, Sender> senders(
            OrderRequests requests, Function<Call, CompletableFuture<Void>> admission) {
        Map<String, Function<Call, CompletableFuture<?>>> actions = new OrderRoutes(requests, false).actions();
        Map<String, Function<Call, CompletableFuture<?>>> outOfTurn = new OrderRoutes(requests, true).actions();
        return whole -> {
            OrderSequence sequence = new OrderSequence(requests, whole.executor());
            return (op, part) -> sequence.add(
                    admission.apply(part), new OrderSequence.Request(part, actions.get(op), outOfTurn.get(op)));
        };
    }

    /** Adds the route of batches. The door lets it pass like a cancel, and then counts each of its entries. */
    public void addRoute() {
        routes.post("/orders/batch", RouteRole.TRADE, Scope.BATCH, this::batch).cancels();
    }

    /** {@return the results of the entries of a batch} */
    public CompletableFuture<?> batch(Call call) {
        Fields fields = Fields.of(call);
        fields.array("requests", MAX_BATCH);
        String own = fields.id("requestID");
        fields.end();
        String stated = own == null ? OrderRequests.idempotencyKey(call) : own;
        String id = stated == null ? OrderRequests.signature(call) : stated;
        Sender sender = senders.apply(call);
        List<CompletableFuture<ObjectNode>> results = new ArrayList<>();
        for (JsonNode entry : call.body().get("requests")) {
            try {
                fields.object("requests", results.size());
                results.add(send(call, (ObjectNode) entry, id == null ? null : id + "#" + results.size(), sender));
            } catch (ApiException e) {
                results.add(CompletableFuture.completedFuture(refused(e)));
            }
        }
        return CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> Map.of(
                        "results", results.stream().map(CompletableFuture::join).toList()));
    }

    /**
     * {@return what takes the messages of one socket, and gives the result of each} It gives null for a message that is
     * about no order, and throws an {@link ApiException} for one that the gateway itself rejects.
     */
    public Function<ObjectNode, CompletableFuture<ObjectNode>> ofSocket(Call upgrade) {
        Call socket = upgrade.detached();
        Sender sender = senders.apply(socket);
        return message -> OPS.contains(message.path(OP).asText()) ? send(socket, message, null, sender) : null;
    }

    private CompletableFuture<ObjectNode> send(Call whole, ObjectNode message, String id, Sender sender) {
        ObjectNode body = message.deepCopy();
        body.removeNulls();
        String op = take(body, OP);
        if (op == null || !OPS.contains(op)) {
            throw ApiException.badValue(
                    OP,
                    "op must be one of " + String.join(", ", OPS)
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
        return sender.send(op, part).handle((order, failure) -> {
            ObjectNode result = failure == null
                    ? ApiJson.object().put("status", 200).set("order", (JsonNode) order)
                    : refused(ApiException.of(
                            failure,
                            trace -> log.accept(op + " of " + part.caller().participant() + " failed: " + trace)));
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
