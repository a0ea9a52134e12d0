package org.tallystick.client.market;

import java.math.BigInteger;

/**
 * A book's trades of one UTC day, without the busted ones. Prices are in units of the price's decimals, and
 * {@link Long#MIN_VALUE} where there is none or the feed cannot know it.
 *
 * @param open          the price of the first trade
 * @param high          the highest price
 * @param low           the lowest price
 * @param close         the price of the last trade, while the instrument is closed
 * @param previousClose the last price before that day
 * @param quantity      the sum of the quantities; null where the feed lacks the beginning of the day
 * @param notional      the sum of price by quantity; null likewise
 */
public record DayStatistics(
        long open, long high, long low, long close, long previousClose, BigInteger quantity, BigInteger notional) {}
