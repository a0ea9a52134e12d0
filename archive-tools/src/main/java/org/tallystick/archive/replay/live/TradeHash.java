package org.tallystick.archive.replay.live;

import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.archive.replay.EventFrame;
import org.tallystick.codecs.Xxh64;
import org.tallystick.codecs.events.TradeDecoder;

/** Hashes the terms of all trades in order, without times and the exchange's ids. */
final class TradeHash {
    private static final int LENGTH = 5 * Long.BYTES + 2 * Integer.BYTES;

    long hash;
    private final TradeDecoder trade = new TradeDecoder();
    private final UnsafeBuffer terms = new UnsafeBuffer(new byte[LENGTH]);
    private long count;

    void onEvent(EventFrame at) {
        if (at.templateId() != TradeDecoder.TEMPLATE_ID) {
            return;
        }
        trade.wrap(at.buffer(), at.block(), TradeDecoder.BLOCK_LENGTH, TradeDecoder.SCHEMA_VERSION);
        terms.putLong(0, trade.price(), ByteOrder.LITTLE_ENDIAN);
        terms.putLong(8, trade.quantity(), ByteOrder.LITTLE_ENDIAN);
        terms.putLong(16, trade.buy().clOrdId(), ByteOrder.LITTLE_ENDIAN);
        terms.putLong(24, trade.sell().clOrdId(), ByteOrder.LITTLE_ENDIAN);
        terms.putInt(32, trade.buy().accountId(), ByteOrder.LITTLE_ENDIAN);
        terms.putInt(36, trade.sell().accountId(), ByteOrder.LITTLE_ENDIAN);
        terms.putInt(40, trade.instrumentId(), ByteOrder.LITTLE_ENDIAN);
        terms.putInt(44, trade.aggressor().value(), ByteOrder.LITTLE_ENDIAN);
        hash = Xxh64.hash(terms, 0, LENGTH, hash);
        count++;
    }

    PlayResult.Market market(long marketHash) {
        return new PlayResult.Market(count, hash, marketHash);
    }
}
