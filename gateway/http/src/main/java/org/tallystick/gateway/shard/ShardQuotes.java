package org.tallystick.gateway.shard;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.gateway.entry.ShardPlan;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiText;
import org.tallystick.gateway.http.Call;

/** Finds the shard of a mass quote. An entry without one goes along with the others, and is rejected there. */
record ShardQuotes(ShardDirectory directory, ShardReplies replies) {
    /** The instrument of an entry, with its shard or with the reason why it has none. */
    private record Named(String asset, ShardSlot slot, ApiException error) {
        boolean wasOn(ShardSlot other) {
            return other.test(
                    market -> market.asset(asset) == null && market.listings().formerHolder(asset) != null);
        }
    }

    CompletableFuture<ShardSlot> shardOf(Call call) {
        ShardSlot stated = directory.named(call);
        JsonNode quotes = call.body().path("quotes");
        List<CompletableFuture<Named>> each = new ArrayList<>();
        for (int i = 0; i < Math.min(quotes.size(), MessageLimits.MAX_QUOTES); i++) {
            String field = quotes.path(i).hasNonNull(ShardDirectory.ASSET) ? ShardDirectory.ASSET : "asset";
            if (quotes.path(i).hasNonNull(field)) {
                each.add(find(call, i, field, ApiText.of(quotes.get(i).get(field)), stated));
            }
        }
        return ShardReplies.all(each).thenApply(all -> stated == null ? choose(all) : stated);
    }

    private CompletableFuture<Named> find(Call call, int index, String field, String asset, ShardSlot stated) {
        return CompletableFuture.completedFuture("quotes." + index + "." + field)
                .thenCompose(path -> directory.ofAsset(asset, path, stated, call))
                .handle((slot, failure) -> {
                    ApiException error = failure == null ? null : ApiException.of(failure, replies.log());
                    if (error != null) {
                        ShardPlan.of(call).unroutedQuotes.put(index, error);
                    }
                    return new Named(asset, slot, error);
                });
    }

    /** An instrument that has moved away from the others counts as delisted there. */
    private ShardSlot choose(List<Named> all) {
        if (all.isEmpty()) {
            return directory.all.stream()
                    .filter(ShardSlot::isServing)
                    .findFirst()
                    .orElse(directory.all.get(0));
        }
        List<Named> found = all.stream().filter(each -> each.slot != null).toList();
        if (found.isEmpty()) {
            // A renamed instrument may still have quotes to withdraw.
            return directory.all.stream()
                    .filter(slot -> all.stream()
                            .anyMatch(each ->
                                    slot.test(market -> market.listings().renamedFrom(each.asset) != null)))
                    .findFirst()
                    .orElseThrow(all.get(0)::error);
        }
        return found.stream()
                .map(Named::slot)
                .filter(slot -> found.stream().allMatch(each -> each.slot.equals(slot) || each.wasOn(slot)))
                .findFirst()
                .orElseThrow(() -> acrossShards(found));
    }

    private static ApiException acrossShards(List<Named> found) {
        Named first = found.get(0);
        Named other = found.stream()
                .filter(each -> !each.slot.equals(first.slot))
                .findFirst()
                .orElseThrow();
        return new ApiException(
                400,
                "ACROSS_SHARDS",
                ApiException.quote(first.asset) + " is on shard " + first.slot.number() + " and "
                        + ApiException.quote(other.asset) + " on shard " + other.slot.number()
                        + ". A mass quote is one transaction: send one for each shard",
                "quotes");
    }
}
