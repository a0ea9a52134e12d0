package org.tallystick.node.service;

import io.aeron.cluster.service.ClientSession;
import java.util.ArrayDeque;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

/** What waits for one connection: replies that go ahead of all reports, and the sessions that have reports, in turn. */
final class Outbox {
    /** Replies that may wait behind the reports of one session. Further ones push the oldest ahead of the reports. */
    private static final int MOST_REPLIES_BEHIND = 1024;

    final ClientSession connection;

    final ArrayDeque<WaitingReply> replies = new ArrayDeque<>(0);
    final ArrayDeque<ReportCursor> cursors = new ArrayDeque<>(0);

    /** Sessions that get no more repeated reports before the next firing of the timer. */
    final ArrayDeque<ReportCursor> paused = new ArrayDeque<>(0);

    boolean readsBundles;

    /** Whether {@link Egress} has it in a queue. */
    boolean isQueued;

    /** Whether the last offer to the connection failed. */
    boolean isBlocked;

    /** Whether the connection has taken a message since the last firing of the timer. */
    boolean hasSent;

    boolean isClosed;

    /** Heap of all its waiting replies, those behind reports too. */
    long replyBytes;

    /** The cursors of ended attachments that still have something to send, by session. */
    private final Int2ObjectHashMap<ReportCursor> ended = new Int2ObjectHashMap<>();

    Outbox(ClientSession connection) {
        this.connection = connection;
    }

    boolean isEmpty() {
        return replies.isEmpty() && cursors.isEmpty();
    }

    void add(ReportCursor cursor) {
        if (!cursor.isQueued) {
            cursor.isQueued = true;
            cursors.addLast(cursor);
        }
    }

    /** Keeps a reply behind the reports that a cursor has now, or ahead of all reports if that is null. */
    void keep(DirectBuffer message, ReportCursor behind) {
        WaitingReply reply = WaitingReply.copyOf(message, behind == null ? 0 : behind.limitSeq());
        replyBytes += reply.heapBytes();
        if (behind == null) {
            replies.addLast(reply);
            return;
        }
        if (behind.replies.size() == MOST_REPLIES_BEHIND) {
            replies.addLast(behind.replies.pollFirst());
        }
        behind.replies.addLast(reply);
        add(behind);
    }

    /** The attachment of a cursor has ended. */
    void end(ReportCursor cursor) {
        cursor.endSeq = cursor.reports.nextSeq();
        if (cursor.isQueued) {
            ended.put(cursor.sessionId, cursor);
        }
    }

    ReportCursor endedCursor(int sessionId) {
        return ended.get(sessionId);
    }

    /** Gives up the unsent reports of a session's ended attachment, if it has one. Its replies go ahead. */
    void finish(int sessionId) {
        ReportCursor cursor = ended.remove(sessionId);
        if (cursor != null) {
            cursor.endSeq = 0;
            replies.addAll(cursor.replies);
            cursor.replies.clear();
        }
    }

    /** A cursor has sent all that it has. */
    void onDrained(ReportCursor cursor) {
        cursor.isQueued = false;
        if (cursor.hasEnded() && cursor.equals(ended.get(cursor.sessionId))) {
            ended.remove(cursor.sessionId);
        }
    }

    /** A cursor has reports again, because the offer of their bundle failed. */
    void onTakenBack(ReportCursor cursor) {
        add(cursor);
        if (cursor.hasEnded()) {
            ended.put(cursor.sessionId, cursor);
        }
    }

    void resumePaused() {
        while (!paused.isEmpty()) {
            cursors.addLast(paused.pollFirst());
        }
    }

    /** Forgets all that waits. */
    void clear() {
        resumePaused();
        for (ReportCursor cursor : cursors) {
            cursor.replies.clear();
            cursor.isQueued = false;
        }
        cursors.clear();
        replies.clear();
        ended.clear();
        replyBytes = 0;
        isBlocked = false;
    }
}
