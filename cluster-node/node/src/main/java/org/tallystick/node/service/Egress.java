package org.tallystick.node.service;

import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.MessageRejectEncoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.EgressSink;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.Genesis;
import org.tallystick.engine.session.Participant;
import org.tallystick.engine.session.RegisteredKey;
import org.tallystick.engine.session.ReportBacklog;
import org.tallystick.engine.session.ReportBacklogs;
import org.tallystick.engine.session.Session;
import org.tallystick.node.access.Gate;

/**
 * Sends what the engine says to connections. What a connection cannot take now waits, so it holds up nobody: replies in its
 * {@link Outbox}, and reports in their session's ring and {@link ReportBacklog}. Only a leader keeps or sends anything.
 */
final class Egress implements EgressSink {
    /** Heap for the waiting replies of all connections. Beyond it, the connection with the most is closed. */
    static final int MAX_REPLY_BYTES = 16 << 20;

    /** Reports sent for a command, at most: the callback of a message must stay short. */
    private static final int MESSAGE_BUDGET = 256;

    /** Reports sent in the callback of the timer, at most. */
    private static final int TIMER_BUDGET = 16 * 1024;

    private final Cluster cluster;
    private final Gate gate;
    private final ReportBacklogs backlogs;
    private final Int2ObjectHashMap<ReportCursor> cursors = new Int2ObjectHashMap<>();
    private final Long2ObjectHashMap<Outbox> outboxes = new Long2ObjectHashMap<>();
    private final OutboxSender sender = new OutboxSender();
    private final OutboxTurns turns = new OutboxTurns(sender);
    private final List<Outbox> overflowed = new ArrayList<>();
    private final UnsafeBuffer reply = new UnsafeBuffer(0, 0);

    /** Commands of the latest bundles whose reports have not been sent. */
    private int undrainedCommands;

    /** What all outboxes held when they were last counted, and all that was added since. */
    private long replyBytes;

    private boolean isRingFilling;
    private ExchangeEngine engine;
    private boolean isLeading;

    Egress(Cluster cluster, Gate gate, ReportBacklogs backlogs) {
        this.gate = gate;
        this.cluster = cluster;
        this.backlogs = backlogs;
    }

    void engine(ExchangeEngine engine) {
        this.engine = engine;
        engine.deferReports(!isLeading);
    }

    /** Only a leader sends. A new one begins behind the reports that there are: clients ask for what they missed. */
    void onRole(Cluster.Role role) {
        isLeading = role == Cluster.Role.LEADER;
        engine.deferReports(!isLeading);
        outboxes.values().forEach(Outbox::clear);
        List<Session> sessions = engine.venue().sessions().all();
        if (isLeading) {
            backlogs.takeOver(sessions);
        } else {
            backlogs.clear(sessions);
        }
        for (ReportCursor cursor : cursors.values()) {
            Session session = engine.venue().sessions().get(cursor.sessionId);
            cursor.reports = isLeading ? backlogs.of(session) : null;
            cursor.nextSeq = session.nextReportSeq();
            cursor.reportsThatMayWait = 1;
        }
    }

    /** The node stops. */
    void close() {
        onRole(Cluster.Role.FOLLOWER);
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
        Outbox outbox = outboxes.get(connectionId);
        if (outbox != null) {
            outbox.readsBundles = true;
        }
    }

    void onOpened(ClientSession connection) {
        outboxes.put(connection.id(), new Outbox(connection));
    }

    /** Takes up the connections and attachments of a snapshot. */
    void resume() {
        cluster.forEachClientSession(this::onOpened);
        engine.resumeEgress();
    }

    /** Called before the engine learns of it. */
    void onClosed(long connectionId) {
        Outbox outbox = outboxes.remove(connectionId);
        if (outbox != null) {
            outbox.isClosed = true;
            outbox.clear();
            overflowed.remove(outbox);
        }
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
        // Mostly this leaves no report for the reply to wait behind.
        drainHeld();
        Outbox outbox = outboxes.get(connectionId);
        if (!isOpen(outbox)) {
            return;
        }
        reply.wrap(buffer, offset, length);
        outbox.finish(ReplyOrder.sessionAttaching(reply));
        ReportCursor behind = unfinishedCursor(outbox, ReplyOrder.sessionReported(reply));
        if (behind == null && outbox.replies.isEmpty() && sender.sendAlone(outbox, reply)) {
            return;
        }
        long before = outbox.replyBytes;
        outbox.keep(reply, behind);
        turns.add(outbox);
        replyBytes += outbox.replyBytes - before;
        if (replyBytes > MAX_REPLY_BYTES) {
            limitReplies();
        }
    }

    private boolean isOpen(Outbox outbox) {
        return isLeading && outbox != null && !outbox.isClosed;
    }

