package org.tallystick.engine.session;

import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.entry.RetransmitRequestDecoder;
import org.tallystick.codecs.entry.SequenceDecoder;
import org.tallystick.codecs.entry.SequenceFillDecoder;
import org.tallystick.codecs.entry.TerminateDecoder;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.EgressSink;
import org.tallystick.engine.Transaction;
import org.tallystick.engine.risk.Quotas;

/**
 * The session protocol of {@code docs/reference/protocol.md}: every message of a client is applied once, in the order of its
 * numbers, and every report can be had again. State changes by log inputs alone; whether a reply arrives never matters.
 */
public final class Sessions {
    /** Sessions that there can be beyond the bound of the genesis. */
    public static final int ROOM_FOR_OPERATORS = SessionTable.ROOM_FOR_OPERATORS;

    private final Connections connections;
    private final SessionTable table;
    private final SessionEvents events;
    private final SessionReplies replies;
    private final EgressSink egress;
    private final Attachments attachments;
    private final PatienceClock clock;
    private final CancelWindows windows;
    private final RingBudget budget;
    private final Generations generations = new Generations();
    private final SessionMemos memos = new SessionMemos();

    /** Takes the reports of sessions that were removed, such as that of a trade bust. Nobody reads it. */
    private final ReportRing discarded =
            new ReportRing(new RingBudget(RingBudget.MIN_CAPACITY, RingBudget.MIN_CAPACITY, 1));

    private boolean joinsFrames = true;

    public Sessions(
            int maxSessions,
            RingBudget budget,
            Quotas shares,
            Participants participants,
            Connections connections,
            SessionEvents events,
            SessionReplies replies,
            EgressSink egress,
            PatienceClock clock,
            SessionOrders orders) {
        this.connections = connections;
        this.table = new SessionTable(maxSessions, budget, shares);
        this.events = events;
        this.replies = replies;
        this.egress = egress;
        this.clock = clock;
        this.budget = budget;
        this.windows = new CancelWindows(clock, events, orders, table);
        this.attachments =
                new Attachments(participants, connections, table, events, replies, egress, windows, generations);
    }

    /** Names a session, creates it on first use, and proposes an attachment of it to a connection. */
    public void negotiate(long connectionId, long attachId, long token, String participantName, String sessionName) {
        attachments.negotiate(connectionId, attachId, token, participantName, sessionName);
    }

    /** Makes the negotiated attachment the session's, in place of an older one; repeated, it is only answered again. */
    public void establish(
            long connectionId,
            int sessionId,
            long attachId,
            long token,
            long nextReportSeq,
            CancelOnDisconnect cancelOnDisconnect,
            long cancelWindowNs) {
        attachments.establish(
                connectionId, sessionId, attachId, token, nextReportSeq, cancelOnDisconnect, cancelWindowNs);
    }

    /** Decides about a sequenced message before all else in it is looked at. {@code APPLY} uses its number up. */
    public Admission accept(long connectionId, int sessionId, long token, long clientSeq, int templateId) {
        Session session = table.get(sessionId);
        RejectReason reason = check(sessionId, session, connectionId, token);
        if (reason == RejectReason.NONE && (clientSeq < 1 || clientSeq >= Session.MAX_NEXT_SEQUENCE)) {
            reason = RejectReason.BAD_SEQUENCE;
        }
        if (reason != RejectReason.NONE) {
            refuse(connectionId, sessionId, clientSeq, templateId, reason);
            return Admission.REFUSED;
        }
        long expected = session.nextClientSeq;
        if (clientSeq == expected) {
            session.nextClientSeq = expected + 1;
            return Admission.APPLY;
        }
        if (clientSeq < expected) {
            replies.alreadyApplied(session, clientSeq);
            return Admission.ALREADY_APPLIED;
        }
        if (session.gapReportedTo < expected) {
            session.gapReportedTo = clientSeq - 1;
            events.sequenceGap(session, expected, clientSeq - expected);
            replies.notApplied(session, clientSeq - expected);
        }
        return Admission.NOT_APPLIED;
    }

    /** Uses up the next numbers of a session at once; false, and nothing changes, unless {@link #accept} would apply each. */
    public boolean acceptAll(long connectionId, Session session, long token, long firstClientSeq, int count) {
        boolean areNext = check(session.id(), session, connectionId, token) == RejectReason.NONE
                && firstClientSeq == session.nextClientSeq
                && firstClientSeq + count < Session.MAX_NEXT_SEQUENCE;
        if (areNext) {
            session.nextClientSeq += count;
        }
        return areNext;
    }

    /** For a replay that stops between rows: of the numbers that {@link #acceptAll} took, only those up to this one count. */
    public void acceptUpTo(int sessionId, long clientSeq) {
        get(sessionId).nextClientSeq = clientSeq + 1;
    }

