package org.tallystick.client;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.bundle.internal.BundledRows;
import org.tallystick.codecs.entry.AlreadyAppliedDecoder;
import org.tallystick.codecs.entry.EstablishmentAckDecoder;
import org.tallystick.codecs.entry.EstablishmentRejectDecoder;
import org.tallystick.codecs.entry.MessageRejectDecoder;
import org.tallystick.codecs.entry.NegotiationRejectDecoder;
import org.tallystick.codecs.entry.NegotiationResponseDecoder;
import org.tallystick.codecs.entry.NotAppliedDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.entry.RetransmitRejectDecoder;
import org.tallystick.codecs.entry.SequenceDecoder;
import org.tallystick.codecs.entry.TerminateDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TerminationReason;

/** The session layer of one session: attaches it, keeps its two sequences, and makes up for what was lost. */
final class SessionDialog {
    /** How far the session has come. */
    enum State {
        /** There is no connection now. */
        DETACHED,
        NEGOTIATING,
        ESTABLISHING,
        /** Established only in order to terminate, which cancels the orders that an earlier program has left. */
        CANCELLING,
        ESTABLISHED,
        /** The user has ended it, the exchange has not confirmed that. */
        TERMINATING,
        REFUSED,
        TERMINATED
    }

    private final Outbound connection;
    private final ExchangeSession session;
    private final SessionListener listener;
    private final long retryAfterNs;
    private final long idleIntervalNs;
    private final SessionMessages messages;
    private final UnacknowledgedMessages unacknowledged;
    private final Resending resending;
    private final LegDefaults legDefaults = new LegDefaults();
    private final IncomingReports reports;
    private final ReportDelivery delivery;
    /** By the number of their first event. */
    private final NavigableMap<Long, Long> generations = new TreeMap<>();

    private SessionConfig config;
    private RequestObserver observer = new RequestObserver() {};
    private State state = State.DETACHED;
    private Enum<?> endReason;

    private long attachId;
    private long overtakenAttachId;
    private long token;
    private int attachments;
    private int sessionId;
    private boolean hasBeenEstablished;
    private boolean isConnectionLost;
    private boolean isProbeDue;
    private boolean isAskingForEnd;
    private boolean isDue;
    private long deadlineNs;

    /** Whether the listener has been told that the session is established. A restart delays that. */
    private boolean isAnnounced;

    private boolean mustCancelLeftovers;

    /** When the table of sessions looks at this one next; its own. */
    long scheduledNs;

    /** Whether it waits for {@link #work}; the table's own. */
    boolean isQueued;

    SessionDialog(Outbound connection, ExchangeSession session, SessionConfig config, SessionListener listener) {
        this.connection = connection;
        this.session = session;
        this.config = config;
        this.listener = listener;
        this.retryAfterNs = config.retryAfter().toNanos();
        this.idleIntervalNs = config.idleInterval().toNanos();
        this.messages = new SessionMessages(connection);
        this.unacknowledged = new UnacknowledgedMessages(config.maxUnacknowledged(), config.bufferLength());
        this.resending = new Resending(
                connection,
                messages,
                unacknowledged,
                listener,
                config.maxAge().toNanos(),
                seq -> observer.onGivenUp(seq, unacknowledged.isUnsupported(seq)));
        this.reports = new IncomingReports(config.fromReportSeq(), listener, legDefaults);
        this.delivery = new ReportDelivery(this, reports, listener);
        this.deadlineNs = connection.nowNs() + retryAfterNs;
    }

    LegDefaults legDefaults() {
        return legDefaults;
    }

    Outbound connection() {
        return connection;
    }

    State state() {
        return state;
    }

    SessionConfig config() {
        return config;
    }

    ReportDelivery delivery() {
        return delivery;
    }

    RequestObserver observer() {
        return observer;
    }

    boolean takesCommands() {
        return state == State.ESTABLISHED && (isAnnounced || !delivery.isCatchingUp());
    }

