package org.tallystick.client.relay;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.agrona.concurrent.NanoClock;
import org.tallystick.admin.ShardException;
import org.tallystick.admin.internal.OperatorSession;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.ListReader;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.access.Shard;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;

/** An operator's session that reopens when it ends, and reads the lists about transfers. */
final class ShardSession extends OperatorSession {
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private final Shard shard;
    private final NanoClock clock;
    private long openAtNs;
    private String failure;
    private boolean isRefused;
    private boolean isForbidden;
    private ShardView view;
    private long viewNs;

    /** Each attachment takes the next of the names. */
    ShardSession(Shard shard, Supplier<String> names, NanoClock clock) {
        super(shard.exchange(), "", names, ANSWER_TIMEOUT, clock);
        this.shard = shard;
        this.clock = clock;
        openAtNs = clock.nanoTime();
    }

    int number() {
        return shard.number();
    }

    /** The newest list of the attached session, or null. */
    ShardView view() {
        return isAttached() && failure == null ? view : null;
    }

    /** The newest list, however old; null before the first. */
    ShardView lastView() {
        return view;
    }

    /** The shard's engine time now, as its newest list suggests. */
    long timeNs() {
        return view.timeNs() + clock.nanoTime() - viewNs;
    }

    /** Why there is no view, or that the site is retired, as a sentence; otherwise null. */
    String obstacle() {
        if (siteObstacle() != null) {
            return "Shard " + number() + ": " + siteObstacle() + ".";
        }
        return view() == null
                ? "Shard " + number() + (failure == null ? " does not answer." : ": " + failure + ".")
                : null;
    }

    /** Whether transfers can move here. A retired site still lists them. */
    boolean canRelay() {
        return view() != null && siteObstacle() == null;
    }

    /** Whether waiting will not help: the shard responds, but rejects this key or this number. */
    boolean isRefused() {
        return isRefused;
    }

    /** Whether the shard takes the key, but lists no transfers for it. */
    boolean isForbidden() {
        return isRefused && isForbidden;
    }

    @Override
    public int poll() {
        if (isOpen() || clock.nanoTime() - openAtNs < 0) {
            return super.poll();
        }
        open();
        return 1;
    }

    @Override
    protected void onEnd(String why, RejectReason reason) {
        failure = why;
        isForbidden = false;
        isRefused = reason != null
                && switch (reason) {
                    case NO_GENESIS, BAD_SEQUENCE, TOO_MANY_ATTEMPTS, BOUND_REACHED, STALE_ATTACH_ID, SUPERSEDED ->
                        false;
                    default -> true;
                };
        openAtNs = clock.nanoTime() + RETRY_NS;
    }

    /** Sends a command. The future fails where the shard does not respond. */
    CompletableFuture<RequestOutcome> command(OperatorCommand command) {
        return request(own -> own.command(command));
    }

    /** Reads the links, and makes that the newest view. */
    CompletableFuture<ShardView> refresh() {
        return read(ListKind.SHARDS, new ShardView()).thenApply(fresh -> {
            view = fresh;
            viewNs = clock.nanoTime();
            failure = null;
            isRefused = false;
            return fresh;
        });
    }

    @Override
    public CompletableFuture<RequestOutcome> request(ToLongFunction<ExchangeSession> writer) {
        return isAttached() ? super.request(writer).exceptionallyCompose(this::explain) : unanswered();
    }

    /** Reads the participants, the accounts and the assets. */
    CompletableFuture<ShardView> readNames() {
        return read(ListKind.ACCOUNTS, new ShardView())
                .thenCompose(accounts -> read(ListKind.PARTICIPANTS, accounts))
                .thenCompose(owners -> read(ListKind.ASSETS, owners));
    }

    /** Reads the links, the sums, the differences and the assets. */
    CompletableFuture<ShardView> readAll() {
        return read(ListKind.SHARDS, new ShardView())
                .thenCompose(links -> read(ListKind.SHARD_ASSETS, links))
                .thenCompose(sums -> sums.hasDifferences()
                        ? read(ListKind.SHARD_DIFFERENCES, sums)
                        : CompletableFuture.completedFuture(sums))
                .thenCompose(sums -> read(ListKind.ASSETS, sums));
    }

    private CompletableFuture<ShardView> read(ListKind kind, ShardView into) {
        return isAttached()
                ? lists().pages(kind, into::add).thenApply(done -> into).exceptionallyCompose(this::explain)
                : unanswered();
    }

    private <T> CompletableFuture<T> explain(Throwable thrown) {
        if (thrown.getCause() instanceof ListReader.PageException page) {
            isForbidden = page.outcome().reason() == RejectReason.NOT_AUTHORIZED;
            failure = isForbidden
                    ? "it lists its transfers only for an operator, an auditor or a consumer"
                    : "its rules are too old for transfers; run 'tally cluster upgrade'";
            isRefused = true;
        } else if (!(thrown.getCause() instanceof ShardException)) {
            return CompletableFuture.failedFuture(thrown);
        }
        return unanswered();
    }

    private <T> CompletableFuture<T> unanswered() {
        return CompletableFuture.failedFuture(new IllegalStateException("Shard " + number() + " does not answer."));
    }
}
