package org.tallystick.perf;

/** A hash of trades that depends on their order, and on maker, taker, price and quantity of each. */
public final class TradeDigest {
    private static final long FACTOR = 0x9E37_79B9_7F4A_7C15L;

    private long value;
    private long count;

    public void trade(long makerId, long takerId, long price, long quantity) {
        long mixed = (value ^ makerId) * FACTOR;
        mixed = (Long.rotateLeft(mixed, 23) ^ takerId) * FACTOR;
        mixed = (Long.rotateLeft(mixed, 23) ^ price) * FACTOR;
        value = (Long.rotateLeft(mixed, 23) ^ quantity) * FACTOR;
        count++;
    }

    public long value() {
        return value;
    }

    public long count() {
        return count;
    }
}
