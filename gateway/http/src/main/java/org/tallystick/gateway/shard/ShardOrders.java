package org.tallystick.gateway.shard;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.tallystick.gateway.door.RequestAuthenticator;
import org.tallystick.gateway.entry.OrderMessages;
import org.tallystick.gateway.history.History;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiText;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.market.OrderInfo;
import org.tallystick.gateway.market.Party;
import org.tallystick.gateway.socket.ShardFeeds;

/** Finds the shard of an order by its client's id, and sends the orders of batches and sockets to their shards. */
record ShardOrders(ShardDirectory directory, ShardReplies replies) {
    private static final String CLIENT_ID = "clientOrderID";

    /** What a shard has under a client's id: an order, or null; or else why it cannot tell. */
    private record Found(ShardSlot slot, OrderInfo order, ApiException doubt) {
        boolean needsHistory() {
            return doubt != null && History.isBehind(doubt);
        }
    }

    /** Runs a lookup, and limits its wait for a shard's history. */
    private interface Waiting extends BiFunction<History, Supplier<OrderInfo>, OrderInfo> {}

    /** {@return the shard with the live order that an admitted request names, or else with the last one that ended} */
    CompletableFuture<ShardSlot> holderOf(Call call) {
        return candidates(call)
                .thenCompose(slots -> slots.size() == 1
                        ? CompletableFuture.completedFuture(slots.get(0))
                        : find(slots, call, call.route().isCommand() ? History::briefly : (history, work) -> work.get())
                                .thenApply(ShardOrders::choose));
    }

    /** {@return the shard that has the order in memory, or else those whose history may have it} */
    private CompletableFuture<List<ShardSlot>> candidates(Call call) {
        List<ShardSlot> live =
                directory.all.stream().filter(slot -> hasLive(slot, call)).toList();
        if (live.size() == 1 && call.param("account") == null && call.param("accountID") == null) {
            return CompletableFuture.completedFuture(live);
        }
        return find(directory.all, call, History::fromMemory).thenApply(all -> {
            ShardSlot chosen = choose(all.stream()
                    .map(found -> found.needsHistory() ? new Found(found.slot, null, null) : found)
                    .toList());
            List<ShardSlot> unsure =
                    all.stream().filter(Found::needsHistory).map(Found::slot).toList();
            return unsure.isEmpty() || all.stream().anyMatch(found -> found.order != null) ? List.of(chosen) : unsure;
        });
    }

    private static boolean hasLive(ShardSlot slot, Call call) {
        ShardFeeds.Feed feed = slot.feed();
        Party party = feed.isServing() ? feed.market().participant(call.caller().participant()) : null;
        OrderInfo order = party == null ? null : feed.market().orderNamed(party.id(), 0, call.path(CLIENT_ID));
        return order != null && order.isLive();
    }

    private CompletableFuture<List<Found>> find(List<ShardSlot> slots, Call call, Waiting waiting) {
        return ShardReplies.all(
                slots.stream().map(slot -> find(slot, call, waiting)).toList());
    }

    private CompletableFuture<Found> find(ShardSlot slot, Call call, Waiting waiting) {
        return CompletableFuture.completedFuture(slot)
                .thenApply(ShardSlot::served)
                .thenCompose(served -> served.orders()
                        .link()
                        .catchUp()
                        .thenApplyAsync(
                                now -> waiting.apply(
                                        served.orders().history(),
                                        () -> served.orders().namedOrder(served.copyFor(call, slot.number()))),
                                call.executor()))
                .handle((order, failure) -> {
                    ApiException error = failure == null ? null : ApiException.of(failure, replies.log());
                    boolean hasNone = error == null || error.status() == 404 || error.status() == 403;
                    return new Found(slot, order, hasNone ? null : error);
                });
    }

