package org.tallystick.gateway.entry;

import java.time.Duration;
import java.util.ArrayDeque;
import org.agrona.collections.Long2ObjectHashMap;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.codecs.entry.AdminReportDecoder;
import org.tallystick.codecs.entry.AlertReportDecoder;
import org.tallystick.codecs.entry.BusinessMessageRejectDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.MessageRejectDecoder;
import org.tallystick.codecs.entry.OrderCancelRejectDecoder;
import org.tallystick.codecs.entry.OrderMassCancelReportDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.entry.RequestRepeatedDecoder;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TerminationReason;
import org.tallystick.gateway.http.ApiException;

/** The gateway's session for one participant, with the errands that wait for it. For the link's thread. */
final class ParticipantLine implements SessionListener {
    static final int MAX_UNDER_WAY = 1024;

    private final ExchangeConnection connection;
    private final SessionConfig config;
    private final ArrayDeque<PendingCommand> waiting = new ArrayDeque<>();
    private final ArrayDeque<PendingCommand> sent = new ArrayDeque<>();
    private final Long2ObjectHashMap<PendingCommand> unanswered = new Long2ObjectHashMap<>();
    private ExchangeSession session;

    ParticipantLine(ExchangeConnection connection, String participant, String name, Duration timeout) {
        this.connection = connection;
        // An order is not sent again after its caller was told of the time-out, so that a look-up decides.
        config = new SessionConfig(
                participant,
                name,
                0,
                CancelOnDisconnect.NEVER,
                Duration.ZERO,
                MAX_UNDER_WAY,
                256 << 10,
                Duration.ofMillis(500),
                Duration.ofMinutes(1),
                timeout);
    }

    void add(PendingCommand errand) {
        if (errand.kind == PendingCommand.Kind.ORDER && waiting.size() + unanswered.size() >= MAX_UNDER_WAY) {
            errand.done.completeExceptionally(new ApiException(
                    503,
                    "OVERLOADED",
                    config.participant() + " has " + MAX_UNDER_WAY + " requests under way; nothing was done"));
        } else {
            waiting.add(errand);
        }
    }

    boolean awaitsExchange() {
        return !waiting.isEmpty() || !unanswered.isEmpty();
    }

    boolean isIdle() {
        return waiting.isEmpty() && sent.isEmpty();
    }

    /** Sends what waits; only questions while commands are held. */
    void work(long flowTimeNs, boolean areCommandsHeld) {
        long nowNs = System.nanoTime();
        giveUp(nowNs - config.maxAge().toNanos());
        if (session == null && !waiting.isEmpty()) {
            session = connection.openSession(config, this);
        }
        while (!waiting.isEmpty() && session.isEstablished()) {
            PendingCommand errand = areCommandsHeld ? firstQuestion() : waiting.peek();
            if (errand == null) {
                return;
            }
            session.transactTimeNs(flowTimeNs);
            try {
                errand.clientSeq = errand.message.applyAsLong(session);
            } catch (IllegalArgumentException | IllegalStateException e) {
                waiting.remove(errand);
                errand.done.completeExceptionally(e);
                continue;
            }
            if (errand.clientSeq < 0) {
                return;
            }
            errand.sinceNs = nowNs;
            waiting.remove(errand);
            sent.add(errand);
            unanswered.put(errand.clientSeq, errand);
        }
    }

    private PendingCommand firstQuestion() {
        return waiting.stream()
                .filter(errand -> errand.kind == PendingCommand.Kind.QUESTION)
                .findFirst()
                .orElse(null);
    }

    /** Ends the errands that have waited since this time or longer. */
    void giveUp(long sinceNs) {
        while (!waiting.isEmpty() && waiting.peek().sinceNs - sinceNs <= 0) {
            waiting.remove().done.completeExceptionally(PendingCommand.notSent());
        }
        while (!sent.isEmpty() && (sent.peek().done.isDone() || sent.peek().sinceNs - sinceNs <= 0)) {
            PendingCommand errand = sent.remove();
            if (!errand.done.isDone()) {
                unanswered.remove(errand.clientSeq);
                errand.done.completeExceptionally(PendingCommand.statusUnknown());
            }
        }
    }

    @Override
    public void onRefused(RejectReason reason) {
        waiting.forEach(
                errand -> errand.done.completeExceptionally(Rejections.ofSession(config.participant(), reason)));
        waiting.clear();
        onTerminated(TerminationReason.NOT_ATTACHED);
    }

    @Override
    public void onTerminated(TerminationReason reason) {
        session = null;
        giveUp(System.nanoTime());
    }

    @Override
    public void onExecutionReport(ExecutionReportDecoder report) {
        answerOrder(report.header(), report.rejectReason());
    }

    @Override
    public void onOrderCancelReject(OrderCancelRejectDecoder report) {
        answer(report.header(), report.reason(), 0);
    }

    @Override
    public void onOrderMassCancelReport(OrderMassCancelReportDecoder report) {
        answer(
                report.massCancelId(),
                new PendingCommand.Receipt(
                        report.header().logPosition(), report.reason(), report.totalAffectedOrders(), false));
    }

    @Override
    public void onBusinessMessageReject(BusinessMessageRejectDecoder report) {
        answer(report.header(), report.reason(), 0);
    }

    @Override
    public void onAdminReport(AdminReportDecoder report) {
        answer(report.header(), report.reason(), 0);
    }

    @Override
    public void onAlertReport(AlertReportDecoder report) {
        answerOrder(report.header(), RejectReason.NONE);
    }

    @Override
    public void onListEnd(ListEndDecoder report) {
        answer(report.header(), RejectReason.NONE, report.eventSeq());
    }

    @Override
    public void onRequestRepeated(RequestRepeatedDecoder report) {
        RejectReason reason =
                report.reason() == RejectReason.DUPLICATE_REQUEST ? report.firstReason() : report.reason();
        answer(report.header().clientSeq(), new PendingCommand.Receipt(0, reason, report.eventSeq(), true));
    }

    @Override
    public void onMessageReject(MessageRejectDecoder reject) {
        if (reject.reason() == RejectReason.UNSUPPORTED_RULES) {
            answer(reject.clientSeq(), new PendingCommand.Receipt(0, reject.reason(), 0, false));
        }
    }

    private void answerOrder(ReportHeaderDecoder header, RejectReason reason) {
        PendingCommand errand = unanswered.get(header.clientSeq());
        if (errand != null && errand.kind.isAboutOrder()) {
            answer(header, reason, 0);
        }
    }

    private void answer(ReportHeaderDecoder header, RejectReason reason, long number) {
        answer(header.clientSeq(), new PendingCommand.Receipt(header.logPosition(), reason, number, false));
    }

    private void answer(long clientSeq, PendingCommand.Receipt receipt) {
        PendingCommand errand = unanswered.remove(clientSeq);
        if (errand != null) {
            errand.receipt.complete(receipt);
        }
    }
}
