package org.tallystick.gateway.shard;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.tallystick.admin.ShardResults;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.schema.OrderNumber;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.Call;

/** Commands that concern more than one shard. One that a shard has missed fails, and says what each shard did. */
record ShardCommands(ShardDirectory directory, ShardReplies replies) {
    private static final String IDS = "orderIDs";
    private static final String REPEATED = "Tally-Repeated";

    CompletableFuture<Object> toAll(Call call) {
        if (call.param("session") != null) {
            throw directory.needsShard("a session belongs to one shard");
        }
        JsonNode ids = call.body().path(IDS);
        List<ShardSlot> named = directory.all.stream()
                .filter(slot -> !idsOf(slot, ids).isEmpty())
                .toList();
        CompletableFuture<List<ShardReply>> each = named.isEmpty()
                ? replies.ask(directory.all, call)
                : replies.ask(
                        named,
                        call,
                        (slot, copy) -> copy.body()
                                .putArray(IDS)
                                .addAll(idsOf(slot, ids))
                                .addAll(ids.valueStream()
                                        .filter(id -> shardOf(id) < 0)
                                        .toList()));
        return each.thenApply(all -> merge(call, all));
    }

    /** Too many ids stay together, so that each shard rejects them. */
    private static List<JsonNode> idsOf(ShardSlot slot, JsonNode ids) {
        return !ids.isArray() || ids.size() > MessageLimits.MAX_GROUP_ENTRIES
                ? List.of()
                : ids.valueStream().filter(id -> shardOf(id) == slot.number()).toList();
    }

    /** Negative for an entry that is no id. Each shard that is asked rejects it. */
    private static int shardOf(JsonNode id) {
        try {
            return OrderNumber.shardOf(Call.wholeNumber(IDS, id.asText(), 1, Long.MAX_VALUE));
        } catch (ApiException e) {
            return -1;
        }
    }

    static Object merge(Call call, List<ShardReply> all) {
        ShardResults<ShardReply> results = ShardReplies.results(all);
        List<ShardReply> done = List.copyOf(results.done().values());
        List<ShardReply> missed = all.stream()
                .filter(reply -> results.missed().contains(reply.shard()))
                .toList();
        ShardReply telling = ShardReplies.firstGood(all);
        telling.passHeaders(call);
        if (!results.isComplete() || done.stream().anyMatch(reply -> reply.header(REPEATED) == null)) {
            call.response().getHeaders().remove(REPEATED);
        }
        ArrayNode shards =
                ApiJson.array().addAll(all.stream().map(ShardReply::entry).toList());
        if (results.isComplete()) {
            ObjectNode answer = telling.json().deepCopy();
            ShardResults.COUNTS.stream()
                    .filter(count -> answer.path(count).isNumber())
                    .forEach(count -> answer.put(
                            count,
                            done.stream()
                                    .mapToLong(reply -> reply.json().get(count).asLong())
                                    .sum()));
            return answer.set("shards", shards);
        }
        ApiException error = done.isEmpty() ? telling.refusal() : missedBy(done, missed);
        error.body().set("shards", shards);
        throw error;
    }

    private static ApiException missedBy(List<ShardReply> done, List<ShardReply> missed) {
        ApiException error = new ApiException(
                502,
                "SHARD_MISSED",
                "done on "
                        + ShardDirectory.numbers(
                                done.stream().map(ShardReply::slot).toList()) + ", but not confirmed by "
                        + ShardDirectory.numbers(
                                missed.stream().map(ShardReply::slot).toList())
                        + ". Repeat the request when that is fixed. "
                        + missed.get(0).error().code() + ": "
                        + missed.get(0).error().getMessage());
        missed.forEach(
                reply -> error.body().withArrayProperty(ShardReplies.MISSING).add(reply.shard()));
        return error;
    }
}
