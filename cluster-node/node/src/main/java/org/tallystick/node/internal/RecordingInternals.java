package org.tallystick.node.internal;

import io.aeron.Image;
import io.aeron.driver.DutyCycleTracker;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Field;
import java.util.function.LongConsumer;
import org.agrona.ErrorHandler;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

/** The archive's active recordings, for a sync level and write times per recording. One thread at a time. */
public final class RecordingInternals {
    private static final String CONDUCTOR = "io.aeron.archive.ArchiveConductor";
    private static final String SESSION = "io.aeron.archive.RecordingSession";
    private static final String WRITER_CLASS = "io.aeron.archive.RecordingWriter";

    private static final Lookups LOOKUPS = new Lookups();
    private static final Field TRACKER = LOOKUPS.field(CONDUCTOR, "dutyCycleTracker", DutyCycleTracker.class);
    private static final Field SESSIONS = LOOKUPS.field(CONDUCTOR, "recordingSessionByIdMap", Long2ObjectHashMap.class);
    private static final Field BLOCK_LENGTH = LOOKUPS.field(SESSION, "blockLengthLimit", int.class);
    private static final Field REPLAYS = LOOKUPS.field(CONDUCTOR, "replaySessionByIdMap", Long2ObjectHashMap.class);
    private static final MethodHandle DO_WORK = LOOKUPS.handle("io.aeron.archive.Session", "doWork");
    private static final Field IMAGE = LOOKUPS.field(SESSION, "image", Image.class);
    private static final Field WRITER = LOOKUPS.field(SESSION, "recordingWriter", Object.class);
    private static final Field FORCE_WRITES = LOOKUPS.field(WRITER_CLASS, "forceWrites", boolean.class);
    private static final Field CLOCK = LOOKUPS.field(WRITER_CLASS, "nanoClock", NanoClock.class);

    public final TrackerSlot tracker;

    private final Long2ObjectHashMap<?> sessions;
    private final Long2ObjectHashMap<?> replays;

    public RecordingInternals(Agent conductor) {
        LOOKUPS.require();
        tracker = new TrackerSlot(TRACKER, conductor);
        sessions = Lookups.get(SESSIONS, conductor);
        replays = Lookups.get(REPLAYS, conductor);
    }

    /**
     * Runs each recording and replay once. Aeron allows that on another thread, but binds its control sessions to the conductor's.
     * So the conductor still answers all requests, and closes what has ended.
     */
    public int moveData(ErrorHandler errors) {
        return run(sessions, errors) + run(replays, errors);
    }

    @SuppressWarnings("PMD.AvoidCatchingThrowable") // A method handle declares it.
    private static int run(Long2ObjectHashMap<?> all, ErrorHandler errors) {
        int work = 0;
        for (Object session : all.values()) {
            try {
                work += (int) DO_WORK.invoke(session);
            } catch (Throwable e) {
                errors.onError(e);
            }
        }
        return work;
    }

    /** Lets the next write of a stream's recording end at a position at the latest, and take at most so many bytes. */
    public void limitNextWrite(int streamId, long position, int length) {
        for (Object session : sessions.values()) {
            Image image = Lookups.get(IMAGE, session);
            if (image.subscription().streamId() == streamId) {
                Lookups.setInt(BLOCK_LENGTH, session, (int) Math.max(0, Math.min(length, position - image.position())));
            }
        }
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

    /** Reports the nanoseconds of each write and its sync, for the stream's present recordings. Repeat it to find new ones. */
    public void timeWrites(int streamId, LongConsumer times) {
        for (Object session : sessions.values()) {
            Image image = Lookups.get(IMAGE, session);
            Object writer = Lookups.get(WRITER, session);
            NanoClock clock = Lookups.get(CLOCK, writer);
            if (image.subscription().streamId() == streamId && !(clock instanceof Stopwatch)) {
                Lookups.set(CLOCK, writer, new Stopwatch(times));
            }
        }
    }

    /** A writer reads its clock exactly twice for each block: before the write, and after the sync. */
    private static final class Stopwatch implements NanoClock {
        private final LongConsumer times;
        private boolean isRunning;
        private long lastNs;

        Stopwatch(LongConsumer times) {
            this.times = times;
        }

        @Override
        public long nanoTime() {
            long nowNs = System.nanoTime();
            if (isRunning) {
                times.accept(nowNs - lastNs);
            }
            isRunning = !isRunning;
            lastNs = nowNs;
            return nowNs;
        }
    }
}
