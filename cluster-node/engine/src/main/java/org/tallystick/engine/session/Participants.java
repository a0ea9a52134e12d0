package org.tallystick.engine.session;

import java.util.Arrays;
import java.util.BitSet;
import org.agrona.collections.Object2IntHashMap;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.index.IdRegistry;

/** The participants of the exchange. The operator chooses their numbers. */
public final class Participants {
    public static final int MAX_REPRESENTED = 1000;
    public static final int OPERATOR_ID = 1;
    private static final int FIRST_CAPACITY = 16;
    private static final int[] NOBODY = {};

    private final IdRegistry ids;
    private final BitSet formerOperators = new BitSet();
    private final Object2IntHashMap<String> idByName = new Object2IntHashMap<>(0);
    private Participant[] byId = new Participant[FIRST_CAPACITY];

    public Participants(int bound) {
        ids = new IdRegistry(bound, MessageLimits.MAX_PARTICIPANT_ID);
    }

    public IdRegistry ids() {
        return ids;
    }

    /** Those that have lost the role, but may still have keys from that time. Only a snapshot changes it. */
    public BitSet formerOperators() {
        return formerOperators;
    }

    /** Whether one participant can have all of these role bits. */
    public static boolean areRoles(int roles) {
        return (roles & ~Participant.ALL_ROLES) == 0
                && (roles & (Participant.GATEWAY | Participant.ALL_TRADERS)) != Participant.ALL_TRADERS;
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
        if (id < 1 || !areRoles(roles)) {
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
        if (ids.isTooHigh(id) || representedCount > MAX_REPRESENTED) {
            return RejectReason.BOUND_REACHED;
        }
        return get(id) != null || idByName.containsKey(name) ? RejectReason.DUPLICATE_ID : ids.checkRoom(id, 0);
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
            byId = Arrays.copyOf(byId, 2 * Integer.highestOneBit(id));
        }
        byId[id] = participant;
        idByName.put(participant.name(), id);
        ids.add(id);
    }

    /** Its id and name stay. */
    void replace(Participant participant) {
        if (hasRole(participant.id(), Participant.OPERATOR) && !participant.has(Participant.OPERATOR)) {
            formerOperators.set(participant.id());
        }
        byId[participant.id()] = participant;
        ids.revise(1);
    }

    void remove(Participant participant) {
        byId[participant.id()] = null;
        idByName.removeKey(participant.name());
        formerOperators.clear(participant.id());
        ids.retire(participant.id());
    }

    /** The next greater id of a participant, or 0. */
    public int next(int id) {
        return ids.next(id);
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
        return ids.count();
    }

    /** No participant has a number above this one, the greatest defined. */
    public int lastId() {
        return ids.last();
    }
}
