package org.tallystick.engine.risk;

/** What the market needs to know of accounts. */
public interface AccountOwners {
    /** Stands for every participant, and for no account. */
    int ANY = 0;

    int participantOf(int accountId);

    boolean isAnonymous(int accountId);

    /** The participant's account with the next greater id; {@link #ANY} where there is none. */
    int nextAccount(int participantId, int accountId);
}
