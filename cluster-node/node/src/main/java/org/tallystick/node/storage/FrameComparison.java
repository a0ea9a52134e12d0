package org.tallystick.node.storage;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.events.FrameHeaderDecoder;

/**
 * Holds the frames that the engine gives again after a restart against those that were recorded, byte for byte. The
 * files are read once, in order.
 */
public final class FrameComparison implements AutoCloseable {
    private final Recording recording;
    private final long recordedEnd;
    private final RecordingFrames frames;

    /** Begins where the engine's stream stands. */
    public FrameComparison(Recording recording, long from, long recordedEnd) {
        this.recording = recording;
        this.recordedEnd = recordedEnd;
        this.frames = new RecordingFrames(recording, from, recordedEnd);
    }

    /**
     * Compares the next frame, which belongs at a position; a {@link StorageException} where something else was recorded.
     */
    public void compare(long begin, DirectBuffer frame, int offset, int length) {
        if (!frames.next()) {
            throw new StorageException("the recorded event stream (recording " + recording.id() + ") cannot be read at "
                    + frames.end() + ", before its end at " + recordedEnd
                    + (frames.damage() == null ? ": nothing is written there" : ": " + frames.damage())
                    + ". Reseed this node from its peers: tally cluster reseed");
        }
        boolean isThere = frames.position() == begin && frames.dataLength() == length;
        int same = isThere ? Frames.mismatch(frame, offset, frames.buffer(), frames.dataOffset(), length) : 0;
        if (same < length) {
            throw differs(
                    begin,
                    frame,
                    offset,
                    isThere
                            ? "byte " + same + " of the frame differs"
                            : "the recording has a frame of " + frames.dataLength() + " bytes at " + frames.position());
        }
    }

    @Override
    public void close() {
        frames.close();
    }

    private StorageException differs(long begin, DirectBuffer frame, int offset, String how) {
        FrameHeaderDecoder header = EventChain.header(frame, offset);
        return new StorageException("the log gives different events than were recorded (recording " + recording.id()
                + "): at position " + begin + ", in the frame that begins with event " + header.firstSeq()
                + " and was caused at log position " + header.logPosition() + ", " + how
                + ". Either the recording or the log is not this node's, or this release behaves differently from the"
                + " one that recorded. Start the release that recorded it; if the other members agree among"
                + " themselves, reseed this node from them: tally cluster reseed");
    }
}
