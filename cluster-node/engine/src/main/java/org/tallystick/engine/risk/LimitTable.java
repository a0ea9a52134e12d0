package org.tallystick.engine.risk;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.tallystick.codecs.types.Scope;
import org.tallystick.engine.request.Owner;

/** Finds the {@link LimitSet}s of participants, accounts and sessions. Orders use the indexes, and never the sorted maps. */
final class LimitTable {
    private static final int INSTRUMENT_BITS = 20;

    /** The sets of a participant, its accounts and its sessions, by {@link #key}. */
    private record Firm(NavigableMap<Long, LimitSet> sets) {}

    /** By participant id; null for a participant without a set. */
    private Firm[] firms = {};

    /** All sets, by {@link #key}. */
    private final NavigableMap<Long, LimitSet> all = new TreeMap<>();

    private final LimitIndex general = new LimitIndex();

    /** By instrument id; null for an instrument that no set names. */
    private LimitIndex[] byInstrument = {};

    /** Orders sets by scope, owner and instrument. */
    static long key(Owner owner, int instrumentId) {
        return Owner.key(owner.scope(), owner.id()) << INSTRUMENT_BITS | Math.max(0, instrumentId);
    }

    int count() {
        return all.size();
    }

    /** Whether the participant, or one of its accounts or sessions, has a limit. */
    boolean hasLimits(int participantId) {
        return participantId < firms.length && firms[participantId] != null;
    }

    /** An owner's set for an instrument, or for all with {@link Owner#NO_ID}; null if there is none. */
    LimitSet get(Scope scope, int ownerId, int instrumentId) {
        LimitIndex index = indexOf(instrumentId);
        return index == null ? null : index.get(scope, ownerId);
    }

    private LimitIndex indexOf(int instrumentId) {
        return instrumentId == Owner.NO_ID ? general : indexOfOne(instrumentId);
    }

    private LimitIndex indexOfOne(int instrumentId) {
        return instrumentId < byInstrument.length ? byInstrument[instrumentId] : null;
    }

    /** Lets the limits begin with the sets that all orders of a session share. False if the participant has no limit. */
    boolean findSession(int participantId, int sessionId, OrderLimits limits) {
        if (!hasLimits(participantId)) {
            return false;
        }
        limits.beginSession(
                participantId,
                sessionId,
                general.get(Scope.PARTICIPANT, participantId),
                general.get(Scope.SESSION, sessionId));
        return true;
    }

    /** Adds the other sets in which an order counts. */
    void collect(int participantId, int accountId, int sessionId, int instrumentId, OrderLimits limits) {
        limits.add(general.get(Scope.ACCOUNT, accountId));
        LimitIndex index = indexOfOne(instrumentId);
        if (index != null) {
            index.collect(participantId, accountId, sessionId, limits);
        }
    }

    long prefetch(int accountId, int instrumentId) {
        LimitIndex index = indexOfOne(instrumentId & Integer.MAX_VALUE);
        return general.prefetch(accountId) + (index == null ? 0 : index.prefetch(accountId));
    }

    NavigableMap<Long, LimitSet> allOf(int participantId) {
        return hasLimits(participantId) ? firms[participantId].sets : Collections.emptyNavigableMap();
    }

    void setTimeBack(long nowNs) {
        all.values().forEach(set -> set.setTimeBack(nowNs));
    }

    LimitSet add(Owner owner, int instrumentId) {
        LimitSet set = new LimitSet(owner, instrumentId);
        if (!hasLimits(owner.participantId())) {
            firms = put(firms, owner.participantId(), new Firm(new TreeMap<>()));
        }
        if (indexOf(instrumentId) == null) {
            byInstrument = put(byInstrument, instrumentId, new LimitIndex());
        }
        Long key = key(owner, instrumentId);
        all.put(key, set);
        allOf(owner.participantId()).put(key, set);
        indexOf(instrumentId).add(set);
        return set;
    }

    void remove(LimitSet set) {
        int participantId = set.owner().participantId();
        Long key = key(set.owner(), set.instrumentId());
        all.remove(key);
        allOf(participantId).remove(key);
        if (allOf(participantId).isEmpty()) {
            firms[participantId] = null;
        }
        LimitIndex index = indexOf(set.instrumentId());
        index.remove(set);
        if (index.isEmpty() && set.instrumentId() != Owner.NO_ID) {
            byInstrument[set.instrumentId()] = null;
        }
    }

    List<LimitSet> ofInstrument(int instrumentId) {
        LimitIndex index = indexOfOne(instrumentId);
        return index == null ? List.of() : index.all();
    }

    /** An owner's own sets. The owner of a session's sets need not name its participant. */
    List<LimitSet> ofOwner(Owner owner) {
        long first = key(owner, Owner.NO_ID);
        return new ArrayList<>(all.subMap(first, first + (1 << INSTRUMENT_BITS)).values());
    }

    private static <T> T[] put(T[] table, int id, T entry) {
        T[] roomy = id < table.length ? table : Arrays.copyOf(table, 2 * Integer.highestOneBit(id | 1));
        roomy[id] = entry;
        return roomy;
    }
}
