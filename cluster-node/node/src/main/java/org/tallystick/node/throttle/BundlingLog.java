package org.tallystick.node.throttle;

import io.aeron.cluster.client.AeronCluster;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.bundle.BundleWriter;
import org.tallystick.codecs.bundle.internal.RowWriter;

/**
 * The leader's log, which packs consecutive messages of one connection into one entry. Nothing waits for more messages:
 * the throttle flushes it whenever it has no more to append.
 */
final class BundlingLog {
    private static final int HEADER = AeronCluster.SESSION_HEADER_LENGTH;

    private final Throttle.Log log;
    private final CommitWindow window;
    private final RowWriter rows = new RowWriter();
    private final BundleWriter bundle = new BundleWriter();
    private final UnsafeBuffer entry = new UnsafeBuffer(new byte[HEADER + MessageLimits.MAX_CLIENT_MESSAGE_LENGTH]);

    private long bundleConnectionId;

    BundlingLog(Throttle.Log log, CommitWindow window) {
        this.log = log;
        this.window = window;
    }

    /** False if the log takes nothing now. Rows are never packed: they stay rows, also where they are split. */
    boolean append(long connectionId, ClientMessage message, boolean mayBundle) {
        boolean mayPack = mayBundle && !message.claimsRows();
        if (mayPack && connectionId == bundleConnectionId && add(message)) {
            return true;
        }
        if (!flush()) {
            return false;
        }
        bundleConnectionId = connectionId;
        if (message.needsCopy()) {
            entry.putBytes(0, message.buffer(), message.offset(), HEADER);
            return writeEntry(message.copyRows(rows), message.cost());
        }
        return mayPack && add(message)
                || write(connectionId, message.buffer(), message.offset(), message.length(), message.cost());
    }

    /** Appends a client's bundle as it came. */
    boolean appendBundle(long connectionId, DirectBuffer buffer, int length, int cost) {
        return flush() && write(connectionId, buffer, 0, length, cost);
    }

    private boolean add(ClientMessage message) {
        if (!bundle.add(message.buffer(), message.offset() + HEADER, message.length() - HEADER)) {
            return false;
        }
        if (bundle.count() == 1) {
            entry.putBytes(0, message.buffer(), message.offset(), HEADER);
        }
        window.admit(message.cost());
        return true;
    }

    /** False if the log takes nothing now; then the bundle stays, and is appended before anything else. */
    boolean flush() {
        if (!isEmpty() && writeEntry(bundle.message(), 0)) {
            bundle.clear();
        }
        return isEmpty();
    }

    private boolean writeEntry(DirectBuffer message, int cost) {
        entry.putBytes(HEADER, message, 0, message.capacity());
        return write(bundleConnectionId, entry, 0, HEADER + message.capacity(), cost);
    }

    private boolean write(long connectionId, DirectBuffer buffer, int offset, int length, int cost) {
        long position = log.append(connectionId, buffer, offset, length);
        if (position < 0) {
            return false;
        }
        window.admit(cost);
        window.onAppended(position);
        return true;
    }

    boolean isEmpty() {
        return bundle.count() == 0;
    }

    void clear() {
        bundle.clear();
    }
}
