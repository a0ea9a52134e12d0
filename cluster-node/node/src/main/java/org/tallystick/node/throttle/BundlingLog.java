package org.tallystick.node.throttle;

import io.aeron.cluster.client.AeronCluster;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.bundle.BundleWriter;

/**
 * The leader's log, which packs consecutive messages of one connection into one entry. Nothing waits for more messages:
 * the throttle flushes it whenever it has no more to append.
 */
final class BundlingLog {
    /** Stands for the position of a message whose bundle is not appended yet. */
    static final long NOT_YET = Long.MAX_VALUE;

    private static final int HEADER = AeronCluster.SESSION_HEADER_LENGTH;

    private final Throttle.Log log;
    private final BundleWriter bundle = new BundleWriter();
    private final UnsafeBuffer entry = new UnsafeBuffer(new byte[HEADER + MessageLimits.MAX_CLIENT_MESSAGE_LENGTH]);
    /** Who pays for each message of the bundle. */
    private final Allowance[] payers = new Allowance[MessageLimits.MAX_BUNDLE_COUNT];

    private long bundleConnectionId;

    BundlingLog(Throttle.Log log) {
        this.log = log;
    }

    /** Returns the position behind the message, {@link #NOT_YET}, or a negative number if the log takes nothing now. */
    long append(HeldMessages queue, ClientMessage message, boolean mayBundle) {
        if (mayBundle && queue.connectionId == bundleConnectionId && add(queue, message)) {
            return NOT_YET;
        }
        if (!flush()) {
            return -1;
        }
        bundleConnectionId = queue.connectionId;
        return mayBundle && add(queue, message)
                ? NOT_YET
                : log.append(queue.connectionId, message.buffer(), message.offset(), message.length());
    }

    private boolean add(HeldMessages queue, ClientMessage message) {
        int index = bundle.count();
        if (!bundle.add(message.buffer(), message.offset() + HEADER, message.length() - HEADER)) {
            return false;
        }
        if (index == 0) {
            entry.putBytes(0, message.buffer(), message.offset(), HEADER);
        }
        payers[index] = queue.allowance;
        return true;
    }

    /** False if the log takes nothing now; then the bundle stays, and is appended before anything else. */
    boolean flush() {
        if (isEmpty()) {
            return true;
        }
        DirectBuffer message = bundle.message();
        entry.putBytes(HEADER, message, 0, message.capacity());
        long position = log.append(bundleConnectionId, entry, 0, HEADER + message.capacity());
        if (position < 0) {
            return false;
        }
        for (int i = 0; i < bundle.count(); i++) {
            payers[i].onAppended(position);
        }
        bundle.clear();
        return true;
    }

    boolean isEmpty() {
        return bundle.count() == 0;
    }

    void clear() {
        bundle.clear();
    }
}
