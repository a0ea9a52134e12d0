package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.Xxh64;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.FrameHeaderEncoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderEncoder;

final class JoinedFrameTest implements EventHandler {
    private static final int EVENTS = MessageHeaderEncoder.ENCODED_LENGTH + FrameHeaderEncoder.BLOCK_LENGTH;
    private static final int EVENT = 16;
    private static final List<String> TRANSACTIONS = List.of("1+2 #7 at 100", "3+1 #8 at 101", "4+2 #11 at 104");

    private final UnsafeBuffer frame = joined(header -> {}, 0, 0, 1, 3, 0);
    private final long end = EventStreamFormat.alignedLength(frame.capacity());
    private final long hash = Xxh64.hash(frame, EVENTS, frame.capacity() - EVENTS, 0);
    private final List<String> begun = new ArrayList<>();
    private final List<Checkpoint> checkpoints = new ArrayList<>();

    private static UnsafeBuffer joined(Consumer<FrameHeaderEncoder> change, int... steps) {
        UnsafeBuffer bytes = new UnsafeBuffer(new byte[EVENTS + steps.length * EVENT]);
        for (int i = 0; i < steps.length; i++) {
            bytes.putByte(EVENTS + i * EVENT, (byte) EVENT);
            bytes.putByte(EVENTS + i * EVENT + EventStreamFormat.EVENT_STEP_OFFSET, (byte) steps[i]);
            bytes.putByte(EVENTS + (i + 1) * EVENT - 1, (byte) (i + 1));
        }
        MessageHeaderEncoder sbe = new MessageHeaderEncoder();
        FrameHeaderEncoder header = new FrameHeaderEncoder().wrapAndApplyHeader(bytes, 0, sbe);
        sbe.templateId(EventStreamFormat.JOINED_TEMPLATE_ID);
        header.firstSeq(1).count(steps.length).causeClientSeq(7).logPosition(100);
        header.flags().firstOfTransaction(true).lastOfTransaction(true);
        change.accept(header.format((short) EventStreamFormat.JOINED_FORMAT));
        header.runningHash(Xxh64.hash(bytes, EVENTS, steps.length * EVENT, 0));
        return bytes;
    }

    private static String text(FrameHeaderDecoder header) {
        return header.firstSeq() + "+" + header.count() + " #" + header.causeClientSeq() + " at "
                + header.logPosition();
    }

    @Override
    public void onBegin(FrameHeaderDecoder header) {
        begun.add(text(header));
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        FrameHeaderDecoder header = new FrameHeaderDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder());
        assertEquals(begun.get(begun.size() - 1), text(header));
        assertEquals(EVENTS + header.count() * EVENT, buffer.capacity());
        assertEquals(seq, buffer.getByte(offset + length - 1));
    }

    @Override
    public void onCheckpoint(Checkpoint checkpoint) {
        checkpoints.add(checkpoint);
    }

    private FrameChain chainAt(Checkpoint start) {
        begun.clear();
        FrameChain chain =
                new FrameChain(EventStreamConfig.of("driver", List.of("node")).checkpoint(start), this);
        chain.onReplay("node");
        return chain;
    }

    private boolean give(FrameChain chain) {
        return chain.onFrame(frame, 0, frame.capacity(), end);
    }

    @Test
    void shouldGiveEachCommandItsTransactionAndCheckpoint() {
        give(chainAt(Checkpoint.START));

        assertEquals(TRANSACTIONS, begun);
        assertEquals(
                List.of(new Checkpoint(0, 3, hash), new Checkpoint(0, 4, hash), new Checkpoint(end, 6, hash)),
                checkpoints);
    }

    @Test
    void shouldStopAfterATransactionAndKeepTheRest() {
        FrameChain chain = chainAt(Checkpoint.START);
        chain.untilSeq = 1;
        give(chain);
        assertEquals(TRANSACTIONS.subList(0, 1), begun);

        frame.setMemory(0, frame.capacity(), (byte) 0);
        chain.untilSeq = Long.MAX_VALUE;
        chain.readRest();

        assertEquals(TRANSACTIONS, begun);
        assertFalse(chain.isInFrame());
    }

    @Test
    void shouldResumeInsideTheFrameWithAndWithoutASearch() {
        assertTrue(give(chainAt(new Checkpoint(0, 3, hash))));
        assertEquals(TRANSACTIONS.subList(1, 3), begun);

        for (EventSearch.Outcome outcome :
                List.of(EventSearch.Outcome.AT_BEGINNING, EventSearch.Outcome.AT_OLDEST_FRAME)) {
            FrameChain chain = chainAt(new Checkpoint(64, 4, hash));
            chain.place(outcome, 0, 1);

            assertTrue(give(chain) && chain.isChecked());
            assertEquals(TRANSACTIONS.subList(2, 3), begun);
        }
    }

    @Test
    void shouldRefuseACheckpointOfAnotherHistory() {
        for (Checkpoint other : List.of(new Checkpoint(0, 3, hash + 1), new Checkpoint(0, 2, hash))) {
            FrameChain chain = chainAt(other);
            assertFalse(give(chain));
            chain.place(EventSearch.Outcome.AT_BEGINNING, 0, 1);

            assertThrows(ContradictingNodesException.class, () -> give(chain));
            assertEquals(List.of(), begun);
        }
    }

    @Test
    void shouldHandOverNothingOfADamagedFrame() {
        assertRefused("first event has a step", joined(header -> {}, 1, 1));
        assertRefused("fewer than two", joined(header -> {}, 0, 0));
        assertRefused("not its 3 events", joined(header -> header.count(3), 0, 1));
        assertRefused("not its 2 events", joined(header -> header.buffer().putByte(EVENTS, (byte) 99), 0, 1));
        assertRefused("part of a transaction", joined(header -> header.flags().lastOfTransaction(false), 0, 1));
        assertRefused("format 3", joined(header -> header.format((short) 3), 0, 1));
        assertRefused("format 1", joined(header -> header.format((short) 1), 0, 1));
    }

    private void assertRefused(String why, UnsafeBuffer damaged) {
        FrameReader reader = new FrameReader(this);
        String message = assertThrows(EventStreamException.class, () -> reader.onFrame(damaged, 0, damaged.capacity()))
                .getMessage();
        assertTrue(message.contains(why), message);
        assertEquals(List.of(), begun);
    }
}
