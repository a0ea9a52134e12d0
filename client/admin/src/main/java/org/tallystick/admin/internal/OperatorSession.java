package org.tallystick.admin.internal;

import io.aeron.exceptions.AeronException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;
import org.tallystick.admin.ShardException;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.ListReader;
import org.tallystick.client.RequestClient;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.codecs.entry.MessageRejectDecoder;
import org.tallystick.codecs.types.RejectReason;

/**
 * An operator's connection and session at one shard. Unlike a {@link BlockingClient}, the session never waits, so one
 * thread can serve several shards: it connects, attaches and completes its futures in {@link #poll}. When the
 * session ends, its open requests fail, and {@link #open} resends none of them.
 */
public class OperatorSession implements AutoCloseable {
    /** The participant that connects if there is neither a name nor a key. */
    private static final String OPERATOR = "OPERATOR";

    private final ExchangeEndpoint shard;
    private final String operator;
    private final Supplier<String> names;
    private final Duration timeout;
    private final NanoClock clock;
    private ExchangeConnection connection;
    private RequestClient requests;
    private RejectReason rejection;
    private ShardException end;

    /**
     * Creates a session that is not open yet.
     *
     * @param operator the participant; empty for the owner of the key, whose requests fail until the session is attached
     * @param names    supplies the session's name for each attachment
     * @param timeout  the timeout of each request
     */
    public OperatorSession(
            ExchangeEndpoint shard, String operator, Supplier<String> names, Duration timeout, NanoClock clock) {
        this.shard = shard;
        this.operator = operator;
        this.names = names;
        this.timeout = timeout;
        this.clock = clock;
    }

    /** Begins to connect, unless the session is open. */
    public final void open() {
        if (isOpen()) {
            return;
        }
        end = null;
        rejection = null;
        try {
            boolean isAnonymous =
                    operator.isEmpty() && shard.connectionConfig("").key() == null;
            connection = shard.open(isAnonymous ? OPERATOR : operator, new ConnectionListener() {
                @Override
                public void onConnectionMessageReject(MessageRejectDecoder reject) {
                    rejection = reject.reason();
                }
            });
            if (!operator.isEmpty()) {
                attach(operator);
            }
        } catch (IllegalStateException | AeronException | UncheckedIOException e) {
            endWith(null, e.getMessage());
        }
    }

    /** {@return whether the session was opened, and has not ended since} */
    public final boolean isOpen() {
        return connection != null;
    }

    private void attach(String participant) {
        if (participant.isEmpty()) {
            endWith(RejectReason.NO_GENESIS, "it is empty");
            return;
        }
        ExchangeSession session =
                connection.openSession(SessionConfig.of(participant, names.get()), new SessionListener() {});
        // Clock mode FLOW requires a time, and one in the past does not move the clock.
        session.transactTimeNs(0);
        requests = new RequestClient(session, timeout, clock);
    }

    /** {@return whether the session is established, and has a leader} */
    public boolean isAttached() {
        return requests != null
                && connection.isConnected()
                && requests.session().isEstablished();
    }

    /** {@return whether the session is attached, and has no message that it would resend} */
    public boolean isIdle() {
        return isAttached() && requests.session().unacknowledged() == 0;
    }

    /** {@return a sentence if the shard's site is an old one or is retired, otherwise null} */
    public String siteObstacle() {
        return isOpen() ? connection.siteObstacle() : null;
    }

    /** {@return the work count of one duty cycle} */
    public int poll() {
        try {
            return isOpen() ? work() : 0;
        } catch (IllegalStateException | AeronException | UncheckedIOException e) {
            // A host name that does not resolve, for example, must not fail the other shards.
            endWith(null, e.getMessage());
            return 0;
        }
    }

    private int work() {
        int work = connection.poll();
        Enum<?> reason = requests == null ? null : requests.session().endReason();
        if (connection.refusal() != null) {
            endWith(connection.refusal().reason(), connection.refusal().getMessage());
        } else if (rejection != null) {
            endWith(rejection, "rejected with " + rejection);
        } else if (!connection.isOpen()
                || requests != null && requests.session().isEnded()) {
            endWith(reason, "the session has ended" + (reason == null ? "" : " (" + reason + ")"));
        } else if (requests != null) {
            work += requests.work();
        } else if (connection.isConnected()) {
            attach(
                    connection.challenge() == null
                            ? OPERATOR
                            : connection.challenge().name());
        }
        return work;
    }

    private void endWith(Enum<?> reason, String why) {
        end = new ShardException(reason instanceof RejectReason ? reason.name() : ShardException.UNAVAILABLE, why);
        close();
        onEnd(why, rejection == null && reason instanceof RejectReason refusal ? refusal : null);
    }

    /** Called when the session has ended by itself. The reason is null unless the key or the session was rejected. */
    protected void onEnd(String why, RejectReason reason) {
        // The failures of the requests tell the same.
    }

    /**
     * {@return the outcome of a request that the shard has applied, rejected or seen before} Otherwise the future
     * fails with a {@link ShardException}, whose code says whether the request was sent.
     *
     * @param writer sends one message on the given session, and returns the result of the session's method
     */
    public CompletableFuture<RequestOutcome> request(ToLongFunction<ExchangeSession> writer) {
        return submit(writer).thenApply(outcome -> {
            if (outcome.status() == RequestOutcome.Status.UNKNOWN) {
                throw new ShardException(ShardException.OUTCOME_UNKNOWN, "the command was sent, but not answered");
            }
            return answered(outcome);
        });
    }

    /** {@return the response to a request that changes nothing} As {@link #request}, but no outcome is unknown. */
    public CompletableFuture<RequestOutcome> ask(ToLongFunction<? super ExchangeSession> writer) {
        return submit(writer::applyAsLong).thenApply(answer -> answer.hasLostReports() ? answer : answered(answer));
    }

    /** {@return a reader of lists} */
    public ListReader lists() {
        return new ListReader(this::ask);
    }

    private CompletableFuture<RequestOutcome> submit(ToLongFunction<ExchangeSession> writer) {
        return requests == null
                ? CompletableFuture.failedFuture(silence())
                : requests.submit(() -> writer.applyAsLong(requests.session()));
    }

    private RequestOutcome answered(RequestOutcome outcome) {
        return switch (outcome.status()) {
            case APPLIED, REFUSED, REPEATED -> outcome;
            default -> throw silence();
        };
    }

    private ShardException silence() {
        return end == null ? new ShardException(ShardException.UNAVAILABLE, "it does not answer") : end;
    }

    /** Ends the connection, and fails all open requests. */
    @Override
    public final void close() {
        RequestClient open = requests;
        requests = null;
        if (open != null) {
            open.abandon();
        }
        CloseHelper.quietClose(connection);
        connection = null;
    }
}
