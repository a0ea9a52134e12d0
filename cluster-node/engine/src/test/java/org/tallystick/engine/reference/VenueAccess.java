package org.tallystick.engine.reference;

import org.tallystick.codecs.types.RejectReason;

/**
 * Who may use what in flows through the whole engine: session 1 is that of the operator, who may trade, sessions 2 and 4 those of
 * a trader, session 3 that of an auditor, who may not. Accounts belong to the operator and the trader in turn.
 */
public record VenueAccess(int accounts) implements ReferenceExchange.Access {
    /** The account of the house, and the session and participant that stand for nobody. */
    public static final int HOUSE = 0;

    public static final int OPERATOR = 1;
    public static final int TRADER = 2;
    public static final int AUDITOR = 3;

    /** The number of sessions, and the id of the trader's second one. */
    public static final int SESSIONS = 4;

    public static int participantOf(int sessionId) {
        return sessionId == SESSIONS ? TRADER : sessionId;
    }

    /** Whether an account is the one of its participant that has no name. */
    public static boolean isAnonymous(int account) {
        return account == 1;
    }

    /** The session whose participant owns an account; that participant has the same id. */
    public static int sessionOf(int account) {
        return account == HOUSE ? HOUSE : 2 - account % 2;
    }

    @Override
    public RejectReason check(int sessionId, int accountId) {
        if (sessionId == AUDITOR) {
            return RejectReason.NOT_AUTHORIZED;
        }
        if (accountId < 1 || accountId > accounts) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        return participantOf(sessionId) == sessionOf(accountId) ? RejectReason.NONE : RejectReason.NOT_OWNER;
    }
}
