package org.tallystick.gateway.shard;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.tallystick.admin.ShardResults;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.schema.OrderNumber;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.socket.ShardFeeds;

/** Finds the shard that a number, a symbol or an id names. */
final class ShardDirectory implements ShardFeeds {
    static final String SHARD = "shard";
    static final String ASSET = "assetID";
    private static final String ORDER = "orderID";
    private static final String UNKNOWN_INSTRUMENT = "UNKNOWN_INSTRUMENT";

    final List<ShardSlot> all;

    ShardDirectory(List<ShardSlot> all) {
        this.all = all;
    }

    static String numbers(List<ShardSlot> slots) {
        return ShardResults.named(slots.stream().map(ShardSlot::number).toList());
    }

    ShardSlot slot(int number) {
        return all.stream().filter(slot -> slot.number() == number).findFirst().orElse(null);
    }

    @Override
    public int number(String shard) {
        int number = (int) Call.wholeNumber(SHARD, shard, 0, MessageLimits.MAX_SHARD);
        if (slot(number) == null) {
            throw new ApiException(
                    404, "UNKNOWN_SHARD", "there is no shard " + number + ", only " + numbers(all), SHARD);
        }
        return number;
    }

    /** {@return the shard of the parameter {@code shard}, or null} */
    ShardSlot named(Call call) {
        if (call.query().containsKey(SHARD) && call.body().hasNonNull(SHARD)) {
            throw ApiException.badValue(SHARD, "shard is in both the query and the body");
        }
        return call.param(SHARD) == null ? null : slot(number(call.param(SHARD)));
    }

    ApiException needsShard(String why) {
        return new ApiException(
                400, "MISSING_FIELD", "shard is missing: " + why + ". There are " + numbers(all), SHARD);
    }

    /** {@return the one shard that a request names by number, id or instrument; null where it names none} */
    CompletableFuture<ShardSlot> narrow(Call call) {
        ShardSlot named = named(call);
        ShardSlot ofId = ofId(call);
        if (named != null && ofId != null && !named.equals(ofId)) {
            throw ApiException.badValue(
                    SHARD, "the id is of shard " + ofId.number() + ", not of shard " + named.number());
        }
        String field = call.path(ASSET) == null && call.param(ASSET) == null ? "asset" : ASSET;
        String asset = call.path(ASSET) == null ? call.param(field) : call.path(ASSET);
        if (ofId != null && asset != null && isElsewhere(asset, ofId)) {
            throw unknownId(call, " in " + ApiException.quote(asset));
        }
        return ofId != null || asset == null
                ? CompletableFuture.completedFuture(ofId == null ? named : ofId)
                : ofAsset(asset, field, named, call);
    }

    private ShardSlot ofId(Call call) {
        String field = idField(call);
        String text = call.path(field) == null ? call.param(field) : call.path(field);
        if (text == null
                || call.path(field) == null
                        && ORDER.equals(field)
                        && call.route().isCommand()) {
            return null;
        }
        ShardSlot slot = slot(OrderNumber.shardOf(Call.wholeNumber(field, text, 0, Long.MAX_VALUE)));
        if (slot == null) {
            throw unknownId(call, "");
        }
        return slot;
    }

    private static String idField(Call call) {
        return call.route().path().endsWith("/bust") ? "tradeID" : ORDER;
    }

    private static ApiException unknownId(Call call, String where) {
        return ORDER.equals(idField(call))
                ? new ApiException(404, "UNKNOWN_ORDER", "no order has this id" + where, ORDER)
                : new ApiException(404, "UNKNOWN_TRADE", "no trade has this id" + where, idField(call));
    }

    /** An instrument that is unknown here may have been defined a moment ago. */
    CompletableFuture<ShardSlot> ofAsset(String asset, String field, ShardSlot named, Call call) {
        if (named != null && !isElsewhere(asset, named)) {
            return CompletableFuture.completedFuture(named);
        }
        return named == null && holders(asset).size() == 1
                ? CompletableFuture.completedFuture(holder(asset, field, null))
                : catchUp(call.executor())
                        .thenApplyAsync(
                                now -> pastHolder(
                                        asset, field, named, call.route().isCommand()),
                                call.executor());
    }

