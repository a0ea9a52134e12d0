package org.tallystick.gateway.shard;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.tallystick.codecs.schema.OrderNumber;
import org.tallystick.gateway.history.HistoryPage;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.Scope;
import org.tallystick.gateway.market.CustomerRanking;

/** Merges the lists of all shards. Each row names its shard, and a response that lacks a shard says so. */
record ShardLists(ShardDirectory directory, ShardReplies replies) {
    private static final String AFTER = "after";
    private static final String BEFORE = "before";
    private static final String NEXT = "next";
    private static final String SEQ = "seq";
    private static final String KEPT_FROM = "keptFrom";
    private static final String SEQ_HEADER = "Tally-Seq";
    private static final String NEXT_HEADER = "Tally-Next";
    private static final int MAX_OPEN_ORDERS = 10_000;
    private static final int MAX_HOLDINGS = 5_000;

    /** A shard that does not know the participant, account or currency has no rows of it. */
    private static final Set<String> NO_ROWS = Set.of("UNKNOWN_PARTICIPANT", "UNKNOWN_ACCOUNT", "UNKNOWN_ASSET");

    /** The replies to one request, of which at least one is good. */
    private record Parts(List<ShardReply> all, List<ShardReply> good, List<ShardReply> missing) {}

    CompletableFuture<Object> merge(Scope scope, Call call) {
        return switch (scope) {
            case OPEN_ORDERS -> openOrders(call);
            case HOLDINGS -> holdings(call);
            case HISTORY -> history(call);
            case RANKING -> ranking(call);
            default -> ask(directory.all, call, ShardReplies.Change.NONE).thenApply(parts -> rows(call, parts));
        };
    }

    private CompletableFuture<Parts> ask(List<ShardSlot> slots, Call call, ShardReplies.Change change) {
        boolean takesPart = call.acceptsPart();
        // JSON says with keptFrom where a shard's history begins, and CSV cannot.
        boolean needsPast = call.wantsCsv() && !takesPart;
        return replies.ask(slots, call, change).thenApply(all -> {
            List<ShardReply> good = all.stream().filter(ShardReply::isGood).toList();
            List<ShardReply> missing = all.stream()
                    .filter(reply -> !reply.isGood()
                            && !NO_ROWS.contains(reply.error().code())
                            && (needsPast
                                    || !"HISTORY_NOT_KEPT".equals(reply.error().code())))
                    .toList();
            ShardReply telling = all.stream()
                    .filter(ShardReplies::isDecisive)
                    .findFirst()
                    .orElseGet(() -> !good.isEmpty()
                            ? good.get(0)
                            : ShardReplies.mostTelling(missing.isEmpty() ? all : missing));
            telling.passHeaders(call);
            call.response().getHeaders().remove(SEQ_HEADER);
            call.response().getHeaders().remove(NEXT_HEADER);
            if (!telling.isGood()) {
                throw telling.refusal();
            }
            Parts parts = new Parts(all, good, missing);
            tellMissing(call, parts, takesPart);
            tellSeqs(call, good);
            return parts;
        });
    }

    private static void tellMissing(Call call, Parts parts, boolean takesPart) {
        if (parts.missing.isEmpty() || call.route().scope() == Scope.DEFINITIONS) {
            return;
        }
        call.response()
                .getHeaders()
                .put(
                        ShardReplies.MISSING_HEADER,
                        parts.missing.stream()
                                .map(reply -> Integer.toString(reply.shard()))
                                .collect(Collectors.joining(",")));
        boolean isWhole = call.route().scope() == Scope.STATUS
                || call.route().scope() == Scope.INSTRUMENTS
                        && parts.missing.stream().allMatch(reply -> reply.slot().wasSeen());
        if (!isWhole && !takesPart) {
            ApiException error = parts.missing.get(0).refusal();
            error.body()
                    .put(
                            "message",
                            error.body().get("message").asText() + ". partial=true gives the rows of the other shards");
            parts.missing.forEach(reply ->
                    error.body().withArrayProperty(ShardReplies.MISSING).add(reply.shard()));
            throw error;
        }
    }

    private static void tellSeqs(Call call, List<ShardReply> good) {
        SortedMap<Integer, Long> seqs = new TreeMap<>();
        for (ShardReply reply : good) {
            String seq = reply.json().path(SEQ).asText(reply.header(SEQ_HEADER));
            if (seq != null) {
                seqs.put(reply.shard(), Long.valueOf(seq));
            }
        }
        if (!seqs.isEmpty()) {
            call.response().getHeaders().put(SEQ_HEADER, ShardCursor.text(seqs));
        }
    }

    private static Object rows(Call call, Parts parts) {
        if (!parts.good.get(0).json().isArray()) {
            return object(parts, parts.good);
        }
        ArrayNode rows = ApiJson.array();
        for (ShardReply reply : parts.all) {
            if (reply.isGood()) {
                rows.addAll(reply.mark(reply.json()));
            } else if (call.route().scope() == Scope.INSTRUMENTS) {
                reply.slot()
                        .definitions()
                        .forEach(definition -> rows.add(definition
                                .<ObjectNode>deepCopy()
                                .put("phase", "AWAY")
                                .put(ShardDirectory.SHARD, reply.shard())));
            }
        }
        return rows;
    }

