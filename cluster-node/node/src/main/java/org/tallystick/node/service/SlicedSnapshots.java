package org.tallystick.node.service;

import io.aeron.Aeron;
import io.aeron.ChannelUri;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.ExclusivePublication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.archive.status.RecordingPos;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.collections.LongLongConsumer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.CountersReader;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.snapshot.StateCopy;
import org.tallystick.node.storage.LogEntries;

/**
 * Takes snapshots. Aeron's leader reads no commands until the service has returned from a snapshot, so a large state is
 * only copied then. Afterwards the snapshot's recording is extended with the copy, a slice at a time, between commands.
 * Until it is whole, {@link LogEntries} has it as unfinished, and nothing starts from it.
 */
final class SlicedSnapshots implements AutoCloseable {
    /** A smaller state is written at once. */
    private static final long LEAST_COPY_LENGTH = 8 << 20;

    /** A slice ends after so long, or after so many bytes. */
    private static final long SLICE_NS = TimeUnit.MICROSECONDS.toNanos(500);

    private static final int SLICE_LENGTH = 128 << 10;

    private static final long SLICE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long GROWTH_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(4);

    private enum State {
        IDLE,
        /** Aeron still records the beginning. */
        COPIED,
        /** The archive was asked to go on with the recording. */
        EXTENDING,
        WRITING,
        /** All is recorded; the catalog does not have the end yet. */
        STOPPING
    }

    private final AeronArchive.Context archiveContext;
    private final CountersReader counters;
    private final long archiveId;
    private final LogEntries entries;
    private final long maxCopyLength;
    private final LongLongConsumer onWhole;
    private final ExchangeEngine engine;
    private final StateCopy copy = new StateCopy();

    private State state = State.IDLE;
    private long wantedCopyLength;
    private long progressNs = System.nanoTime();
    private long lookedNs = progressNs;
    private long waitedNs;

    // Of the snapshot under way.
    private ExclusivePublication publication;
    private SnapshotRecorder recorder;
    private BooleanSupplier writer;
    private boolean isMore;
    private long logPosition;
    private long recordingId;
    private int counterId;
    private long begin;
    private long end;

    /** {@code onWhole} gets the log position and the length of each snapshot that is recorded to its end. */
    SlicedSnapshots(
            ExchangeEngine engine,
            AeronArchive.Context archiveContext,
            long archiveId,
            LogEntries entries,
            long maxCopyLength,
            LongLongConsumer onWhole) {
        this.archiveContext = archiveContext;
        this.counters = archiveContext.aeron().countersReader();
        this.archiveId = archiveId;
        this.engine = engine;
        this.entries = entries;
        // By default a JVM allows as much outside its heap as inside.
        this.maxCopyLength = Math.min(maxCopyLength, Runtime.getRuntime().maxMemory() / 2);
        this.onWhole = onWhole;
    }

    /** Lets the copy grow with the state, and answers the bytes that it has now. */
    long prepare() {
        long length = StateCopy.lengthOf(engine.venue(), engine.orders());
        wantedCopyLength = length < LEAST_COPY_LENGTH || length > maxCopyLength ? 0 : length;
        return copy.capacity();
    }

    /** Takes the state as it is now; {@code head} is the publication that Aeron records, and closes afterwards. */
    void take(ExclusivePublication head, long logPosition, long eventPosition, IdleStrategy idle) {
        finish();
        this.logPosition = logPosition;
        begin = head.position();
        SnapshotRecorder atOnce = new SnapshotRecorder(head, idle);
        atOnce.writeEventStreamState(eventPosition);
        prepare();
        if (wantedCopyLength == 0) {
            copy.close();
            engine.writeSnapshot(atOnce);
            onWhole.accept(logPosition, head.position() - begin);
            return;
        }
        writer = engine.copySnapshot(copy, (buffer, offset, length) -> recorder.onMessage(buffer, offset, length));
        isMore = true;
        end = head.position();
        publication = head;
        if (!findRecording()) {
            throw new IllegalStateException("snapshot: its recording stopped at " + end);
        }
        recordingId = RecordingPos.getRecordingId(counters, counterId);
        entries.noteUnfinished(recordingId);
        state = State.COPIED;
        progressNs = System.nanoTime();
    }

