package org.tallystick.node.storage;

import io.aeron.driver.DutyCycleTracker;
import org.agrona.concurrent.Agent;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.node.internal.RecordingInternals;

/**
 * Stops the archive from forcing each write of the event stream, which the log's next write would wait for. Aeron has one
 * setting for all recordings, so this runs in the archive's duty cycle until it has changed that one's writer. {@link
 * EventForcer} takes over from there.
 */
public final class UnforcedEvents extends DutyCycleTracker {
    private final RecordingInternals recordings;
    private final DutyCycleTracker next;
    private final long fromPosition;
    private boolean isDone;

    private UnforcedEvents(RecordingInternals recordings, long fromPosition) {
        this.recordings = recordings;
        this.next = recordings.tracker.get();
        this.fromPosition = fromPosition;
        update(System.nanoTime());
    }

    /**
     * Call it before the archive's first round. Writes before {@code fromPosition} stay forced: they replace lost events
     * that a snapshot or a high-water mark already relies on.
     */
    public static void install(Agent conductor, long fromPosition) {
        RecordingInternals recordings = new RecordingInternals(conductor);
        recordings.tracker.set(new UnforcedEvents(recordings, fromPosition));
    }

    @Override
    public void reportMeasurement(long durationNs) {
        next.reportMeasurement(durationNs);
        if (!isDone) {
            isDone = recordings.stopForcing(EventStreamFormat.STREAM_ID, fromPosition);
        }
    }
}
