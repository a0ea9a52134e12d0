package org.tallystick.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.client.order.Listing;
import org.tallystick.codecs.types.RejectReason;

/**
 * A blocking wrapper of an {@link ExchangeConnection}. The caller waits for the outcome of each {@linkplain #request
 * request}, or only until the next message is {@linkplain #send sent}. A wait polls the connection, and continues
 * across a failover. A wait fails if no report arrives within the timeout, or if the connection or the current
 * {@link #session} has ended. Use from one thread at a time.
 *
 * @param <E> the exception that a failed wait throws
 */
public class BlockingClient<E extends Exception> implements AutoCloseable {
    private final ExchangeConnection connection;
    private final IntConsumer idle;
    private final Duration timeout;
    private final Function<String, E> failure;
    private final List<ExchangeSession> sessions = new ArrayList<>();
    private RequestClient requests;

    /**
     * Creates a client that owns a connection: {@link #close} closes the connection.
     *
     * @param connection the connection to poll, whose clock measures the timeout
     * @param idle       called after each poll with the work count, like {@code IdleStrategy::idle}
     * @param timeout    the time limit of a wait; each report restarts the timer
     * @param failure    creates the exception from a message that says what was awaited and what went wrong
     */
    public BlockingClient(
            ExchangeConnection connection, IntConsumer idle, Duration timeout, Function<String, E> failure) {
        this.connection = connection;
        this.idle = idle;
        this.timeout = timeout;
        this.failure = failure;
    }

    /** {@return the connection} */
    public ExchangeConnection connection() {
        return connection;
    }

    /**
     * {@return the current session, which is the one attached last} Null before the first {@link #attach}, and after
     * that session is {@linkplain #detach detached}.
     */
    public ExchangeSession session() {
        return requests == null ? null : requests.session();
    }

    /**
     * Sends the genesis, the first command of a new exchange, and blocks until the response arrives.
     *
     * @param genesis the exchange's permanent parameters; see {@link ExchangeConnection#sendGenesis}
     * @return {@code NONE} if the genesis was accepted, otherwise the reason for the rejection
     * @throws E if no response arrives in time
     */
    public RejectReason sendGenesis(GenesisParameters genesis) throws E {
        send(() -> connection.sendGenesis(genesis));
        await("the genesis is answered", () -> connection.genesisAnswer() != null);
        return connection.genesisAnswer();
    }

    /**
     * Opens a session, blocks until the session is established, and makes that session the current one.
     *
     * @param config   the session's participant, name and settings
     * @param listener receives the session's callbacks
     * @return the established session
     * @throws E if the session is rejected, or not established in time
     */
    public ExchangeSession attach(SessionConfig config, SessionListener listener) throws E {
        ExchangeSession session = connection.openSession(config, listener);
        sessions.add(session);
        requests = new RequestClient(session, SessionConfig.UNLIMITED, connection.clock());
        if (!pollUntil(session::isEstablished, true)) {
            throw failure.apply(
                    "the exchange did not establish the session " + config.participant() + "/" + config.session());
        }
        return session;
    }

    /**
     * Terminates a session's attachment, and blocks until the exchange confirms or the connection ends. After the
     * current session is detached, {@link #request} needs another {@link #attach} first.
     *
     * @param session a result of {@link #attach}
     * @throws E if the exchange does not confirm in time
     */
    public void detach(ExchangeSession session) throws E {
        sessions.remove(session);
        if (session.equals(session())) {
            requests = null;
        }
        session.terminate();
        // A session counts as ended once it is asked to end. Only the exchange's response gives it a reason.
        if (!pollUntil(() -> session.endReason() != null || !connection.isOpen(), false)) {
            throw timedOut("a session is detached");
        }
    }

    /**
     * Sends a request on the current {@link #session}, and blocks until the outcome is known.
     *
     * @param writer sends one message and returns the sequence number; called again after a negative result
     * @return the outcome; a rejection is a {@link RequestOutcome#status}, not an exception
     * @throws E if the wait times out, or the session or connection ends; the request may have reached the exchange, but is
     *           not sent again
     */
    public RequestOutcome request(LongSupplier writer) throws E {
        return finish(requests.submit(writer));
    }

    private <T> T finish(CompletableFuture<T> outcome) throws E {
        try {
            await("a request is answered", () -> {
                if (!session().isEnded()) {
                    requests.work();
                }
                return outcome.isDone();
            });
        } finally {
            requests.abandon();
        }
        return ListReader.resultOf(outcome);
    }

