package org.tallystick.client.market;

import io.aeron.ControlledFragmentAssembler;
import io.aeron.FragmentAssembler;
import io.aeron.Subscription;
import io.aeron.exceptions.RegistrationException;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.FragmentHandler;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.SystemNanoClock;
import org.tallystick.client.transport.DriverClient;
import org.tallystick.codecs.JvmFlags;

/** Reads the public feed from one or more publishers, into a {@link PacketSequence}. */
final class PublicFeedReader implements FeedSource {
    private static final int FRAGMENT_LIMIT = 64;

    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final FeedState state;
    private final PublicFeedConfig config;
    private final PacketSequence packets;
    private final DriverClient client;
    private final List<Line> lines = new ArrayList<>();
    private long untilSeq;

    /** One publisher. Its snapshots are subscribed to only while one is needed, because making them costs it time. */
    private final class Line {
        private final String channel;

        /** A publisher with a small MTU sends a packet in two frames. */
        private final ControlledFragmentHandler onUpdate =
                new ControlledFragmentAssembler((buffer, offset, length, frame) -> onUpdate(buffer, offset, length));

        private long attemptNs = System.nanoTime();
        private Subscription updateStream;
        private Subscription snapshotStream;
        private FragmentHandler onSnapshot;

        Line(String channel) {
            this.channel = channel;
        }

        /** Null while the publisher's name does not resolve: the other publishers serve meanwhile. */
        private Subscription subscribe(int streamId) {
            if (System.nanoTime() - attemptNs < 0) {
                return null;
            }
            try {
                return client.aeron().addSubscription(channel, streamId);
            } catch (RegistrationException e) {
                if (!e.getMessage().contains(UnknownHostException.class.getSimpleName())) {
                    throw e;
                }
                attemptNs = System.nanoTime() + RETRY_NS;
                return null;
            }
        }

        int poll() {
            if (updateStream == null) {
                updateStream = subscribe(PublicFeedConfig.UPDATE_STREAM_ID);
                return updateStream == null ? 0 : 1;
            }
            int work = state.seq < untilSeq ? updateStream.controlledPoll(onUpdate, FRAGMENT_LIMIT) : 0;
            if (packets.isInStep() && snapshotStream != null) {
                snapshotStream.close();
                snapshotStream = null;
                onSnapshot = null;
            } else if (!packets.isInStep() && snapshotStream == null) {
                snapshotStream = subscribe(PublicFeedConfig.SNAPSHOT_STREAM_ID);
                PacketSequence.Snapshots snapshots = packets.snapshots();
                onSnapshot = new FragmentAssembler(
                        (buffer, offset, length, frame) -> snapshots.onPacket(buffer, offset, length));
            }
            return snapshotStream == null ? work : work + snapshotStream.poll(onSnapshot, FRAGMENT_LIMIT);
        }
    }

    PublicFeedReader(FeedState state, PublicFeedConfig config) {
        JvmFlags.checkClient();
        if (state.seq > 0 && state.viewer != FeedState.PUBLIC) {
            throw new IllegalStateException(
                    "this feed has read events, whose numbers are not those of the public feed");
        }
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
            config.channels().forEach(channel -> lines.add(new Line(channel)));
        }
        int work = packets.takeWaiting(untilSeq);
        for (Line line : lines) {
            work += line.poll();
        }
        packets.watch(nowNs, work == 0 && state.seq < untilSeq);
        return work;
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
