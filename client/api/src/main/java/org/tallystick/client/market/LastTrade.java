package org.tallystick.client.market;

import org.tallystick.codecs.types.AggressorSide;

/**
 * One of the last trades of a book.
 *
 * @param tradeId       number of the trade
 * @param timeNs        its engine time
 * @param price         in units of the price's decimals
 * @param quantity      in units of the quantity's decimals
 * @param aggressor     the side that took liquidity, {@code NONE} in an auction
 * @param buyAccountId  {@link ReplicaOrder#ANONYMOUS} where the feed may not know it
 * @param sellAccountId the same
 * @param isBusted      whether an operator has cancelled it
 */
public record LastTrade(
        long tradeId,
        long timeNs,
        long price,
        long quantity,
        AggressorSide aggressor,
        int buyAccountId,
        int sellAccountId,
        boolean isBusted) {}
