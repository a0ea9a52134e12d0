package org.tallystick.codecs;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderTermsDecoder;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;

/**
 * Hash of a market as its users see it: instruments by symbol, their phase and last price, and their resting orders by
 * side, price and priority, each with account name, client order id, open and filled quantity. It holds no times, no
 * sessions and no ids of the exchange, so equal flows have equal hashes in every mode. XXH64 over fixed-length records,
 * each seeded with the hash so far.
 */
public final class MarketHash {
    private static final int NAME_LENGTH = 24;
    private static final int INSTRUMENT_LENGTH = NAME_LENGTH + 2 * Long.BYTES;
    private static final int ORDER_LENGTH = NAME_LENGTH + 4 * Long.BYTES + Integer.BYTES;

    private final UnsafeBuffer record = new UnsafeBuffer(new byte[Math.max(ORDER_LENGTH, TaggedTerms.MAX_LENGTH)]);
    private long hash;

    /** Begins anew. */
    public void begin() {
        hash = 0;
    }

    /**
     * Adds an instrument; its orders follow. Instruments come in the order of their symbols.
     *
     * @param symbol    symbol
     * @param phase     trading phase
     * @param lastPrice price of the last trade, {@link Long#MIN_VALUE} before the first
     */
    public void instrument(String symbol, TradingPhase phase, long lastPrice) {
        putName(symbol);
        record.putLong(NAME_LENGTH, phase.value(), ByteOrder.LITTLE_ENDIAN);
        record.putLong(NAME_LENGTH + Long.BYTES, lastPrice, ByteOrder.LITTLE_ENDIAN);
        hash = Xxh64.hash(record, 0, INSTRUMENT_LENGTH, hash);
    }

    /**
     * Adds a resting order: bids from the best price down, then asks from the best up, each level by priority.
     *
     * @param accountName name of its account, empty for an anonymous one
     * @param clOrdId     its client order id
     * @param side        its side
     * @param price       its limit
     * @param leavesQty   open quantity
     * @param cumQty      filled quantity
     * @param type        order type
     * @param timeInForce time in force
     * @param flags       the bits of {@code OrderFlags}
     */
    public void order(
            String accountName,
            long clOrdId,
            Side side,
            long price,
            long leavesQty,
            long cumQty,
            OrdType type,
            TimeInForce timeInForce,
            int flags) {
        putName(accountName);
        int at = NAME_LENGTH;
        record.putLong(at, clOrdId, ByteOrder.LITTLE_ENDIAN);
        record.putLong(at + 8, price, ByteOrder.LITTLE_ENDIAN);
        record.putLong(at + 16, leavesQty, ByteOrder.LITTLE_ENDIAN);
        record.putLong(at + 24, cumQty, ByteOrder.LITTLE_ENDIAN);
        int attributes = side.value() | type.value() << 8 | timeInForce.value() << 16 | flags << 24;
        record.putInt(at + 32, attributes, ByteOrder.LITTLE_ENDIAN);
        hash = Xxh64.hash(record, 0, ORDER_LENGTH, hash);
    }

    /**
     * Adds the terms of the order that was added last, where it has any. Orders outside the book follow those in it, by
     * order id. Links between orders are left out, for they are ids of the exchange.
     *
     * @param buffer holding an {@code orderTerms}
     * @param offset of its first byte
     */
    public void terms(DirectBuffer buffer, int offset) {
        int behindLinks = OrderTermsDecoder.selfTradeGroupEncodingOffset();
        hash = Xxh64.hash(buffer, offset, OrderTermsDecoder.ocoOrderIdEncodingOffset(), hash);
        hash = Xxh64.hash(buffer, offset + behindLinks, OrderTermsDecoder.ENCODED_LENGTH - behindLinks, hash);
    }

    /** Adds the tagged terms of the order that was added last, behind its other terms. None add nothing. */
    public void taggedTerms(TaggedTerms terms) {
        if (!terms.isEmpty()) {
            terms.write(record, 0);
            hash = Xxh64.hash(record, 0, terms.length(), hash);
        }
    }

    private void putName(String name) {
        record.setMemory(0, NAME_LENGTH, (byte) 0);
        record.putStringWithoutLengthAscii(0, name);
    }

    /**
     * Hash of all that was added.
     *
     * @return 0 where nothing was
     */
    public long value() {
        return hash;
    }
}
