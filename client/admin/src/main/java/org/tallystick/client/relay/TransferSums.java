package org.tallystick.client.relay;

import java.math.BigDecimal;
import org.tallystick.client.clearing.Asset;
import org.tallystick.codecs.InternalApi;

/**
 * The totals of one asset's transfers from one shard to another. The amounts have the decimals of the asset.
 *
 * @param asset     the asset as defined on the sending shard, or on the receiving shard if the sender lacks the asset
 * @param fromShard the sending shard
 * @param toShard   the receiving shard
 * @param sent      the total sent, according to the sender
 * @param received  the total received, according to the receiver; null if the receiver did not respond
 * @param returned  the total that came back because the receiver could not book the transfers
 * @param underWay  the total in flight: neither received nor returned yet
 */
@InternalApi
public record TransferSums(
        Asset asset,
        int fromShard,
        int toShard,
        BigDecimal sent,
        BigDecimal received,
        BigDecimal returned,
        BigDecimal underWay) {

    /** {@return the amount that exists twice; negative if money is lost; 0 if the totals add up or one is unknown} */
    public BigDecimal excess() {
        return received == null
                ? asset.amount(0)
                : received.add(returned).add(underWay).subtract(sent);
    }
}
