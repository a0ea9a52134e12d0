package org.tallystick.gateway.shard;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.stream.Stream;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.TakeoverHeader;
import org.tallystick.gateway.market.HistoryLoss;

/**
 * One shard's response to a request.
 *
 * @param call   the shard's copy of the request; null if the shard is unavailable
 * @param answer a tree, or a text; null after the door alone, and with an error
 */
record ShardReply(ShardSlot slot, Call call, Object answer, ApiException error) {
    boolean isGood() {
        return error == null;
    }

    int shard() {
        return slot.number();
    }

    JsonNode json() {
        return (JsonNode) answer;
    }

    String header(String name) {
        return call.response().getHeaders().get(name);
    }

    /** Its error as a new one that names the shard. */
    ApiException refusal() {
        return marked(error, shard());
    }

    static ApiException marked(ApiException error, int shard) {
        ApiException copy = new ApiException(error.status(), error.code(), error.getMessage());
        copy.body().setAll(error.body());
        if (error.status() >= 500 && !error.body().has(ShardDirectory.SHARD)) {
            copy.body().put("message", "shard " + shard + ": " + error.getMessage());
        }
        copy.body().put(ShardDirectory.SHARD, shard);
        return copy;
    }

    /** Gives its headers to the response of the whole request. */
    void passHeaders(Call whole) {
        if (call != null) {
            call.response().getHeaders().stream()
                    .filter(header -> !header.is(HistoryLoss.HEADER) && !header.is(TakeoverHeader.NAME))
                    .forEach(whole.response().getHeaders()::put);
        }
    }

    /** Passes the headers to the whole request's response, and returns this reply. Throws the reply's error, if any. */
    ShardReply checkedFor(Call whole) {
        passHeaders(whole);
        if (!isGood()) {
            throw refusal();
        }
        return this;
    }

    /** The reply as the response to the whole request. The response and its rows name the shard. */
    Object alone(Call whole) {
        if (checkedFor(whole).answer instanceof JsonNode json) {
            boolean hasRows = json.isArray() || whole.route().scope().isList();
            (json.isArray() ? Stream.of(json) : json.valueStream())
                    .filter(list -> hasRows && list.isArray())
                    .forEach(this::mark);
            if (json instanceof ObjectNode object) {
                object.put(ShardDirectory.SHARD, shard());
            }
        }
        return answer;
    }

    /** Adds the shard's number to each row. */
    ArrayNode mark(JsonNode rows) {
        rows.forEach(row -> ((ObjectNode) row).put(ShardDirectory.SHARD, shard()));
        return (ArrayNode) rows;
    }

    /** Its entry in the {@code shards} of a response. */
    ObjectNode entry() {
        ObjectNode entry = ApiJson.object().put(ShardDirectory.SHARD, shard());
        return isGood()
                ? entry.setAll((ObjectNode) answer)
                : entry.put("status", error.status()).set("error", refusal().body());
    }
}
