package org.tallystick.client.market;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.SystemNanoClock;
import org.tallystick.base.JvmFlags;
import org.tallystick.client.EventStreamException;
import org.tallystick.client.Reconnection;
import org.tallystick.client.internal.FeedSource;
import org.tallystick.client.transport.GatewayAddress;
import org.tallystick.client.transport.GatewayConnection;
import org.tallystick.client.transport.Gateways;
import org.tallystick.codecs.feed.FeedPacketDecoder;
import org.tallystick.codecs.feed.MessageHeaderDecoder;

/** Reads the public feed from one binary gateway at a time. Whenever it falls out of step, it turns to the next for a snapshot. */
final class RelayedPublicFeed implements FeedSource {
    /** A gateway collects a whole snapshot before it sends the first packet. */
    private static final long SNAPSHOT_NS = TimeUnit.SECONDS.toNanos(30);

    private final FeedState state;
    private final Gateways gateways;
    private final PacketSequence packets;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FeedPacketDecoder packet = new FeedPacketDecoder();
    private GatewayConnection connection;
    /** Null unless a snapshot is coming in. */
    private PacketSequence.Snapshots snapshot;

    private long heardNs;
    private RuntimeException failure;

    RelayedPublicFeed(FeedState state, PublicFeedConfig config) {
        JvmFlags.checkClient();
        this.state = state;
        gateways = new Gateways(GatewayAddress.ofChannel(String.join(",", config.channels())), Reconnection.DEFAULT);
        packets = new PacketSequence(state, SystemNanoClock.INSTANCE);
    }

    @Override
    public int poll(long seq) {
        if (failure != null) {
            throw failure;
        }
        long nowNs = System.nanoTime();
        try {
            if (connection == null && gateways.isDue(nowNs)) {
                connection = gateways.openPublicFeed();
                heardNs = nowNs;
            }
            return connection == null || state.seq >= seq ? 0 : read(seq, nowNs);
        } catch (IOException e) {
            close();
            failure = gateways.onFailure(e, nowNs);
            return 1;
        } catch (EventStreamException e) {
            close();
            failure = e;
            throw e;
        }
    }

    private int read(long untilSeq, long nowNs) throws IOException {
        if (packets.isInStep() && state.site.isOvertaken()) {
            throw state.site.failure();
        }
        int work = 0;
        GatewayConnection.Event event = connection.poll(nowNs);
        while (event != null) {
            work++;
            heardNs = nowNs;
            if (event == GatewayConnection.Event.SNAPSHOT_BEGIN) {
                // The poll ends here, so that the listeners are notified that the feed is stale.
                snapshot = packets.startOver();
                return work;
            }
            if (event == GatewayConnection.Event.MESSAGE) {
                take(connection.message(), nowNs);
            }
            event = connection != null && state.seq < untilSeq ? connection.next() : null;
        }
        if (packets.isInStep()) {
            packets.watch(nowNs, work == 0);
            checkInStep("its updates have stopped");
        } else if (nowNs - heardNs > SNAPSHOT_NS) {
            throw new IOException("it sends no snapshot");
        }
        return work;
    }

    private void take(DirectBuffer message, long nowNs) throws IOException {
        if (!PacketSequence.isPacket(header, message, 0, message.capacity())) {
            return;
        }
        if (packet.wrapAndApplyHeader(message, 0, header).clusterId() != 0) {
            gateways.address.checkCluster(packet.clusterId());
        }
        if (snapshot == null) {
            packets.onUpdate(message, 0, message.capacity());
            checkInStep("a book does not match its checksum");
            return;
        }
        snapshot.onPacket(message, 0, message.capacity());
        if (packet.last() != 0) {
            snapshot = null;
            if (state.site.refusal() != null) {
                throw state.site.failure();
            }
            checkInStep("its snapshot is behind this reader, or damaged");
            gateways.onServed(nowNs);
        }
    }

    private void checkInStep(String otherwise) throws IOException {
        if (!packets.isInStep()) {
            throw new IOException(otherwise);
        }
    }

    @Override
    public boolean isCaughtUp() {
        return packets.isInStep();
    }

    @Override
    public String obstacle() {
        return packets.isInStep() ? null : gateways.obstacle();
    }

    @Override
    public void close() {
        CloseHelper.close(connection);
        connection = null;
        snapshot = null;
        packets.fallOutOfStep();
    }
}
