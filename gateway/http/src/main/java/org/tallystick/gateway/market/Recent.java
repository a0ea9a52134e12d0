package org.tallystick.gateway.market;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;

/** The recent items of one channel, by the numbers of their events. Many of these share one {@link Room}. */
final class Recent<T> {
    /** Room for so many items; the oldest item of all goes first. */
    static final class Room {
        private static final Format<Object> OWNER = Format.known(Object.class);

        /** Beyond its capacity, it holds up to so many times as much for readers that are behind. */
        private static final int HELD_CAPACITIES = 10;

        /** They may take an eighth of the heap, at about a kilobyte each. */
        private static final long HEAP_PER_HELD_ITEM = 8 * 1024;

        private final ArrayDeque<Recent<?>> owners = new ArrayDeque<>();
        private final int capacity;
        private final long mostHeld;

        /** The lists that had a reader in the last round of the sockets, or have one in this. */
        private final List<Recent<?>> read = new ArrayList<>();

        private long held;

        Room(int capacity) {
            this.capacity = capacity;
            mostHeld = Math.min(
                    (long) HELD_CAPACITIES * capacity, Runtime.getRuntime().maxMemory() / HEAP_PER_HELD_ITEM);
        }

        /** All readers have said what they still need. The rest is let go. */
        void endRound() {
            read.removeIf(list -> !list.endRound());
        }

        /** The slowest reader of the list that holds most loses. */
        private void limitHeld() {
            if (held > mostHeld) {
                Recent<?> largest = Collections.max(read, Comparator.comparingInt(list -> list.held));
                largest.neededAfterSeq = largest.seqs[largest.first + largest.held / 8];
                largest.trim();
            }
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

    /** Its oldest items that have given way, and stay only for a reader. */
    private int held;

    private long neededAfterSeq = Long.MAX_VALUE;
    private long neededInRoundAfterSeq = Long.MAX_VALUE;
    private boolean isRead;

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
            room.limitHeld();
        }
    }

    /** A reader needs the items after an event. One transaction can add more than the room holds before it gets a turn. */
    void holdAfter(long seq) {
        neededInRoundAfterSeq = Math.min(neededInRoundAfterSeq, seq);
        if (!isRead) {
            isRead = true;
            room.read.add(this);
        }
    }

    /** Returns whether it still has a reader. */
    private boolean endRound() {
        neededAfterSeq = neededInRoundAfterSeq;
        neededInRoundAfterSeq = Long.MAX_VALUE;
        isRead = neededAfterSeq != Long.MAX_VALUE;
        trim();
        return isRead;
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
        trim();
    }

    private int firstNotHeld() {
        return Math.max(first, items.size() - Math.max(inRoom, alwaysKept));
    }

    private void trim() {
        int end = firstNotHeld();
        while (first < end && seqs[first] <= neededAfterSeq) {
            droppedSeq = seqs[first];
            items.set(first++, null);
        }
        room.held += end - first - held;
        held = end - first;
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
        int from = first + held;
        out.name(this)
                .numbers(inRoom, held == 0 ? droppedSeq : seqs[from - 1], lastSeq)
                .all(items.subList(from, items.size()), format);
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