    boolean takesReports() {
        return hasBeenEstablished && !isOver() && state != State.TERMINATING;
    }

    void cancelOnExit() {
        config = config.forCancelOnExit();
        mustCancelLeftovers = true;
    }

    /** Whether nothing will come of it any more. */
    boolean isOver() {
        return state == State.REFUSED || state == State.TERMINATED;
    }

    Enum<?> endReason() {
        return endReason;
    }

    int losses() {
        return reports.losses();
    }

    void observe(RequestObserver next) {
        observer = next;
    }

    /** Sends a {@code Sequence}, whose answer shows where the reports of the last transaction end. */
    void askWhetherAllIsReported() {
        if (!isAskingForEnd && state == State.ESTABLISHED) {
            isAskingForEnd = true;
            isDue = true;
            workOrWake();
        }
    }

    int sessionId() {
        return sessionId;
    }

    long generation() {
        return generationAt(Long.MAX_VALUE);
    }

    long generationAt(long eventSeq) {
        Map.Entry<Long, Long> restore = generations.isEmpty() ? null : generations.floorEntry(eventSeq);
        return restore == null ? 0 : restore.getValue();
    }

    long attachId() {
        return attachId;
    }

    /** The highest that it knows of its session. */
    long usedAttachId() {
        return Math.max(attachId, overtakenAttachId);
    }

    long token() {
        return token;
    }

    long deadlineNs() {
        return deadlineNs;
    }

    long retryAfterNs() {
        return retryAfterNs;
    }

    UnacknowledgedMessages unacknowledged() {
        return unacknowledged;
    }

    boolean isResending() {
        return resending.isPending();
    }

    /** Sends and keeps the message that was encoded at this offset; returns its number, or why it was not sent. */
    long send(int offset, int length) {
        long seq = unacknowledged.nextSeq();
        long result = isResending()
                ? 0
                : connection.offerCommand(unacknowledged.buffer(), offset, length, seq - unacknowledged.firstSeq());
        if (result < 0) {
            return result;
        }
        if (unacknowledged.isEmpty()) {
            deadlineNs = connection.nowNs() + retryAfterNs;
        }
        unacknowledged.keep(offset, length, connection.nowNs());
        resending.onKept(seq);
        return seq;
    }

    void terminate() {
        switch (state) {
            case ESTABLISHED, ESTABLISHING, CANCELLING -> {
                state = State.TERMINATING;
                delivery.close();
                isDue = true;
                workOrWake();
            }
            case DETACHED, NEGOTIATING -> end(TerminationReason.FINISHED);
            default -> {
                // Over, or about to be.
            }
        }
    }

    /** There is a connection: attach to it. */
    void onConnected() {
        if (state == State.DETACHED) {
            attach();
        }
    }

    /** The connection is lost; there will be another one, or not. */
    void onConnectionLost(boolean isFinal) {
        if (isOver()) {
            return;
        }
        if (isFinal || state == State.TERMINATING) {
            end(TerminationReason.CONNECTION_CLOSED);
            return;
        }
        state = State.DETACHED;
        attachments = 0;
        reports.onAttaching();
        isProbeDue = false;
        isDue = false;
        if (isAnnounced && !isConnectionLost) {
            isConnectionLost = true;
            listener.onDetached();
        }
    }

    /** The leader has changed: ask at once what was lost. */
    void onNewLeader() {
        askSoon();
    }

    void askSoon() {
        isDue = true;
        connection.wake(this);
    }

    /** Another session object of this connection has taken the session. */
    void onReplaced() {
        if (!isOver()) {
            end(TerminationReason.SUPERSEDED);
        }
    }

    /** Sends what is due; returns false where the connection takes no more now. */
    boolean work(long nowNs) {
        if (!isAnnounced) {
            announce();
        }
        if (nowNs - deadlineNs >= 0) {
            isDue = true;
        }
        if (isDue) {
            if (!sendOfState()) {
                return false;
            }
            isDue = false;
            progress();
        }
        return state != State.ESTABLISHED || sendRequests() && resend();
    }

