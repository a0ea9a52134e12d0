package org.tallystick.node.storage;

import io.aeron.Image;
import io.aeron.driver.DutyCycleTracker;
import java.lang.reflect.Field;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.Agent;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.node.driver.AeronFields;

/**
 * Stops the archive from forcing each write of the event stream, which the log's next write would wait for. Aeron has one
 * setting for all recordings, so this runs in the archive's duty cycle until it has changed that one's writer. {@link
 * EventForcer} takes over from there.
 */
public final class UnforcedEvents extends DutyCycleTracker {
    private static final String CONDUCTOR = "archive.ArchiveConductor";
    private static final String SESSION = "archive.RecordingSession";

    private final Field imageOfSession = AeronFields.of(SESSION, "image");
    private final Field writerOfSession = AeronFields.of(SESSION, "recordingWriter");
    private final Field forcesWrites = AeronFields.of("archive.RecordingWriter", "forceWrites");
    private final Long2ObjectHashMap<?> sessions;
    private final DutyCycleTracker next;
    private final long fromPosition;
    private boolean isDone;

    private UnforcedEvents(Agent conductor, DutyCycleTracker next, long fromPosition) {
        this.sessions = AeronFields.get(AeronFields.of(CONDUCTOR, "recordingSessionByIdMap"), conductor);
        this.next = next;
        this.fromPosition = fromPosition;
        update(System.nanoTime());
    }

    /**
     * Call it before the archive's first round. Writes before {@code fromPosition} stay forced: they replace lost events
     * that a snapshot or a high-water mark already relies on.
     */
    public static void install(Agent conductor, long fromPosition) {
        Field tracker = AeronFields.of(CONDUCTOR, "dutyCycleTracker");
        AeronFields.set(
                tracker, conductor, new UnforcedEvents(conductor, AeronFields.get(tracker, conductor), fromPosition));
    }

    @Override
    public void reportMeasurement(long durationNs) {
        next.reportMeasurement(durationNs);
        if (!isDone) {
            findWriter();
        }
    }

    private void findWriter() {
        for (Object session : sessions.values()) {
            Image image = AeronFields.get(imageOfSession, session);
            if (image.subscription().streamId() == EventStreamFormat.STREAM_ID && image.position() >= fromPosition) {
                AeronFields.set(forcesWrites, AeronFields.get(writerOfSession, session), false);
                isDone = true;
            }
        }
    }
}
