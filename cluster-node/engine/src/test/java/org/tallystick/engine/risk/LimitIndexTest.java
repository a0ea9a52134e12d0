package org.tallystick.engine.risk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.engine.request.Owner.NO_ID;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.tallystick.engine.request.Owner;
import org.tallystick.testing.Seeded;

class LimitIndexTest {
    private final LimitIndex index = new LimitIndex();

    private LimitSet find(LimitSet set) {
        return index.get(set.owner().scope(), set.owner().id());
    }

    @Test
    void shouldFindEachSetWhileGrowingAndShrinking() {
        Random random = new Random(Seeded.seed(1));
        List<LimitSet> sets = new ArrayList<>();
        // Scattered ids share buckets, and each id names three owners.
        random.ints(1, Integer.MAX_VALUE).distinct().limit(150).forEach(id -> {
            sets.add(new LimitSet(new Owner(id, NO_ID, NO_ID), NO_ID));
            sets.add(new LimitSet(new Owner(1, id, NO_ID), NO_ID));
            sets.add(new LimitSet(new Owner(1, NO_ID, id), NO_ID));
        });
        sets.forEach(index::add);
        assertEquals(new HashSet<>(sets), new HashSet<>(index.all()));

        Collections.shuffle(sets, random);
        for (int removed = 0; removed < sets.size(); removed++) {
            index.remove(sets.get(removed));
            for (int i = 0; i < sets.size(); i++) {
                assertSame(i <= removed ? null : sets.get(i), find(sets.get(i)));
            }
        }
        assertTrue(index.isEmpty());
    }
}
