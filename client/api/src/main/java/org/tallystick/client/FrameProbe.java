package org.tallystick.client;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.transport.ArchiveReplay;
import org.tallystick.client.transport.RecordedStream;
import org.tallystick.codecs.EventStreamFormat;

/** Finds the frame with which a node's recording reaches a position, by a replay of at most one term. */
final class FrameProbe implements AutoCloseable {
    private static final int FRAGMENT_LIMIT = 1024;

    private final FrameReader frame = new FrameReader((seq, topic, templateId, buffer, offset, length) -> {});
    private final ArchiveReplay replay;
    private final long wantedPosition;
    private final boolean isAtEnd;
    private long position;

    /** Begins at {@code from}, the start of a frame before the wanted position. */
    FrameProbe(
            Aeron aeron,
            AeronArchive archive,
            EventStreamConfig config,
            RecordedStream recording,
            long from,
            long wantedPosition) {
        this.wantedPosition = wantedPosition;
        isAtEnd = wantedPosition == recording.endPosition();
        // The position may lie in padding, which a whole frame follows.
        long limit = Math.min(recording.endPosition(), wantedPosition + 2L * EventStreamFormat.MTU_LENGTH);
        replay = new ArchiveReplay(aeron, archive, config, recording.id(), from, limit - from);
    }

    /** Returns how many frames it has passed; throws what ends the use of this node. */
    int poll(long nowNs) {
        int fragments = replay.poll(this::onFragment, FRAGMENT_LIMIT, nowNs);
        if (replay.isOver() && !isDone()) {
            throw new AeronException("the replay has ended before position " + wantedPosition);
        }
        return fragments;
    }

    /** A recording may end with padding, which is no frame. */
    boolean isDone() {
        return position >= wantedPosition
                || isAtEnd && position > wantedPosition - EventStreamFormat.MTU_LENGTH && replay.isOver();
    }

    private Action onFragment(DirectBuffer buffer, int offset, int length, Header header) {
        frame.adopt(buffer, offset, length);
        position = header.position();
        return position >= wantedPosition ? Action.BREAK : Action.CONTINUE;
    }

    /** The place behind the frame. */
    Checkpoint place() {
        return new Checkpoint(position, frame.nextSeq(), frame.runningHash());
    }

    long logTimeNs() {
        return frame.logTimeNs();
    }

    /** Tells the archive, too. */
    void stop() {
        replay.stop();
    }

    @Override
    public void close() {
        replay.close();
    }
}
