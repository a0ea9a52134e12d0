package org.tallystick.client.market;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.events.MessageHeaderEncoder;
import org.tallystick.codecs.events.SessionCreatedEncoder;
import org.tallystick.codecs.events.SessionRemovedEncoder;
import org.tallystick.codecs.schema.Name;
import org.tallystick.codecs.schema.Names;

/** A feed does not grow with the sessions that come and go. */
class RemovedSessionsTest {
    private static final int KEPT = Names.MOST_REMOVED_SESSIONS;

    private final UnsafeBuffer event = new UnsafeBuffer(new byte[64]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final FeedState state = new FeedState();

    @Test
    void shouldKeepTheNamesOfLiveSessionsAndOfThoseRemovedLast() {
        create(1);
        for (int id = 2; id <= 2 * KEPT + 1; id++) {
            create(id);
            new SessionRemovedEncoder()
                    .wrapAndApplyHeader(event, 0, header)
                    .sessionId(id)
                    .participantId(1);
            state.apply(event, 0, event.capacity());
        }

        assertEquals(1 + 2 * KEPT, state.definitions.all().size());
        for (Names names : List.of(
                state.names,
                MarketFeed.restore(SavedFeed.write(state, FeedState.WHOLE_MARKET))
                        .names())) {
            assertEquals("s1", names.session(1).text());
            assertSame(Name.UNKNOWN, names.session(KEPT + 1));
            assertEquals("s" + (KEPT + 2), names.session(KEPT + 2).text());
        }
    }

    private void create(int id) {
        new SessionCreatedEncoder()
                .wrapAndApplyHeader(event, 0, header)
                .sessionId(id)
                .participantId(1)
                .name("s" + id);
        state.apply(event, 0, event.capacity());
    }
}
