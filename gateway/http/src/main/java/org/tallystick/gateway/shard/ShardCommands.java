package org.tallystick.gateway.shard;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.schema.OrderNumber;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.ApiText;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.market.Currency;
import org.tallystick.gateway.market.MarketState;

/** Commands that concern more than one shard. One that a shard has missed fails, and says what each shard did. */
record ShardCommands(ShardDirectory directory, ShardReplies replies) {
    private static final String IDS = "orderIDs";
    private static final String ID = "id";
    private static final String SYMBOL = "symbol";
    private static final String DECIMALS = "decimals";
    private static final String REPEATED = "Tally-Repeated";
    private static final List<String> COUNTS = List.of("found", "cancelled", "tooLate");

    CompletableFuture<Object> toAll(Call call) {
        if (call.param("session") != null) {
            throw directory.needsShard("a session belongs to one shard");
        }
        JsonNode ids = call.body().path(IDS);
        List<ShardSlot> named = directory.all.stream()
                .filter(slot -> !idsOf(slot, ids).isEmpty())
                .toList();
        CompletableFuture<List<ShardReply>> each = named.isEmpty()
                ? replies.ask(directory.all, call, ShardReplies.Change.NONE)
                : replies.ask(
                        named, call, (slot, copy) -> copy.body().putArray(IDS).addAll(idsOf(slot, ids)));
        return each.thenApply(all -> unite(call, all));
    }

    /** Too many ids stay together, so that each shard refuses them. */
    private static List<JsonNode> idsOf(ShardSlot slot, JsonNode ids) {
        return !ids.isArray() || ids.size() > MessageLimits.MAX_GROUP_ENTRIES
                ? List.of()
                : ids.valueStream()
                        .filter(id -> OrderNumber.shardOf(Call.wholeNumber(IDS, id.asText(), 1, Long.MAX_VALUE))
                                == slot.number())
                        .toList();
    }

    private static Object unite(Call call, List<ShardReply> all) {
        List<ShardReply> done = all.stream().filter(ShardReply::isGood).toList();
        List<ShardReply> missed = all.stream().filter(reply -> !reply.isGood()).toList();
        ShardReply telling = done.isEmpty() ? ShardReplies.mostTelling(missed) : done.get(0);
        telling.passHeaders(call);
        if (!missed.isEmpty() || done.stream().anyMatch(reply -> reply.header(REPEATED) == null)) {
            call.response().getHeaders().remove(REPEATED);
        }
        ArrayNode shards =
                ApiJson.array().addAll(all.stream().map(ShardReply::entry).toList());
        if (missed.isEmpty()) {
            ObjectNode answer = telling.json().deepCopy();
            COUNTS.stream()
                    .filter(answer::has)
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
                        + ". Repeat the request when that is mended. "
                        + missed.get(0).error().code() + ": "
                        + missed.get(0).error().getMessage());
        missed.forEach(
                reply -> error.body().withArrayProperty(ShardReplies.MISSING).add(reply.shard()));
        return error;
    }

    /** The first shard chooses the id of a new currency, so that two gateways cannot choose two. A repeat completes the others. */
    CompletableFuture<Object> defineCurrency(Call call) {
        String symbol = Objects.requireNonNullElse(call.param(SYMBOL), "");
        return directory.catchUp(call.executor()).thenCompose(now -> {
            refuseIfTaken(symbol, SYMBOL, directory.holders(symbol, false));
            if (known(symbol) != null) {
                return copyCurrency(call, symbol);
            }
            ShardSlot first = directory.all.get(0);
            return replies.ask(first, call, ShardReplies.Change.NONE).thenCompose(reply -> {
                ShardReplies.alone(reply, call);
                return directory
                        .catchUp(call.executor())
                        .thenCompose(later -> known(symbol) == null
                                ? CompletableFuture.failedFuture(new ApiException(
                                        504,
                                        "TIMEOUT",
                                        "shard " + first.number()
                                                + " has the currency, and the others may lack it; repeat the request"))
                                : copyCurrency(call, symbol));
            });
        });
    }

