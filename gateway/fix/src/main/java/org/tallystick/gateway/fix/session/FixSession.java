package org.tallystick.gateway.fix.session;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.tallystick.codecs.entry.MemoReportDecoder;
import org.tallystick.codecs.entry.NoteReportDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TerminationReason;
import org.tallystick.gateway.fix.message.ExchangeReport;
import org.tallystick.gateway.fix.message.FillSums;
import org.tallystick.gateway.fix.message.FixBody;
import org.tallystick.gateway.fix.message.ListedReference;
import org.tallystick.gateway.fix.message.Outgoing;
import org.tallystick.gateway.fix.message.ReportWriter;
import org.tallystick.gateway.fix.reader.Subscriptions;
import org.tallystick.gateway.fix.session.RequestStep.Answers;
import org.tallystick.gateway.fix.session.RequestStep.Reply;
import org.tallystick.gateway.fix.socket.FixSocket;
import org.tallystick.gateway.fix.socket.MessageLog;
import quickfix.field.MsgType;
import quickfix.field.Text;

/** One FIX session, from a proved Logon until the exchange knows that its connection has ended. */
final class FixSession {
    /** While so much waits for the client, nothing is read from it, and its market data is merged. */
    private static final long PAUSE_BYTES = 4 << 20;

    /** Reports have only the gateway's limit, since one order can cause more than this. */
    private static final long MOST_MARKET_DATA_BYTES = 32 << 20;

    /** A short report takes over three times its bytes here, and a session keeps at least what its ring does. */
    private static final int MEMORY_PER_RING_BYTE = 4;

    /** For so long after a logon, all reports that the leader still had are kept for the client's ResendRequest. */
    private static final long RECOVERY_NS = TimeUnit.SECONDS.toNanos(60);

    private static final long CLOSING_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long CONFIRMATION_NS = TimeUnit.SECONDS.toNanos(3);

    private static final long CREDENTIAL_NS = TimeUnit.SECONDS.toNanos(1);

    private enum State {
        /** It reads the ring, up to the report of a first note. That gives the sequence numbers. */
        ATTACHING,
        /** The response to the Logon waits for its number. */
        LOGGING_ON,
        ACTIVE,
        /** Nothing is read any more. The last messages wait for their numbers. */
        CLOSING,
        DETACHING
    }

    final FixLogon logon;

    private final FixServices services;
    private final FixSocket socket;
    private final int participantId;
    private final ExchangeAttachment attachment;
    private final KeptMessages kept = new KeptMessages();
    private final Subscriptions subscriptions;
    private final FixRequests requests;
    private final RequestLine line;
    private final FixOutbox outbox;
    private final OutgoingSequence sequence;
    private final FixInbox inbox;
    private final MemoCache memos;
    private final ReportRoutes routes;
    private final SessionPeriod period;
    private final FillSums fillSums = new FillSums();
    private final QuoteMemos quoteMemos;
    private final StallDetector reporting = new StallDetector(15);
    private final StallDetector writing = new StallDetector(10);
    private final StallDetector pausing = new StallDetector(1);
    private final StallDetector leaving = new StallDetector(1);

    private State state = State.ATTACHING;
    private long stateNs = System.nanoTime();
    private boolean hasAsked;
    private boolean hasLoggedOn;

    /** The report of the first note; null before it. */
    private ExchangeReport numbers;

    private FixProtocol protocol;
    private DropCopySender dropCopy;

    /** Why the session is to end, or null. */
    private String ending;

    /** Whether the gateway ends it for no fault of the client. */
    private boolean isOrderly;

    /** Whether its period has ended, and the client has confirmed that. It counts as a Logout. */
    private boolean isEndConfirmed;

    /** Whose session it has attached. That goes by a name, which may just have passed to another participant. */
    private CompletableFuture<Integer> owner;

    private long mostKeptBytes = Long.MAX_VALUE;

    private final long beganNs = stateNs;

    /** What was kept of the reports before the logon; 0 once the client has had time to ask for them. */
    private long recoveredBytes;

    private boolean isStalled;

    private long checkedNs = stateNs;

