package org.tallystick.archive.verify;

import io.aeron.logbuffer.FrameDescriptor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.tallystick.archive.replay.EventFrame;
import org.tallystick.archive.source.Text;
import org.tallystick.archive.verify.Finding.Place;
import org.tallystick.codecs.FrameSplitter;
import org.tallystick.codecs.Xxh64;
import org.tallystick.codecs.events.BlockEndedDecoder;
import org.tallystick.codecs.events.ClockResetDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.GenesisAppliedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.NodeAgreedDecoder;
import org.tallystick.codecs.events.NodeDivergedDecoder;
import org.tallystick.codecs.internal.ClockResetRules;
import org.tallystick.node.storage.EventChain;
import org.tallystick.node.storage.EventStreamPoint;
import org.tallystick.node.storage.Frames;

/**
 * The recorded event stream: its frames, and the chain of its events. Their numbers go on, the running hash is theirs,
 * transactions are whole and in the order of the log, and blocks state the hash of the stream. Behind frames that could not
 * be read the chain begins anew.
 */
final class EventsCheck {
    static final String FRAMES = "event frames";
    static final String CHAIN = "event chain";

    private static final byte WHOLE = FrameDescriptor.UNFRAGMENTED;

    final FrameScan scan;
    final BooksCheck books;
    /** The genesis, null where none was read. */
    Genesis genesis;

    long events;
    /** The number of the last event that was read. */
    long lastSeq;

    private final NodeView node;
    private final CheckRun frames;
    private final CheckRun run;
    private final Map<Integer, Long> diverged = new HashMap<>();
    private Frames at;
    private final EventFrame frame = new EventFrame();
    private final MessageHeaderDecoder eventHeader = new MessageHeaderDecoder();
    private final FrameSplitter parts = new FrameSplitter();
    private EventChain chain;
    private EventChain otherwise;
    private Transaction last;
    private long blocks;
    private long lastBlock;

    /** The genesis of the stream: the cluster, and what tells it from another of the same id. */
    record Genesis(long clusterId, long logTime, long hash) {}

    private record Transaction(long logPosition, long engineTime, int clockResets, boolean isEnded) {}

    EventsCheck(NodeView node, DamagedRanges broken) {
        this.node = node;
        this.frames = new CheckRun(node.name(), FRAMES);
        this.run = new CheckRun(node.name(), CHAIN);
        this.scan = new FrameScan(node, node.events(), broken);
        this.books = new BooksCheck(node);
        this.chain = EventChain.atStartOf(node.events());
    }

    void run(Work work) {
        scan.read(frames, work, this::onFrame);
        frames.detail("%,d frames, up to %,d", scan.frames, scan.end);
        diverged.forEach((member, block) -> run.find(
                Problem.MEMBER_DIVERGED,
                Place.in(Parts.EVENTS, null),
                "member " + member + " reported a different hash than the majority from block " + block + " on",
                "the same hashes from all, or that it agrees again"));
        run.detail("%,d events, %,d blocks", events, blocks);
        books.finish();
        node.hasApplied(last == null ? 0 : last.logPosition());
    }

    List<CheckRun> results() {
        return List.of(frames, run, books.run);
    }

    private void find(Problem problem, String found, String expected) {
        run.find(problem, place(), found, expected);
    }

    private Place place() {
        return Place.of(Parts.EVENTS, scan.recording, at.position(), scan.end);
    }

    private void onFrame(Frames read) {
        at = read;
        if (scan.isBehindGap) {
            forget();
        }
        if ((at.flags() & WHOLE) != WHOLE) {
            find(Problem.HEADER_CHANGED, "flags of a part of a message", "those of a whole message");
        }
        EventStreamPoint before = chain.point(at.position());
        boolean isAnchored = last != null || before.eventSeq() > 0 || at.position() == 0;
        frame.wrap(at.buffer(), at.dataOffset(), at.dataLength());
        if (!follow(before)) {
            forget();
            return;
        }
        checkTransaction();
        readEvents(isAnchored ? before.runningHash() : null);
        events += frame.header().count();
        lastSeq = frame.header().firstSeq() + frame.header().count() - 1;
        parts.wrap(at.buffer(), at.dataOffset(), at.dataLength());
        while (parts.hasNext()) {
            books.onFrame(frame.wrap(parts.next()), this::place);
        }
    }

    private void forget() {
        chain = new EventChain();
        otherwise = null;
        last = null;
        lastBlock = 0;
    }

    private String accept(EventChain by) {
        return by.accept(at.buffer(), at.dataOffset(), at.dataLength(), WHOLE);
    }

    /** Whether the frame can be read. One that does not follow the frame before is told, and then believed. */
    private boolean follow(EventStreamPoint before) {
        EventChain former = otherwise;
        otherwise = null;
        String wrong = accept(chain);
        if (wrong == null) {
            return true;
        }
        if (former != null && accept(former) == null) {
            // The events before were right, and only the hash that their frame states is not.
            chain = former;
            return true;
        }
        chain = new EventChain();
        if (accept(chain) != null) {
            find(Problem.EVENT_FRAME_BROKEN, wrong, "a frame of events");
            return false;
        }
        FrameHeaderDecoder header = frame.header();
        long expected = before.eventSeq() + 1;
        if (header.firstSeq() != expected) {
            find(Problem.EVENTS_MISSING, "the frame begins with event " + header.firstSeq(), "event " + expected);
            return true;
        }
        int data = at.dataOffset() + EventFrame.EVENTS_OFFSET;
        int length = at.dataLength() - EventFrame.EVENTS_OFFSET;
        long hash = Xxh64.hash(at.buffer(), data, length, before.runningHash());
        otherwise = new EventChain(new EventStreamPoint(0, expected + header.count() - 1, hash));
        find(Problem.EVENT_EDITED, wrong, "the events that were hashed");
        return true;
    }

