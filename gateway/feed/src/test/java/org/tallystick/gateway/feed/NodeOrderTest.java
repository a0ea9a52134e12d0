package org.tallystick.gateway.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.client.EventStreamConfig;

class NodeOrderTest {
    private final EventStreamConfig events = EventStreamConfig.of("", List.of("a", "b", "c"))
            .feeds(List.of("a:9", "b:9", "c:9"))
            .prefersFollowers(true);

    @Test
    void shouldGiveTwoFeedProcessesTheThirdNodeAsTheirSecondChoice() {
        assertEquals(List.of("a", "c", "b"), ServedMarket.ownNodeFirst(events, "a:9"));
        assertEquals(List.of("b", "c", "a"), ServedMarket.ownNodeFirst(events, "b:9"));
    }

    @Test
    void shouldKeepTheOrderOfAnotherAddressOrOfAHostWithItsOwnNode() {
        assertEquals(events.archives(), ServedMarket.ownNodeFirst(events, "d:9"));
        assertEquals(events.archives(), ServedMarket.ownNodeFirst(events.prefersFollowers(false), "b:9"));
    }
}
