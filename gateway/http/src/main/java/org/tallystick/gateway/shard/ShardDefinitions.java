package org.tallystick.gateway.shard;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.tallystick.admin.Definition;
import org.tallystick.admin.ShardException;
import org.tallystick.admin.ShardRules;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.Call;

/** Carries out what {@link ShardRules} decide about new instruments and currencies, one request at a time. */
final class ShardDefinitions {
    /** As the shard of a new instrument, it lets the rules choose. */
    private static final String AUTO = "auto";

    private static final String ID = "id";
    private static final String SYMBOL = "symbol";
    private static final String TICKER = "ticker";
    private static final String DECIMALS = "decimals";
    private static final int MAX_WAITING = 1024;

    private final ShardDirectory directory;
    private final ShardReplies replies;
    private final Semaphore places = new Semaphore(MAX_WAITING);
    private CompletableFuture<?> last = CompletableFuture.completedFuture(null);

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
        return replies.admitAnywhere(call).thenCompose(caller -> inTurn(call, away -> place(call, named, away)));
    }

    CompletableFuture<Object> defineCurrency(Call call) {
        ShardSlot named = directory.named(call);
        return replies.admitAnywhere(call).thenCompose(caller -> inTurn(call, away -> define(call, named, away, 0)));
    }

    /** Two concurrent requests would both find a symbol or an id free. The job gets the shards that are unavailable. */
    private synchronized CompletableFuture<Object> inTurn(
            Call call, Function<List<Integer>, CompletableFuture<Object>> job) {
        if (!places.tryAcquire()) {
            throw new ApiException(503, "OVERLOADED", "too many definitions are waiting; nothing was done");
        }
        CompletableFuture<Object> answer = last.thenComposeAsync(
                        before -> directory.catchUp(call.executor()), call.executor())
                .thenComposeAsync(job, call.executor());
        last = answer.handle((done, failure) -> null).thenRun(places::release);
        return answer;
    }

    private ShardRules rules(ShardSlot named, List<Integer> away) {
        return new ShardRules(
                directory.all.stream().collect(Collectors.toMap(ShardSlot::number, ShardSlot::names)),
                away,
                named == null ? null : named.number());
    }

    private CompletableFuture<Object> place(Call call, ShardSlot named, List<Integer> away) {
        String ticker = Objects.requireNonNullElse(call.param(TICKER), "");
        List<ShardSlot> holders = directory.holders(ticker, false);
        if (holders.size() == 1 && (named == null || holders.contains(named))) {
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
            ShardRules.Placement place = rules(named, away)
                    .place(ticker, call.body().at("/clearing/currency").asText(null));
            return send(call, directory.slot(place.shard()), place.id());
        } catch (ShardException e) {
            return CompletableFuture.failedFuture(
                    e.is(RejectReason.DUPLICATE_ID)
                            ? conflict(e, TICKER)
                            : directory.slot(away.get(0)).away(", which may have " + ApiException.quote(ticker) + ","));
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
                    return ShardReplies.alone(reply, call);
                });
    }

    /** {@code triedId} is the id that another client took during the previous attempt, or 0. */
    private CompletableFuture<Object> define(Call call, ShardSlot named, List<Integer> away, int triedId) {
        ShardSlot first = named == null ? directory.all.get(0) : named;
        if (call.param(SYMBOL) == null || call.param(DECIMALS) == null) {
            return replies.ask(first, call, ShardReplies.Change.NONE)
                    .thenApply(reply -> ShardReplies.alone(reply, call));
        }
        ShardRules rules = rules(named, away);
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
                        return directory.catchUp(call.executor()).thenCompose(now -> define(call, named, now, id));
                    }
                    if (named != null || isNew && !reply.isGood()) {
                        return CompletableFuture.completedFuture(ShardReplies.alone(reply, call));
                    }
                    return ShardReplies.all(directory.all.stream()
                                    .map(slot -> slot.equals(first)
                                            ? CompletableFuture.completedFuture(reply)
                                            : copy(call, slot, id, rules.has(slot.number(), wanted)))
                                    .toList())
                            .thenApply(all -> ShardCommands.unite(call, all));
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