    FixSession(FixServices services, FixSocket socket, FixLogon logon, int participantId) {
        this.services = services;
        this.socket = socket;
        this.logon = logon;
        ListedReference reference = services.lists().reference;
        this.participantId = participantId;
        subscriptions = new Subscriptions(services.market(), reference);
        attachment = new ExchangeAttachment(services.connection(), logon, this::onReport, this::onReportsLost);
        ReportWriter reports = new ReportWriter(
                reference,
                kept.recent,
                logon.sendsExtraTags(),
                logon.sendsMakerTags(),
                attachment.session::generationAt);
        memos = new MemoCache(attachment.session, services.lists());
        routes = new ReportRoutes(attachment.session, memos, kept.recent, this::tell);
        quoteMemos = new QuoteMemos(attachment.session, memos, kept.recent.quotes);
        period = new SessionPeriod(services, logon, attachment.session, memos, kept, this::tell);
        ReportDetails details = new ReportDetails(
                reports, routes, period, () -> new FillSearch(services, participantId, kept.recent.busts, this::tell));
        requests = new FixRequests(services, logon, attachment.session, kept.recent, details, subscriptions);
        line = new RequestLine(attachment.session, requests, services.lists(), routes, period::restart);
        outbox = new FixOutbox(services, socket, logon, participantId, details, attachment.session, this::tell);
        sequence = new OutgoingSequence(kept, outbox, logon.isDropCopy());
        inbox = new FixInbox(services, socket, logon.compId(), line, sequence, period, this::isLoggedOut, this::end);
        if (logon.subtractsBusts()) {
            kept.recent.busts.enable(report -> logon.isDropCopy() || report.isOrderOf(attachment.session.sessionId()));
        }
        event("logs on from " + socket + " with " + logon.credential().name());
    }

    private void event(String text) {
        services.log().add(logon.compId(), MessageLog.EVENT, text);
    }

    private void onReport(ExchangeReport report) {
        fillSums.follow(report);
        if (!logon.isDropCopy()) {
            kept.recent.busts.follow(report);
        }
        routes.onReport(report);
        requests.onReport(report);
        quoteMemos.onReport(report);
        if (services.lists().isCurrent()) {
            services.lists().reference.label(report);
        }
        if (report.templateId() == NoteReportDecoder.TEMPLATE_ID) {
            List<? extends Outgoing> own = line.takeNote(report.header().clientSeq());
            numbers = numbers == null && own != null ? report : numbers;
            sequence.onNote(report, own);
            period.onNumbered(report, own == null ? List.of() : own);
        } else if (report.templateId() == MemoReportDecoder.TEMPLATE_ID) {
            memos.onReport(report);
        } else if (report.number() > 0) {
            sequence.onReport(report);
        }
        if (state == State.ATTACHING) {
            recoveredBytes = kept.bytes();
        }
        trimKept();
    }

    private void trimKept() {
        kept.trim(Math.min(
                mostKeptBytes,
                recoveredBytes + MEMORY_PER_RING_BYTE * services.lists().ringBytes()));
    }

    private void onReportsLost() {
        requests.onReportsLost();
        sequence.onReportsLost();
        memos.onReportsLost();
        routes.onReportsLost();
        quoteMemos.onReportsLost();
        kept.recent.onReportsLost();
    }

    /** Notifies the client and the operator of what the gateway could not recover. */
    private void tell(String headline, String text) {
        services.metrics().count(FixMetrics.Counted.RECOVERIES_FAILED);
        services.warnings().accept(logon.compId() + ": " + text);
        line.add(new Reply(FixBody.news(headline, text)));
    }

    int work(long nowNs) {
        if (state != State.DETACHING && (attachment.session.isEnded() || line.hasLostNote())) {
            onExchangeLost();
        }
        int work = switch (state) {
            case ATTACHING -> attach();
            case LOGGING_ON -> logOn();
            case ACTIVE -> read() + push(nowNs);
            default -> 0;
        };
        if (ending != null && !isEnding()) {
            close();
        }
        if (state != State.DETACHING) {
            work += line.work(nowNs);
        }
        if (state == State.CLOSING && isConfirmed(nowNs) && line.isIdle() && (outbox.isEmpty() || socket.isClosed())) {
            detach();
        }
        if (state != State.DETACHING) {
            work += write(nowNs);
        } else if (isDetached(nowNs)) {
            // Not before, or the end of this attachment might supersede the client's logon at another gateway.
            socket.closeWhenQuiet(nowNs);
        }
        return work;
    }

