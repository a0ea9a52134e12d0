package org.tallystick.archive.query;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntHashSet;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.Xxh64;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.codecs.events.OrderChangeRejectedDecoder;
import org.tallystick.codecs.events.OrderStateDecoder;
import org.tallystick.codecs.events.TradeBustedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.OrderView;

/**
 * The orders that a stretch of the event stream names. Those entered in it form a range of ids. Older ones, and the client ids of
 * rejected requests, are kept as hashes, so a search may read a stretch in vain but misses none.
 */
final class Mentions {
    /** The key of a stretch that defines or changes a name, which every search must learn. */
    private static final int DEFINITION = 0;

    /** Seeds the checksum, so a file of another format counts as damaged. */
    private static final long FORMAT = 1;

    private static final int HEADER_BYTES = 3 * Long.BYTES;
    private static final long GOLDEN_RATIO = 0x9E37_79B9_7F4A_7C15L;

    private final IntHashSet keys = new IntHashSet();
    private long firstEntered = Long.MAX_VALUE;
    private long lastEntered;

    private final OrderView view = new OrderView();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private final TradeBustedDecoder bust = new TradeBustedDecoder();
    private final OrderChangeRejectedDecoder rejected = new OrderChangeRejectedDecoder();

    static int keyOf(long number) {
        return (int) (number * GOLDEN_RATIO >>> Integer.SIZE);
    }

    /** Notes what an event names. Its SBE header is at the offset. */
    void add(int templateId, DirectBuffer buffer, int offset) {
        OrderStateDecoder order = view.of(templateId, buffer, offset);
        if (order != null) {
            if (templateId == OrderAcceptedDecoder.TEMPLATE_ID && firstEntered == Long.MAX_VALUE) {
                firstEntered = order.orderId();
            }
            addOrder(order.orderId());
        } else if (templateId == TradeDecoder.TEMPLATE_ID) {
            addOrder(trade.wrapAndApplyHeader(buffer, offset, header).buy().orderId());
            addOrder(trade.sell().orderId());
        } else if (templateId == TradeBustedDecoder.TEMPLATE_ID) {
            addOrder(bust.wrapAndApplyHeader(buffer, offset, header).buyOrderId());
            addOrder(bust.sellOrderId());
        } else if (templateId == OrderChangeRejectedDecoder.TEMPLATE_ID) {
            keys.add(keyOf(rejected.wrapAndApplyHeader(buffer, offset, header).orderId()));
            keys.add(OrderEvents.ClientId.of(rejected).key());
        } else if (Names.isDefinition(templateId) || Names.isChange(templateId)) {
            keys.add(DEFINITION);
        }
    }

    private void addOrder(long orderId) {
        if (orderId < firstEntered) {
            keys.add(keyOf(orderId));
        } else {
            lastEntered = Math.max(lastEntered, orderId);
        }
    }

    /** The content of a file. It is valid only for a reader that expects the same identity. */
    byte[] encode(long identity) {
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + keys.size() * Integer.BYTES + Long.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN);
        out.putLong(identity).putLong(firstEntered).putLong(lastEntered);
        keys.forEachInt(out::putInt);
        return out.putLong(Xxh64.hash(new UnsafeBuffer(out), 0, out.position(), FORMAT))
                .array();
    }

    /** Whether the content of a file is whole, and has this identity. */
    static boolean isValid(byte[] file, long identity) {
        ByteBuffer in = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN);
        int end = file.length - Long.BYTES;
        return end >= HEADER_BYTES
                && in.getLong() == identity
                && in.getLong(end) == Xxh64.hash(new UnsafeBuffer(file), 0, end, FORMAT);
    }

    /** Whether the stretch of a valid file may have an event that a search needs. */
    static boolean concern(byte[] file, OrderEvents search) {
        ByteBuffer in =
                ByteBuffer.wrap(file, Long.BYTES, file.length - 2 * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        Long entered = search.byOrder.ceilingKey(in.getLong());
        long last = in.getLong();
        boolean isNeeded = entered != null && entered <= last;
        IntHashSet wanted = search.keys();
        wanted.add(DEFINITION);
        while (!isNeeded && in.hasRemaining()) {
            isNeeded = wanted.contains(in.getInt());
        }
        return isNeeded;
    }
}