    /** The lists of the shown replies become one, and whatever else they say goes to {@code shards}. */
    private static ObjectNode object(Parts parts, List<ShardReply> shown) {
        ObjectNode answer = ApiJson.object();
        ArrayNode shards = ApiJson.array();
        for (ShardReply reply : shown) {
            ObjectNode entry = reply.entry();
            entry.remove(NEXT);
            for (Map.Entry<String, JsonNode> field : reply.json().properties()) {
                if (field.getValue().isArray()) {
                    answer.withArrayProperty(field.getKey()).addAll(reply.mark(entry.remove(field.getKey())));
                } else if (field.getValue().isBoolean()) {
                    boolean isSoFar = answer.path(field.getKey()).asBoolean(parts.missing.isEmpty());
                    answer.put(field.getKey(), isSoFar && field.getValue().asBoolean());
                }
            }
            shards.add(entry);
        }
        parts.missing.forEach(reply -> {
            shards.add(reply.entry());
            answer.withArrayProperty(ShardReplies.MISSING).add(reply.shard());
        });
        return answer.set("shards", shards);
    }

    /** The ids of a shard lie above those of the shards before it, so one id says where a page ends. */
    private CompletableFuture<Object> openOrders(Call call) {
        int first = OrderNumber.shardOf(call.number(AFTER, 0, Long.MAX_VALUE, 0));
        int limit = (int) call.number("limit", 1, MAX_OPEN_ORDERS, MAX_OPEN_ORDERS);
        return ask(from(first), call, (slot, copy) -> ShardReplies.set(copy, "limit", limit))
                .thenApply(parts -> {
                    ArrayNode rows = ApiJson.array();
                    boolean hasMore = false;
                    for (ShardReply reply : parts.good) {
                        hasMore |= rows.size() + reply.json().size() > limit || reply.header(NEXT_HEADER) != null;
                        reply.mark(reply.json())
                                .valueStream()
                                .limit(limit - rows.size())
                                .forEach(rows::add);
                    }
                    if (hasMore) {
                        if (call.param(AFTER) == null) {
                            call.requirePaging();
                        }
                        call.response()
                                .getHeaders()
                                .put(
                                        NEXT_HEADER,
                                        rows.get(limit - 1).get("orderID").asText());
                    }
                    return rows;
                });
    }

    /** Never none, since some shard must judge the request. */
    private List<ShardSlot> from(int shard) {
        int last = directory.all.get(directory.all.size() - 1).number();
        return directory.all.stream()
                .filter(slot -> slot.number() >= Math.min(shard, last))
                .toList();
    }

    private CompletableFuture<Object> holdings(Call call) {
        SortedMap<Integer, Long> after = ShardCursor.read(call, AFTER, directory);
        if (after.size() > 1) {
            throw ApiException.badValue(AFTER, "after must be the next of an answer, which names one shard");
        }
        return ask(
                        from(after.isEmpty() ? 0 : after.firstKey()),
                        call,
                        (slot, copy) -> ShardReplies.set(copy, AFTER, after.get(slot.number())))
                .thenApply(parts -> {
                    List<ShardReply> shown = new ArrayList<>();
                    int rows = 0;
                    for (ShardReply reply : parts.good) {
                        if (rows >= MAX_HOLDINGS) {
                            return object(parts, shown).put(NEXT, reply.shard() + ":0");
                        }
                        shown.add(reply);
                        rows += reply.json().get(call.route().csvRows()).size();
                        if (reply.json().has(NEXT)) {
                            return object(parts, shown)
                                    .put(
                                            NEXT,
                                            reply.shard() + ":"
                                                    + reply.json().get(NEXT).asText());
                        }
                    }
                    return object(parts, shown);
                });
    }

    private CompletableFuture<Object> ranking(Call call) {
        return ask(directory.all, call, ShardReplies.Change.NONE)
                .thenApply(parts -> CustomerRanking.cut(
                        call,
                        object(parts, parts.good),
                        parts.good.stream().anyMatch(reply -> reply.json().has(NEXT))));
    }

    private CompletableFuture<Object> history(Call call) {
        SortedMap<Integer, Long> after = ShardCursor.read(call, AFTER, directory);
        SortedMap<Integer, Long> before = ShardCursor.read(call, BEFORE, directory);
        String order = call.word("order", "asc", "desc");
        boolean isForward = order == null ? call.param(AFTER) != null : "asc".equals(order);
        HistoryMerge merge = new HistoryMerge(isForward, isForward ? after : before);
        return ask(directory.all, call, (slot, copy) -> {
                    ShardReplies.set(copy, AFTER, after.get(slot.number()));
                    ShardReplies.set(copy, BEFORE, before.get(slot.number()));
                    ShardReplies.set(copy, "order", isForward ? "asc" : "desc");
                })
                .thenApply(parts -> {
                    String list = call.route().csvRows();
                    ObjectNode answer = object(parts, parts.good);
                    parts.good.forEach(reply -> merge.add(
                            reply.shard(), reply.json().get(list), reply.json().get(NEXT)));
                    answer.putArray(list).addAll(merge.take(HistoryPage.rows(call), order == null && !isForward));
                    parts.all.stream()
                            .map(reply -> (reply.isGood()
                                            ? reply.json()
                                            : reply.error().body())
                                    .get(KEPT_FROM))
                            .filter(Objects::nonNull)
                            .max(Comparator.comparing(HistoryMerge::timeOf))
                            .ifPresent(latest -> answer.set(KEPT_FROM, latest));
                    return merge.hasMore() ? answer.put(NEXT, ShardCursor.text(merge.places())) : answer;
                });
    }
}
