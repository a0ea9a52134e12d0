package org.tallystick.gateway.binary;

import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.ControlledFragmentHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.LoggerFactory;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.transport.DriverClient;
import org.tallystick.client.transport.PublisherLine;
import org.tallystick.codecs.feed.FeedPacketDecoder;
import org.tallystick.codecs.gateway.MessageHeaderDecoder;

/** The gateway's one subscription to a cluster's public feed. It lasts while there are readers. */
final class PublicFeed {
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(3);

    /** Else a reader that keeps reconnecting would make the gateway allocate a ring each time. */
    private static final long LINGER_NS = TimeUnit.SECONDS.toNanos(10);

    private static final int RING_LENGTH = 16 << 20;
    private static final int SNAPSHOT_PART_OF_HEAP = 8;
    private static final int HEARTBEAT_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH + FeedPacketDecoder.BLOCK_LENGTH;

    final Snapshots snapshots;

    /** The last packet without items. */
    final UnsafeBuffer heartbeat = new UnsafeBuffer(new byte[HEARTBEAT_LENGTH]);

    /** Null until a packet arrives from a publisher. */
    PacketRing updates;

    long newestSeq;
    long heartbeatSeq = -1;

    /** Rises when the publishers are lost. After a restore, they use the same numbers for other packets. */
    int epoch;

    long snapshotsSent;

    private final ExchangeEndpoint exchange;
    private final DriverClient driver;
    private final int ringLength;
    private final List<PublisherLine> lines = new ArrayList<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FeedPacketDecoder packet = new FeedPacketDecoder();
    private int readers;
    private long clusterId;
    private long nowNs;
    private long heardNs;
    private long neededNs;

    /** The shards divide the memory. */
    PublicFeed(ExchangeEndpoint exchange, DriverClient driver, int shards) {
        this.exchange = exchange;
        this.driver = driver;
        ringLength = Math.max(1 << 20, RING_LENGTH / shards);
        snapshots = new Snapshots(Runtime.getRuntime().maxMemory() / SNAPSHOT_PART_OF_HEAP / shards);
    }

    void addReaders(int count) {
        readers += count;
    }

    int poll(long timeNs) {
        if (readers == 0 && lines.isEmpty()) {
            return 0;
        }
        nowNs = timeNs;
        neededNs = readers > 0 ? nowNs : neededNs;
        int work = 0;
        try {
            if (lines.isEmpty() && driver.connect(nowNs)) {
                subscribe();
            }
            for (PublisherLine line : lines) {
                work += line.pollUpdates() + line.pollSnapshots(updates != null && snapshots.isNeeded());
            }
            if (lines.isEmpty()
                    || driver.hasDied(nowNs)
                    || nowNs - heardNs > SILENCE_NS
                    || nowNs - neededNs > LINGER_NS) {
                unsubscribe();
            }
        } catch (AeronException | IllegalArgumentException e) {
            LoggerFactory.getLogger(PublicFeed.class).warn("cannot read the public feed: {}", e.getMessage());
            unsubscribe();
        }
        return work;
    }

    private void subscribe() {
        heardNs = nowNs;
        for (String channel : exchange.publicFeedConfig().channels()) {
            lines.add(new PublisherLine(
                    driver.aeron(),
                    channel,
                    (buffer, offset, length, frame) -> onUpdate(buffer, offset, length),
                    () -> (buffer, offset, length, frame) -> onSnapshot(channel, buffer, offset, length)));
        }
    }

    private void unsubscribe() {
        lines.forEach(PublisherLine::close);
        lines.clear();
        driver.close();
        updates = null;
        newestSeq = 0;
        heartbeatSeq = -1;
        clusterId = 0;
        epoch++;
    }

    private boolean read(DirectBuffer buffer, int offset, int length) {
        if (length < HEARTBEAT_LENGTH
                || header.wrap(buffer, offset).schemaId() != FeedPacketDecoder.SCHEMA_ID
                || header.templateId() != FeedPacketDecoder.TEMPLATE_ID) {
            return false;
        }
        long named = packet.wrap(buffer, offset + header.encodedLength(), header.blockLength(), header.version())
                .clusterId();
        if (clusterId != 0 && named != 0 && named != clusterId) {
            throw new IllegalArgumentException("its publishers belong to different clusters");
        }
        clusterId = named == 0 ? clusterId : named;
        return true;
    }

    private ControlledFragmentHandler.Action onUpdate(DirectBuffer buffer, int offset, int length) {
        if (read(buffer, offset, length)) {
            long seq = packet.packetSeq();
            updates = updates == null ? new PacketRing(ringLength) : updates;
            if (seq >= newestSeq) {
                newestSeq = seq;
                heardNs = nowNs;
            }
            if (packet.limit() < offset + length) {
                updates.add(seq, buffer, offset, length);
            } else if (seq == newestSeq) {
                heartbeat.putBytes(0, buffer, offset, HEARTBEAT_LENGTH);
                heartbeatSeq = seq;
            }
        }
        return ControlledFragmentHandler.Action.CONTINUE;
    }

    private void onSnapshot(String publisher, DirectBuffer buffer, int offset, int length) {
        if (read(buffer, offset, length)) {
            byte[] bytes = new byte[length];
            buffer.getBytes(offset, bytes);
            snapshots.onPacket(publisher, packet, bytes, nowNs);
        }
    }
}