    /** Whether the response to the last TestRequest is stored, or will not come. */
    private boolean isConfirmed(long nowNs) {
        if (period.awaitsAnswer() && nowNs - stateNs < CONFIRMATION_NS) {
            boolean isClosed = socket.isClosed();
            if (inbox.readConfirmation(protocol) || !isClosed) {
                isEndConfirmed = isOrderly && period.isOver() && !period.awaitsAnswer();
                return false;
            }
        }
        socket.discardInput();
        // The ids of quotes must not delay a cancel-on-disconnect.
        return !hasLoggedOn || period.save() && (logon.cancels(isLoggedOut()) || quoteMemos.save());
    }

    private int write(long nowNs) {
        return socket.isClosed() ? 0 : outbox.write(nowNs);
    }

    private void onExchangeLost() {
        Enum<?> reason = attachment.session.endReason();
        if (reason instanceof RejectReason && reason != RejectReason.STALE_ATTACH_ID) {
            refuse("the exchange rejects the session: " + reason);
        } else if (reason == TerminationReason.ACCESS_ENDED) {
            onAccessEnded();
        } else if (reason == TerminationReason.SUPERSEDED || reason == RejectReason.STALE_ATTACH_ID) {
            abort("another connection has the session");
        } else {
            abort(reason == null ? "the gateway has fallen behind the ring" : "the gateway has lost the exchange");
        }
    }

    /** The log gives no more numbers. The next one may be a report's, which the client must not skip if it returns. */
    private void onAccessEnded() {
        String why = "ACCESS_ENDED: " + logon.credential().participant()
                + " was closed, or this gateway no longer represents it";
        event("ends: " + why);
        write(System.nanoTime());
        PendingLogon.tell(logon.compId(), why, socket, services);
        detach();
    }

    private int attach() {
        if (numbers == null) {
            hasAsked = hasAsked || line.push(List.of());
            return 0;
        }
        owner = owner == null || owner.isCompletedExceptionally()
                ? services.lists().readParticipantId(logon.credential().participant())
                : owner;
        if (!owner.isDone() || owner.isCompletedExceptionally()) {
            return 0;
        }
        if (owner.join() != participantId) {
            onAccessEnded();
            return 1;
        }
        StoredNumbers stored = new StoredNumbers(attachment.session, numbers.as(new NoteReportDecoder()), kept.next());
        if (logon.mayTrade() && !quoteMemos.restore() || !period.open(stored.nextIn())) {
            return 0;
        }
        String closed = period.whyClosed();
        if (closed == null) {
            answerLogon(stored);
        } else if (logon.resets()) {
            refuse(closed);
        } else {
            // An engine would count a Logout, and then skip the first message of the next period.
            services.metrics().count(FixMetrics.Counted.LOGONS_REFUSED);
            abort(closed);
        }
        return 1;
    }

    private void refuse(String why) {
        services.metrics().count(FixMetrics.Counted.LOGONS_REFUSED);
        PendingLogon.tell(logon.compId(), why, socket, services);
        detach();
    }

    private void answerLogon(StoredNumbers stored) {
        enter(State.LOGGING_ON);
        keepAtMost(mostKeptBytes);
        line.onProcessed(stored.note().requestNumber());
        requests.onPeriod(period.startMs());
        protocol =
                new FixProtocol(services.dictionary(), logon.compId(), period.restarts() ? 1 : stored.nextIn(), inbox);
        if (logon.isDropCopy()) {
            dropCopy = new DropCopySender(
                    services,
                    participantId,
                    line,
                    kept.recent.busts,
                    stored.note().mark(),
                    numbers.eventSeq());
        }
        String rejection = stored.whyRejected(logon, period);
        if (rejection != null) {
            end(rejection);
            return;
        }
        protocol.logOn(logon.message(), period.restarts());
        line.onProcessed(protocol.nextIn() - 1L);
        if (stored.mayBeLost(logon)) {
            line.add(new Reply(stored.restoreNews()));
        }
    }

