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
import java.util.function.LongPredicate;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableRingBuffer;
import org.agrona.collections.LongLongConsumer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.CountersReader;
import org.tallystick.engine.EgressSink;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.ledger.Ledger;
import org.tallystick.engine.snapshot.StateCopy;
import org.tallystick.node.storage.LogEntries;

/**
 * Takes snapshots. Aeron's leader reads no commands until the service has returned from a snapshot, so a large state is
 * only copied then. Afterwards the snapshot's recording is extended with the copy, a slice at a time, between commands.
 * Until it is whole, {@link LogEntries} has it as unfinished, and nothing starts from it. No snapshot becomes valid
 * before its events are on the disk: a start from it could not regenerate them.
 *
 * <p>No step between commands may wait. Waiting drives the consensus module, which in an election waits for the service.
 */
final class SlicedSnapshots implements AutoCloseable {
    /** A smaller state is written at once. */
    private static final long LEAST_COPY_LENGTH = 8 << 20;

    /** So many accounts, balances and positions take little memory, but too long to sort and encode in a pause. */
    private static final int LEAST_COPY_ROWS = 10_000;

    /** A slice ends after so long, or after so many bytes. */
    private static final long SLICE_NS = TimeUnit.MICROSECONDS.toNanos(500);

    private static final int SLICE_LENGTH = 128 << 10;

    private static final long SLICE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long GROWTH_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(4);

