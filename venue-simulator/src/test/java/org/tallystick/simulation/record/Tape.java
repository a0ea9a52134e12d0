package org.tallystick.simulation.record;

import io.aeron.Aeron;
import io.aeron.logbuffer.FrameDescriptor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.RecordingBytes;
import org.tallystick.node.storage.RecordingFrames;
import org.tallystick.simulation.venue.Shard;

/** A recording in memory, whose frames have the positions that Aeron would give them. */
final class Tape {
    private static final int HEADER = RecordingBytes.HEADER_LENGTH;

    private final long id;
    private final int termLength;
    private final List<Frame> frames = new ArrayList<>();
    private long start;
    private long end;

    private record Frame(long position, long end, byte[] data) {}

    Tape(long id, int termLength) {
        this.id = id;
        this.termLength = termLength;
    }

    /** A copy of a recording's files, up to a position. */
    static Tape of(Recording recording, long to) {
        Tape tape = new Tape(recording.id(), recording.termLength())
                .between(recording.startPosition(), recording.startPosition());
        try (Frames read = new RecordingFrames(recording, recording.startPosition(), to)) {
            while (read.next()) {
                tape.append(Shard.copy(read.buffer(), read.dataOffset(), read.dataLength()));
            }
            Promise.RECORD_VERIFIES.require(read.damage() == null, read::damage);
        }
        return tape;
    }

    void append(byte[] data) {
        int aligned = RecordingBytes.aligned(HEADER + data.length);
        long left = termLength - end % termLength;
        long position = aligned > left ? end + left : end;
        end = position + aligned;
        frames.add(new Frame(position, end, data));
    }

    long end() {
        return end;
    }

    /** The part between two positions, as a tape of its own. */
    Tape between(long from, long to) {
        Tape part = new Tape(id, termLength);
        part.start = from;
        part.end = to;
        part.frames.addAll(frames.subList(indexOf(from), indexOf(to)));
        return part;
    }

    private int indexOf(long position) {
        int found = Collections.binarySearch(
                frames, new Frame(position, 0, null), Comparator.comparingLong(Frame::position));
        return found < 0 ? -found - 1 : found;
    }

    /** A file is as short as a term, so that a short run has something to purge. The long messages of snapshots are not fragmented. */
    Recording recording(int streamId, String channel) {
        return new Recording(
                null,
                id,
                start,
                end,
                0,
                termLength,
                termLength,
                Math.max(EventStreamFormat.MTU_LENGTH, id > 1 ? termLength / 2 : 0),
                EventStreamFormat.SESSION_ID,
                streamId,
                channel,
                Aeron.NULL_VALUE,
                null);
    }

    Frames read(long from, long limit) {
        return new Reading(from, limit);
    }

    private final class Reading extends Frames {
        private final long limit;
        private int next;

        Reading(long from, long limit) {
            this.limit = from < start ? from : limit;
            buffer = new UnsafeBuffer(0, 0);
            flags = FrameDescriptor.UNFRAGMENTED;
            position = from;
            end = from;
            next = indexOf(from);
        }

        @Override
        public boolean next() {
            if (next == frames.size() || frames.get(next).position >= limit) {
                return false;
            }
            Frame frame = frames.get(next);
            next++;
            position = frame.position;
            end = frame.end;
            buffer.wrap(frame.data);
            dataLength = frame.data.length;
            return true;
        }

        @Override
        public void close() {
            // It holds nothing.
        }
    }
}
