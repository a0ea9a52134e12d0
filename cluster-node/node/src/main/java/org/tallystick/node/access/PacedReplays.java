package org.tallystick.node.access;

import io.aeron.Aeron;
import io.aeron.Counter;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.BoundedReplayRequestEncoder;
import io.aeron.archive.codecs.MessageHeaderDecoder;
import io.aeron.archive.codecs.MessageHeaderEncoder;
import io.aeron.archive.codecs.ReplayRequestDecoder;
import io.aeron.archive.status.RecordingPos;
import io.aeron.driver.DutyCycleTracker;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.node.internal.ArchiveInternals;

/**
 * Serves readers that no order waits for in large pieces. A replay that follows the events costs the node a read and a
 * datagram for each batch, and wakes its reader as often. On {@link EventStreamFormat#PACED_REPLAY_STREAM_ID} it becomes
 * a bounded replay instead, whose limit is a counter that moves in steps. Runs on the archive's thread.
 */
public final class PacedReplays extends DutyCycleTracker {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A larger piece would keep the node's thread sending while orders wait. */
    private static final long PIECE_BYTES = 256 << 10;

    /** Just above the ids of {@code NodeCounter}. */
    private static final int COUNTER_TYPE_ID = 7400;

    /** The control sessions whose last replay was paced. */
    private final LongHashSet sessions = new LongHashSet();

    private ArchiveInternals aeron;
    private DutyCycleTracker next;
    private Counter limit;
    private int recordedCounterId;
    private long recordingId;
    private long movedNs;
    private int replays;
    private volatile int count;

    void install(ArchiveInternals archive) {
        aeron = archive;
        next = archive.tracker.get();
        archive.tracker.set(this);
    }

    /** How many of the archive's replays are paced. For any thread. */
    public int count() {
        return count;
    }

    /** Takes each admitted request for a replay, and replaces one that is to be paced. */
    void onRequest(UnsafeBuffer request) {
        ReplayRequestDecoder asked =
                new ReplayRequestDecoder().wrapAndApplyHeader(request, 0, new MessageHeaderDecoder());
        if (asked.replayStreamId() != EventStreamFormat.PACED_REPLAY_STREAM_ID
                || asked.length() != AeronArchive.REPLAY_ALL_AND_FOLLOW
                || aeron.principalOf(asked.controlSessionId()) == null
                || !followsEvents(asked.recordingId())) {
            sessions.remove(asked.controlSessionId());
            return;
        }
        if (limit == null) {
            limit = aeron.client.addCounter(COUNTER_TYPE_ID, "limit of paced replays");
        }
        sessions.add(asked.controlSessionId());
        // Aeron refuses a replay that begins beyond its limit.
        move(System.nanoTime());
        UnsafeBuffer bounded =
                new UnsafeBuffer(new byte[request.capacity() + BoundedReplayRequestEncoder.BLOCK_LENGTH]);
        BoundedReplayRequestEncoder encoder = new BoundedReplayRequestEncoder()
                .wrapAndApplyHeader(bounded, 0, new MessageHeaderEncoder())
                .controlSessionId(asked.controlSessionId())
                .correlationId(asked.correlationId())
                .recordingId(recordingId)
                .position(asked.position())
                .length(asked.length())
                .limitCounterId(limit.id())
                .replayStreamId(asked.replayStreamId())
                .fileIoMaxLength(Aeron.NULL_VALUE)
                .replayToken(Aeron.NULL_VALUE)
                .replayChannel(asked.replayChannel());
        request.wrap(bounded, 0, encoder.limit());
    }

    /** Whether the recording is that of the events, and is being extended. */
    private boolean followsEvents(long id) {
        CountersReader counters = aeron.client.countersReader();
        int counterId = RecordingPos.findCounterIdBySession(counters, EventStreamFormat.SESSION_ID, Aeron.NULL_VALUE);
        if (counterId == CountersReader.NULL_COUNTER_ID || RecordingPos.getRecordingId(counters, counterId) != id) {
            return false;
        }
        recordedCounterId = counterId;
        recordingId = id;
        return true;
    }

    @Override
    public void reportMeasurement(long durationNs) {
        next.reportMeasurement(durationNs);
        if (sessions.isEmpty() && count == 0) {
            return;
        }
        long nowNs = System.nanoTime();
        if (nowNs - movedNs >= INTERVAL_NS
                || aeron.client.countersReader().getCounterValue(recordedCounterId) - limit.get() >= PIECE_BYTES
                || aeron.replayCount() != replays) {
            move(nowNs);
        }
    }

    private void move(long nowNs) {
        CountersReader counters = aeron.client.countersReader();
        long recorded = counters.getCounterValue(recordedCounterId);
        if (RecordingPos.isActive(counters, recordedCounterId, recordingId)) {
            limit.setRelease(recorded);
        }
        movedNs = nowNs;
        sessions.removeIfLong(id -> !aeron.hasSession(id));
        replays = aeron.replayCount();
        count = aeron.replayCount(sessions::contains);
    }
}