    /** The cursor that still has something of a session for this connection, or null. */
    private ReportCursor unfinishedCursor(Outbox outbox, int sessionId) {
        ReportCursor cursor = cursors.get(sessionId);
        return cursor != null && cursor.isQueued && outbox.equals(cursor.outbox)
                ? cursor
                : outbox.endedCursor(sessionId);
    }

    /** A client that misses a reply must learn of it, so it loses its connection. */
    private void limitReplies() {
        replyBytes = waitingReplyBytes();
        // With some space to spare, so that the outboxes are not counted for every reply.
        while (replyBytes > MAX_REPLY_BYTES - MAX_REPLY_BYTES / 8) {
            Outbox heaviest = null;
            for (Outbox outbox : outboxes.values()) {
                heaviest = heaviest == null || outbox.replyBytes > heaviest.replyBytes ? outbox : heaviest;
            }
            replyBytes -= heaviest.replyBytes;
            heaviest.isClosed = true;
            heaviest.clear();
            overflowed.add(heaviest);
        }
    }

    @Override
    public void onReportsReady(int sessionId) {
        ReportCursor cursor = isLeading ? cursors.get(sessionId) : null;
        if (cursor == null) {
            return;
        }
        cursor.reportsThatMayWait--;
        isRingFilling |= cursor.reportsThatMayWait == 0;
        if (!cursor.isQueued && isOpen(cursor.outbox)) {
            cursor.outbox.add(cursor);
            turns.add(cursor.outbox);
        }
    }

    @Override
    public void onSendFrom(int sessionId, long connectionId, long fromReportSeq) {
        ReportCursor cursor = cursors.get(sessionId);
        if (cursor == null) {
            cursor = new ReportCursor(sessionId, outboxes.get(connectionId));
            cursors.put(sessionId, cursor);
        }
        gate.throttle().onAttached(engine, sessionId, connectionId);
        cursor.nextSeq = fromReportSeq;
        if (isLeading) {
            cursor.reports = backlogs.of(engine.venue().sessions().get(sessionId));
            cursor.reports.sendFrom(fromReportSeq);
            onReportsReady(sessionId);
        }
    }

    @Override
    public void onDetached(int sessionId) {
        gate.throttle().onDetached(sessionId);
        ReportCursor cursor = cursors.remove(sessionId);
        if (cursor != null && isLeading) {
            cursor.reports.onDetached();
            if (isOpen(cursor.outbox)) {
                cursor.outbox.end(cursor);
            }
        }
    }

    /**
     * Sends what is ready, and tries the longest blocked; at the end of every message, and between messages: where all clients
     * wait for reports, no message comes.
     */
    int drain() {
        int budget = MESSAGE_BUDGET * Math.max(1, undrainedCommands);
        undrainedCommands = 0;
        isRingFilling = false;
        return turns.drain(budget);
    }

    /** Sends the reports of bundled commands, before anything that could detach their session. */
    void drainHeld() {
        if (undrainedCommands > 0) {
            drain();
        }
    }

    /** Sends what is ready and what was blocked; at the end of every firing of the timer. */
    void drainAll() {
        sendRateNotices();
        backlogs.onTimer();
        turns.onTimer();
        turns.drain(TIMER_BUDGET);
        // Not within a transaction: Aeron may wait here, and drive the other parts of the node meanwhile.
        for (int i = 0; isLeading && i < overflowed.size(); i++) {
            cluster.closeClientSession(overflowed.get(i).connection.id());
        }
    }

    /** Without the notice, a benchmark would report a rate limit as the speed of the exchange. */
    private void sendRateNotices() {
        Long connectionId;
        while ((connectionId = gate.throttle().pollRateLimited()) != null) {
            UnsafeBuffer notice =
                    new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + MessageRejectEncoder.BLOCK_LENGTH]);
            new MessageRejectEncoder()
                    .wrapAndApplyHeader(notice, 0, new MessageHeaderEncoder())
                    .clientSeq(MessageRejectEncoder.clientSeqNullValue())
                    .sessionId(MessageRejectEncoder.sessionIdNullValue())
                    .refTemplateId(MessageRejectEncoder.refTemplateIdNullValue())
                    .reason(RejectReason.LIMIT_EXCEEDED);
            onReply(connectionId, notice, 0, notice.capacity());
        }
    }

    int attached() {
        return cursors.size();
    }

    int blocked() {
        return turns.blockedSessions();
    }

    long skipped() {
        return turns.skipped();
    }

    ReportBacklogs backlogs() {
        return backlogs;
    }

    long waitingReplyBytes() {
        long bytes = 0;
        for (Outbox outbox : outboxes.values()) {
            bytes += outbox.replyBytes;
        }
        return bytes;
    }
}
