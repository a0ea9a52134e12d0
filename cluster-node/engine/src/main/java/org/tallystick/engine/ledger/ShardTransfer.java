package org.tallystick.engine.ledger;

import java.nio.ByteBuffer;
import org.tallystick.codecs.Xxh64;

/**
 * Money that has left for another shard, and whose outcome the relay has not yet reported.
 *
 * @param number counts the transfers to that shard, from 1
 * @param reference of its command; may be absent
 * @param sessionId that sent it, and receives the outcome
 */
public record ShardTransfer(
        int toShard,
        long number,
        Asset asset,
        int accountId,
        int toAccountId,
        long amount,
        long reference,
        long sentTimeNs,
        int sessionId) {

    /** Distinguishes it from a transfer with the same number that a restored or replaced shard sends. It is positive. */
    public long hash(long clusterId) {
        byte[] bytes = ByteBuffer.allocate(3 * Long.BYTES + 3 * Integer.BYTES)
                .putLong(number)
                .putLong(amount)
                .putLong(reference)
                .putInt(asset.id())
                .putInt(accountId)
                .putInt(toAccountId)
                .array();
        return Xxh64.hash(bytes, 0, bytes.length, clusterId) >>> 1 | 1;
    }

    ShardTransfer sentBy(long timeNs) {
        return new ShardTransfer(
                toShard,
                number,
                asset,
                accountId,
                toAccountId,
                amount,
                reference,
                Math.min(sentTimeNs, timeNs),
                sessionId);
    }
}
