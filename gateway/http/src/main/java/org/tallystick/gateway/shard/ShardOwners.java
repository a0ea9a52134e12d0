package org.tallystick.gateway.shard;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.tallystick.admin.Definition;
import org.tallystick.admin.ShardException;
import org.tallystick.admin.ShardRules;
import org.tallystick.gateway.entry.ShardPlan;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.Call;

/** Creates and closes participants, accounts and tokens, which all shards have alike. */
record ShardOwners(ShardDirectory directory, ShardReplies replies) {
    private static final String TOKEN = "token";

    /** The first shard decides between concurrent requests, and recognizes a repeated one. */
    CompletableFuture<Object> create(Call call) {
        ShardSlot named = directory.named(call);
        ShardSlot first = named == null ? directory.all.get(0) : named;
        ShardPlan plan = ShardPlan.of(call);
        return replies.ask(first, call, (slot, copy) -> {
                    plan.ids = () -> ShardNames.read(directory, copy, plan.wanted.kind())
                            .thenCompose(known -> idOn(first, named == null, known.rules(named), plan.wanted));
                })
                .thenCompose(reply -> {
                    if (named != null || !reply.isGood()) {
                        return CompletableFuture.completedFuture(reply.alone(call));
                    }
                    return replies.ask(directory.all.subList(1, directory.all.size()), call)
                            .thenApply(others -> merge(call, reply, others));
                });
    }

    private CompletableFuture<Integer> idOn(ShardSlot slot, boolean isOfAll, ShardRules rules, Definition wanted) {
        if (rules.has(slot.number(), wanted)) {
            // It is a repetition, or is rejected under any id. Only the shard can tell which.
            return CompletableFuture.completedFuture(1);
        }
        if (isOfAll && directory.all.stream().anyMatch(other -> rules.has(other.number(), wanted))) {
            throw new ApiException(
                    409, "DUPLICATE_ID", ApiException.quote(wanted.name()) + " already exists on another shard.");
        }
        try {
            return CompletableFuture.completedFuture(rules.idOn(slot.number(), wanted));
        } catch (ShardException e) {
            return CompletableFuture.failedFuture(
                    ShardException.SKIPPED.equals(e.code())
                            ? directory.all.get(0).away(", which assigns the ids,")
                            : new ApiException(409, e.code(), e.getMessage()));
        }
    }

    /** A token's secret appears once, even if a shard has missed it: the repetition that completes it has none. */
    private static Object merge(Call call, ShardReply first, List<ShardReply> others) {
        ObjectNode secret = first.json().<ObjectNode>deepCopy().retain(TOKEN);
        ((ObjectNode) first.json()).remove(TOKEN);
        try {
            return ((ObjectNode) ShardCommands.merge(
                            call,
                            Stream.concat(Stream.of(first), others.stream()).toList()))
                    .setAll(secret);
        } catch (ApiException e) {
            e.body().setAll(secret);
            throw e;
        }
    }

    /** Shards that lack the name are skipped, so a repetition completes an interrupted closure. */
    CompletableFuture<Object> close(Call call) {
        ShardPlan plan = ShardPlan.of(call);
        plan.isCheck = true;
        return replies.ask(directory.all, call).thenCompose(checks -> {
            List<ShardSlot> ready = checks.stream()
                    .filter(ShardReply::isGood)
                    .map(ShardReply::slot)
                    .toList();
            List<ShardReply> obstacles = checks.stream()
                    .filter(check -> !check.isGood() && check.error().status() != 404)
                    .toList();
            if (ready.isEmpty() || !obstacles.isEmpty()) {
                ShardReply telling = ShardReplies.mostTelling(obstacles.isEmpty() ? checks : obstacles);
                ApiException error = telling.refusal();
                if (error.status() == 409) {
                    error.body()
                            .put(
                                    "message",
                                    "Nothing was closed, because of shard " + telling.shard() + ". "
                                            + error.getMessage());
                }
                throw error;
            }
            plan.isCheck = false;
            return replies.ask(ready, call).thenApply(all -> ShardCommands.merge(call, all));
        });
    }
}
