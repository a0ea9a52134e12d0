package org.tallystick.gateway.shard;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tallystick.admin.ShardException;
import org.tallystick.admin.ShardResults;
import org.tallystick.gateway.door.SignedRequest;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.PlainText;

/** Takes a request through the door and the route of shards. Each judges the credential by its own log, and none waits for another. */
record ShardReplies(ShardDirectory directory, Consumer<String> log) {
    static final String MISSING = "missingShards";
    static final String MISSING_HEADER = "Tally-Missing-Shards";

    /** These hold for the whole request, whichever shard finds them. */
    private static final Set<String> DECISIVE = Set.of("REPLAYED", "OTHER_HISTORY");

    /** Changes the copy of a request for one shard. */
    @FunctionalInterface
    interface Change {
        Change NONE = (slot, copy) -> {};

        void apply(ShardSlot slot, Call copy);
    }

    /** Sets a parameter of a copy, wherever the request has it; null removes it. */
    static void set(Call copy, String name, Object value) {
        copy.body().remove(name);
        copy.query().compute(name, (same, old) -> value == null ? null : value.toString());
    }

    private CompletableFuture<ShardReply> admit(ShardSlot slot, Call call, Change change) {
        try {
            ServedShard served = slot.served();
            Call copy = served.copyOf(call);
            change.apply(slot, copy);
            return served.entrance().admit(copy).handle((caller, failure) -> {
                copy.admit(caller);
                return new ShardReply(slot, copy, null, errorOf(slot, copy, failure));
            });
        } catch (ApiException e) {
            return CompletableFuture.completedFuture(new ShardReply(slot, null, null, e));
        }
    }

    private ApiException errorOf(ShardSlot slot, Call call, Throwable failure) {
        return failure == null
                ? null
                : ApiException.of(
                        failure,
                        trace -> log.accept(
                                "shard " + slot.number() + ": " + call.route().path() + " failed: " + trace));
    }

    /** Lets the route serve a request that its shard has admitted. */
    CompletableFuture<ShardReply> answer(ShardReply admitted) {
        if (!admitted.isGood()) {
            return CompletableFuture.completedFuture(admitted);
        }
        Call copy = admitted.call();
        return CompletableFuture.completedFuture(copy)
                .thenCompose(ShardReplies::act)
                .thenApply(answer -> answer instanceof PlainText || answer instanceof JsonNode
                        ? answer
                        : ApiJson.MAPPER.<JsonNode>valueToTree(answer))
                .handle((answer, failure) ->
                        new ShardReply(admitted.slot(), copy, answer, errorOf(admitted.slot(), copy, failure)));
    }

    private static CompletionStage<Object> act(Call call) {
        try {
            Object answer = call.route().action().answer(call);
            return answer instanceof CompletionStage<?> later
                    ? later.thenApply(value -> value)
                    : CompletableFuture.completedFuture(answer);
        } catch (Exception e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** A route may wait for its store, so each runs on a thread of its own. */
    CompletableFuture<ShardReply> ask(ShardSlot slot, Call call, Change change) {
        return admit(slot, call, change).thenComposeAsync(this::answer, call.executor());
    }

    CompletableFuture<List<ShardReply>> ask(List<ShardSlot> slots, Call call, Change change) {
        return all(slots.stream().map(slot -> ask(slot, call, change)).toList());
    }

    CompletableFuture<List<ShardReply>> ask(List<ShardSlot> slots, Call call) {
        return ask(slots, call, Change.NONE);
    }

    /** Lets one shard answer the whole request. */
    CompletableFuture<Object> alone(ShardSlot slot, Call call) {
        return ask(slot, call, Change.NONE).thenApply(reply -> reply.alone(call));
    }

    static <T> CompletableFuture<List<T>> all(List<CompletableFuture<T>> futures) {
        return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> futures.stream().map(CompletableFuture::join).toList());
    }

    /**
     * {@return the first shard that knows the caller, or else any that lets the request in} It fails where none does.
     * A signed request that may pass only once waits for all, since any of them may have seen it.
     */
    CompletableFuture<ShardReply> admitAnywhere(Call call) {
        List<CompletableFuture<ShardReply>> each = directory.all.stream()
                .map(slot -> admit(slot, call, Change.NONE))
                .toList();
        boolean needsAll = SignedRequest.isSigned(call) && (call.route().isOnce() || call.header("Upgrade") != null)
                || each.stream().anyMatch(reply -> reply.isDone() && isDecisive(reply.join()));
        CompletableFuture<ShardReply> first = new CompletableFuture<>();
        if (!needsAll) {
            each.forEach(later -> later.thenAccept(reply -> {
                if (knowsCaller(reply)) {
                    first.complete(reply);
                }
            }));
        }
        all(each)
                .thenAccept(replies -> first.complete(Stream.<Predicate<ShardReply>>of(
                                ShardReplies::isDecisive, ShardReplies::knowsCaller, ShardReply::isGood)
                        .flatMap(test -> replies.stream().filter(test))
                        .findFirst()
                        .orElseGet(() -> mostTelling(replies))));
        return first.thenApplyAsync(
                reply -> {
                    call.admit(reply.checkedFor(call).call().caller());
                    return reply;
                },
                call.executor());
    }

    static boolean isDecisive(ShardReply reply) {
        return !reply.isGood() && DECISIVE.contains(reply.error().code());
    }

    private static boolean knowsCaller(ShardReply reply) {
        return reply.isGood() && reply.call().caller() != null;
    }

    static ShardReply firstGood(List<ShardReply> replies) {
        return replies.stream().filter(ShardReply::isGood).findFirst().orElseGet(() -> mostTelling(replies));
    }

    static ShardReply mostTelling(List<ShardReply> refusals) {
        int shard = results(refusals).decisiveShard();
        return refusals.stream()
                .filter(reply -> reply.shard() == shard)
                .findFirst()
                .orElseThrow();
    }

    static ShardResults<ShardReply> results(List<ShardReply> replies) {
        ShardResults<ShardReply> results = new ShardResults<>();
        for (ShardReply reply : replies) {
            if (reply.isGood()) {
                results.done().put(reply.shard(), reply);
            } else {
                String code = switch (reply.error().status()) {
                    case 500, 504 -> ShardException.OUTCOME_UNKNOWN;
                    case 503 -> ShardException.UNAVAILABLE;
                    default -> reply.error().code();
                };
                results.failures()
                        .put(
                                reply.shard(),
                                new ShardException(code, reply.error().getMessage()));
            }
        }
        return results;
    }
}
