package org.tallystick.engine.session;

import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.CancelOnDisconnect;

/**
 * A session of a participant, whose numbers run on until it is removed, whichever connections carry it. At most
 * one has it at a time: its <em>attachment</em>, which is negotiated, then established.
 */
public final class Session {
    public static final long NO_CONNECTION = Long.MIN_VALUE;
    static final long NO_DEADLINE = Long.MIN_VALUE;

    /** The greatest next clientSeq that a session can reach: then it is exhausted, and applies nothing more. */
    public static final long MAX_NEXT_SEQUENCE = 1L << 62;

    private final int id;
    private final int participantId;
    private final String name;

    final ReportRing reports;
    long nextClientSeq = 1;
    /** Last number that was named as missing in answer to a message that came too early, 0 where none. */
    long gapReportedTo;

    /** Attach id and token of the present attachment or, where detached, of the last one. */
    long attachId;

    long token;
    long connectionId = NO_CONNECTION;
    /** The connection that the present attachment took the session from. */
    long supersededConnectionId = NO_CONNECTION;

    /** The greatest attach id negotiated, with its token; established already where it is {@link #attachId}. */
    long negotiatedAttachId;

    long negotiatedToken;
    /** Where the negotiated attachment may be established, or was; no connection once it has ended. */
    long negotiatedConnectionId = NO_CONNECTION;

    CancelOnDisconnect cancelOnDisconnect = CancelOnDisconnect.NEVER;
    long cancelWindowNs;

    /** Role bits of the attached connection, kept here so that an order need not look for it. */
    int roles = KeyRole.ALL;
    /** When the window that is running ends, on its clock, and its place among those that are running. */
    long cancelDeadlineNs = NO_DEADLINE;

    int cancelWindowIndex;

    Session(int id, int participantId, String name, RingBudget budget) {
        this.id = id;
        this.participantId = participantId;
        this.name = name;
        this.reports = new ReportRing(budget, participantId);
    }

    /** Number of the session, from 1, given by the exchange in order of creation. Some numbers are left out. */
    public int id() {
        return id;
    }

    public int participantId() {
        return participantId;
    }

    /** Its name, unique among the sessions of its participant. */
    public String name() {
        return name;
    }

    public int roles() {
        return roles;
    }

    public long nextClientSeq() {
        return nextClientSeq;
    }

    public long nextReportSeq() {
        return reports.nextSeq();
    }

    /** Oldest report held; {@link #nextReportSeq()} where none is. */
    public long oldestReportSeq() {
        return reports.oldestSeq();
    }

    /** Oldest report that this process can send, from ring or backlog. It differs between nodes: only replies may use it. */
    long oldestSendableSeq() {
        return reports.backlog == null ? reports.oldestSeq() : reports.backlog.oldestSeq();
    }

    /** Bytes that its ring holds, or could grow to hold now. */
    public int ringBytes() {
        return reports.reach();
    }

    /** Null before its first {@code SessionNote}. */
    public GatewayNumbers gatewayNumbers() {
        return reports.numbers;
    }

    public GatewayNumbers beginGatewayNumbers() {
        reports.numbers = new GatewayNumbers();
        return reports.numbers;
    }

    public long attachId() {
        return attachId;
    }

    /** Connection that has the session, or {@link #NO_CONNECTION}. */
    public long connectionId() {
        return connectionId;
    }

    public boolean isAttached() {
        return connectionId != NO_CONNECTION;
    }

    /** Whether it is attached, or a client has negotiated it and may still establish it. */
    public boolean hasConnection() {
        return isAttached() || negotiatedConnectionId != NO_CONNECTION;
    }

    /** When its orders are to be cancelled for it, as established last. */
    public CancelOnDisconnect cancelOnDisconnect() {
        return cancelOnDisconnect;
    }

    /** Time in nanoseconds that a client has to attach again before its orders are cancelled. */
    public long cancelWindowNs() {
        return cancelWindowNs;
    }

    public boolean hasCancelWindow() {
        return cancelDeadlineNs != NO_DEADLINE;
    }

    boolean isAttachment(long byConnectionId, long byAttachId, long byToken) {
        return isAttached() && connectionId == byConnectionId && attachId == byAttachId && token == byToken;
    }

    /** Whether this is the attachment negotiated last, and has not ended. */
    boolean isNegotiated(long byConnectionId, long byAttachId, long byToken) {
        return negotiatedConnectionId != NO_CONNECTION
                && negotiatedConnectionId == byConnectionId
                && negotiatedAttachId == byAttachId
                && negotiatedToken == byToken;
    }

    boolean isOn(long someConnectionId) {
        return connectionId == someConnectionId || negotiatedConnectionId == someConnectionId;
    }

    void negotiate(long byConnectionId, long byAttachId, long byToken) {
        negotiatedConnectionId = byConnectionId;
        negotiatedAttachId = byAttachId;
        negotiatedToken = byToken;
    }

    /** Makes the negotiated attachment the present one of a session that is detached. */
    void attach(long takenFromConnectionId) {
        connectionId = negotiatedConnectionId;
        attachId = negotiatedAttachId;
        token = negotiatedToken;
        supersededConnectionId = takenFromConnectionId;
        gapReportedTo = 0;
    }

    /** Ends the present attachment, whose attach id is used up with it. */
    void detach() {
        connectionId = NO_CONNECTION;
        if (negotiatedAttachId == attachId) {
            negotiatedConnectionId = NO_CONNECTION;
        }
    }
}