    /** A client takes "no such order" and "it has ended" for final, so both need the word of every shard. */
    private static ShardSlot choose(List<Found> all) {
        List<ShardSlot> live = all.stream()
                .filter(found -> found.order != null && found.order.isLive())
                .map(Found::slot)
                .toList();
        if (live.size() > 1) {
            throw ShardDirectory.onSeveral(
                    "live orders on " + ShardDirectory.numbers(live)
                            + " have this id: name the instrument (asset) or the shard",
                    CLIENT_ID,
                    live);
        }
        Optional<Found> last = all.stream()
                .filter(found -> found.order != null)
                .max(Comparator.comparing((Found found) -> found.order.isLive())
                        .thenComparingLong(found -> found.order.entry().timeNs()));
        for (Found found : all) {
            if (live.isEmpty() && found.doubt != null) {
                throw ShardReply.marked(found.doubt, found.slot.number());
            }
        }
        return last.orElse(all.get(0)).slot;
    }

    /** {@return the sender of one batch or socket} The door is that of any shard, since they share their limits. */
    OrderMessages.Sender sender(Call whole, RequestAuthenticator door) {
        return new Sequence(whole, door);
    }

    /** Messages find their shards in their order. From there on, those of one shard do not wait for another's. */
    private final class Sequence implements OrderMessages.Sender {
        private record Lane(ServedShard served, OrderMessages.Sender sender) {}

        private final Call whole;
        private final RequestAuthenticator door;
        private final Map<ShardSlot, Lane> lanes = new HashMap<>();

        /** The ids of unanswered messages, which no market has yet. */
        private final Map<String, ShardSlot> underWay = new ConcurrentHashMap<>();

        private CompletableFuture<?> routed = CompletableFuture.completedFuture(null);

        Sequence(Call whole, RequestAuthenticator door) {
            this.whole = whole;
            this.door = door;
        }

        @Override
        public CompletableFuture<Object> send(String op, Call part) {
            door.checkPart(part);
            CompletableFuture<CompletableFuture<Object>> sent =
                    routed.thenCompose(turn -> shardsOf(part)).thenApply(slots -> deliver(slots, op, part));
            routed = sent.handle((answer, failure) -> null);
            return sent.thenCompose(Function.identity());
        }

        private CompletableFuture<List<ShardSlot>> shardsOf(Call part) {
            return directory.narrow(part).thenCompose(named -> {
                ShardSlot slot = named == null ? underWay.get(part.path(CLIENT_ID)) : named;
                return slot == null ? candidates(part) : CompletableFuture.completedFuture(List.of(slot));
            });
        }

        /** Several shards get the change of an order that none has live. Each answers out of turn, and the best answer counts. */
        private CompletableFuture<Object> deliver(List<ShardSlot> slots, String op, Call part) {
            if (slots.size() == 1) {
                return deliver(slots.get(0), op, part);
            }
            List<CompletableFuture<Object>> answers =
                    slots.stream().map(slot -> deliver(slot, op, part)).toList();
            return ShardReplies.all(answers.stream()
                            .map(answer -> answer.handle((order, failure) -> rank(failure)))
                            .toList())
                    .thenCompose(ranks -> answers.get(ranks.indexOf(Collections.min(ranks))));
        }

        /** An outcome comes before an ended order, that before a doubt, and that before a denial. */
        private int rank(Throwable failure) {
            if (failure == null) {
                return 0;
            }
            ApiException error = ApiException.of(failure, replies.log());
            return error.body().has("order") ? 1 : error.status() == 404 ? 3 : 2;
        }

        private CompletableFuture<Object> deliver(ShardSlot slot, String op, Call part) {
            ServedShard served = slot.served();
            Lane lane = lanes.compute(
                    slot,
                    (same, known) -> known != null && known.served.market().equals(served.market())
                            ? known
                            : new Lane(
                                    served,
                                    OrderMessages.senders(served.orders(), served.entrance()::admitPart)
                                            .apply(whole)));
            Call copy = served.copyFor(part, slot.number());
            CompletableFuture<Object> answer = lane.sender.send(op, copy);
            List<String> ids =
                    part.body().findValues(CLIENT_ID).stream().map(ApiText::of).toList();
            ids.forEach(id -> underWay.put(id, slot));
            return answer.handle((order, failure) -> {
                ids.forEach(underWay::remove);
                if (copy.isRepeated()) {
                    part.markRepeated();
                }
                if (failure != null) {
                    throw ShardReply.marked(ApiException.of(failure, replies.log()), slot.number());
                }
                return ((ObjectNode) order).put(ShardDirectory.SHARD, slot.number());
            });
        }
    }
}
