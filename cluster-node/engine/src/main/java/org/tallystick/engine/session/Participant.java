package org.tallystick.engine.session;

import java.util.Arrays;
import org.agrona.collections.IntArrayList;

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

    /** Role bit: a gateway that represents every {@linkplain #isCustomer customer}. */
    public static final int ALL_TRADERS = 1 << 5;

    /** Role bit: may define customers and their accounts. */
    public static final int SIGNUP = 1 << 6;

    public static final int ALL_ROLES = TRADER | GATEWAY | CONSUMER | AUDITOR | OPERATOR | ALL_TRADERS | SIGNUP;

    /** Whether it has any of these role bits. */
    public boolean has(int roleBits) {
        return (roles & roleBits) != 0;
    }

    /** Whether trading is its only role, so that acting for it gives no power over others. */
    public boolean isCustomer() {
        return roles == TRADER;
    }

    /** Whether its list names a participant. */
    public boolean lists(int participantId) {
        return Arrays.binarySearch(represented, participantId) >= 0;
    }

    /** The other may be null. */
    public boolean represents(Participant other) {
        return other != null && has(GATEWAY) && (has(ALL_TRADERS) && other.isCustomer() || lists(other.id));
    }

    /** The same with a participant on its list, or without. */
    public Participant listing(int participantId, boolean isListed) {
        IntArrayList others = new IntArrayList(represented.clone(), represented.length, 0);
        others.removeInt(participantId);
        if (isListed) {
            others.addInt(participantId);
        }
        int[] sorted = others.toIntArray();
        Arrays.sort(sorted);
        return new Participant(id, name, roles, sorted);
    }
}
