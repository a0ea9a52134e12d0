package org.tallystick.client.market;

import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.transport.DriverClient;
import org.tallystick.codecs.InternalApi;

/**
 * Sends the public feed of a {@link ReaderState} over Aeron: updates as they happen, and snapshots while anybody
 * subscribes to snapshots. Never waits for a reader. Runs on the thread that polls {@link ReaderState#feed()}, and
 * starts sending once that {@link MarketFeed} has caught up.
 */
@InternalApi
public final class PublicFeedPublisher implements AutoCloseable {
    private static final long HEARTBEAT_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long SNAPSHOT_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** Making snapshots takes at most one part in so many of the thread's time. */
    private static final int SNAPSHOT_SHARE = 20;

    private static final int SNAPSHOT_PACKETS_A_POLL = 32;

    private final ReaderState source;
    private final String channel;
    private final DriverClient client;
    private final PublicItems heartbeat = new PublicItems();
    private ExclusivePublication updates;
    private ExclusivePublication snapshots;
    private boolean isLive;
    private long publishedSeq;
    private long heartbeatNs = System.nanoTime();
    private long snapshotDueNs = heartbeatNs;
    private PublicItems snapshot;
    private DirectBuffer snapshotPacket;
    private long snapshotSeq;
    private long snapshotTimeNs;

    /**
     * Creates a publisher, which connects to the media driver in {@link #poll}.
     *
     * @param source      the state whose packets are sent
     * @param aeronFolder the directory of the Aeron media driver
     * @param channel     the Aeron channel of both updates and snapshots
     * @param idle        the idle strategy for waits on the media driver
     */
    public PublicFeedPublisher(ReaderState source, String aeronFolder, String channel, IdleStrategy idle) {
        this.source = source;
        this.channel = channel;
        client = new DriverClient(aeronFolder, "tallystick-feed", idle);
        source.onPacket(this::send);
    }

    /** {@return whether an update would reach anybody} */
    public boolean hasReaders() {
        return isLive && updates != null && updates.isConnected();
    }

    /** A packet that finds no buffer space is lost, and its readers rejoin by a snapshot. */
    private void send(DirectBuffer packet) {
        if (isLive && updates != null) {
            offer(updates, packet);
        }
    }

    private static long offer(Publication publication, DirectBuffer packet) {
        long result = publication.offer(packet);
        return result == Publication.ADMIN_ACTION ? publication.offer(packet) : result;
    }

    /**
     * Sends the heartbeats and snapshot packets that are due. Call between two polls of {@link ReaderState#feed()}.
     *
     * @return the work count; 0 if the caller may idle
     * @throws io.aeron.exceptions.AeronException if the channel cannot be used
     */
    public int poll() {
        long nowNs = System.nanoTime();
        if (client.hasDied(nowNs)) {
            close();
        }
        if (updates == null) {
            if (!client.connect(nowNs)) {
                return 0;
            }
            snapshots = client.aeron().addExclusivePublication(channel, PublicFeedConfig.SNAPSHOT_STREAM_ID);
            updates = client.aeron().addExclusivePublication(channel, PublicFeedConfig.UPDATE_STREAM_ID);
        }
        // Without a node it falls silent, so that its readers know that they are stale.
        boolean isCurrent = source.feed().isCaughtUp();
        isLive |= isCurrent;
        if (publishedSeq != source.packetSeq()) {
            publishedSeq = source.packetSeq();
            client.wakeDriver();
            heartbeatNs = nowNs;
        } else if (isCurrent && nowNs - heartbeatNs >= HEARTBEAT_NS) {
            heartbeatNs = nowNs;
            heartbeat.clear();
            send(heartbeat.nextPacket(publishedSeq, source.packets.timeNs, source.state.names.clusterId()));
        }
        if (isCurrent && snapshot == null && nowNs - snapshotDueNs >= 0 && snapshots.isConnected()) {
            snapshot = source.packets.snapshot(source.kept());
            snapshotSeq = publishedSeq;
            snapshotTimeNs = source.packets.timeNs;
            snapshotDueNs = nowNs + Math.max(SNAPSHOT_PAUSE_NS, SNAPSHOT_SHARE * (System.nanoTime() - nowNs));
        }
        return snapshot == null ? 0 : sendSnapshot();
    }

    private int sendSnapshot() {
        int sent = 0;
        while (snapshot != null && sent < SNAPSHOT_PACKETS_A_POLL) {
            if (snapshotPacket == null) {
                snapshotPacket = snapshot.nextPacket(snapshotSeq, snapshotTimeNs, source.state.names.clusterId());
            }
            long result = offer(snapshots, snapshotPacket);
            if (result == Publication.BACK_PRESSURED || result == Publication.ADMIN_ACTION) {
                break;
            }
            sent++;
            snapshotPacket = null;
            snapshot = result > 0 && snapshot.hasPacket() ? snapshot : null;
        }
        client.wakeDriver();
        return sent;
    }

    /** Disconnects from the media driver. */
    @Override
    public void close() {
        client.close();
        updates = null;
        snapshot = null;
        snapshotPacket = null;
    }
}
