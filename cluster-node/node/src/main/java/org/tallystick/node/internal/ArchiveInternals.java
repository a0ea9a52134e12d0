package org.tallystick.node.internal;

import io.aeron.Aeron;
import io.aeron.FragmentAssembler;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.driver.DutyCycleTracker;
import io.aeron.logbuffer.FragmentHandler;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.Agent;

/** The archive's control sessions and replays, for sender checks and admission. Use it on the archive's thread. */
public final class ArchiveInternals {
    private static final String CONDUCTOR = "io.aeron.archive.ArchiveConductor";
    private static final String ADAPTER = "io.aeron.archive.ControlSessionAdapter";
    private static final String INFO = "io.aeron.archive.ControlSessionAdapter$SessionInfo";
    private static final String SESSION = "io.aeron.archive.ControlSession";

    private static final Lookups LOOKUPS = new Lookups();
    private static final Field TRACKER = LOOKUPS.field(CONDUCTOR, "dutyCycleTracker", DutyCycleTracker.class);
    private static final Field CLIENT = LOOKUPS.field(CONDUCTOR, "aeron", Aeron.class);
    private static final Field REQUESTS = LOOKUPS.field(CONDUCTOR, "controlSubscription", Subscription.class);
    private static final Field HANDLER = LOOKUPS.field(CONDUCTOR, "controlSessionAdapter", FragmentHandler.class);
    private static final Field REPLAYS = LOOKUPS.field(CONDUCTOR, "replaySessionByIdMap", Long2ObjectHashMap.class);
    private static final Field TASKS = LOOKUPS.field("io.aeron.archive.SessionWorker", "sessions", List.class);
    private static final Field ASSEMBLER = LOOKUPS.field(ADAPTER, "fragmentAssembler", FragmentAssembler.class);
    private static final Field INFOS = LOOKUPS.field(ADAPTER, "controlSessionByIdMap", Long2ObjectHashMap.class);
    private static final Field IMAGE_OF_INFO = LOOKUPS.field(INFO, "image", Image.class);
    private static final Field SESSION_OF_INFO = LOOKUPS.field(INFO, "controlSession", Object.class);
    private static final Field OWNER = LOOKUPS.field("io.aeron.archive.ReplaySession", "controlSession", Object.class);
    private static final Field STARTING_OWNER =
            LOOKUPS.field("io.aeron.archive.CreateReplayPublicationSession", "controlSession", Object.class);
    private static final Field SESSION_ID = LOOKUPS.field(SESSION, "controlSessionId", long.class);
    private static final Field PRINCIPAL = LOOKUPS.field(SESSION, "encodedPrincipal", byte[].class);
    private static final Method SEND_OK = LOOKUPS.method(SESSION, "sendOkResponse", long.class, long.class);
    private static final Method SEND_ERROR =
            LOOKUPS.method(SESSION, "sendErrorResponse", long.class, long.class, String.class);

    /** Decodes control requests and hands them to the archive. */
    public final FragmentHandler handler;

    /** The control requests from the network; null if the archive has no port. */
    public final Subscription requests;

    public final Aeron client;
    public final TrackerSlot tracker;

    private final Long2ObjectHashMap<?> infos;
    private final Long2ObjectHashMap<?> replays;
    private final List<?> tasks;

    public ArchiveInternals(Agent conductor) {
        LOOKUPS.require();
        handler = Lookups.get(HANDLER, conductor);
        requests = Lookups.get(REQUESTS, conductor);
        client = Lookups.get(CLIENT, conductor);
        tracker = new TrackerSlot(TRACKER, conductor);
        infos = Lookups.get(INFOS, handler);
        replays = Lookups.get(REPLAYS, conductor);
        tasks = Lookups.get(TASKS, conductor);
    }

    /** From now on control requests go to {@code guard} instead of the handler. */
    public void intercept(FragmentHandler guard) {
        Lookups.set(ASSEMBLER, handler, new FragmentAssembler(guard));
    }

    public boolean hasSession(long sessionId) {
        return infos.containsKey(sessionId);
    }

    /** The image that opened a session; null if the session is unknown. */
    public Image imageOf(long sessionId) {
        Object info = infos.get(sessionId);
        return info == null ? null : Lookups.get(IMAGE_OF_INFO, info);
    }

    /** Null if the session is unknown or has not authenticated. */
    public byte[] principalOf(long sessionId) {
        Object info = infos.get(sessionId);
        return info == null ? null : principalIn(SESSION_OF_INFO, info);
    }

    /** Visits the correlation id of each authenticated session's image. */
    public void forEachAuthenticatedImage(LongConsumer visitor) {
        for (Object info : infos.values()) {
            if (principalIn(SESSION_OF_INFO, info) != null) {
                visitor.accept(Lookups.<Image>get(IMAGE_OF_INFO, info).correlationId());
            }
        }
    }

    /** Whether a different session started a replay, and is still open. */
    public boolean isReplayOfAnother(long replayId, long sessionId) {
        Object replay = replays.get(replayId);
        long ownerId = replay == null ? sessionId : Lookups.getLong(SESSION_ID, Lookups.get(OWNER, replay));
        return ownerId != sessionId && hasSession(ownerId);
    }

    public int replayCount() {
        return replays.size();
    }

    /** Counts the replays of the control sessions whose ids pass a test. */
    public int replayCount(LongPredicate isCounted) {
        int count = 0;
        for (Object replay : replays.values()) {
            count += isCounted.test(Lookups.getLong(SESSION_ID, Lookups.get(OWNER, replay))) ? 1 : 0;
        }
        return count;
    }

    /** The principal behind each replay, including those that still wait for their publication. */
    public List<byte[]> replayPrincipals() {
        List<byte[]> principals = new ArrayList<>();
        replays.values().forEach(replay -> principals.add(principalIn(OWNER, replay)));
        tasks.stream()
                .filter(STARTING_OWNER.getDeclaringClass()::isInstance)
                .forEach(task -> principals.add(principalIn(STARTING_OWNER, task)));
        return principals;
    }

    /** The session must be known. */
    public void sendError(long sessionId, long correlationId, long code, String reason) {
        Lookups.call(SEND_ERROR, Lookups.get(SESSION_OF_INFO, infos.get(sessionId)), correlationId, code, reason);
    }

    /** The session must be known. */
    public void sendOk(long sessionId, long correlationId, long result) {
        Lookups.call(SEND_OK, Lookups.get(SESSION_OF_INFO, infos.get(sessionId)), correlationId, result);
    }

    private static byte[] principalIn(Field session, Object holder) {
        return Lookups.get(PRINCIPAL, Lookups.get(session, holder));
    }
}
