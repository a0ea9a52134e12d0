package org.tallystick.engine.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Comparator;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.tallystick.testing.Seeded;

/** The first of a heap is the earliest, and of equal times the oldest order. */
class DueHeapTest {
    private record Entry(int handle, long timeNs, long orderId) {}

    /** One session can fill and empty the heap of one instrument after another. */
    @Test
    void shouldGiveUpRoomWhenAllHeapsTogetherAreLarge() {
        DueHeap.Places places = new DueHeap.Places();
        int count = DueHeap.Places.KEPT_ENTRIES / 4;
        long room = 0;
        for (int instrument = 0; instrument < 10; instrument++) {
            DueHeap heap = new DueHeap(places);
            for (int handle = 0; handle < count; handle++) {
                heap.add(handle, handle, handle);
            }
            for (int handle = 0; handle < count; handle++) {
                assertEquals(handle, heap.first());
                heap.remove(handle);
            }
            assertTrue(instrument > 0 || heap.capacity() == count, "a small market allocates nothing again");
            room += heap.capacity() - 1;
        }
        assertTrue(room <= DueHeap.Places.KEPT_ENTRIES, "room for " + room);
    }

    @Test
    void shouldAgreeWithASortedSetOnRandomRequests() {
        Seeded.run(20, random -> {
            DueHeap heap = new DueHeap(new DueHeap.Places());
            TreeSet<Entry> model =
                    new TreeSet<>(Comparator.comparingLong(Entry::timeNs).thenComparingLong(Entry::orderId));
            for (int orderId = 1; orderId < 2_000; orderId++) {
                int handle = !model.isEmpty() && random.nextInt(4) == 0 ? heap.first() : random.nextInt(200);
                heap.remove(handle);
                model.removeIf(entry -> entry.handle() == handle);
                if (random.nextBoolean()) {
                    Entry entry = new Entry(handle, random.nextInt(30), orderId);
                    heap.add(handle, entry.timeNs(), orderId);
                    model.add(entry);
                }
                assertEquals(!model.isEmpty() && model.first().timeNs() <= 10, heap.isDue(10));
                if (!model.isEmpty()) {
                    assertEquals(model.first().handle(), heap.first());
                }
            }
        });
    }
}
