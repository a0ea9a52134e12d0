package org.tallystick.gateway.market;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.testing.Seeded;

final class ItemRingTest {
    @Test
    void shouldHoldWhatAListHoldsWhileItGrowsWrapsAndShrinks() {
        Seeded.run(5, random -> {
            ItemRing<Long> ring = new ItemRing<>(new ItemRing.Whole<>(seq -> seq));
            List<Long> list = new ArrayList<>();
            List<Long> copy = ring.copyFrom(0);
            List<Long> copied = List.of();
            long removed = 0;
            for (long step = 1; step <= 6_000; step++) {
                int percentAdded = List.of(50, 75, 25).get((int) (step / 1_000 % 3));
                if (list.isEmpty() || random.nextInt(100) < percentAdded) {
                    list.add(step);
                    ring.layout.pack(step, ring::add);
                } else {
                    removed = list.remove(0);
                    ring.removeOldest();
                }
                assertEquals(removed, ring.removedSeq());
                if (random.nextInt(20) == 0) {
                    assertEquals(copied, copy);
                    long seq = random.nextLong(step);
                    copied = list.stream().filter(each -> each > seq).toList();
                    copy = ring.copyFrom(ring.indexAfter(seq));
                    assertEquals(list, ring.between(0, ring.size()));
                }
            }
        });
    }
}
