package org.tallystick.client;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.tallystick.client.RequestOutcome.Status;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.MassCancelReportDecoder;
import org.tallystick.codecs.entry.MassCancelRequestDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.OrderMassCancelReportDecoder;
import org.tallystick.codecs.entry.OrderMassCancelRequestDecoder;
import org.tallystick.codecs.types.RejectReason;

/**
 * Sends requests through a session without blocking, and gives each a future of the {@link RequestOutcome}. A request
 * is any function that sends one sequenced message. Requests are queued under back pressure and during a failover, and
 * none is applied twice. A request that has ended, with whatever outcome, is never sent or resent.
 *
 * <p>A request ends with a concluding report, such as a rejection or an {@code AdminReport}, or else when all reports
 * of the request's transaction have arrived. A mass cancel ends with the report that has the same {@code massCancelId}.
 *
 * <p>The session's listener still receives every report. Messages that are sent directly on the session are not
 * tracked. Call {@link #work} after each {@link ExchangeConnection#poll}, on the same thread. The futures complete in
 * these two calls, so never block that thread on a future; use {@link BlockingClient} to wait.
 */
public final class RequestClient {
    /** The result with which a request's writer postpones the request, and lets later requests go first. */
    public static final long HELD = Long.MIN_VALUE;

    private final ExchangeSession session;
    private final long timeoutNs;
    private final NanoClock clock;
    private final Deque<Request> waiting = new ArrayDeque<>();
    private final NavigableMap<Long, Request> sent = new TreeMap<>();

    /** The newest cancel or kill, or null. */
    private Request lastUrgent;

    /** How the final report of a mass cancel is known. */
    private record MassCancel(int reportTemplateId, long id) {}

    private static final class Request {
        private final CompletableFuture<RequestOutcome> future = new CompletableFuture<>();
        private final RequestOutcome outcome = new RequestOutcome();
        private LongSupplier writer;
        private boolean endsAtFirstReport;
        private long sinceNs;
        private long clientSeq;
        private int lossesBefore;

        /** Null unless it is a mass cancel. */
        private MassCancel massCancel;
    }

    /**
     * Creates the request client of a session. A session can have only one: a new client displaces the old one.
     *
     * @param session the session to send on, which need not be established yet
     * @param timeout the time limit for sending a request, and then again for the outcome to arrive
     * @param clock   measures the timeout
     */
    public RequestClient(ExchangeSession session, Duration timeout, NanoClock clock) {
        this.session = session;
        this.timeoutNs = timeout.toNanos();
        this.clock = clock;
        session.dialog().observe(new Reports());
    }

    /** {@return the session that the requests are written to} */
    public ExchangeSession session() {
        return session;
    }

    /** {@return how many requests have no outcome yet} */
    public int openRequests() {
        return waiting.size() + sent.size();
    }

    /**
     * Queues a request, which {@link #work} sends after the earlier ones. The outcome is {@code OVERLOADED} if
     * {@link SessionConfig#maxUnacknowledged} requests are already open.
     *
     * @param writer sends one message and returns the sequence number; called again after a negative result
     * @return the outcome; fails only if the writer throws an {@link IllegalArgumentException} or
     *     {@link IllegalStateException}
     */
    public CompletableFuture<RequestOutcome> submit(LongSupplier writer) {
        return submit(writer, session.config().maxUnacknowledged(), false);
    }

    /**
     * Queues a request, which {@link #work} sends after the earlier ones, with a limit on the open requests.
     *
     * @param writer            sends one message and returns the sequence number; called again after a negative result
     * @param maxOpen           the outcome is {@code OVERLOADED} if this many requests are already open
     * @param endsAtFirstReport whether to complete at the first response, which saves an order a round trip; the
     *                          outcome then lacks the fills
     * @return the outcome; fails only if the writer throws an {@link IllegalArgumentException} or
     *     {@link IllegalStateException}
     */
    public CompletableFuture<RequestOutcome> submit(LongSupplier writer, int maxOpen, boolean endsAtFirstReport) {
        Request request = new Request();
        request.writer = writer;
        request.endsAtFirstReport = endsAtFirstReport;
        request.sinceNs = clock.nanoTime();
        if (openRequests() >= maxOpen) {
            end(request, Status.OVERLOADED, RejectReason.NONE);
        } else {
            waiting.add(request);
        }
        return request.future;
    }

