package org.tallystick.node.service;

import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.logbuffer.BufferClaim;
import java.util.ArrayDeque;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.bundle.BundleWriter;
import org.tallystick.engine.EgressSink;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.Genesis;
import org.tallystick.engine.session.Participant;
import org.tallystick.engine.session.RegisteredKey;
import org.tallystick.node.access.Gate;

/**
 * Sends what the engine says to connections. What is lost here is asked for again and read from the session's ring. A
 * session that cannot take more is passed over and tried again later, so it holds up nobody.
 *
 * <p>A connection that has sent a bundle gets the reports that are ready together in bundles. No report waits for another.
 * A client of an older release gets {@link OlderMessages}.
 */
final class Egress implements EgressSink {
    /** Reports sent for a command, at most: the callback of a message must stay short. */
    private static final int MESSAGE_BUDGET = 256;
    /** Room in a ring that a report takes, rather too much. */
    private static final int REPORT_BYTES = 512;

    /** Reports sent in the callback of the timer, at most. */
    private static final int TIMER_BUDGET = 16 * 1024;

    /** Blocked sessions that are tried again with a message, and between two. */
    private static final int BLOCKED_TRIED = 2;

    private static final int OFFER_ATTEMPTS = 3;

    /** Beside the results that Aeron has. */
    private static final long TOO_LONG = Long.MIN_VALUE;

    private final Cluster cluster;
    private final Gate gate;
    private final Int2ObjectHashMap<Cursor> cursors = new Int2ObjectHashMap<>();
    private final ArrayDeque<Cursor> ready = new ArrayDeque<>();
    private final ArrayDeque<Cursor> blocked = new ArrayDeque<>();
    private final BufferClaim claim = new BufferClaim();
    private final UnsafeBuffer report = new UnsafeBuffer(0, 0);
    private final LongHashSet readersOfBundles = new LongHashSet();
    private final BundleWriter bundle = new BundleWriter();
    private final Long2ObjectHashMap<OlderClient> olderClients = new Long2ObjectHashMap<>();
    private final OlderMessages olderMessages = new OlderMessages();
    private final UnsafeBuffer reply = new UnsafeBuffer(0, 0);
    /** Whose each report of the bundle is, to take it back if the connection does not take the bundle. */
    private final Cursor[] bundled = new Cursor[MessageLimits.MAX_BUNDLE_COUNT];

    private ClientSession bundleConnection;
    /** Commands of the latest bundles whose reports have not been sent. */
    private int undrainedCommands;

    private boolean isRingFilling;
    private ExchangeEngine engine;
    private long skipped;
    private boolean isLeading;

    Egress(Cluster cluster, Gate gate) {
        this.gate = gate;
        this.cluster = cluster;
    }

    void engine(ExchangeEngine engine) {
        this.engine = engine;
        engine.deferReports(!isLeading);
    }

    /** Only a leader sends. A new one begins behind the reports that there are: clients ask for what they missed. */
    void onRole(Cluster.Role role) {
        isLeading = role == Cluster.Role.LEADER;
        engine.deferReports(!isLeading);
        ready.clear();
        blocked.clear();
        for (Cursor cursor : cursors.values()) {
            cursor.nextReportSeq = engine.nextReportSeq(cursor.sessionId);
            cursor.reportsThatMayWait = 1;
            cursor.isQueued = false;
            cursor.isBlocked = false;
        }
    }

    @Override
    public void onKey(RegisteredKey key) {
        gate.onKey(key);
    }

    @Override
    public void onKeyForgotten(RegisteredKey key) {
        gate.onKeyForgotten(key);
    }

    @Override
    public void onClosed(Participant participant) {
        gate.onClosed(participant);
    }

    @Override
    public void onRules(Genesis genesis) {
        gate.onRules(genesis);
    }

    @Override
    public void onBundle(long connectionId) {
        readersOfBundles.add(connectionId);
    }

    void onOpened(ClientSession connection) {
        OlderClient client = OlderClient.of(connection.responseChannel(), connection.encodedPrincipal());
        if (client != null) {
            olderClients.put(connection.id(), client);
        }
    }

