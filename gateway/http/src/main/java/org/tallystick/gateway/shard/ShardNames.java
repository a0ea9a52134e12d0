package org.tallystick.gateway.shard;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.tallystick.admin.Definition;
import org.tallystick.admin.ShardRules;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.gateway.http.Call;

/** The names and free ids of all shards, for one request. Those of unavailable shards may be stale. */
record ShardNames(Map<Integer, NameDirectory> byShard, List<Integer> away) {
    static CompletableFuture<ShardNames> read(ShardDirectory directory, Call call, Definition.Kind kind) {
        List<CompletableFuture<NameDirectory.NextIds>> ids = directory.all.stream()
                .map(slot -> CompletableFuture.completedFuture(slot)
                        .thenCompose(each -> each.served()
                                .orders()
                                .link()
                                .nextIds(call.caller().participant()))
                        .exceptionally(unknown -> new NameDirectory.NextIds(0, 0, 0)))
                .toList();
        return directory
                .catchUp(call.executor())
                .thenCombineAsync(
                        ShardReplies.all(ids),
                        (away, next) -> {
                            Map<Integer, NameDirectory> byShard = new TreeMap<>();
                            for (ShardSlot slot : directory.all) {
                                NameDirectory names = kind == Definition.Kind.INSTRUMENT ? slot.names() : slot.owners();
                                names.nextIds(next.get(byShard.size()));
                                byShard.put(slot.number(), names);
                            }
                            return new ShardNames(byShard, away);
                        },
                        call.executor());
    }

    /** The named shard, which may be null, is the only one that the request changes. */
    ShardRules rules(ShardSlot named) {
        return new ShardRules(byShard, away, named == null ? null : named.number());
    }
}
