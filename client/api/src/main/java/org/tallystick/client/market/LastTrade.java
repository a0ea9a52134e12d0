package org.tallystick.client.market;

import org.tallystick.codecs.types.AggressorSide;

/**
 * A recent trade of an instrument, as returned by {@link ReplicaBook#lastTrades}.
 *
 * @param tradeId       the exchange's id of the trade
 * @param timeNs        the engine time of the trade, in nanoseconds since the epoch
 * @param price         the trade price, in the instrument's smallest price unit
 * @param quantity      the traded quantity, in the instrument's smallest quantity unit; positive even if busted
 * @param aggressor     the side that took liquidity, {@code NONE} in an auction
 * @param buyAccountId  the buyer's account, or {@link ReplicaOrder#ANONYMOUS} if hidden from this reader
 * @param sellAccountId the seller's account, or {@link ReplicaOrder#ANONYMOUS} if hidden from this reader
 * @param isBusted      whether an operator has busted (cancelled) the trade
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
