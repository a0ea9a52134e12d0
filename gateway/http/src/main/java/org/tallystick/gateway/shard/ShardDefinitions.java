package org.tallystick.gateway.shard;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.tallystick.admin.Definition;
import org.tallystick.admin.ShardException;
import org.tallystick.admin.ShardRules;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.RequestTurns;

/** Carries out what {@link ShardRules} decide about the symbols of instruments and currencies, one request at a time. */
final class ShardDefinitions {
    /** As the shard of a new instrument, it lets the rules choose. */
    private static final String AUTO = "auto";

    private static final String ID = "id";
    private static final String SYMBOL = "symbol";
    private static final String NEW_SYMBOL = "newSymbol";
    private static final String TICKER = "ticker";
    private static final String DECIMALS = "decimals";

    private final ShardDirectory directory;
    private final ShardReplies replies;
    private final RequestTurns turns = new RequestTurns();

    ShardDefinitions(ShardDirectory directory, ShardReplies replies) {
        this.directory = directory;
        this.replies = replies;
    }

    CompletableFuture<Object> defineInstrument(Call call) {
        boolean isAuto = AUTO.equals(call.param(ShardDirectory.SHARD));
        ShardSlot named = isAuto ? null : directory.named(call);
        if (named == null && !isAuto) {
            throw directory.needsShard("an instrument stays on one shard. Give its number, or " + AUTO);
        }
        return replies.admitAnywhere(call).thenCompose(caller -> inTurn(call, known -> place(call, named, known)));
    }

    CompletableFuture<Object> defineCurrency(Call call) {
        ShardSlot named = directory.named(call);
        return replies.admitAnywhere(call).thenCompose(caller -> inTurn(call, known -> define(call, named, known, 0)));
    }

    /** The new symbol must be free on all shards. */
    CompletableFuture<Object> rename(Call call) {
        return replies.admitAnywhere(call)
                .thenCompose(caller -> inTurn(
                        call,
                        known -> directory.narrow(call).thenCompose(slot -> {
                            String symbol = Objects.requireNonNullElse(call.param(NEW_SYMBOL), "");
                            try {
                                known.rules(null).checkRename(slot.number(), symbol);
                            } catch (ShardException e) {
                                return CompletableFuture.failedFuture(refusal(e, known, NEW_SYMBOL, symbol));
                            }
                            return replies.alone(slot, call);
                        })));
    }

    CompletableFuture<Object> move(Call call) {
        return replies.admitAnywhere(call)
                .thenCompose(caller -> inTurn(call, known -> {
                    Object answer = new ShardMove(directory, known, call).run();
                    return directory.catchUp(call.executor()).thenApply(now -> answer);
                }));
    }

    private CompletableFuture<Object> inTurn(Call call, Function<ShardNames, CompletableFuture<Object>> job) {
        return turns.run(call, () -> read(call).thenComposeAsync(job, call.executor()));
    }

    private CompletableFuture<ShardNames> read(Call call) {
        return ShardNames.read(directory, call, Definition.Kind.INSTRUMENT);
    }

    private ApiException refusal(ShardException cause, ShardNames known, String field, String symbol) {
        return cause.is(RejectReason.DUPLICATE_ID)
                ? conflict(cause, field)
                : directory.slot(known.away().get(0)).away(", which may have " + ApiException.quote(symbol) + ",");
    }

    private CompletableFuture<Object> place(Call call, ShardSlot named, ShardNames known) {
        String ticker = Objects.requireNonNullElse(call.param(TICKER), "");
        List<ShardSlot> holders = directory.holders(ticker, false);
        if (holders.size() == 1
                && (named == null || holders.contains(named))
                && !known.byShard().get(holders.get(0).number()).givesWay(ticker)) {
            // Only the shard can tell a repeated request from a duplicate, and it needs the same id for that.
            return send(
                    call,
                    holders.get(0),
                    holders.get(0)
                            .instrument(ticker, false)
                            .get(ShardDirectory.ASSET)
                            .asInt());
        }
        try {
            ShardRules.Placement place = known.rules(named)
                    .place(ticker, call.body().at("/clearing/currency").asText(null));
            return send(call, directory.slot(place.shard()), place.id());
        } catch (ShardException e) {
            return CompletableFuture.failedFuture(refusal(e, known, TICKER, ticker));
        }
    }

    private CompletableFuture<Object> send(Call call, ShardSlot target, int id) {
        return replies.ask(target, call, (slot, copy) -> {
                    if (copy.param(ShardDirectory.ASSET) == null && copy.param("asset") == null) {
                        ShardReplies.set(copy, ShardDirectory.ASSET, id);
                    }
                })
                .thenApply(reply -> {
                    target.refresh();
                    return reply.alone(call);
                });
    }

    /** {@code triedId} is the id that another client took during the previous attempt, or 0. */
    private CompletableFuture<Object> define(Call call, ShardSlot named, ShardNames known, int triedId) {
        ShardSlot first = named == null ? directory.all.get(0) : named;
        if (call.param(SYMBOL) == null || call.param(DECIMALS) == null) {
            return replies.alone(first, call);
        }
        ShardRules rules = known.rules(named);
        Definition wanted =
                Definition.asset(call.param(SYMBOL), (int) call.number(DECIMALS, 0, DecimalText.MAX_DECIMALS, 0), (int)
                        call.number(ID, 1, Integer.MAX_VALUE, 0));
        int id;
        try {
            id = rules.idOn(first.number(), wanted);
        } catch (ShardException e) {
            return CompletableFuture.failedFuture(
                    ShardException.SKIPPED.equals(e.code())
                            ? directory.all.get(0).away(", which assigns the ids,")
                            : conflict(e, SYMBOL));
        }
        boolean isNew = directory.all.stream().noneMatch(slot -> rules.has(slot.number(), wanted));
        return copy(call, first, id, named == null && rules.has(first.number(), wanted))
                .thenCompose(reply -> {
                    if (isNew
                            && id != triedId
                            && !reply.isGood()
                            && "DUPLICATE_ID".equals(reply.error().code())) {
                        return read(call).thenCompose(now -> define(call, named, now, id));
                    }
                    if (named != null || isNew && !reply.isGood()) {
                        return CompletableFuture.completedFuture(reply.alone(call));
                    }
                    return ShardReplies.all(directory.all.stream()
                                    .map(slot -> slot.equals(first)
                                            ? CompletableFuture.completedFuture(reply)
                                            : copy(call, slot, id, rules.has(slot.number(), wanted)))
                                    .toList())
                            .thenApply(all -> ShardCommands.merge(call, all));
                });
    }

    /** A shard that already has the currency still checks the caller and the request. */
    private CompletableFuture<ShardReply> copy(Call call, ShardSlot target, int id, boolean hasIt) {
        ObjectNode fields = ApiJson.object()
                .put(ID, Integer.toString(id))
                .put(SYMBOL, call.param(SYMBOL))
                .put(DECIMALS, call.param(DECIMALS));
        return replies.ask(target, call, (slot, copy) -> ShardReplies.set(copy, ID, id))
                .thenApply(reply ->
                        hasIt && !reply.isGood() && reply.error().status() == 409 && !ShardReplies.isDecisive(reply)
                                ? new ShardReply(target, reply.call(), fields, null)
                                : reply);
    }

    private static ApiException conflict(ShardException cause, String field) {
        return new ApiException(409, cause.code(), cause.getMessage(), field);
    }
}
