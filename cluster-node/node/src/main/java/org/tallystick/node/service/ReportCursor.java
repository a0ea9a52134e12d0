package org.tallystick.node.service;

import java.util.ArrayDeque;
import org.tallystick.engine.session.ReportBacklog;

/** How far the reports of one attachment were sent. When the attachment ends, it still sends those that there were. */
final class ReportCursor {
    final int sessionId;

    /** Null if Aeron does not know the connection, as after a restore. */
    final Outbox outbox;

    /** Null unless the node leads. */
    ReportBacklog reports;

    long nextSeq;

    /** The first report after the end of the attachment. */
    long endSeq = Long.MAX_VALUE;

    /** Replies that must not overtake earlier reports. */
    final ArrayDeque<WaitingReply> replies = new ArrayDeque<>(0);

    /** Until its ring is so full that the reports of a bundle leave before its end. */
    int reportsThatMayWait;

    /** Whether its outbox has it in a queue. */
    boolean isQueued;

    ReportCursor(int sessionId, Outbox outbox) {
        this.sessionId = sessionId;
        this.outbox = outbox;
    }

    boolean hasEnded() {
        return endSeq != Long.MAX_VALUE;
    }

    /** The number of the first report that it has no need to send now. */
    long limitSeq() {
        return Math.min(endSeq, reports.nextSeq());
    }

    /** The backlog follows only the session's present attachment. */
    void moveTo(long seq) {
        nextSeq = seq;
        if (!hasEnded()) {
            reports.sentBelow(seq);
        }
    }
}