    /**
     * Queues a cancel, mass cancel or kill, which may exceed the session's window of unanswered messages. The order of
     * requests is kept: those queued earlier are sent first, with {@link ExchangeSession#aheadOfCancel}.
     *
     * @param writer            sends one message and returns the sequence number; called again after a negative result
     * @param maxOpen           the outcome is {@code OVERLOADED} if this many requests are already open; choose more
     *                          than for orders
     * @param endsAtFirstReport whether to complete at the first response
     * @return the outcome, as from {@link #submit(LongSupplier, int, boolean)}
     */
    public CompletableFuture<RequestOutcome> submitUrgent(LongSupplier writer, int maxOpen, boolean endsAtFirstReport) {
        CompletableFuture<RequestOutcome> outcome = submit(writer, maxOpen, endsAtFirstReport);
        if (!outcome.isDone()) {
            lastUrgent = waiting.getLast();
        }
        return outcome;
    }

    /**
     * {@return the outcome in a completed future, or null if the future is not complete} Rethrows the exception of the
     * request's writer, and never blocks.
     *
     * @param done a result of {@link #submit}
     */
    public static RequestOutcome outcomeOf(CompletableFuture<RequestOutcome> done) {
        return ListReader.resultOf(done);
    }

    /**
     * Sends the queued requests that the session can take, and ends the requests that have timed out or whose session
     * has ended. Call this after each {@link ExchangeConnection#poll}, on the same thread.
     *
     * @return the number of requests that were sent, or whose writer threw
     */
    public int work() {
        long nowNs = clock.nanoTime();
        endOverdue(nowNs, session.isEnded() ? Long.MIN_VALUE : timeoutNs);
        int count = sendWaiting(nowNs);
        if (session.unacknowledged() == 0
                && !sent.isEmpty()
                && sent.values().stream().anyMatch(request -> request.massCancel == null)) {
            session.dialog().askWhetherAllIsReported();
        }
        return count;
    }

    /**
     * Ends all open requests: queued ones as {@code NOT_SENT}, and sent ones as {@code UNKNOWN}. A sent request may
     * have reached the exchange, but is not sent again.
     */
    public void abandon() {
        endOverdue(clock.nanoTime(), Long.MIN_VALUE);
    }

    private void endOverdue(long nowNs, long maxAgeNs) {
        RejectReason refusal = session.endReason() instanceof RejectReason reason ? reason : RejectReason.NONE;
        for (int left = waiting.size(); left > 0 && isOverdue(waiting.peek(), nowNs, maxAgeNs); left--) {
            end(waiting.remove(), Status.NOT_SENT, refusal);
        }
        while (!sent.isEmpty() && isOverdue(sent.firstEntry().getValue(), nowNs, maxAgeNs)) {
            session.giveUpAfter(sent.firstKey(), Duration.ZERO);
            end(sent.firstEntry().getValue(), Status.UNKNOWN, RejectReason.NONE);
        }
    }

    private static boolean isOverdue(Request request, long nowNs, long maxAgeNs) {
        return request != null && nowNs - request.sinceNs >= maxAgeNs;
    }

    /** Requests that wait together leave in bundles. */
    private int sendWaiting(long nowNs) {
        Outbound connection = session.dialog().connection();
        boolean isOwnBundle = waiting.size() > 1 && connection.beginBundle();
        int count = 0;
        try {
            while (session.isEstablished() && sendNext(nowNs)) {
                count++;
            }
        } finally {
            if (isOwnBundle) {
                connection.endBundle();
            }
        }
        return count;
    }

    /** Returns whether a request has left the queue. */
    private boolean sendNext(long nowNs) {
        boolean isCancelWaiting = lastUrgent != null && lastUrgent.clientSeq <= 0 && !lastUrgent.future.isDone();
        for (Iterator<Request> queue = waiting.iterator(); queue.hasNext(); ) {
            Request request = queue.next();
            try {
                request.clientSeq =
                        isCancelWaiting ? session.aheadOfCancel(request.writer) : request.writer.getAsLong();
            } catch (IllegalArgumentException | IllegalStateException e) {
                queue.remove();
                request.future.completeExceptionally(e);
                return true;
            }
            if (request.clientSeq > 0) {
                queue.remove();
                request.sinceNs = nowNs;
                request.lossesBefore = session.dialog().losses();
                request.massCancel = massCancel(request.clientSeq);
                sent.put(request.clientSeq, request);
            }
            if (request.clientSeq != HELD) {
                return request.clientSeq > 0;
            }
        }
        return false;
    }