    private int logOn() {
        if (outbox.lastNumber() == 0) {
            if (socket.isClosed()) {
                end("the client has disconnected");
            }
            return 0;
        }
        enter(State.ACTIVE);
        hasLoggedOn = true;
        services.metrics().count(FixMetrics.Counted.LOGONS);
        if (logon.nextExpected() > 0 && logon.nextExpected() < sequence.firstNumber()) {
            sequence.resend(logon.nextExpected(), sequence.firstNumber());
        }
        return 1;
    }

    private int read() {
        boolean isClosed = socket.isClosed();
        int count =
                inbox.read(protocol, () -> ending == null && line.hasRoom() && isKeepingUp() && outbox.takesResend());
        // What it sent before it went still counts, unless that would delay the cancel of its orders.
        if (isClosed && (inbox.hasReadAll() || line.isWaiting() || !isKeepingUp() || !outbox.takesResend())) {
            end("the client has disconnected");
        }
        return count;
    }

    private boolean isKeepingUp() {
        return outbox.newBytes() < PAUSE_BYTES;
    }

    private int push(long nowNs) {
        period.save();
        quoteMemos.saveIfDue(nowNs, services.lists().ringBytes());
        if (!isKeepingUp() || !line.takesPush()) {
            return 0;
        }
        if (protocol.heartbeatSeconds() > 0 && outbox.hasNoResend() && period.askIfDue(nowNs, line::push)) {
            return 1;
        }
        subscriptions.collect(nowNs);
        if (!subscriptions.waiting().isEmpty() && line.push(subscriptions.waiting())) {
            subscriptions.take();
            return 1;
        }
        return dropCopy == null ? 0 : dropCopy.work();
    }

    /** Called about ten times a second. */
    void onTimer(long nowNs) {
        requests.onTimer(nowNs);
        boolean isAwaited = !line.isIdle() || state == State.ATTACHING;
        boolean isSilent = reporting.isStalled(isAwaited, attachment.session.nextReportSeq(), nowNs);
        boolean isSlow = writing.isStalled(!socket.hasRoom(), socket.writtenBytes(), nowNs);
        isStalled = pausing.isStalled(!socket.hasRoom(), socket.writtenBytes(), nowNs);
        if (recoveredBytes > 0 && nowNs - beganNs >= RECOVERY_NS) {
            recoveredBytes = 0;
            trimKept();
        }
        if (state == State.CLOSING && nowNs - stateNs >= CLOSING_NS) {
            abort("its last messages were not written in time");
        } else if (isSilent && (!line.isWaiting() || attachment.session.unacknowledged() > 0)) {
            abort("the exchange does not answer");
        } else if (isSlow || subscriptions.waitingBytes() > MOST_MARKET_DATA_BYTES) {
            closeSlow();
        } else if (state == State.ACTIVE) {
            watch(nowNs);
        }
    }

    private void watch(long nowNs) {
        if (leaving.isStalled(socket.isClosed(), 0, nowNs)) {
            // Under a throttle, what it has left behind could delay the cancel of its orders for minutes.
            line.dropUnsent();
            end("the client has disconnected");
        }
        if (inbox.hasReadAll()) {
            protocol.onTimer();
        }
        long heartbeatNs = TimeUnit.SECONDS.toNanos(protocol.heartbeatSeconds());
        // Early by one tick, so that the client does not wait longer than the interval.
        if (heartbeatNs > 0 && nowNs - outbox.writtenNs() >= heartbeatNs - FixSessions.TICK_NS && socket.hasRoom()) {
            line.push(List.of(new FixBody(MsgType.HEARTBEAT)));
        }
        if (nowNs - checkedNs >= CREDENTIAL_NS) {
            checkedNs = nowNs;
            if (!logon.credential().holds().getAsBoolean()) {
                line.dropUnsent();
                end("the " + logon.credential().name() + " is revoked");
            }
        }
        if (dropCopy != null && dropCopy.failure() != null) {
            end("the drop copy cannot be read: " + dropCopy.failure());
        }
        if (period.isOver()) {
            logOut(period.whyClosed());
        }
        if (kept.next() > FixProtocol.MOST_NUMBER) {
            end("sequence numbers end at " + FixProtocol.MOST_NUMBER + "; log on with ResetSeqNumFlag(141)");
        }
    }

