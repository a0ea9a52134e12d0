package org.tallystick.gateway.fix.session;

import org.tallystick.client.ExchangeSession;
import org.tallystick.codecs.entry.NoteReportDecoder;
import org.tallystick.gateway.fix.message.FixBody;

/** The sequence numbers that the exchange has for a session, as the report of a connection's first note states them. */
record StoredNumbers(ExchangeSession session, NoteReportDecoder note, long nextOut) {
    int nextIn() {
        return (int) Math.min(FixProtocol.MOST_NUMBER, note.requestNumber()) + 1;
    }

    /** Why a Logon cannot continue from them, or null. */
    String whyRejected(FixLogon logon, SessionPeriod period) {
        if (mayBeLost(logon) && !logon.resets() && !(period.restarts() && logon.number() == 1)) {
            return restoreText() + ". Log on with ResetSeqNumFlag(141), and do not resend old orders";
        }
        if (period.restarts()) {
            return period.whyNotReset(nextIn());
        }
        return logon.nextExpected() > nextOut
                ? "NextExpectedMsgSeqNum(789) is too high; the next message has " + nextOut
                : null;
    }

    /** Whether a restore may have lost some of the client's numbers, or its whole session. A ResendRequest would enter lost orders again. */
    boolean mayBeLost(FixLogon logon) {
        long generation = session.generation();
        boolean isUnknown = note.requestNumber() == 0 && (logon.number() > 1 || logon.nextExpected() > nextOut);
        return generation != session.generationAt(note.restartEventSeq()) || generation > 0 && isUnknown;
    }

    FixBody restoreNews() {
        return FixBody.news("The exchange was restored", restoreText() + ". Request your orders and positions");
    }

    private String restoreText() {
        return "EXCHANGE_RESTORED: generation " + session.generation()
                + " was restored from a backup, and later orders and fills are lost";
    }
}
