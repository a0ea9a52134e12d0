package org.tallystick.engine.snapshot;

import java.nio.ByteOrder;
import org.agrona.UnsafeApi;
import org.tallystick.codecs.snapshot.OrderChunkEncoder.OrdersEncoder;
import org.tallystick.codecs.snapshot.TermsChunkDecoder;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.event.TermsCodec;
import org.tallystick.engine.request.NewOrder;

/**
 * A live order in a snapshot: what is written of it, and the way back. Orders without terms are written and read in place, at
 * the generated offsets, within a chunk whose bounds were checked: this code runs seldom, so mostly before it is optimized.
 */
final class OrderRecord {
    static final int LENGTH = OrdersEncoder.sbeBlockLength();
    static final int ORDER_ID = OrdersEncoder.orderIdEncodingOffset();
    static final int CL_ORD_ID = OrdersEncoder.clOrdIdEncodingOffset();
    static final int PRICE = OrdersEncoder.priceEncodingOffset();
    static final int LEAVES = OrdersEncoder.leavesQtyEncodingOffset();
    static final int CUM = OrdersEncoder.cumQtyEncodingOffset();
    static final int ACCOUNT = OrdersEncoder.accountIdEncodingOffset();
    static final int SESSION = OrdersEncoder.sessionIdEncodingOffset();

    /** Side, type, time in force and flags, a byte each. */
    static final int KIND = OrdersEncoder.sideEncodingOffset();

    private static final boolean IS_LITTLE_ENDIAN = ByteOrder.nativeOrder() == ByteOrder.LITTLE_ENDIAN;

    private OrderRecord() {}

    /** Without an array, the place is an address. All is read first: the compiler then finds the record once. */
    static void write(Orders orders, int order, byte[] array, long place) {
        long orderId = orders.orderId(order);
        long clOrdId = orders.clOrdId(order);
        long price = orders.price(order);
        long leavesQty = orders.leavesQty(order);
        long cumQty = orders.cumQty(order);
        int accountId = orders.accountId(order);
        int sessionId = orders.sessionId(order);
        int kind = orders.kindBytes(order);
        putLong(array, place + ORDER_ID, orderId);
        putLong(array, place + CL_ORD_ID, clOrdId);
        putLong(array, place + PRICE, price);
        putLong(array, place + LEAVES, leavesQty);
        putLong(array, place + CUM, cumQty);
        putInt(array, place + ACCOUNT, accountId);
        putInt(array, place + SESSION, sessionId);
        putInt(array, place + KIND, kind);
    }

    static void putLong(byte[] array, long place, long value) {
        UnsafeApi.putLong(array, place, IS_LITTLE_ENDIAN ? value : Long.reverseBytes(value));
    }

    static long getLong(byte[] array, long place) {
        long value = UnsafeApi.getLong(array, place);
        return IS_LITTLE_ENDIAN ? value : Long.reverseBytes(value);
    }

    static void putInt(byte[] array, long place, int value) {
        UnsafeApi.putInt(array, place, IS_LITTLE_ENDIAN ? value : Integer.reverseBytes(value));
    }

    static int getInt(byte[] array, long place) {
        int value = UnsafeApi.getInt(array, place);
        return IS_LITTLE_ENDIAN ? value : Integer.reverseBytes(value);
    }

    /** Reads price, side, type, time in force and flags, which neighbours in a book mostly share. */
    static void readShared(byte[] array, long place, NewOrder into) {
        int kind = getInt(array, place + KIND);
        into.price = getLong(array, place + PRICE);
        into.side = Side.get((byte) kind);
        into.ordType = OrdType.get((byte) (kind >>> 8));
        into.timeInForce = TimeInForce.get((byte) (kind >>> 16));
        into.flags = kind >>> 24;
    }

    static boolean sharesWithPrevious(byte[] array, long place) {
        return getLong(array, place + PRICE) == getLong(array, place - LENGTH + PRICE)
                && getInt(array, place + KIND) == getInt(array, place - LENGTH + KIND);
    }

    /** Reads the rest, but for the order id and the filled quantity. */
    static void readOwn(byte[] array, long place, NewOrder into) {
        into.clOrdId = getLong(array, place + CL_ORD_ID);
        into.quantity = getLong(array, place + LEAVES);
        into.accountId = getInt(array, place + ACCOUNT);
        into.sessionId = getInt(array, place + SESSION);
    }

    static void read(TermsChunkDecoder.OrdersDecoder entry, NewOrder into) {
        into.clOrdId = entry.clOrdId();
        into.price = entry.price();
        into.quantity = entry.leavesQty();
        into.accountId = entry.accountId();
        into.sessionId = entry.sessionId();
        into.side = entry.side();
        into.ordType = entry.ordType();
        into.timeInForce = entry.timeInForce();
        into.flags = entry.flags().getRaw();
        TermsCodec.read(entry.terms(), into.terms);
    }
}
