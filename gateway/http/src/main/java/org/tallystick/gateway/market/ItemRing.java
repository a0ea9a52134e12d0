package org.tallystick.gateway.market;

import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongFunction;

/**
 * A queue of items with the numbers of their events. It can store an item as a few numbers and one reference. A window lasts
 * for a garbage collection or more, which would otherwise copy an object for each item.
 */
final class ItemRing<T> {
    private static final int LEAST_SHRUNK = 64;
    private static final long[] NO_NUMBERS = {};
    private static final Object[] NO_REFERENCES = {};

    /** Takes an item as a reference, the number of its event, and three more numbers, of which its layout may use fewer. */
    @FunctionalInterface
    interface Sink {
        void add(Object reference, long seq, long second, long third, long fourth);
    }

    /** How an item is stored. A frequent caller packs its items itself, so that the compiler need not make objects of them. */
    interface Layout<T> {
        /** {@return how many numbers an item has: 1, 2 or 4} */
        int width();

        void pack(T item, Sink sink);

        /** {@return the item whose numbers begin at an index} */
        T unpack(Object reference, long[] numbers, int at);
    }

    /** Keeps each item itself. */
    record Whole<T>(ToLongFunction<T> seqOf) implements Layout<T> {
        @Override
        public int width() {
            return 1;
        }

        @Override
        public void pack(T item, Sink sink) {
            sink.add(item, seqOf.applyAsLong(item), 0, 0, 0);
        }

        @Override
        @SuppressWarnings("unchecked")
        public T unpack(Object reference, long[] numbers, int at) {
            return (T) reference;
        }
    }

    final Layout<T> layout;
    private final int width;
    private long[] numbers = NO_NUMBERS;

    /** Its length is 0 or a power of two. */
    private Object[] references = NO_REFERENCES;

    private int head;
    private int size;
    private long removedSeq;

    /** Whether the slot before the head has a newer value for {@link #removedSeq}. To read it at once would miss the CPU cache. */
    private boolean hasRemoved;

    ItemRing(Layout<T> layout) {
        this.layout = layout;
        width = layout.width();
    }

    int size() {
        return size;
    }

    /** See {@link Sink}. */
    void add(Object reference, long seq, long second, long third, long fourth) {
        if (size == references.length) {
            resize(Math.max(1, 2 * size));
        } else if (size == references.length - 1) {
            removedSeq(removedSeq());
        }
        int slot = slotOf(size++);
        int at = slot * width;
        references[slot] = reference;
        numbers[at] = seq;
        if (width > 1) {
            numbers[at + 1] = second;
        }
        if (width > 2) {
            numbers[at + 2] = third;
            numbers[at + 3] = fourth;
        }
    }

    void removeOldest() {
        references[head] = null;
        head = slotOf(1);
        size--;
        hasRemoved = true;
        if (references.length > LEAST_SHRUNK && size < references.length / 4) {
            resize(references.length / 2);
        }
    }

    /** The event of the item that was removed last; 0 before the first. */
    long removedSeq() {
        return hasRemoved ? seqAt(-1) : removedSeq;
    }

    void removedSeq(long seq) {
        removedSeq = seq;
        hasRemoved = false;
    }

    /** The oldest item has the index 0. */
    long seqAt(int index) {
        return numbers[slotOf(index) * width];
    }

    /** The index of the first item after an event; the size if there is none. */
    int indexAfter(long seq) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (seqAt(middle) <= seq) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** A view that is valid until the next change. */
    List<T> between(int from, int to) {
        return new AbstractList<>() {
            @Override
            public T get(int index) {
                int slot = slotOf(from + Objects.checkIndex(index, to - from));
                return layout.unpack(references[slot], numbers, slot * width);
            }

            @Override
            public int size() {
                return to - from;
            }
        };
    }

    /** The items from an index on, which later changes leave alone. */
    List<T> copyFrom(int index) {
        ItemRing<T> copy = new ItemRing<>(layout);
        copy.numbers = numbers.clone();
        copy.references = references.clone();
        copy.head = head;
        return copy.between(index, size);
    }

    private int slotOf(int index) {
        return head + index & references.length - 1;
    }

    private void resize(int capacity) {
        removedSeq(removedSeq());
        long[] movedNumbers = new long[capacity * width];
        Object[] movedReferences = new Object[capacity];
        int upToEnd = Math.min(size, references.length - head);
        System.arraycopy(numbers, head * width, movedNumbers, 0, upToEnd * width);
        System.arraycopy(numbers, 0, movedNumbers, upToEnd * width, (size - upToEnd) * width);
        System.arraycopy(references, head, movedReferences, 0, upToEnd);
        System.arraycopy(references, 0, movedReferences, upToEnd, size - upToEnd);
        numbers = movedNumbers;
        references = movedReferences;
        head = 0;
    }
}
