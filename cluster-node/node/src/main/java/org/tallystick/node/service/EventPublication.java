package org.tallystick.node.service;

import static org.tallystick.codecs.EventStreamFormat.ALIAS;
import static org.tallystick.codecs.EventStreamFormat.INITIAL_TERM_ID;
import static org.tallystick.codecs.EventStreamFormat.MAX_FRAME_LENGTH;
import static org.tallystick.codecs.EventStreamFormat.MTU_LENGTH;
import static org.tallystick.codecs.EventStreamFormat.SESSION_ID;
import static org.tallystick.codecs.EventStreamFormat.STREAM_ID;
import static org.tallystick.codecs.EventStreamFormat.TERM_LENGTH;
import static org.tallystick.codecs.EventStreamFormat.alignedLength;
import static org.tallystick.codecs.EventStreamFormat.beginOf;

import io.aeron.Aeron;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.archive.status.RecordingPos;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.CountersReader;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.engine.FrameSink;
import org.tallystick.node.NodeStorage;
import org.tallystick.node.storage.EventRecording;
import org.tallystick.node.storage.EventStreamPoint;
import org.tallystick.node.storage.FrameComparison;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageException;

/**
 * This node's event stream, recorded by its own archive. After a restart the frames that the engine gives again are
 * compared with the recording; what a snapshot is ahead of it comes from a peer.
 */
final class EventPublication implements FrameSink, AutoCloseable {
    /** A few milliseconds of the engine's work, also in code that is not compiled yet. */
    private static final int FRAMES_A_TURN = 16;

    /** Bounds what a snapshot waits for, and what the log's next force may find queued at the disk. */
    private static final long UNFORCED_BYTES = 192 << 10;

    private final NodeStorage storage;
    private final IdleStrategy idle;
    private final CountersReader counters;
    private final long archiveId;
    private final ExclusivePublication publication;
    private final long recordingId;
    private final int recordingCounterId;
    private final long recordedEnd;
    private final FrameHeaderDecoder frameHeader = new FrameHeaderDecoder();

    /** Frames that the present transaction has given. */
    private int frames;

    /** Not null while frames are given again that were recorded. */
    private FrameComparison comparison;

    /** Position behind the last frame that the engine gave; behind the publication's while frames are given again. */
    private long position;

    /** Opens the stream where the engine stands; throws where the recording is another's or has lost events. */
    EventPublication(
            Aeron aeron, AeronArchive.Context context, NodeStorage storage, EventStreamPoint start, IdleStrategy idle) {
        this.storage = storage;
        this.idle = idle;
        this.position = start.position();
        this.counters = aeron.countersReader();
        Recording recording;
        EventStreamPoint end;
        // The recording goes on without the session, which the archive would close for want of a reader.
        try (AeronArchive archive = AeronArchive.connect(context.clone())) {
            archiveId = archive.archiveId();
            recording = EventRecording.find(archive, storage.archiveFolder());
            recordedEnd = recording == null ? 0 : archive.getStopPosition(recording.id());
            end = reached(recording, start);
            record(archive, recording);
            publication = aeron.addExclusivePublication(
                    channel()
                            .mtu(MTU_LENGTH)
                            .initialPosition(recordedEnd, INITIAL_TERM_ID, TERM_LENGTH)
                            .build(),
                    STREAM_ID);
            recordingCounterId = awaitRecordingCounter(archive);
            storage.onEventRecording(EventRecording.find(archive, storage.archiveFolder()));
        }
        recordingId = RecordingPos.getRecordingId(counters, recordingCounterId);
        if (recordedEnd < position) {
            new EventRefill(aeron, storage, idle, this::refill).fetch(end, start);
            awaitRecorded();
        } else if (recordedEnd > position) {
            comparison = new FrameComparison(recording, position, recordedEnd);
        }
    }

    @Override
    public void onFrame(DirectBuffer buffer, int offset, int length) {
        if (length > MAX_FRAME_LENGTH) {
            throw new IllegalStateException("event frame of " + length + " bytes");
        }
        long begin = beginOf(position, length);
        long end = begin + alignedLength(length);
        if (comparison == null) {
            publish(buffer, offset, length, end);
        } else {
            compare(begin, buffer, offset, length);
        }
        position = end;
        if (comparison != null && end >= recordedEnd) {
            endComparison();
        }
        giveWay(buffer, offset);
    }

    /**
     * Lets the other parts of the node work during a long transaction, such as a run over many positions. They may share this
     * thread, and a leader that sends no heartbeats causes an election.
     */
    private void giveWay(DirectBuffer frame, int offset) {
        frameHeader.wrap(frame, offset + MessageHeaderDecoder.ENCODED_LENGTH, FrameHeaderDecoder.BLOCK_LENGTH, 0);
        if (frameHeader.flags().lastOfTransaction()) {
            frames = 0;
        } else if (++frames % FRAMES_A_TURN == 0) {
            giveWay();
        }
    }

