package org.tallystick.client.market;

import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.SystemNanoClock;
import org.tallystick.base.JvmFlags;
import org.tallystick.client.internal.FeedSource;
import org.tallystick.client.transport.DriverClient;
import org.tallystick.client.transport.PublisherLine;

/** Reads the public feed from one or more publishers, into a {@link PacketSequence}. */
final class PublicFeedReader implements FeedSource {

    private final FeedState state;
    private final PublicFeedConfig config;
    private final PacketSequence packets;
    private final DriverClient client;
    private final List<Publisher> lines = new ArrayList<>();
    private long untilSeq;
    private int takeovers;

    PublicFeedReader(FeedState state, PublicFeedConfig config) {
        JvmFlags.checkClient();

        this.state = state;
        this.config = config;
        packets = new PacketSequence(state, SystemNanoClock.INSTANCE);
        client = new DriverClient(config.aeronFolder(), "tallystick-public-feed", config.idle());
    }

    @Override
    public int poll(long seq) {
        untilSeq = seq;
        long nowNs = System.nanoTime();
        if (client.hasDied(nowNs)) {
            close();
        }
        if (lines.isEmpty()) {
            if (!client.connect(nowNs)) {
                return 0;
            }
            config.channels().forEach(channel -> lines.add(new Publisher(channel)));
        }
        if (takeovers != state.site.seen().changes()) {
            // What has come so far may be of the old site.
            takeovers = state.site.seen().changes();
            packets.forgetAnnounced();
            lines.forEach(Publisher::doubt);
            if (packets.isOfOldSite()) {
                packets.fallOutOfStep();
            }
        }
        int work = packets.takeWaiting(untilSeq);
        for (Publisher each : lines) {
            work += state.seq < untilSeq ? each.line.pollUpdates() : 0;
            work += each.line.pollSnapshots(!packets.isInStep() || packets.knowsTakeover() && each.isUnjudged());
        }
        packets.watch(nowNs, work == 0 && state.seq < untilSeq);
        return work;
    }

    /** Two sites give the same numbers to different packets. So after a takeover, updates count only once a snapshot has shown their site. */
    private final class Publisher {
        private final PublisherLine line;
        private PacketSequence.Snapshots snapshots = packets.snapshots();
        private int sessionId;

        Publisher(String channel) {
            line = new PublisherLine(client.aeron(), channel, this::onUpdate, this::newCollector);
        }

        boolean isUnjudged() {
            return snapshots.isAdmitted == null;
        }

        void doubt() {
            snapshots.isAdmitted = null;
        }

        private FragmentHandler newCollector() {
            Boolean isAdmitted = snapshots.isAdmitted;
            snapshots = packets.snapshots();
            snapshots.isAdmitted = isAdmitted;
            return (buffer, offset, length, frame) -> snapshots.onPacket(buffer, offset, length);
        }

        private ControlledFragmentHandler.Action onUpdate(DirectBuffer buffer, int offset, int length, Header frame) {
            if (frame.sessionId() != sessionId) {
                sessionId = frame.sessionId();
                doubt();
            }
            if (!packets.knowsTakeover() || Boolean.TRUE.equals(snapshots.isAdmitted)) {
                packets.onUpdate(buffer, offset, length);
            }
            return state.seq < untilSeq
                    ? ControlledFragmentHandler.Action.CONTINUE
                    : ControlledFragmentHandler.Action.BREAK;
        }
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