    private MassCancel massCancel(long clientSeq) {
        UnacknowledgedMessages messages = session.dialog().unacknowledged();
        int offset = messages.offset(clientSeq);
        return switch (messages.orders(clientSeq).templateId()) {
            case OrderMassCancelRequestDecoder.TEMPLATE_ID ->
                new MassCancel(
                        OrderMassCancelReportDecoder.TEMPLATE_ID,
                        new OrderMassCancelRequestDecoder()
                                .wrapAndApplyHeader(messages.buffer(), offset, new MessageHeaderDecoder())
                                .massCancelId());
            case MassCancelRequestDecoder.TEMPLATE_ID ->
                new MassCancel(
                        MassCancelReportDecoder.TEMPLATE_ID,
                        new MassCancelRequestDecoder()
                                .wrapAndApplyHeader(messages.buffer(), offset, new MessageHeaderDecoder())
                                .massCancelId());
            default -> null;
        };
    }

    private void end(Request request, Status status, RejectReason reason) {
        request.outcome.set(status, reason);
        end(request);
    }

    private void end(Request request) {
        if (sent.remove(request.clientSeq) != null && session.dialog().losses() != request.lossesBefore) {
            request.outcome.onReportsLost();
        }
        request.future.complete(request.outcome);
    }

    private final class Reports implements RequestObserver {
        @Override
        public void onReport(DirectBuffer report, int templateId, long clientSeq) {
            onReportedBelow(clientSeq);
            Request request = sent.isEmpty() ? null : requestOf(report, templateId, clientSeq);
            if (request != null
                    && (request.outcome.add(report, templateId)
                            || request.endsAtFirstReport && request.outcome.isAnswered())) {
                end(request);
            }
        }

        private Request requestOf(DirectBuffer report, int templateId, long clientSeq) {
            Request cause = sent.get(clientSeq);
            if (templateId == MassCancelReportDecoder.TEMPLATE_ID) {
                long id = RequestOutcome.decode(report, new MassCancelReportDecoder())
                        .massCancelId();
                MassCancel done = new MassCancel(templateId, id);
                // Unlike the older mass cancels, these do not end in the order in which they came.
                return cause != null && done.equals(cause.massCancel) ? cause : oldest(done);
            }
            if (templateId == OrderMassCancelReportDecoder.TEMPLATE_ID) {
                // The timer or a later request may complete a mass cancel. Only a rejection always comes at once.
                OrderMassCancelReportDecoder done = RequestOutcome.decode(report, new OrderMassCancelReportDecoder());
                return done.reason() == RejectReason.NONE
                        ? oldest(new MassCancel(templateId, done.massCancelId()))
                        : cause;
            }
            // A mass cancel may end millions of orders.
            boolean isSkipped =
                    cause != null && cause.massCancel != null && templateId == ExecutionReportDecoder.TEMPLATE_ID;
            return isSkipped ? null : cause;
        }

        private Request oldest(MassCancel done) {
            return sent.values().stream()
                    .filter(request -> done.equals(request.massCancel))
                    .findFirst()
                    .orElse(null);
        }

        @Override
        public void onGivenUp(long clientSeq, boolean isUnsupported) {
            Request request = sent.get(clientSeq);
            if (request != null && isUnsupported) {
                end(request, Status.REFUSED, RejectReason.UNSUPPORTED_RULES);
            } else if (request != null) {
                end(request, Status.GIVEN_UP, RejectReason.NONE);
            }
        }

        @Override
        public void onReportedBelow(long clientSeq) {
            if (!sent.isEmpty() && sent.firstKey() < clientSeq) {
                List.copyOf(sent.headMap(clientSeq).values()).stream()
                        .filter(request -> request.massCancel == null)
                        .forEach(RequestClient.this::end);
            }
        }
    }
}