    private void announce() {
        if (state == State.ESTABLISHED && !delivery.isCatchingUp()) {
            isAnnounced = true;
            listener.onEstablished(session);
        }
    }

    private boolean sendOfState() {
        return switch (state) {
            case NEGOTIATING -> messages.negotiate(config, attachId, token);
            case ESTABLISHING ->
                messages.establish(
                        config,
                        attachId,
                        token,
                        sessionId,
                        mustCancelLeftovers ? delivery.countedSeq() : reports.nextSeq());
            case ESTABLISHED -> {
                reports.askAgain();
                // Answered with what is missing, in either direction.
                yield messages.sequence(token, sessionId, unacknowledged.nextSeq());
            }
            case CANCELLING, TERMINATING -> messages.terminate(token, sessionId);
            default -> true;
        };
    }

    private boolean sendRequests() {
        if (!reports.sendRequest(messages, token, sessionId)) {
            return false;
        }
        if (isProbeDue) {
            // There is nothing to fill, so the answer is which number is expected.
            isProbeDue = !messages.sequenceFill(token, sessionId, unacknowledged.firstSeq());
        }
        return !isProbeDue;
    }

    private boolean resend() {
        switch (resending.round(token, sessionId)) {
            case MORE -> connection.wake(this);
            case BLOCKED -> {
                return false;
            }
            case NEEDS_ATTACHMENT -> attach();
            default -> {
                // What is not answered is asked for again after a while.
            }
        }
        return true;
    }

    private void workOrWake() {
        if (!work(connection.nowNs())) {
            connection.wake(this);
        }
    }

    void attachAgain() {
        if (state == State.ESTABLISHED) {
            attach();
        }
    }

    /** Begins an attachment with an id and a token of its own. */
    private void attach() {
        attachId = connection.newAttachId(this);
        token = connection.newToken();
        attachments++;
        state = State.NEGOTIATING;
        askSoon();
    }

    /** An answer of the session layer to this attachment. */
    void onNegotiationResponse(NegotiationResponseDecoder response) {
        if (state != State.NEGOTIATING) {
            return;
        }
        long known = generation();
        generations.clear();
        response.restores().forEach(each -> generations.put(each.restoreSeq(), each.generation()));
        if (hasBeenEstablished && generation() != known) {
            // Its numbers may fit by chance, and name other reports.
            listener.onRestored(generation());
            refuse(RejectReason.BAD_SEQUENCE);
            return;
        }
        if (hasBeenEstablished) {
            if (response.nextClientSeq() > unacknowledged.nextSeq()) {
                // Numbers were used that this session did not use: somebody else has it.
                end(TerminationReason.SUPERSEDED);
                return;
            }
            if (response.sessionId() != sessionId
                    || response.nextClientSeq() < unacknowledged.firstSeq()
                    || response.nextReportSeq() < reports.nextSeq()) {
                // The exchange does not know what it has said before: this is another log.
                refuse(RejectReason.BAD_SEQUENCE);
                return;
            }
        }
        sessionId = response.sessionId();
        if (!delivery.onNegotiated(
                SessionIdentity.of(response, connection.clusterId(), generation()), response.nextReportSeq())) {
            return;
        }
        mustCancelLeftovers &= !delivery.isRejectionDue();
        if (!mustCancelLeftovers) {
            reports.beginAt(response.nextReportSeq());
        }
        state = State.ESTABLISHING;
        isDue = true;
        workOrWake();
    }