    /**
     * Reads all pages of a list, and blocks until the last has arrived. For example:
     * {@code list(session().listing().begin(ListKind.LIMITS), ListedLimitDecoder::new)}.
     *
     * @param listing a listing of the current session, at the first page
     * @param entry   creates a decoder for one entry
     * @param <D>     the type of the decoder
     * @return one decoder for each entry
     * @throws E if the exchange rejects the list, or a page times out
     */
    public <D extends MessageDecoderFlyweight> List<D> list(Listing listing, Supplier<D> entry) throws E {
        return read(lists -> lists.all(session -> listing, entry));
    }

    /**
     * Reads lists on the current {@link #session}, and blocks until their last page has arrived.
     *
     * @param reading begins the reading, as in {@code lists -> lists.keys(table)}
     * @param <T>     the type of the result
     * @return the reading's result
     * @throws E if the exchange rejects a list, or a page times out
     */
    @SuppressWarnings("PMD.PreserveStackTrace") // The caller's type of failure takes only a message.
    public <T> T read(Function<ListReader, CompletableFuture<T>> reading) throws E {
        try {
            return finish(reading.apply(ListReader.of(requests)));
        } catch (ListReader.PageException e) {
            throw failure.apply(e.getMessage());
        }
    }

    /**
     * Sends a message, and blocks only while the session cannot take the message. Does not wait for the response, and
     * allocates only if there is a wait.
     *
     * @param writer sends one message and returns the sequence number; called again after a negative result
     * @return the message's sequence number ({@code clientSeq})
     * @throws E if the message cannot be sent in time, or the session or connection ends
     */
    public long send(LongSupplier writer) throws E {
        long first = writer.getAsLong();
        if (first >= 0) {
            return first;
        }
        long[] result = {first};
        await("the exchange takes a message", () -> {
            result[0] = writer.getAsLong();
            return result[0] > 0;
        });
        return result[0];
    }

    /**
     * Blocks until the exchange has answered every message of this client's attached sessions.
     *
     * @throws E if the wait times out, or the current session or the connection ends
     */
    public void awaitAnswers() throws E {
        await("every message is answered", () -> sessions.stream().allMatch(each -> each.unacknowledged() == 0));
    }

    /**
     * Polls the connection until a condition holds.
     *
     * @param what      completes the failure's message "timed out waiting until ..."
     * @param condition tested between polls
     * @throws E if the wait times out, or the current session or the connection ends
     */
    public void await(String what, BooleanSupplier condition) throws E {
        if (!pollUntil(condition, true)) {
            throw timedOut(what);
        }
    }

    /**
     * {@return a new exception of this client's type, for a failure that the caller has found}
     *
     * @param text the exception's message
     */
    public E failure(String text) {
        return failure.apply(text);
    }

    /**
     * Polls the connection once, and passes the work count to the idle function.
     *
     * @return the work count; 0 if there was nothing to do
     */
    public int poll() {
        int work = connection.poll();
        idle.accept(work);
        return work;
    }

    private E timedOut(String what) {
        return failure.apply("timed out waiting until " + what + ": " + obstacle());
    }

    private boolean pollUntil(BooleanSupplier condition, boolean needsNewestSession) {
        long reports = -1;
        long sinceNs = 0;
        while (!condition.getAsBoolean()) {
            long nowNs = connection.clock().nanoTime();
            if (reports != reportsSoFar() || requests != null && session().isRecovering()) {
                reports = reportsSoFar();
                sinceNs = nowNs;
            }
            if (!connection.isOpen()
                    || needsNewestSession && requests != null && session().isEnded()
                    || nowNs - sinceNs > timeout.toNanos()) {
                return false;
            }
            poll();
        }
        return true;
    }

    private long reportsSoFar() {
        long sum = 0;
        for (ExchangeSession each : sessions) {
            sum += each.nextReportSeq();
        }
        return sum;
    }

    private String obstacle() {
        if (!connection.isOpen() || !connection.isConnected()) {
            RuntimeException last = connection.lastFailure();
            return (connection.isOpen() ? "no leader accepts the connection" : "the connection has ended")
                    + (last == null ? "" : "; the last failure was " + last.getMessage());
        }
        ExchangeSession session = session();
        if (session != null && !session.isEstablished()) {
            return session.isEnded() ? "the session has ended" : "the exchange does not establish the session";
        }
        return "the exchange is connected, but no report came for " + timeout.toSeconds() + " s"
                + (session == null ? "" : "; unanswered messages: " + session.unacknowledged());
    }

    /** Closes the connection; see {@link ExchangeConnection#close}. */
    @Override
    public void close() {
        connection.close();
    }
}