    /** Ends with a Logout that has this text. */
    void end(String why) {
        ending = ending == null ? why : ending;
    }

    /** The same for no fault of the client. */
    void logOut(String why) {
        isOrderly |= ending == null && state == State.ACTIVE;
        end(why);
    }

    private void close() {
        event("ends: " + (isLoggedOut() ? "the client has logged out" : ending));
        if (protocol == null) {
            socket.close();
            detach();
            return;
        }
        enter(State.CLOSING);
        if (!isOrderly && !isLoggedOut()) {
            period.forgetQuestions();
        }
        boolean dropsUnsent = line.isWaiting() && !isLoggedOut();
        if (dropsUnsent) {
            line.dropUnsent();
        }
        boolean needsLogout = (dropsUnsent || !inbox.hasLogout()) && !socket.isClosed();
        List<FixBody> logout = List.of(new FixBody(MsgType.LOGOUT).add(Text.FIELD, ending));
        line.add(Answers.of(needsLogout ? isOrderly ? period.askBefore(logout, line.isIdle()) : logout : List.of()));
    }

    /** A Logout would not reach it. It finds the reason among the messages that it asks for at its next logon. */
    void closeSlow() {
        if (state == State.ACTIVE && ending == null) {
            String why = "the client did not read its messages fast enough";
            services.metrics().count(FixMetrics.Counted.SLOW_CLIENTS);
            services.warnings().accept(logon.compId() + " is closed: " + why);
            socket.close();
            line.dropUnsent();
            line.add(new Reply(FixBody.news("The connection was closed", why)));
            end(why);
        }
    }

    /** Closes without a Logout, for which there is no number. */
    void abort(String why) {
        if (state != State.DETACHING) {
            event("is closed: " + why);
            socket.close();
            detach();
        }
    }

    private void detach() {
        enter(State.DETACHING);
        attachment.end(isLoggedOut() || isEndConfirmed);
        subscriptions.endAll();
        requests.close();
        outbox.close();
        if (dropCopy != null) {
            dropCopy.close();
        }
        if (protocol != null) {
            protocol.close();
        }
    }

    private boolean isLoggedOut() {
        return protocol != null && protocol.isLoggedOut();
    }

    private void enter(State next) {
        state = next;
        stateNs = System.nanoTime();
    }

    boolean isEnding() {
        return state == State.CLOSING || state == State.DETACHING;
    }

    boolean isOver(long nowNs) {
        return isDetached(nowNs) && socket.isClosed();
    }

    private boolean isDetached(long nowNs) {
        return state == State.DETACHING && (attachment.isOver() || nowNs - stateNs >= CLOSING_NS);
    }

    /** Whether something is in flight that does not wake the gateway. */
    boolean isBusy() {
        return state != State.ACTIVE || !line.isIdle();
    }

    long nextIn() {
        return protocol == null ? 0 : protocol.nextIn();
    }

    long nextOut() {
        return kept.next();
    }

    long backlogBytes() {
        return isEnding() ? 0 : outbox.allBytes() + subscriptions.waitingBytes();
    }

    /** Whether much waits for a client that has read nothing for a second. */
    boolean isStalled() {
        return isStalled && backlogBytes() >= PAUSE_BYTES;
    }

    boolean isConnected() {
        return !socket.isClosed();
    }

    void keepAtMost(long bytes) {
        mostKeptBytes = bytes;
        kept.recent.holdLiveOrders(attachment.session.sessionId(), bytes / 2);
        kept.trim(bytes);
    }
}