    private Currency known(String symbol) {
        return directory.all.stream()
                .map(slot -> currency(slot, symbol))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private static Currency currency(ShardSlot slot, String symbol) {
        MarketState market = slot.feed().market();
        return market == null ? null : market.currency(symbol);
    }

    private CompletableFuture<Object> copyCurrency(Call call, String symbol) {
        Currency model = known(symbol);
        if (call.number(ID, 1, Integer.MAX_VALUE, model.id()) != model.id()
                || call.number(DECIMALS, 0, Integer.MAX_VALUE, model.decimals()) != model.decimals()) {
            throw new ApiException(
                    409,
                    "DUPLICATE_ID",
                    symbol + " exists with the id " + model.id() + " and " + model.decimals() + " decimals",
                    SYMBOL);
        }
        ObjectNode fields = ApiJson.object()
                .put(ID, Integer.toString(model.id()))
                .put(SYMBOL, symbol)
                .put(DECIMALS, Integer.toString(model.decimals()));
        return replies.ask(directory.all, call, (slot, copy) -> ShardReplies.set(copy, ID, model.id()))
                .thenApply(all -> unite(
                        call,
                        all.stream()
                                .map(reply -> !reply.isGood()
                                                && reply.error().status() == 409
                                                && !ShardReplies.isDecisive(reply)
                                                && model.equals(currency(reply.slot(), symbol))
                                        ? new ShardReply(reply.slot(), reply.call(), fields, null)
                                        : reply)
                                .toList()));
    }

    /** Without a stated id, the instrument gets one that no shard uses, so that the id alone names it. */
    CompletableFuture<Object> defineAsset(Call call) {
        ShardSlot target = directory.named(call);
        if (target == null) {
            throw directory.needsShard("an instrument lives on one shard, and never moves");
        }
        String ticker = Objects.requireNonNullElse(call.param("ticker"), "");
        return directory
                .catchUp(call.executor())
                .thenCompose(now -> {
                    refuseIfTaken(
                            ticker,
                            "ticker",
                            directory.holders(ticker, false).stream()
                                    .filter(slot -> !slot.equals(target))
                                    .toList());
                    directory.all.stream()
                            .filter(slot -> !slot.wasSeen())
                            .findFirst()
                            .ifPresent(slot -> {
                                throw slot.away(", which may have " + ApiException.quote(ticker) + ",");
                            });
                    return replies.ask(target, call, (slot, copy) -> {
                        if (copy.param(ShardDirectory.ASSET) == null && copy.param("asset") == null) {
                            ShardReplies.set(copy, ShardDirectory.ASSET, idFor(slot, ticker));
                        }
                    });
                })
                .thenApply(reply -> {
                    target.refresh();
                    return ShardReplies.alone(reply, call);
                });
    }

    /** A repeated request must get the id of the first. */
    private int idFor(ShardSlot slot, String ticker) {
        JsonNode defined = slot.instrument(ticker, false);
        MarketState market = slot.served().market();
        return defined != null
                ? defined.get(ShardDirectory.ASSET).asInt()
                : IntStream.iterate(1, id -> id + 1)
                        .filter(id ->
                                directory.holders(Integer.toString(id), true).isEmpty() && market.currency(id) == null)
                        .findFirst()
                        .orElseThrow();
    }

    private static void refuseIfTaken(String symbol, String field, List<ShardSlot> holders) {
        if (!holders.isEmpty()) {
            throw new ApiException(
                    409,
                    "DUPLICATE_ID",
                    "an instrument on " + ShardDirectory.numbers(holders) + " has the symbol " + symbol,
                    field);
        }
    }

    /** {@return the shard of all instruments of a mass quote} That shard refuses a malformed one. */
    CompletableFuture<ShardSlot> ofQuotes(Call call) {
        ShardSlot named = directory.named(call);
        List<CompletableFuture<ShardSlot>> each = new ArrayList<>();
        List<String> assets = new ArrayList<>();
        for (JsonNode quote : call.body()
                .path("quotes")
                .valueStream()
                .limit(MessageLimits.MAX_QUOTES)
                .toList()) {
            String field = quote.hasNonNull(ShardDirectory.ASSET) ? ShardDirectory.ASSET : "asset";
            if (quote.hasNonNull(field)) {
                assets.add(ApiText.of(quote.get(field)));
                each.add(directory.ofAsset(
                        assets.get(each.size()), "quotes." + each.size() + "." + field, named, call.executor()));
            }
        }
        return ShardReplies.all(each).thenApply(slots -> {
            for (int i = 1; i < slots.size(); i++) {
                if (!slots.get(i).equals(slots.get(0))) {
                    throw new ApiException(
                            400,
                            "ACROSS_SHARDS",
                            ApiException.quote(assets.get(0)) + " is on shard "
                                    + slots.get(0).number() + " and "
                                    + ApiException.quote(assets.get(i)) + " on shard "
                                    + slots.get(i).number()
                                    + ". A mass quote is one transaction: send one for each shard",
                            "quotes");
                }
            }
            return slots.isEmpty()
                    ? directory.all.stream()
                            .filter(ShardSlot::isServing)
                            .findFirst()
                            .orElse(directory.all.get(0))
                    : slots.get(0);
        });
    }
}