    void onNegotiationReject(NegotiationRejectDecoder reject) {
        boolean isFirstTry = state == State.NEGOTIATING && !hasBeenEstablished && overtakenAttachId == 0;
        if (isFirstTry && connection.isAhead(reject.lastAttachId())) {
            // No later attachment can have it, so one of the two clocks is or was wrong.
            overtakenAttachId = reject.lastAttachId();
            attach();
        } else if (state == State.NEGOTIATING) {
            refuseOrSuperseded(reject.reason());
        }
    }

    void onEstablishmentAck(EstablishmentAckDecoder ack) {
        if (state != State.ESTABLISHING || ack.attachId() != attachId) {
            return;
        }
        if (mustCancelLeftovers && ack.nextClientSeq() > 1) {
            state = State.CANCELLING;
            connection.onEstablished(this);
            askSoon();
            return;
        }
        // A session that has never taken a command has no orders, and no reports.
        mustCancelLeftovers = false;
        reports.beginAt(ack.nextReportSeq());
        boolean isBack = isConnectionLost;
        if (hasBeenEstablished) {
            unacknowledged.acknowledgeBelow(ack.nextClientSeq());
        } else {
            unacknowledged.reset(ack.nextClientSeq());
        }
        boolean hasVersion5 = ack.actingVersion() >= BundledRows.MARKED_VERSION;
        resending.onAttached();
        state = State.ESTABLISHED;
        hasBeenEstablished = true;
        isConnectionLost = false;
        reports.onAttaching();
        progress();
        boolean hasVersion4 = ack.maxRowCount() != EstablishmentAckDecoder.maxRowCountNullValue();
        legDefaults.onAttached(hasVersion4);
        connection.onBundlesTaken(
                ack.maxBundleCount() != EstablishmentAckDecoder.maxBundleCountNullValue(), hasVersion4, hasVersion5);
        connection.onEstablished(this);
        delivery.onEstablished(ack.nextReportSeq(), ack.oldestReportSeq(), hasVersion5);
        if (isBack) {
            listener.onReattached(session);
        }
        workOrWake();
    }

    void onEstablishmentReject(EstablishmentRejectDecoder reject) {
        if (state == State.ESTABLISHING && reject.attachId() == attachId) {
            refuseOrSuperseded(reject.reason());
        }
    }

    void onNotApplied(NotAppliedDecoder notApplied) {
        if (state != State.ESTABLISHED) {
            return;
        }
        long from = Math.max(notApplied.fromClientSeq(), unacknowledged.firstSeq());
        acknowledgeBelow(notApplied.fromClientSeq());
        if (from < unacknowledged.nextSeq() && !(isResending() && from >= resending.next())) {
            resending.from(from);
            progress();
            listener.onResend(from);
        }
        workOrWake();
    }

    void onAlreadyApplied(AlreadyAppliedDecoder alreadyApplied) {
        if (state == State.ESTABLISHED) {
            acknowledgeBelow(alreadyApplied.nextClientSeq());
            progress();
            workOrWake();
        }
    }

    void onSequence(SequenceDecoder sequence) {
        if (state != State.ESTABLISHED) {
            return;
        }
        if (sequence.nextSeq() > reports.nextSeq()) {
            onReportsGivenBelow(sequence.nextSeq());
            return;
        }
        if (delivery.isRecovering()) {
            return;
        }
        isAskingForEnd = false;
        if (sequence.nextSeq() == reports.nextSeq()) {
            observer.onReportedBelow(unacknowledged.firstSeq());
        }
        if (!unacknowledged.isEmpty()) {
            // All reports are here, and messages are unanswered: reports of theirs may have been lost for good.
            isProbeDue = true;
            workOrWake();
        }
    }

    void onRetransmitReject(RetransmitRejectDecoder reject) {
        if (reject.reason() == RejectReason.HISTORY_LOST && hasBeenEstablished) {
            // Everything from the oldest follows by itself.
            delivery.onEvictedBelow(reject.oldestReportSeq());
        }
    }

