package org.tallystick.engine.session;

import java.util.Arrays;

/** A firm: its name, its role bits as in {@code Roles}, and whom it represents as a gateway, in rising order. */
public record Participant(int id, String name, int roles, int[] represented) {
    /** Role bit: may trade. */
    public static final int TRADER = 1;

    /** Role bit: may attach sessions of the participants that it represents. */
    public static final int GATEWAY = 1 << 1;

    /** Role bit: may read the event stream. */
    public static final int CONSUMER = 1 << 2;

    /** Role bit: may ask for hashes and read everything. */
    public static final int AUDITOR = 1 << 3;

    /** Role bit: may administer the exchange. */
    public static final int OPERATOR = 1 << 4;

    public static final int ALL_ROLES = TRADER | GATEWAY | CONSUMER | AUDITOR | OPERATOR;

    public boolean represents(int participantId) {
        return (roles & GATEWAY) != 0 && Arrays.binarySearch(represented, participantId) >= 0;
    }
}
