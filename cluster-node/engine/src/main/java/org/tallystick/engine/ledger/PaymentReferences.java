package org.tallystick.engine.ledger;

import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.engine.book.Rows;
import org.tallystick.engine.book.SideTable;
import org.tallystick.engine.index.DueHeap;
import org.tallystick.engine.risk.Quotas;

/**
 * The references of all booked payments, by participant: "References" in {@code docs/reference/clearing.md}. Operators and traders
 * have separate capacities, so no transfer can evict or block a deposit's reference.
 */
public final class PaymentReferences {
    /** Bytes of one range. */
    public static final int ROW_LENGTH = RangeSet.COLUMNS * Long.BYTES;

    /** One more than a payment adds, so that a reserve that was drawn on becomes free again. */
    private static final int MAX_EVICTIONS = 2;

    private final int capacity;
    private final IntPredicate isOperator;
    private final Listener listener;
    private final SideTable rows = new SideTable(RangeSet.COLUMNS);
    private final RangeSet empty = new RangeSet(rows);
    private final NavigableMap<Integer, RangeSet> byParticipant = new TreeMap<>();
    private final Group operators = new Group(new Quotas());
    private final Group traders;
    private boolean isInForce;
    private long forgotten;

    /** Receives each range that is evicted. */
    @FunctionalInterface
    public interface Listener {
        void onForgotten(int participantId, long first, long last, long lastUsedNs);
    }

    /** Participants that share one capacity. */
    private static final class Group {
        private final Quotas quotas;

        /** The one with the most ranges first, then by id. */
        private final DueHeap bySize = new DueHeap(new DueHeap.Places());

        private int ranges;

        private Group(Quotas quotas) {
            this.quotas = quotas;
        }
    }

    /** The capacity is in ranges, once for operators and once for traders. Only traders have a reserve and quotas. */
    public PaymentReferences(int capacity, Quotas quotas, IntPredicate isOperator, Listener listener) {
        this.capacity = capacity;
        this.isOperator = isOperator;
        this.listener = listener;
        traders = new Group(quotas);
    }

    public void follow(Rules rules) {
        isInForce = rules.has(Rules.Feature.LASTING_REFERENCES);
    }

    /** Older rules keep references only among the request keys. */
    public boolean isInForce() {
        return isInForce;
    }

    public boolean contains(int participantId, long reference) {
        return setOf(participantId).contains(reference);
    }

    /** Whether a new reference can be added. */
    public boolean hasRoom(int participantId, long reference, long nowNs) {
        return isWithinQuota(participantId)
                || setOf(participantId).touches(reference, reference)
                || isEvictable(groupOf(participantId).bySize.first(), nowNs)
                || isEvictable(participantId, nowNs);
    }

    /** Adds a new reference. The caller has checked that it fits. */
    public void add(int participantId, long reference, long nowNs) {
        Group group = groupOf(participantId);
        if (isFull(group) && !setOf(participantId).touches(reference, reference)) {
            int evicted = 0;
            while (evicted < MAX_EVICTIONS && isFull(group) && isEvictable(group.bySize.first(), nowNs)) {
                evictOldest(group.bySize.first());
                evicted++;
            }
            // Never a third participant's: whoever keeps the most ranges in use could then evict those of all others.
            if (evicted == 0 && !isWithinQuota(participantId)) {
                evictOldest(participantId);
            }
        }
        put(participantId, reference, reference, nowNs);
    }

    /** Adds a reference that older rules have booked, regardless of quotas. All request keys together fit one capacity. */
    public void takeOver(int participantId, long reference, long bookedNs) {
        put(participantId, reference, reference, bookedNs);
    }

    /** Whether a participant's ranges fit among those of operators, or of traders. */
    public boolean fitAmong(int participantId, boolean ofOperators) {
        return ofOperators == isOperator.test(participantId)
                || (ofOperators ? operators : traders).ranges
                                + setOf(participantId).size()
                        <= capacity;
    }

    /** Runs a change of a participant's roles, and moves its ranges to its new group. */
    public void regroup(int participantId, Runnable change) {
        groupOf(participantId).ranges -= setOf(participantId).size();
        groupOf(participantId).bySize.remove(participantId);
        change.run();
        resized(participantId, setOf(participantId).size());
    }

    /** Ranges from the future count as used now. */
    public void setTimeBack(long nowNs) {
        byParticipant.values().forEach(set -> set.setTimeBack(nowNs));
    }

    /** A participant is being closed. */
    public void forget(int participantId) {
        RangeSet set = setOf(participantId);
        int size = set.size();
        for (int i = 0; i < size; i++) {
            set.removeOldest((first, last, usedNs) -> {});
        }
        resized(participantId, -size);
    }

    /** Adds the next range of a snapshot; false if no engine can have written it. */
    public boolean restore(int participantId, long first, long last, long lastUsedNs) {
        RangeSet set = setOf(participantId);
        boolean isValid = first <= last
                && groupOf(participantId).ranges < capacity
                && !set.touches(first, last)
                && !set.wasUsedAfter(lastUsedNs);
        if (isValid) {
            put(participantId, first, last, lastUsedNs);
        }
        return isValid;
    }

    /** Reads the ranges as they are now, by participant, from the copy that a function makes of their table. */
    public NavigableMap<Integer, RangeSet.Cursor> cursors(Function<SideTable, Rows> copier) {
        Rows copy = byParticipant.isEmpty() ? rows : copier.apply(rows);
        NavigableMap<Integer, RangeSet.Cursor> cursors = new TreeMap<>();
        byParticipant.forEach((participantId, set) -> cursors.put(participantId, set.cursor(copy)));
        return cursors;
    }

    /** Bytes that such a copy takes. */
    public long copyLength() {
        return rows.memoryBytes();
    }

    public int operatorRanges() {
        return operators.ranges;
    }

    public int traderRanges() {
        return traders.ranges;
    }

    /** Ranges evicted since this engine started; not part of the replicated state. */
    public long forgottenRanges() {
        return forgotten;
    }

    private RangeSet setOf(int participantId) {
        return byParticipant.getOrDefault(participantId, empty);
    }

    private Group groupOf(int participantId) {
        return isOperator.test(participantId) ? operators : traders;
    }

    private boolean isFull(Group group) {
        return group.ranges >= group.quotas.common(capacity);
    }

    private boolean isWithinQuota(int participantId) {
        Group group = groupOf(participantId);
        return group.quotas.allows(capacity, group.ranges, setOf(participantId).size(), 1);
    }

    private boolean isEvictable(int participantId, long nowNs) {
        return setOf(participantId).hasUnusedSince(nowNs - MessageLimits.REQUEST_KEY_WINDOW_NS);
    }

    private void evictOldest(int participantId) {
        setOf(participantId)
                .removeOldest((first, last, usedNs) -> listener.onForgotten(participantId, first, last, usedNs));
        forgotten++;
        resized(participantId, -1);
    }

    private void put(int participantId, long first, long last, long timeNs) {
        int before = setOf(participantId).size();
        if (before == 0) {
            byParticipant.put(participantId, new RangeSet(rows));
        }
        setOf(participantId).add(first, last, timeNs);
        resized(participantId, setOf(participantId).size() - before);
    }

    private void resized(int participantId, int change) {
        Group group = groupOf(participantId);
        int size = setOf(participantId).size();
        group.ranges += change;
        group.bySize.remove(participantId);
        if (size == 0) {
            byParticipant.remove(participantId);
        } else {
            group.bySize.add(participantId, -size, participantId);
        }
    }
}
