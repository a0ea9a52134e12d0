package org.tallystick.client.market;

import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.codecs.feed.FeedPacketDecoder;
import org.tallystick.codecs.feed.MessageHeaderDecoder;

/**
 * Puts the packets of the public feed in order. It takes each from whichever publisher brings it first. Where none brings the next
 * one, or a checksum is wrong, it is out of step until a snapshot has come.
 */
final class PacketSequence {
    /** Time that another publisher has to bring a missing packet. */
    private static final long GAP_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(3);

    /** Updates that wait for an earlier one or for a snapshot. Beyond these, the oldest are dropped. */
    private static final int MOST_WAITING = 1 << 18;

    private final FeedState state;
    private final ViewUpdates updates;
    private final NanoClock clock;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FeedPacketDecoder packet = new FeedPacketDecoder();
    private final NavigableMap<Long, byte[]> waiting = new TreeMap<>();
    private final Parts transaction = new Parts();
    private boolean isInStep;
    private long nextSeq;
    private long newestSeq;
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

    /** Collects the snapshots of one publisher. */
    final class Snapshots {
        private final Parts snapshot = new Parts();
        private long snapshotSeq;

        /** Whether its last snapshot was of a site that the client may use; null before the first. */
        Boolean isAdmitted;

        /** Whether further snapshots come unasked. */
        private final boolean isRepeated;

        private Snapshots(boolean isRepeated) {
            this.isRepeated = isRepeated;
        }

        /** Over shared memory, each new subscription may begin with a snapshot that an earlier reader left unread. */
        private boolean isOutdated() {
            return isRepeated && snapshotSeq < newestSeq && !waiting.containsKey(snapshotSeq + 1);
        }

        void onPacket(DirectBuffer buffer, int offset, int length) {
            if (isInStep && !knowsTakeover()
                    || !read(buffer, offset, length)
                    || packet.part() > 0 && packet.packetSeq() != snapshotSeq) {
                return;
            }
            snapshotSeq = packet.packetSeq();
            if (!snapshot.add(packet, offset + length)) {
                return;
            }
            isAdmitted = updates.admitsSite(clusterId, snapshot.items, snapshot.end);
            if (isAdmitted
                    && !isInStep
                    && updates.continues(snapshotSeq, snapshot.items, snapshot.end)
                    && !isOutdated()) {
                isInStep = updates.applySnapshot(snapshotSeq, packet.engineTime(), snapshot.items, snapshot.end);
                nextSeq = snapshotSeq + 1;
                advancedNs = clock.nanoTime();
                gapNs = advancedNs;
            }
        }
    }

    PacketSequence(FeedState state, NanoClock clock) {
        if (state.seq > 0 && state.viewer != FeedState.PUBLIC) {
            throw new IllegalStateException(
                    "this feed has read events, whose numbers are not those of the public feed");
        }
        this.state = state;
        this.clock = clock;
        updates = new ViewUpdates(state);
    }

    /** Whether a publisher may be of an old site. */
    boolean knowsTakeover() {
        return state.takeoverId > 0 || state.site.seen().changes() > 0;
    }

    Snapshots snapshots() {
        return new Snapshots(true);
    }

    /** Falls out of step if a gap lasts, or if nothing has come for long. */
    void watch(long nowNs, boolean isIdle) {
        if (newestSeq < nextSeq || waiting.containsKey(nextSeq)) {
            gapNs = nowNs;
        }
        boolean isGapLasting = nowNs - gapNs > GAP_NS && nowNs - advancedNs > GAP_NS;
        if (isGapLasting || isIdle && nowNs - advancedNs > SILENCE_NS) {
            isInStep = false;
        }
    }

    int takeWaiting(long untilSeq) {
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

    static boolean isPacket(MessageHeaderDecoder header, DirectBuffer buffer, int offset, int length) {
        return length >= PublicItems.FIRST_ITEM
                && header.wrap(buffer, offset).schemaId() == FeedPacketDecoder.SCHEMA_ID
                && header.templateId() == FeedPacketDecoder.TEMPLATE_ID;
    }

    private boolean read(DirectBuffer buffer, int offset, int length) {
        if (!isPacket(header, buffer, offset, length)) {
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

    void onUpdate(DirectBuffer buffer, int offset, int length) {
        if (read(buffer, offset, length)) {
            long seq = packet.packetSeq();
            newestSeq = Math.max(newestSeq, seq);
            if (packet.limit() == offset + length) {
                advancedNs = seq == nextSeq - 1 ? clock.nanoTime() : advancedNs;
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
    }

    private void take(int limit) {
        nextSeq++;
        advancedNs = clock.nanoTime();
        if (transaction.add(packet, limit)) {
            isInStep =
                    updates.applyPublic(packet.packetSeq(), packet.engineTime(), transaction.items, 0, transaction.end);
        }
    }

    boolean isInStep() {
        return isInStep;
    }

    /** Forgets what a single publisher has announced, whose next snapshot is followed by all later updates. */
    Snapshots startOver() {
        isInStep = false;
        forgetAnnounced();
        return new Snapshots(false);
    }

    void forgetAnnounced() {
        waiting.clear();
        newestSeq = 0;
    }

    boolean isOfOldSite() {
        return state.takeoverId < state.site.seen().id(clusterId);
    }

    void fallOutOfStep() {
        isInStep = false;
    }
}