    /** Called before the engine gets a message. */
    void onMessage(long connectionId, DirectBuffer message) {
        OlderClient client = olderClients.isEmpty() ? null : olderClients.get(connectionId);
        if (client != null) {
            client.onSent(message);
        }
    }

    /** Takes up the connections and attachments of a snapshot. */
    void resume() {
        cluster.forEachClientSession(this::onOpened);
        engine.resumeEgress();
        for (Cursor cursor : cursors.values()) {
            OlderClient client = cursor.olderClient;
            long seq = engine.oldestReportSeq(cursor.sessionId);
            while (client != null && client.least() == 0 && engine.pollReport(cursor.sessionId, seq, report)) {
                client.onKeptReport(report);
                seq++;
            }
        }
    }

    void onClosed(long connectionId) {
        olderClients.remove(connectionId);
        readersOfBundles.remove(connectionId);
    }

    @Override
    public void onBundledCommand() {
        undrainedCommands++;
        if (isRingFilling) {
            drain();
        }
    }

    @Override
    public void onReply(long connectionId, DirectBuffer buffer, int offset, int length) {
        // The reply must not overtake the reports of earlier commands.
        drainHeld();
        ClientSession connection = cluster.getClientSession(connectionId);
        reply.wrap(buffer, offset, length);
        DirectBuffer message = connection == null ? null : prepare(olderClients.get(connectionId), connection, reply);
        if (message != null) {
            send(connection, message, 0, message.capacity());
        }
    }

    /** The message as a client can read it. Sends what must precede it, and returns null if the connection does not take that. */
    private DirectBuffer prepare(OlderClient client, ClientSession connection, DirectBuffer message) {
        if (client == null) {
            return message;
        }
        DirectBuffer ahead = olderMessages.bundleAhead(client, message);
        boolean mayFollow = ahead == null || flush() && send(connection, ahead, 0, ahead.capacity());
        return mayFollow ? olderMessages.translate(client, message) : null;
    }

    @Override
    public void onReportsReady(int sessionId) {
        Cursor cursor = isLeading ? cursors.get(sessionId) : null;
        if (cursor == null) {
            return;
        }
        isRingFilling |= --cursor.reportsThatMayWait == 0;
        if (!cursor.isQueued) {
            cursor.isQueued = true;
            ready.addLast(cursor);
        }
    }

    @Override
    public void onSendFrom(int sessionId, long connectionId, long fromReportSeq) {
        Cursor cursor = cursors.get(sessionId);
        if (cursor == null) {
            cursor = new Cursor(sessionId);
            cursors.put(sessionId, cursor);
        }
        gate.throttle().onAttached(engine, sessionId, connectionId);
        cursor.connectionId = connectionId;
        cursor.olderClient = olderClients.get(connectionId);
        cursor.nextReportSeq = fromReportSeq;
        onReportsReady(sessionId);
    }

    @Override
    public void onDetached(int sessionId) {
        gate.throttle().onDetached(sessionId);
        Cursor cursor = cursors.remove(sessionId);
        if (cursor != null) {
            cursor.isDetached = true;
        }
    }

    /**
     * Sends what is ready, and tries the longest blocked; at the end of every message, and between messages: where all clients
     * wait for reports, no message comes.
     */
    int drain() {
        tryBlocked(Math.min(BLOCKED_TRIED, blocked.size()));
        int budget = MESSAGE_BUDGET * Math.max(1, undrainedCommands);
        undrainedCommands = 0;
        isRingFilling = false;
        return ready.isEmpty() ? 0 : drain(budget);
    }

    /** Sends the reports of bundled commands, before anything that could detach their session. */
    void drainHeld() {
        if (undrainedCommands > 0) {
            drain();
        }
    }

    /** Sends what is ready and what was blocked; at the end of every firing of the timer. */
    void drainAll() {
        tryBlocked(blocked.size());
        drain(TIMER_BUDGET);
    }

    private void tryBlocked(int count) {
        for (int i = 0; i < count; i++) {
            ready.addLast(blocked.pollFirst());
        }
    }

    int attached() {
        return cursors.size();
    }

    int blocked() {
        return blocked.size();
    }

    long skipped() {
        return skipped;
    }

    private int drain(int budget) {
        int left = budget;
        Cursor cursor;
        while (left > 0 && (cursor = ready.pollFirst()) != null) {
            left = drain(cursor, left);
        }
        flush();
        return budget - left;
    }

