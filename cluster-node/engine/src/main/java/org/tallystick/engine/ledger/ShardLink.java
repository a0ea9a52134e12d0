package org.tallystick.engine.ledger;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.ShardTransferStatus;

/** What a shard knows of one other: the transfers in flight to it, the last one taken from it, and the sums of both. */
public final class ShardLink {
    /**
     * The last transfer that was taken. The relay delivers the next one only when this has ended at its sender, so nobody
     * needs an older one.
     */
    public record Taken(long number, long hash, ShardTransferStatus status) {
        /** Nothing is known but the number. */
        static Taken upTo(long number) {
            return new Taken(number, 0, ShardTransferStatus.NULL_VAL);
        }
    }

    /** Of one asset. Money that goes back and forth takes them beyond 63 bits. */
    public record Sums(ExactNumber sent, ExactNumber returned, ExactNumber received) {}

    // Only ShardLinks and LostTransfers change these.
    long clusterId;
    long endedNumber;
    Taken taken = Taken.upTo(0);

    private long generation;
    private final int shard;
    private final Deque<ShardTransfer> underWay = new ArrayDeque<>();
    private final NavigableMap<Integer, Sums> sums = new TreeMap<>();

    ShardLink(int shard, long clusterId) {
        this.shard = shard;
        this.clusterId = clusterId;
    }

    public int shard() {
        return shard;
    }

    public long clusterId() {
        return clusterId;
    }

    /** Of the other shard, as a relay last registered it. */
    public long generation() {
        return generation;
    }

    public void generation(long next) {
        generation = next;
    }

    /** The last transfer to it that has arrived or come back. */
    public long endedNumber() {
        return endedNumber;
    }

    /** The last transfer that was sent to it. */
    public long sentNumber() {
        return endedNumber + underWay.size();
    }

    public Taken taken() {
        return taken;
    }

    /** The oldest first. For reading only. */
    public Deque<ShardTransfer> underWay() {
        return underWay;
    }

    /** By the id of the asset. For reading only. */
    public NavigableMap<Integer, Sums> sums() {
        return sums;
    }

    /** Adds up the transfers of an asset that are in flight. */
    public long amountUnderWay(int assetId) {
        long sum = 0;
        for (ShardTransfer transfer : underWay) {
            sum += transfer.asset().id() == assetId ? transfer.amount() : 0;
        }
        return sum;
    }
}
