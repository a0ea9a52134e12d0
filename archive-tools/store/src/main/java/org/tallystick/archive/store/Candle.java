package org.tallystick.archive.store;

import java.math.BigInteger;

/** The trades of one instrument in one interval, in units of its decimals; {@code seq} is that of the last one. */
public record Candle(
        long startNs, long open, long high, long low, long close, BigInteger volume, long trades, long seq) {
    public static Candle first(long startNs, long price, BigInteger quantity, long seq) {
        return new Candle(startNs, price, price, price, price, quantity, 1, seq);
    }

    /** The candle after one more trade. */
    public Candle with(long price, BigInteger quantity, long tradeSeq) {
        return new Candle(
                startNs,
                open,
                Math.max(high, price),
                Math.min(low, price),
                price,
                volume.add(quantity),
                trades + 1,
                tradeSeq);
    }

    /** This candle and a later one as one. */
    public Candle merge(Candle later) {
        return new Candle(
                startNs,
                open,
                Math.max(high, later.high),
                Math.min(low, later.low),
                later.close,
                volume.add(later.volume),
                trades + later.trades,
                later.seq);
    }

    /** The same trades in another interval. */
    public Candle at(long otherStartNs) {
        return new Candle(otherStartNs, open, high, low, close, volume, trades, seq);
    }
}