    /** Sends the reports of one session; returns what is left of the budget. */
    private int drain(Cursor cursor, int budget) {
        ClientSession connection = cursor.isDetached ? null : cluster.getClientSession(cursor.connectionId);
        if (connection == null) {
            cursor.isQueued = false;
            return budget;
        }
        if (!connection.equals(bundleConnection)) {
            flush();
            bundleConnection = connection;
        }
        boolean readsBundles = readersOfBundles.contains(cursor.connectionId);
        int ringCapacity = engine.venue().sessions().get(cursor.sessionId).ringCapacity();
        cursor.reportsThatMayWait = Math.max(1, ringCapacity / REPORT_BYTES);
        int left = budget;
        // What the ring has evicted is gone: the numbers jump, and the client asks.
        cursor.nextReportSeq = Math.max(cursor.nextReportSeq, engine.oldestReportSeq(cursor.sessionId));
        while (engine.pollReport(cursor.sessionId, cursor.nextReportSeq, report)) {
            if (left == 0) {
                ready.addLast(cursor);
                return 0;
            }
            DirectBuffer message = prepare(cursor.olderClient, connection, report);
            // Packing for a connection that is still full would be in vain.
            if (message == null || !(readsBundles && !cursor.isBlocked ? pack(cursor, message) : sendAlone(message))) {
                block(cursor);
                return left;
            }
            cursor.isBlocked = false;
            cursor.nextReportSeq++;
            left--;
        }
        cursor.isQueued = false;
        return left;
    }

    private void block(Cursor cursor) {
        blocked.addLast(cursor);
        cursor.isQueued = true;
        if (!cursor.isBlocked) {
            cursor.isBlocked = true;
            skipped++;
        }
    }

    /** False where the connection takes no more. */
    private boolean pack(Cursor cursor, DirectBuffer message) {
        if (!bundle.add(message, 0, message.capacity())) {
            if (!flush()) {
                return false;
            }
            if (!bundle.add(message, 0, message.capacity())) {
                return sendAlone(message);
            }
        }
        bundled[bundle.count() - 1] = cursor;
        return true;
    }

    private boolean sendAlone(DirectBuffer message) {
        return flush() && send(bundleConnection, message, 0, message.capacity());
    }

    /** Sends the bundle. Where that fails, its sessions are blocked, and go on with its reports later. */
    private boolean flush() {
        if (bundle.count() == 0) {
            return true;
        }
        DirectBuffer message = bundle.message();
        boolean isSent = send(bundleConnection, message, 0, message.capacity());
        for (int i = 0; !isSent && i < bundle.count(); i++) {
            bundled[i].nextReportSeq--;
            if (!bundled[i].isQueued) {
                block(bundled[i]);
            }
        }
        bundle.clear();
        return isSent;
    }

    /** On a node that does not lead, and while the log is replayed, Aeron pretends: then everything counts as sent. */
    private boolean send(ClientSession connection, DirectBuffer buffer, int offset, int length) {
        for (int i = 0; i < OFFER_ATTEMPTS; i++) {
            long result = claim(connection, length);
            if (result == TOO_LONG) {
                return connection.offer(buffer, offset, length) > 0;
            }
            if (result == ClientSession.MOCKED_OFFER) {
                return true;
            }
            if (result > 0) {
                claim.buffer().putBytes(claim.offset() + claim.length() - length, buffer, offset, length);
                claim.commit();
                return true;
            }
        }
        return false;
    }

    /** The client chooses the length of a frame of its channel: a message that is longer goes in several. */
    private long claim(ClientSession connection, int length) {
        try {
            return connection.tryClaim(length, claim);
        } catch (IllegalArgumentException e) {
            return TOO_LONG;
        }
    }

    private static final class Cursor {
        private final int sessionId;
        private long connectionId;
        private long nextReportSeq;

        /** Null for a client of this release. */
        private OlderClient olderClient;
        /** Until its ring is so full that the reports of a bundle leave before its end. */
        private int reportsThatMayWait;

        private boolean isQueued;
        private boolean isBlocked;
        private boolean isDetached;

        private Cursor(int sessionId) {
            this.sessionId = sessionId;
        }
    }
}
