package org.tallystick.gateway.market;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongFunction;

/** The recent items of one channel, by the numbers of their events. Many of these share one {@link Room}. */
final class Recent<T> {
    /** Room for so many items; the oldest item of all goes first. */
    static final class Room {
        private static final Format<Object> OWNER = Format.known(Object.class);

        private final ArrayDeque<Recent<?>> owners = new ArrayDeque<>();
        private final int capacity;

        Room(int capacity) {
            this.capacity = capacity;
        }

        /** To be called after all its lists are saved. */
        void save(Capture out) {
            out.all(
                    owners.stream()
                            .filter(owner -> !owner.isRetired)
                            .map(Object.class::cast)
                            .toList(),
                    OWNER);
        }

        void dropUpTo(long seq) {
            while (!owners.isEmpty() && owners.peek().oldestInRoom() <= seq) {
                owners.remove().giveWay();
            }
        }

        void load(StateInput in) {
            in.all(OWNER).forEach(owner -> owners.add((Recent<?>) owner));
        }
    }

    private final Room room;
    private final int alwaysKept;
    private final ToLongFunction<T> seqOf;
    private List<T> items = new ArrayList<>();
    // Beside the items, so that dropping an old one does not fetch it into the cache.
    private long[] seqs = {};
    private int first;
    private int inRoom;
    private long droppedSeq;
    private long lastSeq;
    private boolean isRetired;

    Recent(Room room, int alwaysKept, ToLongFunction<T> seqOf) {
        this.room = room;
        this.alwaysKept = alwaysKept;
        this.seqOf = seqOf;
    }

    void add(T item) {
        if (items.size() == seqs.length) {
            seqs = Arrays.copyOf(seqs, 2 * seqs.length + 1);
        }
        lastSeq = seqOf.applyAsLong(item);
        seqs[items.size()] = lastSeq;
        items.add(item);
        inRoom++;
        room.owners.add(this);
        if (room.owners.size() > room.capacity) {
            room.owners.remove().giveWay();
        }
    }

    private long oldestInRoom() {
        return seqs[items.size() - inRoom];
    }

    /** Its instrument or participant has ended. Readers may still take its last items, but it is not saved. */
    void retire() {
        isRetired = true;
    }

    private void giveWay() {
        inRoom--;
        while (items.size() - first > Math.max(inRoom, alwaysKept)) {
            droppedSeq = seqs[first];
            items.set(first++, null);
        }
        if (first > items.size() / 2) {
            seqs = Arrays.copyOfRange(seqs, first, items.size());
            items = new ArrayList<>(items.subList(first, items.size()));
            first = 0;
        }
    }

    /** Says that it lacks the items up to an event. */
    void beginAfter(long seq) {
        droppedSeq = seq;
        lastSeq = seq;
    }

    void save(Capture out, Format<T> format) {
        out.name(this).numbers(inRoom, droppedSeq, lastSeq).all(items.subList(first, items.size()), format);
    }

    void load(StateInput in, Format<T> format) {
        in.name(this);
        inRoom = in.integer();
        droppedSeq = in.number();
        lastSeq = in.number();
        items = in.all(format);
        seqs = items.stream().mapToLong(seqOf).toArray();
    }

    long lastSeq() {
        return lastSeq;
    }

    long seqOf(T item) {
        return seqOf.applyAsLong(item);
    }

    boolean hasAllAfter(long seq) {
        return seq >= droppedSeq;
    }

    /** A view of the items that are kept however full the room is. */
    List<T> newest() {
        return items.subList(Math.max(first, items.size() - alwaysKept), items.size());
    }

    /** A view of about so many items after an event; items of one event stay together. */
    List<T> after(long seq, int most) {
        int from = indexAfter(seq);
        return items.subList(from, items.size() - from <= most ? items.size() : indexAfter(seqs[from + most - 1]));
    }

    private int indexAfter(long seq) {
        int low = first;
        int high = items.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (seqs[middle] <= seq) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** A view of all that it keeps. */
    List<T> kept() {
        return items.subList(first, items.size());
    }
}
