package org.tallystick.gateway.market;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;

/** The recent items of one channel, by the numbers of their events. Many of these share one {@link Room}. */
final class Recent<T> implements ItemRing.Sink {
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
                largest.neededAfterSeq = largest.items.seqAt(largest.held / 8);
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
    private final ItemRing<T> items;
    private int inRoom;
    private long lastSeq;
    private boolean isRetired;

    /** Its oldest items that have given way, and stay only for a reader. */
    private int held;

    private long neededAfterSeq = Long.MAX_VALUE;
    private long neededInRoundAfterSeq = Long.MAX_VALUE;
    private boolean isRead;

    Recent(Room room, int alwaysKept, ToLongFunction<T> seqOf) {
        this(room, alwaysKept, new ItemRing.Whole<>(seqOf));
    }

    Recent(Room room, int alwaysKept, ItemRing.Layout<T> layout) {
        this.room = room;
        this.alwaysKept = alwaysKept;
        items = new ItemRing<>(layout);
    }

    void add(T item) {
        items.layout.pack(item, this);
    }

    @Override
    public void add(Object reference, long seq, long second, long third, long fourth) {
        items.add(reference, seq, second, third, fourth);
        lastSeq = seq;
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
        // The market moves on before the round ends.
        neededAfterSeq = Math.min(neededAfterSeq, seq);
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
        return items.seqAt(items.size() - inRoom);
    }

    /** Its instrument or participant has ended. Readers may still take its last items, but it is not saved. */
    void retire() {
        isRetired = true;
    }

    private void giveWay() {
        inRoom--;
        trim();
    }

    private void trim() {
        int surplus = Math.max(0, items.size() - Math.max(inRoom, alwaysKept));
        while (surplus > 0 && (neededAfterSeq == Long.MAX_VALUE || items.seqAt(0) <= neededAfterSeq)) {
            items.removeOldest();
            surplus--;
        }
        room.held += surplus - held;
        held = surplus;
    }

    /** Says that it lacks the items up to an event. */
    void beginAfter(long seq) {
        items.removedSeq(seq);
        lastSeq = seq;
    }

    void save(Capture out, Format<T> format) {
        out.name(this)
                .numbers(inRoom, held == 0 ? items.removedSeq() : items.seqAt(held - 1), lastSeq)
                .copied(items.copyFrom(held), format);
    }

    void load(StateInput in, Format<T> format) {
        in.name(this);
        inRoom = in.integer();
        items.removedSeq(in.number());
        lastSeq = in.number();
        in.all(format).forEach(item -> items.layout.pack(item, items::add));
    }

    long lastSeq() {
        return lastSeq;
    }

    /** The event of the last of so many items after an event. */
    long seqAfter(long seq, int count) {
        return count == 0 ? seq : items.seqAt(items.indexAfter(seq) + count - 1);
    }

    boolean hasAllAfter(long seq) {
        return seq >= items.removedSeq();
    }

    /** A view of the items that are kept however full the room is. */
    List<T> newest() {
        return items.between(Math.max(0, items.size() - alwaysKept), items.size());
    }

    /** A view of about so many items after an event; items of one event stay together. */
    List<T> after(long seq, int most) {
        int from = items.indexAfter(seq);
        return items.between(
                from, items.size() - from <= most ? items.size() : items.indexAfter(items.seqAt(from + most - 1)));
    }

    /** A view of all that it keeps. */
    List<T> kept() {
        return items.between(0, items.size());
    }
}
