package org.tallystick.engine.session;

import java.util.Arrays;
import org.agrona.collections.Object2IntHashMap;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.types.RejectReason;

/** The participants of the exchange. The operator chooses their numbers; one is defined once and stays as it is. */
public final class Participants {
    public static final int MAX_REPRESENTED = 1000;
    public static final int OPERATOR_ID = 1;
    private static final int FIRST_CAPACITY = 16;
    private static final int[] NOBODY = {};

    private final int bound;
    private final Object2IntHashMap<String> idByName = new Object2IntHashMap<>(0);
    private Participant[] byId = new Participant[FIRST_CAPACITY];
    private int count;
    private int lastId;

    public Participants(int bound) {
        this.bound = bound;
    }

    /** Defines participant {@value #OPERATOR_ID}, operator and trader; answers as {@link #defineParticipant}. */
    public RejectReason defineOperator(String name) {
        return defineParticipant(OPERATOR_ID, name, Participant.OPERATOR | Participant.TRADER, NOBODY, 0);
    }

    /** Defines a participant, or changes nothing; answers why not, or {@code NONE}. */
    public RejectReason defineParticipant(int id, String name, int roles, int[] represented, int representedCount) {
        int[] sorted = NOBODY;
        RejectReason reason = check(id, name, roles, representedCount);
        if (reason == RejectReason.NONE && representedCount > 0) {
            sorted = Arrays.copyOf(represented, representedCount);
            Arrays.sort(sorted);
            reason = checkRepresented(sorted);
        }
        if (reason == RejectReason.NONE) {
            add(new Participant(id, name, roles, sorted));
        }
        return reason;
    }

    RejectReason check(int id, String name, int roles, int representedCount) {
        if (id < 1 || (roles & ~Participant.ALL_ROLES) != 0) {
            return RejectReason.BAD_VALUE;
        }
        if (representedCount > 0 && (roles & Participant.GATEWAY) == 0) {
            return RejectReason.BAD_VALUE;
        }
        if (!NameRules.isName(name)) {
            return RejectReason.BAD_TEXT;
        }
        if (NodePrincipal.isReserved(name)) {
            return RejectReason.RESERVED_NAME;
        }
        if (id > bound || representedCount > MAX_REPRESENTED) {
            return RejectReason.BOUND_REACHED;
        }
        return get(id) != null || idByName.containsKey(name) ? RejectReason.DUPLICATE_ID : RejectReason.NONE;
    }

    RejectReason checkRepresented(int[] sorted) {
        for (int i = 0; i < sorted.length; i++) {
            if (i > 0 && sorted[i] == sorted[i - 1]) {
                return RejectReason.BAD_VALUE;
            }
            if (get(sorted[i]) == null) {
                return RejectReason.UNKNOWN_PARTICIPANT;
            }
        }
        return RejectReason.NONE;
    }

    void add(Participant participant) {
        int id = participant.id();
        if (id >= byId.length) {
            byId = Arrays.copyOf(byId, (int) Math.min(Math.max(byId.length * 2L, id + 1L), bound + 1L));
        }
        byId[id] = participant;
        idByName.put(participant.name(), id);
        count++;
        lastId = Math.max(lastId, id);
    }

    public Participant get(int id) {
        return id > 0 && id < byId.length ? byId[id] : null;
    }

    public Participant byName(String name) {
        return get(idByName.getValue(name));
    }

    /** Whether a participant is defined and has a role, a bit of {@link Participant}. */
    public boolean hasRole(int participantId, int roleBit) {
        Participant participant = get(participantId);
        return participant != null && (participant.roles() & roleBit) != 0;
    }

    public int count() {
        return count;
    }

    /** No participant has a number above this one, the greatest defined. */
    public int lastId() {
        return lastId;
    }
}
