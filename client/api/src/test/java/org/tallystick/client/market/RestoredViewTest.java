package org.tallystick.client.market;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.codecs.events.ExchangeRestoredEncoder;
import org.tallystick.codecs.events.MessageHeaderEncoder;

/** Numbers repeat after a restore, so a view must not take a higher one for the continuation of its history. */
class RestoredViewTest {
    private static byte[] snapshot(long seq, long generation) {
        FeedState state = new FeedState();
        state.seq = seq;
        UnsafeBuffer event = new UnsafeBuffer(new byte[64]);
        new ExchangeRestoredEncoder()
                .wrapAndApplyHeader(event, 0, new MessageHeaderEncoder())
                .generation(generation);
        state.apply(event, 0, event.capacity());
        return SavedFeed.write(state, 2);
    }

    @Test
    void shouldContinueOnlyWithinItsGeneration() {
        MarketFeed view = MarketFeed.restore(snapshot(100, 7));
        ViewUpdates updates = new ViewUpdates(view.state());

        assertThrows(ContradictingNodesException.class, () -> updates.load(snapshot(50, 8)));
        assertThrows(ContradictingNodesException.class, () -> updates.load(snapshot(150, 8)));
        assertThrows(ContradictingNodesException.class, () -> updates.load(snapshot(150, 6)));
        assertFalse(updates.load(snapshot(150, 0)));
        assertFalse(updates.load(snapshot(99, 7)));
        assertEquals(7, view.generation());
        assertTrue(updates.load(snapshot(150, 7)));
    }
}