    private static final long LONGEST_SILENCE_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private enum State {
        IDLE,
        /** Aeron still records the beginning, or the events are not forced yet. */
        COPIED,
        CONNECTING,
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
    private final LongPredicate areEventsForced;
    private final LongLongConsumer onWhole;
    private final ExchangeEngine engine;
    private final Runnable giveWay;
    private final StateCopy copy = new StateCopy(this::keepHeartbeats);

    /** Messages that the publication has not taken yet: those of one chunk of orders at most. */
    private final ExpandableRingBuffer backlog = new ExpandableRingBuffer(0, ExpandableRingBuffer.MAX_CAPACITY, false);

    private final ExpandableRingBuffer.MessageConsumer offering =
            (buffer, offset, length, head) -> SnapshotRecorder.offer(this.publication, buffer, offset, length);

    private State state = State.IDLE;
    private long wantedCopyLength;
    private long progressNs = System.nanoTime();
    private long lookedNs = progressNs;
    private long waitedNs;
    private int hashedBytes;

    // Of the snapshot under way.
    private ExclusivePublication publication;
    private AeronArchive.AsyncConnect connecting;
    private AeronArchive archive;
    private String channel;
    private long publicationId;
    private BooleanSupplier writer;
    private boolean isMore;
    private long logPosition;
    private long eventPosition;
    private long recordingId;
    private int counterId;
    private long begin;
    private long end;

    /** {@code onWhole} gets the log position and the length of each snapshot that is recorded to its end. {@code giveWay} lets the other parts of the node work during the pause. */
    SlicedSnapshots(
            ExchangeEngine engine,
            AeronArchive.Context archiveContext,
            long archiveId,
            LogEntries entries,
            long maxCopyLength,
            LongPredicate areEventsForced,
            LongLongConsumer onWhole,
            Runnable giveWay) {
        this.giveWay = giveWay;
        this.archiveContext = archiveContext;
        this.counters = archiveContext.aeron().countersReader();
        this.archiveId = archiveId;
        this.engine = engine;
        this.entries = entries;
        this.maxCopyLength = maxCopyLength;
        this.areEventsForced = areEventsForced;
        this.onWhole = onWhole;
        engine.whileHashing((buffer, offset, length) -> onHashed(length));
        rehearse();
    }

    /** Loading and linking the code of a copy takes longer than the copy, and would be part of the first pause. */
    private void rehearse() {
        if (maxCopyLength >= LEAST_COPY_LENGTH) {
            try (StateCopy scratch = new StateCopy(() -> {})) {
                new ExchangeEngine((buffer, offset, length) -> {}, new EgressSink() {}, 0)
                        .copySnapshot(scratch, (buffer, offset, length) -> {});
            }
        }
    }

    /** A request for the state hash encodes a whole snapshot within its transaction. */
    private void onHashed(int length) {
        hashedBytes += length;
        if (hashedBytes >= SLICE_LENGTH) {
            hashedBytes = 0;
            keepHeartbeats();
        }
    }

    /** Lets the copy grow with the state, and answers the bytes that it has now. */
    long prepare() {
        long length = StateCopy.lengthOf(engine.venue(), engine.orders());
        Ledger ledger = engine.venue().exchange().clearing().ledger();
        int rows = engine.venue().accounts().count() + ledger.balanceCount() + ledger.positionCount();
        boolean isSmall = length < LEAST_COPY_LENGTH && rows < LEAST_COPY_ROWS;
        wantedCopyLength = isSmall || length > maxCopyLength ? 0 : length;
        return copy.capacity();
    }

    /** Takes the state as it is now; {@code head} is the publication that Aeron records, and closes afterwards. */
    void take(ExclusivePublication head, long logPosition, long eventPosition, IdleStrategy idle) {
        finish();
        progressNs = System.nanoTime();
        this.logPosition = logPosition;
        this.eventPosition = eventPosition;
        begin = head.position();
        SnapshotRecorder atOnce = new SnapshotRecorder(head, idle);
        atOnce.writeEventStreamState(eventPosition);
        prepare();
        if (wantedCopyLength == 0) {
            copy.close();
            engine.writeSnapshot((buffer, offset, length) -> {
                atOnce.onMessage(buffer, offset, length);
                keepHeartbeats();
            });
            while (!areEventsForced.test(eventPosition)) {
                giveWay.run();
            }
            onWhole.accept(logPosition, head.position() - begin);
            return;
        }
        writer = engine.copySnapshot(copy, this::keep);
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

    /** One thread may run the whole node, and a silent leader causes an election. */
    private void keepHeartbeats() {
        if (System.nanoTime() - progressNs >= LONGEST_SILENCE_NS) {
            // The media driver sends in the second round what the consensus module has written in the first.
            giveWay.run();
            giveWay.run();
            progressNs = System.nanoTime();
        }
    }

    private void keep(DirectBuffer buffer, int offset, int length) {
        if (!backlog.append(buffer, offset, length)) {
            throw new IllegalStateException("snapshot: more than " + backlog.size() + " bytes in one chunk of orders");
        }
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
            archiveContext.aeron().conductorAgentInvoker().invoke();
            archiveContext.idleStrategy().idle(step());
        }
    }

    private int step() {
        State next = switch (state) {
            case COPIED -> isRecording() || !areEventsForced.test(eventPosition) ? null : connect();
            case CONNECTING -> extend();
            case EXTENDING -> pollExtension();
            case WRITING -> write();
            case STOPPING -> isRecording() ? null : complete();
            case IDLE -> throw new IllegalStateException("no snapshot is in progress");
        };
        if (next == null) {
            checkTimeout();
            return 0;
        }
        state = next;
        progressNs = System.nanoTime();
        waitedNs = 0;
        lookedNs = progressNs;
        return 1;
    }

    /** Counts only time in which the node ran: a process that was held has not waited. */
    private void checkTimeout() {
        long nowNs = System.nanoTime();
        waitedNs += Math.min(nowNs - lookedNs, TimeUnit.SECONDS.toNanos(1));
        lookedNs = nowNs;
        if (waitedNs > SnapshotRecorder.TIMEOUT_NS) {
            throw new IllegalStateException("snapshot: the archive did nothing for 30 s with recording " + recordingId);
        }
    }

    private State connect() {
        channel = publication.channel();
        String continued = new ChannelUriStringBuilder(channel)
                .initialPosition(end, publication.initialTermId(), publication.termBufferLength())
                .build();
        publicationId = archiveContext.aeron().asyncAddExclusivePublication(continued, publication.streamId());
        publication = null;
        connecting = AeronArchive.asyncConnect(archiveContext.clone());
        return State.CONNECTING;
    }

    private State extend() {
        Aeron aeron = archiveContext.aeron();
        publication = publication == null ? aeron.getExclusivePublication(publicationId) : publication;
        if (connecting != null && (archive = connecting.poll()) != null) {
            connecting = null;
        }
        boolean isAsked = publication != null
                && archive != null
                && archive.archiveProxy()
                        .extendRecording(
                                ChannelUri.addSessionId(channel, publication.sessionId()),
                                publication.streamId(),
                                SourceLocation.LOCAL,
                                true,
                                recordingId,
                                aeron.nextCorrelationId(),
                                archive.controlSessionId());
        return isAsked ? State.EXTENDING : null;
    }

    private State pollExtension() {
        if (!findRecording()) {
            archive.checkForErrorResponse();
            return null;
        }
        archive.close();
        archive = null;
        return State.WRITING;
    }

    /** Null while the archive is behind. */
    private State write() {
        if (!isRecording()) {
            throw new IllegalStateException("snapshot: its recording " + recordingId + " stopped before " + end);
        }
        if (isMore || !backlog.isEmpty()) {
            return writeSlice() ? State.WRITING : null;
        }
        if (counters.getCounterValue(counterId) < end) {
            return null;
        }
        publication.close();
        return State.STOPPING;
    }

    private boolean writeSlice() {
        long beganNs = System.nanoTime();
        boolean hasWritten = backlog.consume(offering, Integer.MAX_VALUE) > 0;
        while (isMore
                && backlog.isEmpty()
                && publication.position() - end < SLICE_LENGTH
                && System.nanoTime() - beganNs < SLICE_NS) {
            isMore = writer.getAsBoolean();
            backlog.consume(offering, Integer.MAX_VALUE);
            hasWritten = true;
        }
        end = publication.position();
        return hasWritten;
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
        CloseHelper.closeAll(connecting, archive, publication, copy);
    }
}
