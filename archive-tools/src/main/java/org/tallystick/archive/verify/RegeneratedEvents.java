package org.tallystick.archive.verify;

import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.archive.replay.EventFrame;
import org.tallystick.archive.replay.FrameDetail;
import org.tallystick.archive.replay.FrameHandler;
import org.tallystick.node.storage.RecordingFrames;

/**
 * Compares the frames that a replay gives with those that were recorded, bytes and positions. Where they differ it goes on
 * until it is clear whether they agree again.
 */
final class RegeneratedEvents implements FrameHandler, AutoCloseable {
    /** So many frames in a row that differ are no single change: what follows will differ, too. */
    private static final int MAX_APART = 64;
    /** The same where the running hashes differ, which go into those of all that follow. */
    private static final int MAX_HASHES_APART = 2;

    final List<Parting> partings = new ArrayList<>();
    /** Frames that were equal. */
    long compared;
    /** Frames that cannot be read in the recording. */
    long unread;
    /** Frames that belong before the start of the recording. */
    long purged;

    /** Frames that belong behind the end of the recording. */
    long unrecorded;

    private final FrameScan scan;
    private final long limit;
    private final RecordingFrames frames;
    private final EventFrame given = new EventFrame();
    private final EventFrame recorded = new EventFrame();
    private int apart;
    private int hashesApart;
    private Parting parting;

    /** A place from which the frames differ; where it is single, those behind it agree again. */
    record Parting(long position, long end, long logPosition, String how, boolean isSingle) {}

    /** Prepares to compare with the recorded events up to a position; the scan is null where there are none. */
    RegeneratedEvents(FrameScan scan, long limit) {
        this.scan = scan;
        this.limit = limit;
        this.frames = scan == null ? null : new RecordingFrames(scan.recording, 0, limit);
    }

    @Override
    public void onFrame(long begin, long end, DirectBuffer buffer, int offset, int length) {
        if (begin >= limit) {
            unrecorded++;
        } else if (begin < scan.recording.startPosition()) {
            purged++;
        } else if (scan.damaged.covers(begin)) {
            unread++;
        } else if (!hasParted()) {
            compare(begin, end, buffer, offset, length);
        }
    }

    private void compare(long begin, long end, DirectBuffer buffer, int offset, int length) {
        if (frames.end() != begin) {
            frames.seek(begin);
        }
        boolean hasFrame = frames.next() && frames.position() == begin;
        if (hasFrame && frames.hasData(buffer, offset, length)) {
            compared++;
            endParting(true);
            return;
        }
        given.wrap(buffer, offset, length);
        boolean isHashApart = true;
        if (hasFrame) {
            recorded.wrap(frames.buffer(), frames.dataOffset(), frames.dataLength());
            isHashApart = !recorded.hasHeader()
                    || recorded.header().runningHash() != given.header().runningHash();
        }
        if (parting == null) {
            String how = hasFrame ? difference(buffer, offset, length) : "there is no frame";
            parting = new Parting(begin, end, given.header().logPosition(), how, true);
        }
        apart++;
        hashesApart = isHashApart ? hashesApart + 1 : 0;
        if (apart == MAX_APART || hashesApart == MAX_HASHES_APART) {
            endParting(false);
        }
    }

    private String difference(DirectBuffer buffer, int offset, int length) {
        UnsafeBuffer theirs = new UnsafeBuffer(frames.buffer(), frames.dataOffset(), frames.dataLength());
        return new FrameDetail(theirs, new UnsafeBuffer(buffer, offset, length), FrameDetail.Sides.RECORD_AND_LOG)
                .words();
    }

    private void endParting(boolean isSingle) {
        if (parting != null) {
            partings.add(new Parting(parting.position, parting.end, parting.logPosition, parting.how, isSingle));
        }
        parting = null;
        apart = 0;
        hashesApart = 0;
    }

    /** No more frames come. */
    void end() {
        endParting(hashesApart == 0);
    }

    boolean isApart() {
        return parting != null || hasParted();
    }

    /** Whether the streams have parted for good. */
    boolean hasParted() {
        return !partings.isEmpty() && !partings.get(partings.size() - 1).isSingle;
    }

    @Override
    public void close() {
        if (frames != null) {
            frames.close();
        }
    }
}
