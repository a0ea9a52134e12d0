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
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.client.transport.DriverClient;
import org.tallystick.codecs.JvmFlags;
import org.tallystick.codecs.feed.FeedPacketDecoder;
import org.tallystick.codecs.feed.MessageHeaderDecoder;

/**
 * Reads the public feed from one or more publishers. It takes each packet from whichever brings it first. Where none brings
 * the next one, or a checksum is wrong, it is stale until a snapshot has come.
 */
final class PublicFeedReader implements FeedSource {
    private static final int FRAGMENT_LIMIT = 64;

    /** Time that another publisher has to bring a missing packet. */
    private static final long GAP_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(3);

    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Updates that wait for an earlier one or for a snapshot. Beyond these, the oldest are dropped. */
    private static final int MOST_WAITING = 1 << 18;

    private final FeedState state;
    private final PublicFeedConfig config;
    private final ViewUpdates updates;
    private final DriverClient client;
    private final List<Line> lines = new ArrayList<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FeedPacketDecoder packet = new FeedPacketDecoder();
    private final NavigableMap<Long, byte[]> waiting = new TreeMap<>();
    private final Parts transaction = new Parts();
    private boolean isInStep;
    private long nextSeq;
    private long newestSeq;
    private long untilSeq;
    private long clusterId;

    /** When it last had all that a publisher had sent, or got the next packet. */
    private long advancedNs;

    private long gapNs;

    /** The items of the packets of one transaction or snapshot. */
    private static final class Parts {
        private final ExpandableArrayBuffer items = new ExpandableArrayBuffer();
        private int end;
        private int next;

        /** Returns whether all parts are there. */
        boolean add(FeedPacketDecoder packet, int limit) {
            if (packet.part() == 0) {
                end = 0;
            } else if (packet.part() != next) {
                next = 0;
                return false;
            }
            items.putBytes(end, packet.buffer(), packet.limit(), limit - packet.limit());
            end += limit - packet.limit();
            next = packet.last() == 0 ? packet.part() + 1 : 0;
            return packet.last() != 0;
        }
    }

    /** One publisher. Its snapshots are subscribed to only while one is needed, because making them costs it time. */
    private final class Line {
        private final String channel;

        /** A publisher with a small MTU sends a packet in two frames. */
        private final ControlledFragmentHandler onUpdate =
                new ControlledFragmentAssembler((buffer, offset, length, frame) -> onUpdate(buffer, offset, length));

        private final FragmentHandler onSnapshot =
                new FragmentAssembler((buffer, offset, length, frame) -> onSnapshot(buffer, offset, length));
        private long attemptNs = System.nanoTime();
        private Subscription updateStream;
        private Subscription snapshotStream;
        private Parts snapshot;
        private long snapshotSeq;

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
            if (isInStep && snapshotStream != null) {
                snapshotStream.close();
                snapshotStream = null;
                snapshot = null;
            } else if (!isInStep && snapshotStream == null) {
                snapshotStream = subscribe(PublicFeedConfig.SNAPSHOT_STREAM_ID);
                snapshot = new Parts();
            }
            return snapshotStream == null ? work : work + snapshotStream.poll(onSnapshot, FRAGMENT_LIMIT);
        }

        private void onSnapshot(DirectBuffer buffer, int offset, int length) {
            if (isInStep || !read(buffer, offset, length) || packet.part() > 0 && packet.packetSeq() != snapshotSeq) {
                return;
            }
            snapshotSeq = packet.packetSeq();
            if (snapshot.add(packet, offset + length) && accepts(snapshotSeq, snapshot)) {
                isInStep = updates.applySnapshot(snapshotSeq, packet.engineTime(), snapshot.items, snapshot.end);
                nextSeq = snapshotSeq + 1;
                advancedNs = System.nanoTime();
                gapNs = advancedNs;
            }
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
        updates = new ViewUpdates(state);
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
        int work = takeWaiting();
        for (Line line : lines) {
            work += line.poll();
        }
        if (newestSeq < nextSeq || waiting.containsKey(nextSeq)) {
            gapNs = nowNs;
        }
        boolean isGapLasting = nowNs - gapNs > GAP_NS && nowNs - advancedNs > GAP_NS;
        if (isGapLasting || work == 0 && nowNs - advancedNs > SILENCE_NS && state.seq < untilSeq) {
            isInStep = false;
        }
        return work;
    }

    /** An older snapshot comes from a publisher that lags, unless a restore has set the numbers back. */
    private boolean accepts(long snapshotSeq, Parts snapshot) {
        long generation = updates.generationOf(snapshot.items, snapshot.end);
        if (generation > state.generation && state.seq > 0) {
            if (snapshotSeq <= state.seq) {
                throw new ContradictingNodesException("the exchange was restored from a backup (generation "
                        + generation + "), and has lost packets that this feed has read");
            }
            waiting.clear();
            newestSeq = snapshotSeq;
        }
        return snapshotSeq >= state.seq;
    }

    private int takeWaiting() {
        int work = 0;
        while (isInStep && state.seq < untilSeq && !waiting.isEmpty() && waiting.firstKey() <= nextSeq) {
            byte[] bytes = waiting.pollFirstEntry().getValue();
            if (read(new UnsafeBuffer(bytes), 0, bytes.length) && packet.packetSeq() == nextSeq) {
                take(bytes.length);
            }
            work++;
        }
        return work;
    }

    private boolean read(DirectBuffer buffer, int offset, int length) {
        if (length < PublicItems.FIRST_ITEM
                || header.wrap(buffer, offset).schemaId() != FeedPacketDecoder.SCHEMA_ID
                || header.templateId() != FeedPacketDecoder.TEMPLATE_ID) {
            return false;
        }
        long named = packet.wrapAndApplyHeader(buffer, offset, header).clusterId();
        if (clusterId != 0 && named != 0 && named != clusterId) {
            throw new ContradictingNodesException(String.format(
                    "a publisher is of cluster %016x, and the feed was of cluster %016x", named, clusterId));
        }
        clusterId = named == 0 ? clusterId : named;
        return true;
    }

    private ControlledFragmentHandler.Action onUpdate(DirectBuffer buffer, int offset, int length) {
        if (read(buffer, offset, length)) {
            long seq = packet.packetSeq();
            newestSeq = Math.max(newestSeq, seq);
            if (packet.limit() == offset + length) {
                advancedNs = seq == nextSeq - 1 ? System.nanoTime() : advancedNs;
            } else if (isInStep && seq == nextSeq) {
                take(offset + length);
            } else if (seq >= nextSeq) {
                byte[] bytes = new byte[length];
                buffer.getBytes(offset, bytes);
                waiting.put(seq, bytes);
                if (waiting.size() > MOST_WAITING) {
                    waiting.pollFirstEntry();
                }
            }
        }
        return state.seq < untilSeq
                ? ControlledFragmentHandler.Action.CONTINUE
                : ControlledFragmentHandler.Action.BREAK;
    }

    private void take(int limit) {
        nextSeq++;
        advancedNs = System.nanoTime();
        if (transaction.add(packet, limit)) {
            isInStep =
                    updates.applyPublic(packet.packetSeq(), packet.engineTime(), transaction.items, 0, transaction.end);
        }
    }

    @Override
    public boolean isCaughtUp() {
        return isInStep;
    }

    @Override
    public void close() {
        client.close();
        lines.clear();
        isInStep = false;
    }
}
