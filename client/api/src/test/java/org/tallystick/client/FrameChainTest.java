package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;

final class FrameChainTest {
    private static FrameChain refusedAt(final Checkpoint checkpoint) {
        final EventHandler handler = (seq, topic, templateId, buffer, offset, length) -> {};
        final FrameChain chain =
                new FrameChain(EventStreamConfig.of("driver", List.of("node")).checkpoint(checkpoint), handler);
        chain.onReplay("node");
        chain.onRefused();
        assertTrue(chain.isMisplaced());
        return chain;
    }

    /** An archive refuses the position 0 of a recording that has just begun. */
    @Test
    void shouldBeginAgainWhereTheFirstPositionWasRefused() {
        final FrameChain chain = refusedAt(Checkpoint.START);
        chain.place(EventSearch.Outcome.AT_BEGINNING, 0, 1);
        final UnsafeBuffer frame = EventStreamFuzzTest.first(EventStreamFuzzTest.frame(1, 0));
        assertTrue(chain.onFrame(frame, 0, frame.capacity(), 512));
        assertEquals(2, chain.nextSeq());
        assertEquals(512, chain.position());
    }

    @Test
    void shouldTellANodeThatLagsFromOneWithNewerEvents() {
        final FrameChain chain = refusedAt(Checkpoint.START);
        chain.place(EventSearch.Outcome.AT_BEGINNING, 0, 1);
        final UnsafeBuffer frame = EventStreamFuzzTest.first(EventStreamFuzzTest.frame(1, 0));
        chain.onFrame(frame, 0, frame.capacity(), 512);
        final long timeNs = new FrameHeaderDecoder()
                .wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder())
                .logTime();
        final Checkpoint earlier = new Checkpoint(256, 1, 7);

        assertEquals(FrameChain.Comparison.SHORTER, chain.compare("other", earlier, timeNs));
        assertThrows(ContradictingNodesException.class, () -> chain.compare("other", earlier, timeNs + 1));
    }

    @Test
    void shouldDoubtAShorterNodeOnlyWhileItKeepsRecordingLaterEvents() {
        final long patienceNs = ShortStreams.PATIENCE_NS;
        final ShortStreams streams = new ShortStreams(2);
        assertFalse(streams.isOtherHistory(0, 100, false, 0));
        assertFalse(streams.isOtherHistory(0, 200, false, 10 * patienceNs), "it replays old events");
        assertFalse(streams.isOtherHistory(0, 300, true, 11 * patienceNs));
        assertFalse(streams.isOtherHistory(0, 400, true, 12 * patienceNs - 1), "the clocks may differ");
        assertFalse(streams.isOtherHistory(1, 400, true, 12 * patienceNs));
        assertFalse(streams.isOtherHistory(1, 400, true, 20 * patienceNs), "it stands still");
        assertTrue(streams.isOtherHistory(0, 500, true, 20 * patienceNs));
        streams.clear();
        assertFalse(streams.isOtherHistory(0, 600, true, 21 * patienceNs));
    }

    @Test
    void shouldRefuseAnotherStreamThanTheOneOfTheCheckpoint() {
        final FrameChain chain = refusedAt(new Checkpoint(0, 1, 42));
        assertThrows(ContradictingNodesException.class, () -> chain.place(EventSearch.Outcome.AT_BEGINNING, 0, 1));
    }
}
