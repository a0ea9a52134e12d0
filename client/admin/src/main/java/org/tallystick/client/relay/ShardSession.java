package org.tallystick.client.relay;

import io.aeron.exceptions.AeronException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.RequestClient;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.Shard;
import org.tallystick.client.order.Listing;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;

/** A session on one shard that never waits, and restarts when it ends. Its futures complete in {@link #poll}. */
final class ShardSession implements AutoCloseable {
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    /** Who connects where there is no key to say it. */
    private static final String OPERATOR = "OPERATOR";

    private final Shard shard;
    private final Supplier<String> names;
    private final NanoClock clock;
    private ExchangeConnection connection;
    private RequestClient requests;
    private long openAtNs;
    private String failure;
    private boolean isRefused;
    private boolean isForbidden;
    private ShardView view;
    private long viewNs;

    /** Each attachment takes the next of the names. */
    ShardSession(Shard shard, Supplier<String> names, NanoClock clock) {
        this.shard = shard;
        this.names = names;
        this.clock = clock;
        openAtNs = clock.nanoTime();
    }

    int number() {
        return shard.number();
    }

    boolean isAttached() {
        return requests != null
                && connection.isConnected()
                && requests.session().isEstablished();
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
        if (connection != null && connection.siteObstacle() != null) {
            return "Shard " + number() + ": " + connection.siteObstacle() + ".";
        }
        return view() == null
                ? "Shard " + number() + (failure == null ? " does not answer." : ": " + failure + ".")
                : null;
    }

    /** Whether transfers can move here. A retired site still lists them. */
    boolean canRelay() {
        return view() != null && connection.siteObstacle() == null;
    }

    /** Whether waiting will not help: the shard responds, but rejects this key or this number. */
    boolean isRefused() {
        return isRefused;
    }

    /** Whether the shard takes the key, but lists no transfers for it. */
    boolean isForbidden() {
        return isRefused && isForbidden;
    }

    int poll() {
        try {
            if (connection == null) {
                return open();
            }
            int work = connection.poll();
            if (connection.refusal() != null) {
                end(connection.refusal().getMessage(), connection.refusal().reason());
            } else if (!connection.isOpen()
                    || requests != null && requests.session().isEnded()) {
                Object why = requests == null ? null : requests.session().endReason();
                end("the session has ended" + (why == null ? "" : " (" + why + ")"), why);

            } else if (requests != null) {
                work += requests.work();
            } else if (connection.isConnected()) {
                attach();
            }
            return work;
        } catch (IllegalStateException | AeronException | UncheckedIOException e) {
            // Such as a host name that does not resolve. The other shards must continue.
            end(e.getMessage(), null);
            return 0;
        }
    }

    private int open() {
        if (clock.nanoTime() - openAtNs < 0) {
            return 0;
        }
        boolean hasKey = shard.exchange().connectionConfig("").key() != null;
        connection = shard.exchange().open(hasKey ? "" : OPERATOR, new ConnectionListener() {});
        return 1;
    }

    private void attach() {
        String participant = connection.challenge() == null
                ? OPERATOR
                : connection.challenge().name();
        if (participant.isEmpty()) {
            end("it is empty", RejectReason.NO_GENESIS);
        } else {
            ExchangeSession session =
                    connection.openSession(SessionConfig.of(participant, names.get()), new SessionListener() {});
            requests = new RequestClient(session, ANSWER_TIMEOUT, clock);
        }
    }

    private void end(String why, Object reason) {
        close();
        failure = why;
        isForbidden = false;
        isRefused = reason instanceof RejectReason refusal
                && switch (refusal) {
                    case NO_GENESIS, BAD_SEQUENCE, TOO_MANY_ATTEMPTS, BOUND_REACHED, STALE_ATTACH_ID, SUPERSEDED ->
                        false;
                    default -> true;
                };
        openAtNs = clock.nanoTime() + RETRY_NS;
    }

    /** Sends a command. The future fails where the shard does not respond. */
    CompletableFuture<RequestOutcome> command(OperatorCommand command) {
        return ask(() -> requests.session().command(command));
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

    CompletableFuture<RequestOutcome> request(ToLongFunction<ExchangeSession> writer) {
        return ask(() -> writer.applyAsLong(requests.session()));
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
        return isAttached() ? page(requests.session().listing().begin(kind), into) : unanswered();
    }

    private CompletableFuture<ShardView> page(Listing listing, ShardView into) {
        return ask(listing::requestPage).thenCompose(page -> {
            if (page.status() == RequestOutcome.Status.REFUSED) {
                isForbidden = page.reason() == RejectReason.NOT_AUTHORIZED;
                failure = isForbidden
                        ? "it lists its transfers only for an operator, an auditor or a consumer"
                        : "its rules are too old for transfers; run 'tally cluster upgrade'";
                isRefused = true;
                return unanswered();
            }
            ListEndDecoder end = page.first(ListEndDecoder::new);
            if (end != null && !page.hasLostReports() && listing.advance(end)) {
                into.add(page);
                if (end.clockMode() == ClockMode.FLOW) {
                    // The time belongs to the flows.
                    requests.session().transactTimeNs(end.header().transactTime());
                }
            }
            return listing.isComplete() ? CompletableFuture.completedFuture(into) : page(listing, into);
        });
    }

    private CompletableFuture<RequestOutcome> ask(LongSupplier writer) {
        return isAttached()
                ? requests.submit(writer).thenCompose(outcome -> switch (outcome.status()) {
                    case APPLIED, REFUSED -> CompletableFuture.completedFuture(outcome);
                    default -> unanswered();
                })
                : unanswered();
    }

    private <T> CompletableFuture<T> unanswered() {
        return CompletableFuture.failedFuture(new IllegalStateException("Shard " + number() + " does not answer."));
    }

    /** Ends the connection, and fails all open requests. */
    @Override
    public void close() {
        RequestClient open = requests;
        requests = null;
        if (open != null) {
            open.abandon();
        }
        CloseHelper.quietClose(connection);
        connection = null;
    }
}
