package org.tallystick.engine;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.bundle.BundleReader;
import org.tallystick.codecs.bundle.internal.RowReader;
import org.tallystick.codecs.bundle.internal.RowShape;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.NewOrderSingleDecoder;
import org.tallystick.codecs.entry.OrderCancelRequestDecoder;
import org.tallystick.codecs.types.Side;
import org.tallystick.engine.market.Prefetch;

/** Passes the frequent requests of a bundle to the market's {@link Prefetch}. They are not validated yet, and need not be. */
final class BundlePrefetch {
    private static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;
    /** A shorter message is none of the frequent ones. */
    private static final int LEAST_LENGTH = BLOCK + OrderCancelRequestDecoder.BLOCK_LENGTH;

    private BundlePrefetch() {}

    static void run(BundleReader bundle, Prefetch prefetch) {
        if (!prefetch.isWorthwhile()) {
            return;
        }
        for (int i = 0; i < bundle.count(); i++) {
            if (bundle.length(i) >= LEAST_LENGTH) {
                tell(bundle.buffer(), bundle.offset(i) + BLOCK, prefetch);
            }
        }
        prefetch.run();
    }

    static void run(RowReader rows, Prefetch prefetch) {
        if (prefetch.hasManyLimits()) {
            for (int row = 0; row < rows.count(); row++) {
                prefetch.limits(rows.accountId(row), rows.instrumentId(row));
            }
        }
        if (!prefetch.isWorthwhile()) {
            return;
        }
        for (int row = 0; row < rows.count(); row++) {
            RowShape shape = rows.shape(row);
            if (shape.isNewOrder()) {
                prefetch.enter(
                        rows.accountId(row),
                        rows.id(row),
                        rows.instrumentId(row),
                        shape.kind().ordinal(),
                        rows.price(row));
            } else {
                prefetch.change(rows.accountId(row), rows.id(row));
            }
        }
        prefetch.run();
    }

    /** The buffer of a bundle has spare bytes after its last message, so a message that is too short does no harm. */
    private static void tell(DirectBuffer bytes, int block, Prefetch prefetch) {
        int templateId = bytes.getShort(block - BLOCK + MessageHeaderDecoder.templateIdEncodingOffset(), LITTLE_ENDIAN);
        // All these requests have the account and the order's name at one place.
        int accountId = bytes.getInt(block + NewOrderSingleDecoder.accountIdEncodingOffset(), LITTLE_ENDIAN);
        long clOrdId = bytes.getLong(block + NewOrderSingleDecoder.clOrdIdEncodingOffset(), LITTLE_ENDIAN);
        if (templateId == NewOrderSingleDecoder.TEMPLATE_ID) {
            tellNew(bytes, block, accountId, clOrdId, prefetch);
        } else {
            prefetch.change(accountId, clOrdId);
        }
    }

    private static void tellNew(DirectBuffer bytes, int block, int accountId, long clOrdId, Prefetch prefetch) {
        prefetch.enter(
                accountId,
                clOrdId,
                bytes.getInt(block + NewOrderSingleDecoder.instrumentIdEncodingOffset(), LITTLE_ENDIAN),
                bytes.getByte(block + NewOrderSingleDecoder.sideEncodingOffset()) - Side.BUY.value(),
                bytes.getLong(block + NewOrderSingleDecoder.priceEncodingOffset(), LITTLE_ENDIAN));
    }
}