    /** Does one short step, if one is due. */
    int poll(long nowNs) {
        if (state != State.IDLE) {
            return nowNs - progressNs >= SLICE_INTERVAL_NS ? step() : 0;
        }
        if (nowNs - progressNs >= GROWTH_INTERVAL_NS && copy.capacity() < wantedCopyLength) {
            copy.grow(engine.orders());
            progressNs = nowNs;
        }
        return 0;
    }

    /** Writes what is left of the last snapshot, and waits for the archive. */
    void finish() {
        while (state != State.IDLE) {
            archiveContext.idleStrategy().idle(step());
        }
    }

    private int step() {
        State next = switch (state) {
            case COPIED -> isRecording() ? null : extend();
            case EXTENDING -> findRecording() ? State.WRITING : null;
            case WRITING -> write();
            case STOPPING -> isRecording() ? null : complete();
            case IDLE -> throw new IllegalStateException("no snapshot is under way");
        };
        if (next == null) {
            return awaitArchive();
        }
        state = next;
        progressNs = System.nanoTime();
        waitedNs = 0;
        lookedNs = progressNs;
        return 1;
    }

    /** Counts only time in which the node ran: a process that was held has not waited. */
    private int awaitArchive() {
        long nowNs = System.nanoTime();
        waitedNs += Math.min(nowNs - lookedNs, TimeUnit.SECONDS.toNanos(1));
        lookedNs = nowNs;
        if (waitedNs > SnapshotRecorder.TIMEOUT_NS) {
            throw new IllegalStateException("snapshot: the archive did nothing for 30 s with recording " + recordingId);
        }
        return 0;
    }

    private State extend() {
        Aeron aeron = archiveContext.aeron();
        String channel = publication.channel();
        String continued = new ChannelUriStringBuilder(channel)
                .initialPosition(end, publication.initialTermId(), publication.termBufferLength())
                .build();
        publication = aeron.addExclusivePublication(continued, publication.streamId());
        recorder = new SnapshotRecorder(publication, archiveContext.idleStrategy());
        try (AeronArchive archive = AeronArchive.connect(archiveContext.clone())) {
            String recorded = ChannelUri.addSessionId(channel, publication.sessionId());
            archive.extendRecording(recordingId, recorded, publication.streamId(), SourceLocation.LOCAL, true);
        }
        return State.EXTENDING;
    }

    /** Null while the archive has not recorded the slice before. */
    private State write() {
        if (!isRecording()) {
            throw new IllegalStateException("snapshot: its recording " + recordingId + " stopped before " + end);
        }
        if (counters.getCounterValue(counterId) < end) {
            return null;
        }
        if (!isMore) {
            publication.close();
            return State.STOPPING;
        }
        long beganNs = System.nanoTime();
        do {
            isMore = writer.getAsBoolean();
        } while (isMore && publication.position() - end < SLICE_LENGTH && System.nanoTime() - beganNs < SLICE_NS);
        end = publication.position();
        return State.WRITING;
    }

    private State complete() {
        entries.noteFinished();
        onWhole.accept(logPosition, end - begin);
        return State.IDLE;
    }

    private boolean findRecording() {
        counterId = RecordingPos.findCounterIdBySession(counters, publication.sessionId(), archiveId);
        return counterId != CountersReader.NULL_COUNTER_ID;
    }

    private boolean isRecording() {
        return RecordingPos.isActive(counters, counterId, recordingId);
    }

    @Override
    public void close() {
        state = State.IDLE;
        wantedCopyLength = 0;
        CloseHelper.closeAll(publication, copy);
    }
}
