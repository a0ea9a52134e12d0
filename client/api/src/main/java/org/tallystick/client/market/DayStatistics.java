package org.tallystick.client.market;

import java.math.BigInteger;

/**
 * The statistics of an instrument's trades on one UTC day, without busted trades. Prices and quantities are integers in
 * the instrument's smallest units. A price is {@link Long#MIN_VALUE} if there is none, or if the {@link MarketFeed}
 * lacks the trades that determine the price.
 *
 * @param open          the price of the day's first trade
 * @param high          the day's highest trade price
 * @param low           the day's lowest trade price
 * @param close         the price of the day's last trade; {@link Long#MIN_VALUE} unless the instrument is closed
 * @param previousClose the price of the last trade before that day
 * @param quantity      the traded volume; null if the {@code MarketFeed} may lack the day's first trades
 * @param notional      the sum of price times quantity, both in smallest units; null if {@code quantity} is null
 */
public record DayStatistics(
        long open, long high, long low, long close, long previousClose, BigInteger quantity, BigInteger notional) {}
