package org.tallystick.node.internal;

import io.aeron.ControlledFragmentAssembler;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.cluster.ClusterClientSession;
import io.aeron.cluster.codecs.EventCode;
import io.aeron.driver.DutyCycleTracker;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.security.SessionProxy;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.errors.DistinctErrorLog;

/** The consensus module's client sessions and ingress, for sender checks, admission and throttling. Use it on that thread. */
public final class IngressInternals {
    private static final String MODULE = "io.aeron.cluster.ConsensusModuleAgent";
    private static final String MANAGER = "io.aeron.cluster.SessionManager";
    private static final String ADAPTER = "io.aeron.cluster.IngressAdapter";
    private static final String SESSION = "io.aeron.cluster.ClusterSession";

    private static final Lookups LOOKUPS = new Lookups();
    private static final Field TRACKER = LOOKUPS.field(MODULE, "dutyCycleTracker", DutyCycleTracker.class);
    private static final Field ENDPOINTS = LOOKUPS.field(MODULE, "ingressEndpoints", String.class);
    private static final Field LOG_PUBLISHER = LOOKUPS.field(MODULE, "logPublisher", Object.class);
    private static final Field LOG = LOOKUPS.field("io.aeron.cluster.LogPublisher", "publication", Publication.class);
    private static final Field SESSION_MANAGER = LOOKUPS.field(MODULE, "sessionManager", Object.class);
    private static final Field OPEN = LOOKUPS.field(MANAGER, "sessions", List.class);
    private static final Field PENDING = LOOKUPS.field(MANAGER, "pendingUserSessions", List.class);
    private static final Field REJECTED = LOOKUPS.field(MANAGER, "rejectedUserSessions", List.class);
    private static final Field REDIRECTED = LOOKUPS.field(MANAGER, "redirectUserSessions", List.class);
    private static final Field INGRESS_ADAPTER = LOOKUPS.field(MODULE, "ingressAdapter", Object.class);
    private static final Field SUBSCRIPTION = LOOKUPS.field(ADAPTER, "subscription", Subscription.class);
    private static final Field UDP = LOOKUPS.field(ADAPTER, "udpFragmentAssembler", ControlledFragmentAssembler.class);
    private static final Field IPC = LOOKUPS.field(ADAPTER, "ipcFragmentAssembler", ControlledFragmentAssembler.class);
    private static final Field PROXIED =
            LOOKUPS.field("io.aeron.cluster.ClusterSessionProxy", "clusterSession", ClusterClientSession.class);
    private static final Field IMAGE_ID = LOOKUPS.field(SESSION, "ingressImageCorrelationId", long.class);
    private static final Field PRINCIPAL = LOOKUPS.field(SESSION, "encodedPrincipal", byte[].class);
    private static final Field CHANNEL = LOOKUPS.field(SESSION, "responseChannel", String.class);
    private static final Field STREAM_ID = LOOKUPS.field(SESSION, "responseStreamId", int.class);
    private static final Field OPEN_EVENT = LOOKUPS.field(SESSION, "hasOpenEventPending", boolean.class);
    private static final Field LEADER_EVENT = LOOKUPS.field(SESSION, "hasNewLeaderEventPending", boolean.class);
    private static final Method REJECT =
            LOOKUPS.method(SESSION, "reject", EventCode.class, String.class, DistinctErrorLog.class);

    // Aeron's own lists, not copies.
    public final List<ClusterClientSession> open;
    public final List<ClusterClientSession> pending;
    public final List<ClusterClientSession> rejected;
    public final List<ClusterClientSession> redirected;

    /** Decodes the clients' messages and hands them to the consensus module. */
    public final ControlledFragmentHandler handler;

    public final TrackerSlot tracker;

    private final Agent agent;
    private final Object adapter;
    private final Object logPublisher;

    public IngressInternals(Agent agent) {
        LOOKUPS.require();
        this.agent = agent;
        Object manager = Lookups.get(SESSION_MANAGER, agent);
        open = Lookups.get(OPEN, manager);
        pending = Lookups.get(PENDING, manager);
        rejected = Lookups.get(REJECTED, manager);
        redirected = Lookups.get(REDIRECTED, manager);
        adapter = Lookups.get(INGRESS_ADAPTER, agent);
        handler = Lookups.<ControlledFragmentAssembler>get(UDP, adapter).delegate();
        logPublisher = Lookups.get(LOG_PUBLISHER, agent);
        tracker = new TrackerSlot(TRACKER, agent);
    }

    /** Whether a client's message caused an error. Aeron drops that message. */
    public static boolean isCausedByClient(Throwable error) {
        return Stream.of(error.getStackTrace())
                .anyMatch(call -> call.getClassName().equals(ADAPTER));
    }

    /** From now on the clients' messages go to {@code guard} instead of the handler. */
    public void intercept(ControlledFragmentHandler guard) {
        Lookups.set(UDP, adapter, new ControlledFragmentAssembler(guard));
        Lookups.set(IPC, adapter, new ControlledFragmentAssembler(guard));
    }

    /** Null while the member does not listen for clients. */
    public Subscription subscription() {
        return Lookups.get(SUBSCRIPTION, adapter);
    }

    public String endpoints() {
        return Lookups.get(ENDPOINTS, agent);
    }

    /** The end of what the leader has appended. */
    public long logPosition() {
        return Lookups.<Publication>get(LOG, logPublisher).position();
    }

    public ClusterClientSession sessionOf(SessionProxy proxy) {
        return Lookups.get(PROXIED, proxy);
    }

    /** The correlation id of the image that a session sends on. An election resets it to -1. */
    public long imageId(ClusterClientSession session) {
        return Lookups.getLong(IMAGE_ID, session);
    }

    public void setImageId(ClusterClientSession session, long imageId) {
        Lookups.set(IMAGE_ID, session, imageId);
    }

    public void setPrincipal(ClusterClientSession session, byte[] principal) {
        Lookups.set(PRINCIPAL, session, principal);
    }

    public String responseChannel(ClusterClientSession session) {
        return Lookups.get(CHANNEL, session);
    }

    public int responseStreamId(ClusterClientSession session) {
        return (int) Lookups.getLong(STREAM_ID, session);
    }

    public boolean isOpenEventPending(ClusterClientSession session) {
        return Lookups.getBoolean(OPEN_EVENT, session);
    }

    /** Returns whether a session is due a new-leader event, and stops Aeron from sending it. */
    public boolean takeLeaderEvent(ClusterClientSession session) {
        boolean isPending = Lookups.getBoolean(LEADER_EVENT, session);
        Lookups.set(LEADER_EVENT, session, false);
        return isPending;
    }

    public void reject(ClusterClientSession session, String reason) {
        Lookups.call(REJECT, session, EventCode.ERROR, reason, null);
    }
}
