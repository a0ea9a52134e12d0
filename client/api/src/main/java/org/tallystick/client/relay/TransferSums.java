package org.tallystick.client.relay;

import java.math.BigDecimal;
import org.tallystick.client.clearing.Asset;
import org.tallystick.codecs.InternalApi;

/**
 * What of one asset has moved from one shard to another. The amounts have the decimals of the asset.
 *
 * @param asset     as the sender knows it
 * @param fromShard that sends
 * @param toShard   that receives
 * @param sent      says the sender
 * @param received  says the receiver; null where it did not respond
 * @param returned  because the receiver could not book it
 * @param underWay  neither received nor returned yet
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

    /** {@return the money that exists twice; negative for money that is lost; 0 where it adds up, or cannot be known} */
    public BigDecimal excess() {
        return received == null
                ? asset.amount(0)
                : received.add(returned).add(underWay).subtract(sent);
    }
}
