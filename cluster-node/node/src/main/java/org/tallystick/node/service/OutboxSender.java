package org.tallystick.node.service;

import io.aeron.cluster.service.ClientSession;
import io.aeron.logbuffer.BufferClaim;
import java.util.ArrayDeque;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.bundle.BundleWriter;
import org.tallystick.engine.session.ReportBacklog;

/**
 * Writes what waits in an {@link Outbox} to its connection, as far as that takes it. A connection that has sent a bundle gets
 * the reports that are ready together in bundles. No report waits for another.
 */
final class OutboxSender {
    /** Messages of one session before the next session of the connection has its turn. */
    private static final int SESSION_TURN = 64;

    /** Space in a ring that a report takes, rather too much. */
    private static final int REPORT_BYTES = 512;

    private static final int OFFER_ATTEMPTS = 3;

    /** Beside the results that Aeron has. */
    private static final long TOO_LONG = Long.MIN_VALUE;

    private final BufferClaim claim = new BufferClaim();
    private final UnsafeBuffer report = new UnsafeBuffer(0, 0);
    private final BundleWriter bundle = new BundleWriter();

    /** The cursor of each report in the bundle, to rewind it if the offer fails. */
    private final ReportCursor[] bundled = new ReportCursor[MessageLimits.MAX_BUNDLE_COUNT];

    private boolean isRefused;

    /** Sends up to {@code most} messages, and returns how many. {@link Outbox#isBlocked} shows whether an offer failed. */
    int drain(Outbox outbox, int most) {
        isRefused = false;
        int sent = 0;
        while (sent < most && !outbox.replies.isEmpty() && sendFirst(outbox, outbox.replies)) {
            sent++;
        }
        while (sent < most && !isRefused && !outbox.cursors.isEmpty()) {
            sent += drain(outbox, outbox.cursors.pollFirst(), Math.min(most - sent, SESSION_TURN));
        }
        flush(outbox);
        return sent;
    }

    private boolean sendFirst(Outbox outbox, ArrayDeque<WaitingReply> replies) {
        if (!sendAlone(outbox, replies.peekFirst().message())) {
            return false;
        }
        outbox.replyBytes -= replies.pollFirst().heapBytes();
        return true;
    }

    private int drain(Outbox outbox, ReportCursor cursor, int most) {
        ReportBacklog reports = cursor.reports;
        cursor.reportsThatMayWait = Math.max(1, reports.ringCapacity() / REPORT_BYTES);
        if (cursor.nextSeq < reports.oldestSeq()) {
            // The numbers jump, and the client asks. After the end of its attachment it could not.
            cursor.nextSeq = cursor.hasEnded() ? Math.max(cursor.nextSeq, cursor.endSeq) : reports.oldestSeq();
        }
        long limitSeq = cursor.limitSeq();
        int sent = 0;
        boolean isPaused = false;
        while (sent < most && !isRefused && !isPaused && hasMore(cursor, limitSeq)) {
            if (!cursor.replies.isEmpty() && cursor.replies.peekFirst().reportSeq() <= cursor.nextSeq) {
                sent += sendFirst(outbox, cursor.replies) ? 1 : 0;
            } else if (outbox.isBlocked || reports.maySend(cursor.nextSeq)) {
                sent += sendReport(outbox, cursor) ? 1 : 0;
            } else {
                isPaused = true;
            }
        }
        cursor.moveTo(cursor.nextSeq);
        if (hasMore(cursor, limitSeq)) {
            (isPaused ? outbox.paused : outbox.cursors).addLast(cursor);
        } else {
            outbox.onDrained(cursor);
        }
        return sent;
    }

    private static boolean hasMore(ReportCursor cursor, long limitSeq) {
        return cursor.nextSeq < limitSeq || !cursor.replies.isEmpty();
    }

    private boolean sendReport(Outbox outbox, ReportCursor cursor) {
        if (!cursor.reports.poll(cursor.nextSeq, report)) {
            throw new IllegalStateException("session " + cursor.sessionId + " has no report " + cursor.nextSeq);
        }
        // Packing for a connection that is still full would be wasted work.
        boolean packs = outbox.readsBundles && !outbox.isBlocked;
        if (!(packs ? pack(outbox, cursor, report) : sendAlone(outbox, report))) {
            return false;
        }
        cursor.nextSeq++;
        return true;
    }

    private boolean pack(Outbox outbox, ReportCursor cursor, DirectBuffer message) {
        if (!bundle.add(message, 0, message.capacity())) {
            if (!flush(outbox)) {
                return false;
            }
            if (!bundle.add(message, 0, message.capacity())) {
                return send(outbox, message);
            }
        }
        bundled[bundle.count() - 1] = cursor;
        return true;
    }

    /** Sends a message now, outside any bundle. Returns false if the offer fails. */
    boolean sendAlone(Outbox outbox, DirectBuffer message) {
        return flush(outbox) && send(outbox, message);
    }

    /** Sends the bundle. If that fails, its sessions continue with its reports later. */
    private boolean flush(Outbox outbox) {
        if (bundle.count() == 0) {
            return true;
        }
        boolean isSent = send(outbox, bundle.message());
        for (int i = 0; !isSent && i < bundle.count(); i++) {
            bundled[i].moveTo(bundled[i].nextSeq - 1);
            outbox.onTakenBack(bundled[i]);
        }
        bundle.clear();
        return isSent;
    }

    private boolean send(Outbox outbox, DirectBuffer message) {
        boolean isSent = offer(outbox.connection, message, message.capacity());
        isRefused = !isSent;
        outbox.isBlocked = !isSent;
        outbox.hasSent |= isSent;
        return isSent;
    }

    /** On a node that no longer leads, Aeron pretends: then everything counts as sent. */
    private boolean offer(ClientSession connection, DirectBuffer message, int length) {
        for (int i = 0; i < OFFER_ATTEMPTS; i++) {
            long result = claim(connection, length);
            if (result == TOO_LONG) {
                return connection.offer(message, 0, length) > 0;
            }
            if (result == ClientSession.MOCKED_OFFER) {
                return true;
            }
            if (result > 0) {
                claim.buffer().putBytes(claim.offset() + claim.length() - length, message, 0, length);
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
}
