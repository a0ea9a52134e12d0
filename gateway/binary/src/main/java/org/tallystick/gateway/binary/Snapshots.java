package org.tallystick.gateway.binary;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.tallystick.codecs.feed.FeedPacketDecoder;

/** The snapshots of the public feed that readers wait for or receive. Readers that ask at about the same time share one. */
final class Snapshots {
    private static final long STALL_NS = TimeUnit.SECONDS.toNanos(1);

    private final long budget;
    private final Deque<Snapshot> wanted = new ArrayDeque<>();
    private long held;

    /** The packets of one. */
    final class Snapshot {
        final List<byte[]> packets = new ArrayList<>();
        long seq;
        boolean isComplete;
        boolean isTooLarge;

        /** When its last packet came. */
        long grownNs;

        private Object publisher;
        private long length;
        private int readers;

        void release() {
            readers--;
            if (readers == 0) {
                wanted.remove(this);
                clear();
            }
        }

        private void clear() {
            held -= length;
            length = 0;
            packets.clear();
        }
    }

    /** None is begun while the others take more bytes than the budget. One alone may take twice as many. */
    Snapshots(long budget) {
        this.budget = budget;
    }

    /** One that has not begun yet. The caller releases it. */
    Snapshot request() {
        if (wanted.isEmpty() || wanted.getLast().length > 0) {
            wanted.add(new Snapshot());
        }
        wanted.getLast().readers++;
        return wanted.getLast();
    }

    boolean isNeeded() {
        return !wanted.isEmpty() && !isCrowded();
    }

    /** Whether readers wait for the memory that others hold. */
    boolean isCrowded() {
        return !wanted.isEmpty() && held - wanted.getFirst().length > budget;
    }

    void onPacket(Object publisher, FeedPacketDecoder packet, byte[] bytes, long nowNs) {
        if (!isNeeded()) {
            return;
        }
        Snapshot snapshot = wanted.getFirst();
        if (packet.part() == 0
                && (snapshot.length == 0
                        || publisher.equals(snapshot.publisher)
                        || nowNs - snapshot.grownNs > STALL_NS)) {
            snapshot.clear();
            snapshot.publisher = publisher;
            snapshot.seq = packet.packetSeq();
        }
        if (publisher.equals(snapshot.publisher)
                && packet.packetSeq() == snapshot.seq
                && packet.part() == snapshot.packets.size()) {
            snapshot.packets.add(bytes);
            snapshot.length += bytes.length;
            held += bytes.length;
            snapshot.grownNs = nowNs;
            snapshot.isComplete = packet.last() != 0;
            snapshot.isTooLarge = snapshot.length > 2 * budget;
            if (snapshot.isComplete || snapshot.isTooLarge) {
                wanted.removeFirst();
            }
        }
    }
}