    /** The id may be that of a delisted instrument, for which each shard may have to ask its store. A command asks none. */
    private ShardSlot pastHolder(String asset, String field, ShardSlot named, boolean isCommand) {
        List<ShardSlot> past = !isId(asset) || named == null && !holders(asset).isEmpty()
                ? List.of()
                : (named == null ? all : List.of(named))
                        .stream()
                                .filter(slot -> slot.test(market -> isCommand
                                        ? market.listings().justDelisted(asset) != null
                                        : market.assetOf(Asset.idIn(asset)).isDelisted()))
                                .toList();
        if (past.size() > 1) {
            throw onSeveral(
                    "the id " + ApiException.quote(asset) + " was used on " + numbers(past) + ". Name one with shard",
                    field,
                    past);
        }
        return past.isEmpty() ? holder(asset, field, named) : past.get(0);
    }

    private boolean isId(String asset) {
        return Asset.idIn(asset) > 0
                && holders(asset, false).isEmpty()
                && all.stream()
                        .noneMatch(slot -> slot.test(market -> market.listings().wasTicker(asset)));
    }

    /** Waits until the gateway knows what each shard has defined, and returns the shards that did not respond. */
    CompletableFuture<List<Integer>> catchUp(Executor executor) {
        List<CompletableFuture<Integer>> answers = all.stream()
                .map(slot -> CompletableFuture.completedFuture(slot)
                        .thenCompose(each -> each.served().orders().link().catchUp())
                        .thenRunAsync(slot::refresh, executor)
                        .handle((done, failure) -> failure == null ? null : slot.number()))
                .toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> answers.stream()
                        .map(CompletableFuture::join)
                        .filter(Objects::nonNull)
                        .toList());
    }

    /** A ticker wins, since some are numbers. */
    List<ShardSlot> holders(String asset) {
        List<ShardSlot> ofTicker = holders(asset, false);
        return ofTicker.isEmpty() && isId(asset) ? holders(asset, true) : ofTicker;
    }

    List<ShardSlot> holders(String name, boolean isId) {
        return all.stream().filter(slot -> slot.instrument(name, isId) != null).toList();
    }

    private static JsonNode instrument(ShardSlot slot, String asset) {
        JsonNode ofTicker = slot.instrument(asset, false);
        return ofTicker == null ? slot.instrument(asset, true) : ofTicker;
    }

    private boolean isElsewhere(String asset, ShardSlot slot) {
        return slot.wasSeen()
                && instrument(slot, asset) == null
                && !holders(asset).isEmpty();
    }

    private ShardSlot holder(String asset, String field, ShardSlot named) {
        List<ShardSlot> holders = holders(asset);
        String quoted = ApiException.quote(asset);
        if (named != null && instrument(named, asset) != null) {
            return named;
        }
        if (holders.isEmpty()) {
            throw unknown(quoted, field);
        }
        if (named != null) {
            throw new ApiException(
                    404,
                    UNKNOWN_INSTRUMENT,
                    quoted + " is on " + numbers(holders) + ", not on shard " + named.number(),
                    field);
        }
        if (holders.size() > 1) {
            throw onSeveral(
                    "the instrument " + quoted + " is on " + numbers(holders)
                            + ". Name one with shard; an order's id needs none",
                    field,
                    holders);
        }
        return holders.get(0);
    }

    static ApiException onSeveral(String message, String field, List<ShardSlot> slots) {
        ApiException error = new ApiException(409, "ON_SEVERAL_SHARDS", message, field);
        ArrayNode shards = error.body().putArray("shards");
        slots.forEach(slot -> shards.addObject().put(SHARD, slot.number()));
        return error;
    }

    private ApiException unknown(String quoted, String field) {
        List<ShardSlot> away = all.stream().filter(slot -> !slot.isServing()).toList();
        ApiException error = away.stream()
                .filter(slot -> !slot.wasSeen())
                .findFirst()
                .map(slot -> slot.away(", which may have " + quoted + ","))
                .orElseGet(() -> new ApiException(
                        404,
                        UNKNOWN_INSTRUMENT,
                        "no instrument has the ticker or id " + quoted + "; " + Routes.PREFIX
                                + "/assets/all lists them",
                        field));
        away.forEach(
                slot -> error.body().withArrayProperty(ShardReplies.MISSING).add(slot.number()));
        return error;
    }

    @Override
    public Listing listing(String asset, Integer shard) {

        ShardSlot slot = holder(asset, "asset", shard == null ? null : slot(shard));
        JsonNode found = instrument(slot, asset);
        if (found == null) {
            throw unknown(ApiException.quote(asset), "asset");
        }
        return new Listing(
                slot.number(), found.get(ASSET).asInt(), found.get("ticker").asText());
    }

    @Override
    public List<Feed> feeds() {
        return all.stream().map(ShardSlot::feed).toList();
    }

    /** The time at which the gateways last noticed the restore of any shard. */
    long historyMs() {
        return all.stream().mapToLong(slot -> slot.loss().timeMs()).max().orElse(0);
    }
}