    private void checkTransaction() {
        FrameHeaderDecoder header = frame.header();
        boolean isFirst = header.flags().firstOfTransaction();
        if (last != null) {
            boolean isInOrder =
                    isFirst ? header.logPosition() > last.logPosition() : header.logPosition() == last.logPosition();
            if (isFirst != last.isEnded()) {
                find(
                        Problem.EVENT_FRAME_BROKEN,
                        isFirst ? "the transaction before has not ended" : "its transaction has not begun",
                        "whole transactions");
            } else if (isInOrder && ClockResetRules.countOf(header) != last.clockResets()) {
                checkClockReset(header);
            } else if (!isInOrder || header.engineTime() < last.engineTime()) {
                find(
                        Problem.EVENT_FRAME_BROKEN,
                        "log position " + header.logPosition() + ", engine time " + header.engineTime(),
                        "none before " + last.logPosition() + " and " + last.engineTime() + ", as in the frame before");
            }
        }
        last = new Transaction(
                chain.logPosition(),
                header.engineTime(),
                ClockResetRules.countOf(header),
                header.flags().lastOfTransaction());
    }

    /** Only the first frame of a reset may count one more, and go back in time. */
    private void checkClockReset(FrameHeaderDecoder header) {
        boolean isStated = false;
        EventFrame same = new EventFrame().wrap(at.buffer(), at.dataOffset(), at.dataLength());
        while (same.next()) {
            if (same.templateId() == ClockResetDecoder.TEMPLATE_ID
                    && same.length() >= MessageHeaderDecoder.ENCODED_LENGTH + ClockResetDecoder.BLOCK_LENGTH) {
                ClockResetDecoder reset =
                        new ClockResetDecoder().wrapAndApplyHeader(same.buffer(), same.offset(), eventHeader);
                isStated = reset.previousTime() >= last.engineTime()
                        && reset.newTime() == header.engineTime()
                        && reset.newTime() == header.logTime();
            }
        }
        int count = ClockResetRules.countOf(header);
        if (!isStated || count != (last.clockResets() + 1) % ClockResetRules.COUNT_MODULUS) {
            find(
                    Problem.EVENT_FRAME_BROKEN,
                    count + " clock resets, engine time " + header.engineTime(),
                    last.clockResets() + ", as in the frame before, or one more with a ClockReset to the log time");
        }
    }

    /** The hash before the frame is null where it is not known. */
    private void readEvents(Long hashBefore) {
        int count = 0;
        int end = at.dataOffset() + EventFrame.EVENTS_OFFSET;
        while (frame.next()) {
            count++;
            end = frame.offset() + frame.length();
            eventHeader.wrap(frame.buffer(), frame.offset());
            if (eventHeader.blockLength() <= frame.length() - MessageHeaderDecoder.ENCODED_LENGTH) {
                onEvent(hashBefore);
            }
        }
        int left = at.dataOffset() + at.dataLength() - end;
        if (left != 0 || count == 0 || count != frame.header().count()) {
            find(
                    Problem.EVENT_FRAME_BROKEN,
                    count + " events, and " + left + " bytes after them",
                    frame.header().count() + " events, and nothing after them");
        }
    }

    private void onEvent(Long hashBefore) {
        DirectBuffer buffer = frame.buffer();
        int offset = frame.offset();
        switch (frame.templateId()) {
            case BlockEndedDecoder.TEMPLATE_ID ->
                onBlock(new BlockEndedDecoder().wrapAndApplyHeader(buffer, offset, eventHeader), hashBefore);
            case NodeDivergedDecoder.TEMPLATE_ID -> {
                NodeDivergedDecoder event = new NodeDivergedDecoder().wrapAndApplyHeader(buffer, offset, eventHeader);
                diverged.put(event.memberId(), event.block());
            }
            case NodeAgreedDecoder.TEMPLATE_ID ->
                diverged.remove(new NodeAgreedDecoder()
                        .wrapAndApplyHeader(buffer, offset, eventHeader)
                        .memberId());
            case GenesisAppliedDecoder.TEMPLATE_ID -> {
                if (genesis == null) {
                    genesis = new Genesis(
                            new GenesisAppliedDecoder()
                                    .wrapAndApplyHeader(buffer, offset, eventHeader)
                                    .clusterId(),
                            frame.header().logTime(),
                            Xxh64.hash(buffer, offset, frame.length(), 0));
                }
            }
            default -> {
                // Only its bytes count here.
            }
        }
    }

    private void onBlock(BlockEndedDecoder event, Long hashBefore) {
        if (hashBefore != null && event.runningHash() != hashBefore) {
            find(
                    Problem.BLOCK_HASH_WRONG,
                    Text.of("block %d has the hash %016x", event.block(), event.runningHash()),
                    Text.of("%016x, which the stream has before its frame", hashBefore));
        }
        if (lastBlock != 0 && event.block() != lastBlock + 1) {
            find(Problem.EVENT_FRAME_BROKEN, "block " + event.block() + " ends", "block " + (lastBlock + 1));
        }
        lastBlock = event.block();
        blocks++;
    }
}
