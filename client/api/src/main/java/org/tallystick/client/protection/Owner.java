package org.tallystick.client.protection;

import org.tallystick.codecs.types.Scope;

/**
 * Whose limit or block it is: a participant, one of its accounts, or one of its sessions.
 *
 * @param participantId the participant
 * @param accountId     its account, or {@link #NO_ID}
 * @param sessionId     its session, or {@link #NO_ID}
 */
public record Owner(int participantId, int accountId, int sessionId) {
    /** Value of an id that is not there. */
    public static final int NO_ID = Integer.MIN_VALUE;

    /** {@return which of the three it is} */
    public Scope scope() {
        if (sessionId != NO_ID) {
            return Scope.SESSION;
        }
        return accountId == NO_ID ? Scope.PARTICIPANT : Scope.ACCOUNT;
    }
}
