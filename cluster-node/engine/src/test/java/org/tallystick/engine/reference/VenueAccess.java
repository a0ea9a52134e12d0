package org.tallystick.engine.reference;

import java.util.List;

/**
 * Who may use what in flows through the whole engine: session 1 is that of the operator, who may trade, sessions 2 and 4 those of
 * a trader, session 3 that of an auditor, who may not. Accounts belong to the operator and the trader in turn. A <em>guest</em> is a participant
 * that a flow defines. Its session has its id, and so have the hundreds of its accounts.
 */
public final class VenueAccess {
    /** The account of the house, and the session and participant that stand for nobody. */
    public static final int HOUSE = 0;

    public static final int OPERATOR = 1;
    public static final int TRADER = 2;
    public static final int AUDITOR = 3;

    /** The number of sessions, and the id of the trader's second one. */
    public static final int SESSIONS = 4;

    public static final int ACCOUNTS_OF_A_GUEST = 100;
    public static final int LAST_GUEST = 20;

    private VenueAccess() {}

    /** The name of a session's participant. Guests share one, so each must be closed before the next is defined. */
    public static String nameOf(int sessionId) {
        return sessionId > SESSIONS
                ? "GUEST"
                : List.of("OPS", "TRADER", "AUDITOR").get(participantOf(sessionId) - 1);
    }

    public static int participantOf(int sessionId) {
        return sessionId == SESSIONS ? TRADER : sessionId;
    }

    /** Whether an account is the one of its participant that has no name. */
    public static boolean isAnonymous(int account) {
        return account == 1;
    }

    /** The session whose participant owns an account; that participant has the same id. */
    public static int sessionOf(int account) {
        if (account >= ACCOUNTS_OF_A_GUEST) {
            return account / ACCOUNTS_OF_A_GUEST;
        }
        return account == HOUSE ? HOUSE : 2 - account % 2;
    }
}
