package org.tallystick.gateway.market;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The recent items of many participants. Only a participant with at least an equal share loses one, so none can push the others out. */
final class FairWindow<T> {
    private final Map<Integer, Deque<T>> byParticipant = new HashMap<>();
    private final int capacity;
    private int size;

    FairWindow(int capacity) {
        this.capacity = capacity;
    }

    /** Returns the item that has made room, or null. */
    T add(int participantId, T item) {
        Deque<T> own = byParticipant.computeIfAbsent(participantId, id -> new ArrayDeque<>(1));
        own.add(item);
        if (size < capacity) {
            size++;
            return null;
        }
        int loserId = own.size() > capacity / byParticipant.size() ? participantId : largest();
        Deque<T> loser = byParticipant.get(loserId);
        if (loser.size() == 1) {
            byParticipant.remove(loserId);
        }
        return loser.remove();
    }

    /** Removes each participant's oldest items as long as they match, and passes them on. */
    void dropWhile(Predicate<T> isOld, Consumer<T> dropped) {
        byParticipant.values().removeIf(share -> {
            while (!share.isEmpty() && isOld.test(share.peek())) {
                size--;
                dropped.accept(share.remove());
            }
            return share.isEmpty();
        });
    }

    private int largest() {
        return Collections.max(
                        byParticipant.entrySet(),
                        Comparator.comparingInt(each -> each.getValue().size()))
                .getKey();
    }

    /** Each participant's items, oldest first. */
    Collection<Deque<T>> shares() {
        return byParticipant.values();
    }
}
