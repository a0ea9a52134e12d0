package org.tallystick.client.market;

import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.FragmentHandler;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.SystemNanoClock;
import org.tallystick.client.transport.DriverClient;
import org.tallystick.client.transport.PublisherLine;
import org.tallystick.codecs.JvmFlags;

/** Reads the public feed from one or more publishers, into a {@link PacketSequence}. */
final class PublicFeedReader implements FeedSource {

    private final FeedState state;
    private final PublicFeedConfig config;
    private final PacketSequence packets;
    private final DriverClient client;
    private final List<PublisherLine> lines = new ArrayList<>();
    private long untilSeq;

    PublicFeedReader(FeedState state, PublicFeedConfig config) {
        JvmFlags.checkClient();

        this.state = state;
        this.config = config;
        packets = new PacketSequence(state, SystemNanoClock.INSTANCE);
        client = new DriverClient(config.aeronFolder(), "tallystick-public-feed", config.idle());
    }

    @Override
    public int pollUntil(long seq) {
        untilSeq = seq;
        long nowNs = System.nanoTime();
        if (client.hasDied(nowNs)) {
            close();
        }
        if (lines.isEmpty()) {
            if (!client.connect(nowNs)) {
                return 0;
            }
            config.channels()
                    .forEach(channel -> lines.add(new PublisherLine(
                            client.aeron(),
                            channel,
                            (buffer, offset, length, frame) -> onUpdate(buffer, offset, length),
                            this::newCollector)));
        }
        int work = packets.takeWaiting(untilSeq);
        for (PublisherLine line : lines) {
            work += state.seq < untilSeq ? line.pollUpdates() : 0;
            work += line.pollSnapshots(!packets.isInStep());
        }
        packets.watch(nowNs, work == 0 && state.seq < untilSeq);
        return work;
    }

    private FragmentHandler newCollector() {
        PacketSequence.Snapshots snapshots = packets.snapshots();
        return (buffer, offset, length, frame) -> snapshots.onPacket(buffer, offset, length);
    }

    private ControlledFragmentHandler.Action onUpdate(DirectBuffer buffer, int offset, int length) {
        packets.onUpdate(buffer, offset, length);
        return state.seq < untilSeq
                ? ControlledFragmentHandler.Action.CONTINUE
                : ControlledFragmentHandler.Action.BREAK;
    }

    @Override
    public boolean isCaughtUp() {
        return packets.isInStep();
    }

    @Override
    public void close() {
        client.close();
        lines.clear();
        packets.fallOutOfStep();
    }
}
