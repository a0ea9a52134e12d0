package org.tallystick.gateway.entry;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.tallystick.admin.Definition;
import org.tallystick.client.ExchangeSession;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.market.MarketState;

/**
 * Sends a definition under a free id, and under another if a different client takes that first. The exchange remembers
 * a rejection under its request key, so each attempt has its own key, and a repeated request retraces them.
 *
 * @param isNameTaken distinguishes a duplicate name from a duplicate id, which have the same reject reason
 */
record NewDefinition(
        OrderRequests requests,
        Call call,
        Fields fields,
        Definition.Kind kind,
        BooleanSupplier isNameTaken,
        IntFunction<ToLongFunction<ExchangeSession>> message) {
    private static final int MAX_ATTEMPTS = 64;

    /** {@return the receipt of the last attempt, once the market shows its effect} */
    CompletableFuture<PendingCommand.Receipt> send() {
        return attempt(0);
    }

    private CompletableFuture<PendingCommand.Receipt> attempt(int number) {
        Supplier<CompletableFuture<Integer>> ids = Objects.requireNonNullElse(ShardPlan.of(call).ids, this::freeId);
        // Positive parts are the request's further commands.
        return ids.get()
                .thenCompose(id -> requests.sendAndFollow(call, fields, -number, message.apply(id)))
                .thenCompose(receipt -> {
                    boolean isConflict = receipt.reason() == RejectReason.DUPLICATE_ID
                            || receipt.reason() == RejectReason.ID_RETIRED;
                    boolean isLast = number == MAX_ATTEMPTS;
                    if (!isConflict || (isLast || !receipt.isRepeated()) && isNameTaken.getAsBoolean()) {
                        return CompletableFuture.completedFuture(receipt);
                    }
                    call.response().getHeaders().remove("Tally-Repeated");
                    if (isLast) {
                        throw new ApiException(
                                503,
                                "OVERLOADED",
                                "other clients took each free id first; nothing was done. Retry with a new requestID");
                    }
                    // Without a random pause, the gateway that won would be first again.
                    long pauseMs = receipt.isRepeated()
                            ? 0
                            : ThreadLocalRandom.current().nextLong(number * number / 8 + 2);
                    return CompletableFuture.completedFuture(number + 1)
                            .thenComposeAsync(
                                    this::attempt,
                                    CompletableFuture.delayedExecutor(pauseMs, TimeUnit.MILLISECONDS, call.executor()));
                });
    }

    private CompletableFuture<Integer> freeId() {
        return requests.link()
                .nextIds(call.caller().participant())
                .thenApplyAsync(next -> kind.nextId(next) > 0 ? kind.nextId(next) : lowestUnlisted(), call.executor());
    }

    /** Older rules retire no id. */
    private int lowestUnlisted() {
        MarketState market = requests.market();
        IntPredicate isFree = switch (kind) {
            case PARTICIPANT -> id -> market.participant(id) == null;
            case ACCOUNT -> id -> market.ownerOf(id) == null;
            case ASSET, INSTRUMENT -> id -> market.asset(id) == null && market.currency(id) == null;
        };
        return market.read(() ->
                IntStream.iterate(1, id -> id + 1).filter(isFree).findFirst().orElseThrow());
    }
}
