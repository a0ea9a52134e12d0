package org.tallystick.archive.replay;

import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageException;

/**
 * Compares the frames of an engine with those that a node recorded, byte for byte, up to the first difference. Frames before
 * and behind the record are only counted: a node records a little later than it applies, and may purge.
 */
final class RecordedComparison implements FrameHandler, AutoCloseable {
    /** Of a transaction that differs. */
    private static final int MOST_KEPT_BYTES = 64 * 1024;

    final List<UnsafeBuffer> kept = new ArrayList<>();
    long comparedEnd;
    boolean isDifferent;
    long differenceBegin = -1;
    private final NodeSource node;
    private final Recording recording;
    private final Frames frames;
    private final EventFrame frame = new EventFrame();
    private int keptBytes;
    private long comparedFrames;
    private long comparedEvents;
    private long framesBefore;
    private long framesBehind;
    private boolean hasRecordEnded;
    private boolean endsInFrame;

    /** Begins at a position of the node's event stream; a {@link StorageException} if there is none. */
    RecordedComparison(NodeSource node, long from) {
        this.node = node;
        this.recording = node.events();
        if (recording == null) {
            throw new StorageException(node.name() + " has no event stream to compare with");
        }
        long begin = Math.max(from, recording.startPosition());
        this.frames = node.frames(recording, begin, Long.MAX_VALUE);
        this.comparedEnd = begin;
    }

    @Override
    public void onFrame(long begin, long end, DirectBuffer buffer, int offset, int length) {
        if (isDifferent) {
            keep(buffer, offset, length);
        } else if (!hasRecordEnded && begin < recording.startPosition()) {
            framesBefore++;
        } else if (hasRecordEnded || !frames.next()) {
            hasRecordEnded = true;
            framesBehind++;
        } else if (frames.position() == begin && frames.hasData(buffer, offset, length)) {
            comparedFrames++;
            comparedEvents += frame.wrap(buffer, offset, length).header().count();
            comparedEnd = end;
        } else {
            differ();
            keep(buffer, offset, length);
        }
    }

    /** The replay has ended inside a frame. The next recorded one must begin with its events. */
    void onHeldFrame(DirectBuffer buffer, int offset, int length) {
        endsInFrame = true;
        if (isDifferent || hasRecordEnded || framesBefore > 0 && comparedFrames == 0) {
            return;
        }
        int at = EventFrame.EVENTS_OFFSET;
        int bytes = length - at;
        if (!frames.next()) {
            hasRecordEnded = true;
        } else if (frames.dataLength() >= length
                && Frames.mismatch(buffer, offset + at, frames.buffer(), frames.dataOffset() + at, bytes) == bytes) {
            comparedEvents += frame.wrap(buffer, offset, length).header().count();
        } else {
            differ();
            keep(buffer, offset, length);
        }
    }

    /** The log was applied up to a position: further recorded events of commands up to there are a difference, too. */
    void finish(long logPosition) {
        if (isDifferent || hasRecordEnded || endsInFrame) {
            return;
        }
        if (!frames.next()) {
            hasRecordEnded = true;
            return;
        }
        frame.wrap(frames.buffer(), frames.dataOffset(), frames.dataLength());
        if (!frame.hasHeader() || frame.header().logPosition() <= logPosition) {
            differ();
        }
    }

    /** Everything that was found, with the description of the difference or null. */
    ReplayResult.Record result(ReplayDifference difference) {
        HighWaterMark mark = node.mark();
        long missing = hasRecordEnded && mark != null ? Math.max(0, mark.eventPosition() - frames.end()) : 0;
        return new ReplayResult.Record(
                comparedFrames,
                comparedEvents,
                comparedEnd,
                framesBefore,
                framesBehind,
                hasRecordEnded,
                frames.damage(),
                missing,
                difference);
    }

    /** The recorded frames from the one that differs on, up to the end of its transaction. */
    List<UnsafeBuffer> recorded() {
        List<UnsafeBuffer> found = new ArrayList<>();
        EventFrame each = new EventFrame();
        long logPosition = -1;
        int bytes = 0;
        try (Frames from = node.frames(recording, differenceBegin, Long.MAX_VALUE)) {
            while (bytes < MOST_KEPT_BYTES && from.next()) {
                each.wrap(from.buffer(), from.dataOffset(), from.dataLength());
                if (!found.isEmpty() && (!each.hasHeader() || each.header().logPosition() != logPosition)) {
                    break;
                }
                found.add(copy(from.buffer(), from.dataOffset(), from.dataLength()));
                bytes += from.dataLength();
                logPosition = each.hasHeader() ? each.header().logPosition() : -1;
            }
        }
        return found;
    }

    @Override
    public void close() {
        frames.close();
    }

    private void differ() {
        isDifferent = true;
        differenceBegin = frames.position();
    }

    private void keep(DirectBuffer buffer, int offset, int length) {
        if (keptBytes < MOST_KEPT_BYTES) {
            kept.add(copy(buffer, offset, length));
            keptBytes += length;
        }
    }

    private static UnsafeBuffer copy(DirectBuffer buffer, int offset, int length) {
        byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return new UnsafeBuffer(bytes);
    }
}
