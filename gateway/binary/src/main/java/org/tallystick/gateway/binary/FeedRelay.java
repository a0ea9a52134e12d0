package org.tallystick.gateway.binary;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.gateway.GoodbyeReason;

/** One reader's place in the public feed: a snapshot, then every update in order. If it loses one, it gets a new snapshot. */
final class FeedRelay implements Service {
    /** Time that another publisher has to bring a missing packet. */
    private static final long GAP_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final long HEARTBEAT_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Connection connection;
    private final PublicFeed feed;
    private final ReaderTurns.Turn turn;
    private final int epoch;
    private final UnsafeBuffer packet = new UnsafeBuffer(0, 0);

    /** Null while it reads updates. */
    private Snapshots.Snapshot snapshot;

    private int nextPart;

    /** Of the last update that it has, or that its snapshot must include. */
    private long seq;

    private long inStepNs;
    private long sentNs;

    FeedRelay(Connection connection, PublicFeed feed, ReaderTurns turns) {
        this.connection = connection;
        this.feed = feed;
        turn = turns.of(connection, this::write);
        epoch = feed.epoch;
        feed.addReaders(1);
        startOver(feed.newestSeq);
        connection.logOn(connection.origin, 0, 0);
    }

    private void startOver(long leastSeq) {
        releaseSnapshot();
        snapshot = feed.snapshots.request();
        nextPart = 0;
        seq = leastSeq;
    }

    @Override
    public int poll(long nowNs) {
        if (epoch != feed.epoch) {
            connection.goodbye(GoodbyeReason.UNAVAILABLE, "no feed process publishes the public feed");
        } else if (snapshot != null) {
            pollSnapshot(nowNs);
        } else if (seq >= feed.newestSeq || feed.updates.find(seq + 1, packet)) {
            inStepNs = nowNs;
            if (seq < feed.newestSeq || seq == feed.heartbeatSeq && nowNs - sentNs >= HEARTBEAT_NS) {
                turn.request();
            }
        } else if (nowNs - inStepNs > GAP_NS && connection.out.hasRoom()) {
            turn.cancel();
            startOver(feed.newestSeq);
        }
        return 0;
    }

    private void pollSnapshot(long nowNs) {
        inStepNs = nowNs;
        if (snapshot.isTooLarge) {
            connection.goodbye(GoodbyeReason.NO_ROOM, "the gateway needs a larger heap for a snapshot of this market");
        } else if (snapshot.isComplete && snapshot.seq < seq) {
            startOver(seq);
        } else if (snapshot.isComplete
                && feed.snapshots.isCrowded()
                && nowNs - snapshot.grownNs > connection.timeoutNs) {
            connection.goodbye(GoodbyeReason.SLOW_CONSUMER, "the snapshot was read too slowly");
        } else if (snapshot.isComplete) {
            turn.request();
        }
    }

    private void write() {
        FrameWriter out = connection.out;
        sentNs = System.nanoTime();
        if (snapshot != null) {
            writeSnapshot(out);
            return;
        }
        if (seq == feed.heartbeatSeq && seq == feed.newestSeq) {
            out.message(feed.heartbeat, 0, feed.heartbeat.capacity());
        }
        while (out.hasRoom() && feed.updates.find(seq + 1, packet)) {
            out.message(packet, 0, packet.capacity());
            seq++;
        }
    }

    private void writeSnapshot(FrameWriter out) {
        if (nextPart == 0) {
            out.snapshotBegin();
            feed.snapshotsSent++;
        }
        do {
            packet.wrap(snapshot.packets.get(nextPart));
            nextPart++;
            out.message(packet, 0, packet.capacity());
        } while (out.hasRoom() && nextPart < snapshot.packets.size());
        if (nextPart == snapshot.packets.size()) {
            seq = snapshot.seq;
            releaseSnapshot();
        }
    }

    private void releaseSnapshot() {
        if (snapshot != null) {
            snapshot.release();
            snapshot = null;
        }
    }

    @Override
    public void close() {
        turn.cancel();
        releaseSnapshot();
        feed.addReaders(-1);
    }
}
