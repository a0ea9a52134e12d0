package org.tallystick.node.storage;

import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.DutyCycleTracker;
import java.util.function.LongSupplier;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.tallystick.node.internal.RecordingInternals;

/** Keeps a leader's archive from syncing orders whose batch has not been released. It runs before each duty cycle. */
public final class PacedRecording extends DutyCycleTracker {
    private static final int LOG_STREAM_ID = ConsensusModule.Configuration.logStreamId();

    private final RecordingInternals recordings;
    private final DutyCycleTracker next;
    private final LongSupplier limit;
    private final int blockLength;

    private PacedRecording(RecordingInternals recordings, LongSupplier limit, int blockLength) {
        this.recordings = recordings;
        this.next = recordings.tracker.get();
        this.limit = limit;
        this.blockLength = blockLength;
        update(System.nanoTime());
    }

    /** Call it before the archive's first round. {@code blockLength} is the longest write that the archive allows. */
    public static PacedRecording install(Agent conductor, LongSupplier limit, int blockLength) {
        RecordingInternals recordings = new RecordingInternals(conductor);
        PacedRecording paced = new PacedRecording(recordings, limit, blockLength);
        recordings.tracker.set(paced);
        return paced;
    }

    /** Records and replays once, while the archive's thread sleeps. Returns the work count. */
    public int moveData(ErrorHandler errors) {
        applyLimit();
        return recordings.moveData(errors);
    }

    @Override
    public void reportMeasurement(long durationNs) {
        next.reportMeasurement(durationNs);
        applyLimit();
    }

    private void applyLimit() {
        recordings.limitNextWrite(LOG_STREAM_ID, limit.getAsLong(), blockLength);
    }
}