    /** Whether the commands that a session sends as rows share a frame. */
    public boolean joinsFrames() {
        return joinsFrames;
    }

    public void joinFrames(boolean isOn) {
        joinsFrames = isOn;
    }

    private RejectReason check(int sessionId, Session session, long connectionId, long token) {
        if (session != null && session.connectionId == connectionId && session.isAttached()) {
            return session.token == token ? RejectReason.NONE : RejectReason.BAD_TOKEN;
        }
        if (!connections.isKnown(connectionId)) {
            return RejectReason.UNKNOWN_CONNECTION;
        }
        if (session == null) {
            // On NOT_ATTACHED every client library stops sending, and tells its user.
            return table.wasRemoved(sessionId) ? RejectReason.NOT_ATTACHED : RejectReason.UNKNOWN_SESSION;
        }
        return session.isAttached() && session.supersededConnectionId == connectionId
                ? RejectReason.SUPERSEDED
                : RejectReason.NOT_ATTACHED;
    }

    private void refuse(long connectionId, int sessionId, long clientSeq, int templateId, RejectReason reason) {
        events.messageRefused(connectionId, sessionId, clientSeq, templateId, reason);
        replies.messageReject(connectionId, sessionId, clientSeq, templateId, reason);
    }

    private Session attached(long connectionId, int sessionId, long token, int templateId) {
        Session session = table.get(sessionId);
        RejectReason reason = check(sessionId, session, connectionId, token);
        if (reason != RejectReason.NONE) {
            refuse(connectionId, sessionId, Transaction.NO_SEQUENCE, templateId, reason);
            return null;
        }
        return session;
    }

    /** Answered with {@code NotApplied} where numbers before the client's next are missing, and {@code Sequence}. */
    public void sequence(long connectionId, int sessionId, long token, long nextSeq) {
        Session session = attached(connectionId, sessionId, token, SequenceDecoder.TEMPLATE_ID);
        if (session == null || isRefused(session, nextSeq, SequenceDecoder.TEMPLATE_ID)) {
            return;
        }
        if (nextSeq > session.nextClientSeq) {
            replies.notApplied(session, nextSeq - session.nextClientSeq);
        }
        replies.sequence(session);
    }

    private boolean isRefused(Session session, long nextSeq, int templateId) {
        if (nextSeq >= 1 && nextSeq <= Session.MAX_NEXT_SEQUENCE) {
            return false;
        }
        refuse(session.connectionId, session.id(), Transaction.NO_SEQUENCE, templateId, RejectReason.BAD_SEQUENCE);
        return true;
    }

    /** The client gives up its numbers up to, and not including, a new next one. */
    public void sequenceFill(long connectionId, int sessionId, long token, long newNextClientSeq) {
        Session session = attached(connectionId, sessionId, token, SequenceFillDecoder.TEMPLATE_ID);
        if (session == null || isRefused(session, newNextClientSeq, SequenceFillDecoder.TEMPLATE_ID)) {
            return;
        }
        long from = session.nextClientSeq;
        if (newNextClientSeq > from) {
            session.nextClientSeq = newNextClientSeq;
            events.sequenceFilled(session, from, newNextClientSeq);
        } else {
            replies.alreadyApplied(session, newNextClientSeq - 1);
        }
    }

    /** The client asks for its reports from one on. */
    public void retransmitRequest(long connectionId, int sessionId, long token, long fromReportSeq) {
        Session session = attached(connectionId, sessionId, token, RetransmitRequestDecoder.TEMPLATE_ID);
        if (session == null) {
            return;
        }
        if (fromReportSeq < 1 || fromReportSeq > session.nextReportSeq()) {
            replies.retransmitReject(session, fromReportSeq, RejectReason.BAD_SEQUENCE);
            return;
        }
        if (fromReportSeq >= session.oldestSendableSeq()) {
            replies.retransmission(session, fromReportSeq);
        }
        attachments.sendFrom(session, fromReportSeq);
    }

    /** The client ends the attachment; the session and its numbers stay. Answered with {@code Terminate FINISHED}. */
    public void terminate(long connectionId, int sessionId, long token) {
        Session session = attached(connectionId, sessionId, token, TerminateDecoder.TEMPLATE_ID);
        if (session != null) {
            attachments.terminate(session);
            windows.beginCancels();
        }
    }

    /** A connection was closed: all its sessions are detached, in order of their numbers. */
    public void onClose(long connectionId) {
        attachments.onClose(connectionId);
        windows.beginCancels();
    }

    /** Closes all connections. */
    public void closeAll() {
        while (connections.count() > 0) {
            attachments.onClose(connections.at(0).id());
        }
        windows.beginCancels();
    }

    public Generations generations() {
        return generations;
    }

