package org.tallystick.engine.risk;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.codecs.types.Scope;
import org.tallystick.engine.request.Owner;

/** Finds the {@link LimitSet}s of participants, accounts and sessions. */
final class LimitTable {
    private static final int INSTRUMENT_BITS = 20;
    private static final int OWNER_BITS = 33;

    /** The sets of one owner. */
    static final class Sets {
        /** For all instruments; may be null. */
        LimitSet general;

        /** Null while it has none. */
        private Int2ObjectHashMap<LimitSet> byInstrument;

        /** Of a participant: its own sets and those of its accounts and sessions, by {@link #key}. */
        private NavigableMap<Long, LimitSet> all;

        /** Of a participant. */
        private OrderLimits latest;

        LimitSet of(int instrumentId) {
            return byInstrument == null ? null : byInstrument.get(instrumentId);
        }

        private boolean isEmpty() {
            return general == null && byInstrument == null;
        }
    }

    private Sets[] participants = {};
    private Sets[] accounts = {};
    private final Int2ObjectHashMap<Sets> sessions = new Int2ObjectHashMap<>();

    /** The sets that name an instrument, by that and then by owner. */
    private final NavigableMap<Long, LimitSet> byInstrument = new TreeMap<>();

    private int count;

    /** Orders the sets of one participant by scope, owner and instrument. */
    static long key(Owner owner, int instrumentId) {
        return Owner.key(owner.scope(), owner.id()) << INSTRUMENT_BITS | Math.max(0, instrumentId);
    }

    int count() {
        return count;
    }

    /** Null unless the participant, or one of its accounts or sessions, has a limit. */
    Sets participant(int id) {
        return id < participants.length ? participants[id] : null;
    }

    Sets account(int id) {
        return id < accounts.length ? accounts[id] : null;
    }

    Sets session(int id) {
        return sessions.isEmpty() ? null : sessions.get(id);
    }

    /** The sets in which an order counts; null where its participant has no limit. Valid until the next call. */
    OrderLimits of(int participantId, int accountId, int sessionId, int instrumentId, Amounts amounts) {
        Sets sets = participant(participantId);
        if (sets == null) {
            return null;
        }
        OrderLimits limits = sets.latest;
        if (!limits.isFor(accountId, sessionId, instrumentId)) {
            limits.begin(accountId, sessionId, instrumentId, amounts);
            limits.add(sets);
            limits.add(account(accountId));
            limits.add(session(sessionId));
        }
        return limits;
    }

    /** To be called before a limit of the participant changes or is read. */
    void settle(int participantId) {
        Sets sets = participant(participantId);
        if (sets != null) {
            sets.latest.forget();
        }
    }

    NavigableMap<Long, LimitSet> allOf(int participantId) {
        Sets sets = participant(participantId);
        return sets == null ? Collections.emptyNavigableMap() : sets.all;
    }

    void setTimeBack(long nowNs) {
        for (int id = 0; id < participants.length; id++) {
            settle(id);
            allOf(id).values().forEach(set -> set.setTimeBack(nowNs));
        }
    }

    LimitSet add(Owner owner, int instrumentId) {
        LimitSet set = new LimitSet(owner, instrumentId);
        int participantId = owner.participantId();
        if (participant(participantId) == null) {
            participants = put(participants, participantId, new Sets());
            participants[participantId].all = new TreeMap<>();
            participants[participantId].latest = new OrderLimits();
        }
        participants[participantId].all.put(key(owner, instrumentId), set);
        if (setsOf(owner) == null) {
            put(owner, new Sets());
        }
        Sets sets = setsOf(owner);
        if (instrumentId == Owner.NO_ID) {
            sets.general = set;
        } else {
            sets.byInstrument = sets.byInstrument == null ? new Int2ObjectHashMap<>() : sets.byInstrument;
            sets.byInstrument.put(instrumentId, set);
            byInstrument.put(placeOf(set), set);
        }
        count++;
        return set;
    }

    void remove(LimitSet set) {
        Owner owner = set.owner();
        Sets sets = setsOf(owner);
        if (set.instrumentId() == Owner.NO_ID) {
            sets.general = null;
        } else {
            sets.byInstrument.remove(set.instrumentId());
            sets.byInstrument.compact();
            byInstrument.remove(placeOf(set));
            sets.byInstrument = sets.byInstrument.isEmpty() ? null : sets.byInstrument;
        }
        if (sets.isEmpty() && owner.scope() != Scope.PARTICIPANT) {
            put(owner, null);
        }
        NavigableMap<Long, LimitSet> all = allOf(owner.participantId());
        all.remove(key(owner, set.instrumentId()));
        if (all.isEmpty()) {
            participants[owner.participantId()] = null;
        }
        count--;
    }

    private static long placeOf(LimitSet set) {
        return (long) set.instrumentId() << OWNER_BITS
                | Owner.key(set.owner().scope(), set.owner().id());
    }

    List<LimitSet> ofInstrument(long id) {
        return new ArrayList<>(
                byInstrument.subMap(id << OWNER_BITS, id + 1 << OWNER_BITS).values());
    }

    /** An owner's own sets. */
    List<LimitSet> ofOwner(Owner owner) {
        List<LimitSet> found = new ArrayList<>();
        Sets sets = setsOf(owner);
        if (sets != null && sets.general != null) {
            found.add(sets.general);
        }
        if (sets != null && sets.byInstrument != null) {
            sets.byInstrument.values().forEach(found::add);
        }
        return found;
    }

    private Sets setsOf(Owner owner) {
        return switch (owner.scope()) {
            case ACCOUNT -> account(owner.id());
            case SESSION -> session(owner.id());
            default -> participant(owner.id());
        };
    }

    private void put(Owner owner, Sets sets) {
        if (owner.scope() == Scope.ACCOUNT) {
            accounts = put(accounts, owner.id(), sets);
        } else if (sets == null) {
            sessions.remove(owner.id());
        } else {
            sessions.put(owner.id(), sets);
        }
    }

    private static Sets[] put(Sets[] table, int id, Sets sets) {
        Sets[] roomy = id < table.length ? table : Arrays.copyOf(table, Math.max(id + 1, table.length * 2));
        roomy[id] = sets;
        return roomy;
    }
}
