package org.tallystick.gateway.market;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class FairWindowTest {
    private final FairWindow<String> window = new FairWindow<>(4);

    private Set<List<String>> shares() {
        return window.shares().stream().map(List::copyOf).collect(Collectors.toSet());
    }

    @Test
    void shouldTakeRoomFromAFlooderOnly() {
        assertNull(window.add(1, "early"));
        for (int i = 0; i < 100; i++) {
            window.add(2, "f" + i);
        }

        assertEquals("f97", window.add(3, "late"));
        assertEquals(Set.of(List.of("early"), List.of("f98", "f99"), List.of("late")), shares());
    }

    @Test
    void shouldGiveTheRoomOfDroppedItemsToNewOnes() {
        window.add(1, "old of 1");
        window.add(2, "old of 2");
        window.add(2, "new");
        window.add(3, "old of 3");
        List<String> dropped = new ArrayList<>();

        window.dropWhile(item -> item.startsWith("old"), dropped::add);

        assertEquals(Set.of("old of 1", "old of 2", "old of 3"), Set.copyOf(dropped));
        assertEquals(Set.of(List.of("new")), shares());
        List.of("a", "b", "c").forEach(item -> assertNull(window.add(4, item)));
        assertEquals("a", window.add(4, "d"));
    }

    @Test
    void shouldStayWithinItsCapacityForAnyNumberOfParticipants() {
        for (int id = 1; id <= 100; id++) {
            window.add(id, "p" + id);
        }

        assertEquals(4, shares().size());
    }
}
