package org.tallystick.node.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.CloseHelper;
import org.tallystick.base.AtomicFile;

/** Forces the event recording to the disk, after the archive has written it. One thread forces; any may ask how far. */
public final class EventForcer implements AutoCloseable {
    private final Recording recording;
    private final AtomicLong forced;

    /** Stays open, so that the kernel reports a write that failed between two forces. */
    private FileChannel segment;

    private long segmentBegin = -1;

    /** The recording is known to be on the disk up to {@code forced}. */
    public EventForcer(Recording recording, long forced) {
        this.recording = recording;
        this.forced = new AtomicLong(Math.max(forced, recording.startPosition()));
    }

    public long forcedPosition() {
        return forced.get();
    }

    /** Forces all files up to a position that the archive has recorded. */
    public void force(long position) throws IOException {
        while (forced.get() < position) {
            long begin = recording.segmentBegin(forced.get());
            if (begin != segmentBegin) {
                open(begin);
            }
            segment.force(false);
            forced.set(Math.min(position, recording.segmentEnd(begin)));
        }
    }

    private void open(long begin) throws IOException {
        close();
        segment = FileChannel.open(recording.segment(begin), StandardOpenOption.WRITE);
        segmentBegin = begin;
        AtomicFile.force(recording.folder());
    }

    @Override
    public void close() {
        CloseHelper.close(segment);
    }
}
