package org.tallystick.terminal.flow;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.LocalDispatcher;

/**
 * One of the commands that a market maker sends at each step. An empty field is not stated.
 *
 * @param target the ticker, or the id of the order that is to change
 */
record PlainCommand(
        String action,
        String target,
        String clientOrderId,
        String side,
        String qty,
        String limit,
        String timeInForce,
        boolean isPostOnly) {
    static final String MAKE = "makeOrder";
    static final String CANCEL = "cancelOrder";
    static final String CANCEL_ALL = "cancelAll";

    static PlainCommand of(String... fields) {
        return new PlainCommand(
                fields[1], fields[2], fields[3], fields[4], fields[5], fields[6], fields[7], !fields[8].isEmpty());
    }

    /** The same as a request of the HTTP API. */
    LocalDispatcher.Question question() {
        ObjectNode body = ApiJson.object()
                .put("side", side)
                .put("qty", qty)
                .put("limit", limit)
                .put("timeInForce", timeInForce);
        body.removeIf(value -> value.asText().isEmpty());
        String path = "/orders/" + action;
        if (MAKE.equals(action)) {
            body.put("type", limit.isEmpty() ? "market" : "limit")
                    .put("postOnly", isPostOnly)
                    .put("clientOrderID", clientOrderId);
        }
        if (MAKE.equals(action) || CANCEL_ALL.equals(action)) {
            path = (target.isEmpty() ? "" : "/assets" + segment(target)) + path;
        } else {
            path += target.isEmpty() ? "/by-client-id" + segment(clientOrderId) : segment(target);
        }
        return new LocalDispatcher.Question("POST", path, null, body);
    }

    private static String segment(String name) {
        return "/" + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
