package org.tallystick.engine.risk;

import org.tallystick.engine.request.Owner;

/** What the market needs to know of accounts. */
public interface AccountOwners {
    /** Stands for every participant, and for no account. */
    int ANY = 0;

    int participantOf(int accountId);

    boolean isAnonymous(int accountId);

    /** The participant's account with the next greater id; {@link #ANY} where there is none. */
    int nextAccount(int participantId, int accountId);

    /** The session that gets a report about an account: this one if its owner still has it, or else another; may be absent. */
    default int reportSession(int accountId, int sessionId) {
        return sessionId > 0 ? sessionId : Owner.NO_ID;
    }
}
