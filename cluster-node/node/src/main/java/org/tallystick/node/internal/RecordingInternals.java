package org.tallystick.node.internal;

import io.aeron.Image;
import io.aeron.driver.DutyCycleTracker;
import java.lang.reflect.Field;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.Agent;

/** The archive's active recordings, for a sync level per recording. Use it on the archive's thread. */
public final class RecordingInternals {
    private static final String CONDUCTOR = "io.aeron.archive.ArchiveConductor";
    private static final String SESSION = "io.aeron.archive.RecordingSession";

    private static final Lookups LOOKUPS = new Lookups();
    private static final Field TRACKER = LOOKUPS.field(CONDUCTOR, "dutyCycleTracker", DutyCycleTracker.class);
    private static final Field SESSIONS = LOOKUPS.field(CONDUCTOR, "recordingSessionByIdMap", Long2ObjectHashMap.class);
    private static final Field IMAGE = LOOKUPS.field(SESSION, "image", Image.class);
    private static final Field WRITER = LOOKUPS.field(SESSION, "recordingWriter", Object.class);
    private static final Field FORCE_WRITES =
            LOOKUPS.field("io.aeron.archive.RecordingWriter", "forceWrites", boolean.class);

    public final TrackerSlot tracker;

    private final Long2ObjectHashMap<?> sessions;

    public RecordingInternals(Agent conductor) {
        LOOKUPS.require();
        tracker = new TrackerSlot(TRACKER, conductor);
        sessions = Lookups.get(SESSIONS, conductor);
    }

    /** Stops forcing the writes of a stream's recording if it has reached a position, and returns whether it has. */
    public boolean stopForcing(int streamId, long fromPosition) {
        boolean isFound = false;
        for (Object session : sessions.values()) {
            Image image = Lookups.get(IMAGE, session);
            if (image.subscription().streamId() == streamId && image.position() >= fromPosition) {
                Lookups.set(FORCE_WRITES, Lookups.get(WRITER, session), false);
                isFound = true;
            }
        }
        return isFound;
    }
}