    void giveWay() {
        // Reports progress first: this is no wait that could time out.
        idle.idle(1);
        idle.idle();
    }

    long position() {
        return position;
    }

    /** Whether the engine has given all that was recorded before the start. */
    boolean isBeyondRecorded() {
        return comparison == null;
    }

    /** Id of the archive that records it, and all else of this node. */
    long archiveId() {
        return archiveId;
    }

    /** Begins to force what is recorded, if that has become much. */
    void limitUnforced() {
        long recorded = recordedPosition();
        if (!storage.areEventsForced(recorded - UNFORCED_BYTES)) {
            storage.forceEventsInTurn(recorded);
        }
    }

    /** Waits until all is recorded, and begins to force it. */
    void flush() {
        awaitRecorded();
        storage.forceEvents(recordedPosition());
    }

    private void awaitRecorded() {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (recordedPosition() < publication.position()) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IllegalStateException("the archive did not record the event stream in 30 s");
            }
            idle.idle();
        }
    }

    /** Position up to which the stream is recorded; throws where the recording has stopped. */
    long recordedPosition() {
        if (!RecordingPos.isActive(counters, recordingCounterId, recordingId)) {
            throw new IllegalStateException("the recording of the event stream stopped at " + publication.position());
        }
        return counters.getCounterValue(recordingCounterId);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(comparison, publication);
    }

    /** Where the recording stands, at the engine's place if it reaches that far; then both must agree. */
    private EventStreamPoint reached(Recording recording, EventStreamPoint start) {
        if (recording == null) {
            return EventStreamPoint.BEGINNING;
        }
        EventStreamPoint recorded = EventRecording.pointAt(recording, Math.min(recordedEnd, start.position()));
        if (recordedEnd >= start.position() && !recorded.equals(start)) {
            throw new StorageException("the recorded event stream (recording " + recording.id() + ") is not that of the"
                    + " snapshot: at position " + start.position() + " it has " + recorded.eventSeq()
                    + " events with the hash " + Long.toHexString(recorded.runningHash()) + ", the snapshot "
                    + start.eventSeq() + " with " + Long.toHexString(start.runningHash())
                    + ". Put the folder back as it was, or reseed the node: tally cluster reseed");
        }
        return recorded;
    }

    private void refill(DirectBuffer buffer, int offset, int length) {
        publish(buffer, offset, length, beginOf(publication.position(), length) + alignedLength(length));
    }

    private void compare(long begin, DirectBuffer buffer, int offset, int length) {
        if (begin >= recordedEnd) {
            // The recording ends behind the padding of a term.
            endComparison();
            publish(buffer, offset, length, begin + alignedLength(length));
        } else {
            comparison.compare(begin, buffer, offset, length);
            if (begin + alignedLength(length) > recordedEnd) {
                throw new StorageException(
                        "the recorded event stream ends at " + recordedEnd + ", inside the frame at " + begin);
            }
        }
    }

    private void endComparison() {
        comparison.close();
        comparison = null;
    }

    private void publish(DirectBuffer buffer, int offset, int length, long end) {
        long result;
        while ((result = publication.offer(buffer, offset, length)) < 0) {
            if (result != Publication.BACK_PRESSURED && result != Publication.ADMIN_ACTION) {
                throw new IllegalStateException("event stream: " + Publication.errorString(result));
            }
            recordedPosition();
            idle.idle();
        }
        if (result != end) {
            throw new IllegalStateException("event frame ends at " + result + ", expected " + end);
        }
    }

    private static void record(AeronArchive archive, Recording recording) {
        String channel = channel().build();
        if (recording == null) {
            archive.startRecording(channel, STREAM_ID, SourceLocation.LOCAL);
        } else {
            archive.extendRecording(recording.id(), channel, STREAM_ID, SourceLocation.LOCAL);
        }
    }

    private static ChannelUriStringBuilder channel() {
        return new ChannelUriStringBuilder()
                .media(CommonContext.IPC_MEDIA)
                .sessionId(SESSION_ID)
                .alias(ALIAS);
    }

    private int awaitRecordingCounter(AeronArchive archive) {
        int counterId;
        while ((counterId = RecordingPos.findCounterIdBySession(counters, SESSION_ID, archiveId))
                == CountersReader.NULL_COUNTER_ID) {
            archive.checkForErrorResponse();
            idle.idle();
        }
        while (!publication.isConnected()) {
            idle.idle();
        }
        return counterId;
    }
}
