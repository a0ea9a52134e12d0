package org.tallystick.client.protection;

import org.tallystick.codecs.types.Scope;

/**
 * The subject of a risk limit or trading block: a whole participant, one account, or one session.
 *
 * @param participantId the participant, also if the owner is an account or a session
 * @param accountId     the account, or {@link #NO_ID} if the owner is not an account
 * @param sessionId     the session, or {@link #NO_ID} if the owner is not a session
 */
public record Owner(int participantId, int accountId, int sessionId) {
    /** The value of an absent id. */
    public static final int NO_ID = Integer.MIN_VALUE;

    /** {@return whether this owner is a participant, an account or a session} */
    public Scope scope() {
        if (sessionId != NO_ID) {
            return Scope.SESSION;
        }
        return accountId == NO_ID ? Scope.PARTICIPANT : Scope.ACCOUNT;
    }
}