    void onTerminate(TerminateDecoder terminate) {
        if (state == State.CANCELLING && terminate.reason() == TerminationReason.FINISHED) {
            onLeftoversCancelled();
        } else if (!isOver()) {
            end(terminate.reason());
        }
    }

    private void onLeftoversCancelled() {
        mustCancelLeftovers = false;
        attach();
    }

    void onMessageReject(MessageRejectDecoder reject) {
        RejectReason reason = reject.reason();
        if (reason == RejectReason.BAD_TOKEN && (attachments > 1 || connection.hasKey())) {
            // It was sent on an earlier attachment to this connection, or by somebody else in its name.
            return;
        }
        if (state == State.TERMINATING && reason == RejectReason.NOT_ATTACHED) {
            end(TerminationReason.FINISHED);
            return;
        }
        if (state == State.CANCELLING && reason == RejectReason.NOT_ATTACHED) {
            onLeftoversCancelled();
            return;
        }
        if (reason == RejectReason.UNSUPPORTED_RULES && state != State.TERMINATING) {
            onUnsupported(reject.clientSeq());
            return;
        }
        listener.onMessageReject(reject);
        if (state == State.ESTABLISHED || state == State.CANCELLING) {
            if (reason == RejectReason.SUPERSEDED) {
                end(TerminationReason.SUPERSEDED);
            } else if (reason == RejectReason.NOT_ATTACHED || reason == RejectReason.BAD_TOKEN) {
                end(TerminationReason.NOT_ATTACHED);
            }
        }
    }

    /** The exchange does not know messages of this template, of whichever session. */
    void onUnknownTemplate(int templateId) {
        for (long seq = unacknowledged.firstSeq(); seq < unacknowledged.nextSeq(); seq++) {
            if (unacknowledged.orders(seq).templateId() == templateId) {
                onUnsupported(seq);
            }
        }
    }

    /** It is given up on a new attachment: a copy that is still on its way could arrive after an upgrade. */
    private void onUnsupported(long seq) {
        if (unacknowledged.markUnsupported(seq) && state == State.ESTABLISHED) {
            attach();
        }
    }

    /** A report of this session; handed on if it is the next. */
    void onReport(DirectBuffer report, int templateId) {
        if (takesReports()) {
            long expected = reports.nextSeq();
            long reportSeq = delivery.onReport(report, templateId);
            if (reportSeq > expected && state == State.ESTABLISHED) {
                onReportsGivenBelow(reportSeq);
            }
        }
    }

    /** A report is being delivered. Its clientSeq may be absent. */
    void onAnswered(long clientSeq) {
        if (clientSeq != ReportHeaderDecoder.clientSeqNullValue()) {
            acknowledgeBelow(clientSeq + 1);
        }
        progress();
    }

    private void acknowledgeBelow(long seq) {
        unacknowledged.acknowledgeBelow(seq);
        if (isResending()) {
            connection.wake(this);
        }
    }

    private void onReportsGivenBelow(long seq) {
        if (!delivery.isFull() && reports.onGivenBelow(seq)) {
            progress();
            workOrWake();
        }
    }

    private void refuseOrSuperseded(RejectReason reason) {
        if (hasBeenEstablished && reason == RejectReason.STALE_ATTACH_ID) {
            // A later attachment than this one was made, and not by this session.
            end(TerminationReason.SUPERSEDED);
        } else {
            refuse(reason);
        }
    }

    void refuse(RejectReason reason) {
        state = State.REFUSED;
        delivery.close();
        endReason = reason;
        listener.onRefused(reason);
    }

    private void end(TerminationReason reason) {
        state = State.TERMINATED;
        delivery.close();
        endReason = reason;
        listener.onTerminated(reason);
    }

    private void progress() {
        boolean isIdle =
                state == State.ESTABLISHED && unacknowledged.isEmpty() && !reports.isMissing() && !isAskingForEnd;
        deadlineNs = connection.nowNs() + (isIdle ? idleIntervalNs : retryAfterNs);
    }
}
