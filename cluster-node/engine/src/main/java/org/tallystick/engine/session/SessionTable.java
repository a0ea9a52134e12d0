package org.tallystick.engine.session;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import org.agrona.collections.Int2IntCounterMap;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.collections.Object2IntHashMap;
import org.tallystick.engine.risk.Quotas;

/**
 * All sessions, by id and by name. Ids rise, so the record never confuses a removed session with a later one. Only after
 * 2^31 - 1 do they begin anew. The low bits of an id are its slot in an array, and an id whose slot is taken is passed
 * over. So arrays by session follow the bound and not the history.
 */
final class SessionTable {
    /** Sessions that operators may have beyond the bound: they need one to remove others. */
    static final int ROOM_FOR_OPERATORS = 64;

    private static final int MOST_SLOTS = 1 << 20;

    private final RingBudget budget;
    private final Quotas shares;
    private final Object2IntHashMap<String> idByName = new Object2IntHashMap<>(0);
    private final Int2IntCounterMap countByParticipant = new Int2IntCounterMap(0);
    private final Int2IntHashMap highestByParticipant = new Int2IntHashMap(0);
    private final List<Session> inOrder = new ArrayList<>();
    private Session[] bySlot = new Session[16];
    private int bound;
    private int slotMask;
    private int lastId;

    SessionTable(int bound, RingBudget budget, Quotas shares) {

        this.budget = budget;
        this.shares = shares;
        bound(bound);
    }

    /** At least half of the slots stay free, where the format allows it, so that few ids are passed over. */
    private static int maskOf(int bound) {
        return Math.min(MOST_SLOTS, Integer.highestOneBit(bound + ROOM_FOR_OPERATORS) * 4) - 1;
    }

    void bound(int maxSessions) {
        bound = maxSessions;
        slotMask = maskOf(bound);
        Arrays.fill(bySlot, null);
        inOrder.forEach(this::putInSlot);
    }

    /** With fewer slots, two ids may share one. */
    int leastBound() {
        int least = Math.max(1, count());
        while (!haveOwnSlots(maskOf(least))) {
            least = 2 * Integer.highestOneBit(least + ROOM_FOR_OPERATORS) - ROOM_FOR_OPERATORS;
        }
        return least;
    }

    private boolean haveOwnSlots(int mask) {
        BitSet slots = new BitSet();
        inOrder.forEach(session -> slots.set(session.id() & mask));
        return !slots.get(0) && slots.cardinality() == count();
    }

    private void putInSlot(Session session) {
        int slot = session.id() & slotMask;
        if (slot >= bySlot.length) {
            bySlot = Arrays.copyOf(bySlot, Integer.highestOneBit(slot) * 2);
        }
        bySlot[slot] = session;
    }

    int slotMask() {
        return slotMask;
    }

    Session get(int id) {
        Session session = inSlotOf(id);
        return session != null && session.id() == id ? session : null;
    }

    private Session inSlotOf(int id) {
        int slot = id & slotMask;
        return slot < bySlot.length ? bySlot[slot] : null;
    }

    /** Whether this id names no session, but lies among those that were given. */
    boolean wasRemoved(int id) {
        return id > 0 && id <= lastId && get(id) == null;
    }

    Session byName(int participantId, String name) {
        return get(idByName.getValue(Accounts.key(participantId, name)));
    }

    /**
     * Whether a participant may get one more session. A gateway has only half of the reserve: it could fill all of it with
     * the guaranteed shares of those whom it represents.
     */
    boolean hasRoomFor(Participant owner, boolean isByGateway) {
        if ((owner.roles() & Participant.OPERATOR) != 0) {
            return !isFull();
        }
        return shares.allows(bound, count(), countByParticipant.get(owner.id()), 1)
                && (!isByGateway || 2L * count() < bound + shares.common(bound));
    }

    /** Whether not even an operator can get one more. */
    boolean isFull() {
        return count() >= bound + (shares.isInForce() ? ROOM_FOR_OPERATORS : 0);
    }

    Session create(int participantId, String name) {
        do {
            lastId = lastId == Integer.MAX_VALUE ? 1 : lastId + 1;
        } while (!isFree(lastId));
        return add(lastId, participantId, name);
    }

    /** Slot 0 stands for no session in the lists of orders. */
    boolean isFree(int id) {
        return (id & slotMask) != 0 && inSlotOf(id) == null;
    }

    /** Adds a session under an id that {@link #isFree}. */
    Session add(int id, int participantId, String name) {
        Session session = new Session(id, participantId, name, budget);
        putInSlot(session);
        inOrder.add(placeOf(id), session);
        idByName.put(Accounts.key(participantId, name), id);
        countByParticipant.incrementAndGet(participantId);
        highestByParticipant.put(participantId, Math.max(id, highestByParticipant.get(participantId)));
        return session;
    }

    void remove(Session session) {
        bySlot[session.id() & slotMask] = null;
        inOrder.remove(placeOf(session.id()));
        idByName.removeKey(Accounts.key(session.participantId(), session.name()));
        countByParticipant.decrementAndGet(session.participantId());
        session.reports.release();
        if (highestByParticipant.get(session.participantId()) == session.id()) {
            findHighest(session.participantId(), placeOf(session.id()));
        }
    }

    private void findHighest(int participantId, int belowPlace) {
        highestByParticipant.remove(participantId);
        for (int place = belowPlace - 1; place >= 0; place--) {
            if (at(place).participantId() == participantId) {
                highestByParticipant.put(participantId, at(place).id());
                return;
            }
        }
    }

    /** The participant's session with the highest id, or null. */
    Session highestOf(int participantId) {
        return get(highestByParticipant.get(participantId));
    }

    /** The place of the first session whose id is this one or greater; {@link #count} where there is none. */
    int placeOf(long id) {
        int low = 0;
        int high = count();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (at(middle).id() < id) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** A session by its place in the order of ids, from 0. */
    Session at(int place) {
        return inOrder.get(place);
    }

    List<Session> all() {
        return Collections.unmodifiableList(inOrder);
    }

    int count() {
        return inOrder.size();
    }

    /** The id that was given last, 0 before the first. */
    int lastId() {
        return lastId;
    }

    void restoreLastId(int id) {
        lastId = id;
    }

    /** Whether the ids run from 1 to the last without a gap, as they do until a session is removed. */
    boolean isUnbroken() {
        return lastId == count() && placeOf(lastId + 1L) == count();
    }
}