    /** The timer fired: at most so many windows that are over end. Whoever calls this lets the cancels begin. */
    public void onTimer(long most) {
        clock.onTimer();
        if (!clock.isFlow()) {
            windows.endThoseOver(most);
        }
    }

    /** A command moved engine time in clock mode {@code FLOW}: windows that are over end before it is applied. */
    public void onFlowTime() {
        if (windows.count() > 0) {
            windows.endThoseOver(Long.MAX_VALUE);
            windows.beginCancels();
        }
    }

    /** A new term of leadership began: clients had no leader to attach to, so every window that is running begins anew. */
    public void onNewTerm() {
        clock.onNewTerm();
        windows.restart();
    }

    public PatienceClock clock() {
        return clock;
    }

    public int cancelWindows() {
        return windows.count();
    }

    CancelWindows windows() {
        return windows;
    }

    public ReportRing ringOf(int sessionId) {
        Session session = table.get(sessionId);
        return session == null ? discardedRing() : session.reports;
    }

    private ReportRing discardedRing() {
        if (table.isUnbroken()) {
            throw new IllegalArgumentException("a report for a session that never existed");
        }
        return discarded;
    }

    /** The ring of a session has a new report. */
    public void onReport(int sessionId) {
        Session session = table.get(sessionId);
        if (session != null && session.isAttached()) {
            egress.onReportsReady(sessionId);
        }
    }

    private Session require(int sessionId) {
        Session session = table.get(sessionId);
        if (session == null) {
            throw new IllegalArgumentException("there is no session " + sessionId);
        }
        return session;
    }

    /** Wraps a report until the next call of this object; false, and the view untouched, where it is not held. */
    public boolean pollReport(int sessionId, long reportSeq, UnsafeBuffer view) {
        Session session = table.get(sessionId);
        return session != null && session.reports.poll(reportSeq, view);
    }

    public long nextReportSeq(int sessionId) {
        return require(sessionId).nextReportSeq();
    }

    /** Oldest report held of a session there is; its next reportSeq where none is. */
    public long oldestReportSeq(int sessionId) {
        return require(sessionId).oldestReportSeq();
    }

    /** Lets sending go on, after a snapshot was read, from the next report of every attached session. */
    public void resumeEgress() {
        for (Session session : table.all()) {
            if (session.isAttached()) {
                egress.onSendFrom(session.id(), session.connectionId(), session.nextReportSeq());
            }
        }
    }

    public Session get(int sessionId) {
        return table.get(sessionId);
    }

    /** The session with the least id that is this one or greater, or null. */
    public Session from(long sessionId) {
        int place = table.placeOf(sessionId);
        return place < table.count() ? table.at(place) : null;
    }

    /** All sessions, by id. */
    public List<Session> all() {
        return table.all();
    }

    /** The bits of an id in which any two sessions differ. They are never all 0. */
    public int slotMask() {
        return table.slotMask();
    }

    /** Removes a session that has no connection and no cancel window, and to which nothing else in the state refers. */
    public void remove(Session session) {
        if (session.hasConnection() || session.hasCancelWindow()) {
            throw new IllegalStateException("session " + session.id() + " is in use");
        }
        memos.remove(session);
        table.remove(session);
        events.sessionRemoved(session);
    }

    public SessionMemos memos() {
        return memos;
    }

    /** A participant's sessions, by id. */
    public List<Session> of(int participantId) {
        List<Session> own = new ArrayList<>(table.all());
        own.removeIf(session -> session.participantId() != participantId);
        return own;
    }

    /** Detaches and removes a session of a participant that is being closed. */
    void end(Session session) {
        attachments.review(session, true);
        windows.onAttached(session);
        remove(session);
    }

    /** Rights have changed: detaches every session whose connection may no longer act for it. */
    void review() {
        table.all().forEach(session -> attachments.review(session, false));
        windows.beginCancels();
    }

    /** The lowest capacity limit under which all sessions can stay. */
    public int leastBound() {
        return table.leastBound();
    }

    /** Sets capacity limits, none of them below its usage. */
    public void bound(int maxSessions, long ringBytesPerSession, long ringBytesTotal) {
        table.bound(maxSessions);
        budget.bound(ringBytesPerSession, ringBytesTotal, maxSessions);
        table.all().forEach(session -> session.reports.followBudget());
    }

    public int largestRing() {
        int bytes = RingBudget.MIN_CAPACITY;
        for (Session session : table.all()) {
            bytes = Math.max(bytes, session.reports.capacity());
        }
        return bytes;
    }

    public int count() {
        return table.count();
    }

    public RingBudget budget() {
        return budget;
    }

    /** This session if the participant has it, or else its session with the highest id; null where it has none. */
    public Session ownOrHighest(int participantId, int sessionId) {
        Session session = table.get(sessionId);
        return session != null && session.participantId() == participantId ? session : table.highestOf(participantId);
    }

    SessionTable table() {
        return table;
    }
}
