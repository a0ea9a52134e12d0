package org.tallystick.client.market;

import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderAcceptedDecoder;

/**
 * The acceptances of orders without terms, each as {@link KeptEvent#write} saves it. Overwriting a slot allocates nothing and
 * reads nothing, so it does not wait for a cache miss.
 */
final class KeptSlots {
    static final int NONE = -1;
    static final int MAX_EVENT_LENGTH =
            BitUtil.align(MessageHeaderDecoder.ENCODED_LENGTH + OrderAcceptedDecoder.termsEncodingOffset(), Long.BYTES);

    // Offsets in a slot, which begins with the event's number.
    private static final int TOPIC = Long.BYTES;
    private static final int LENGTH = TOPIC + 1;
    private static final int FRAME = LENGTH + Integer.BYTES;
    private static final int EVENT = FRAME + FrameHeaderDecoder.BLOCK_LENGTH;

    private static final int SLOT_LENGTH = EVENT + MAX_EVENT_LENGTH;
    private static final int SLOTS_A_PAGE = 512;

    private final List<ByteBuffer> pages = new ArrayList<>();
    private int count;

    int allocate() {
        if (count % SLOTS_A_PAGE == 0) {
            pages.add(ByteBuffer.allocate(SLOTS_A_PAGE * SLOT_LENGTH));
        }
        return count++;
    }

    void put(int slot, FrameHeaderDecoder frame, long seq, int topic, DirectBuffer buffer, int offset, int length) {
        ByteBuffer page = pageOf(slot);
        int at = offsetOf(slot);
        page.putLong(at, seq).put(at + TOPIC, (byte) topic).putInt(at + LENGTH, EVENT - FRAME + length);
        frame.buffer().getBytes(frame.offset(), page.array(), at + FRAME, EVENT - FRAME);
        buffer.getBytes(offset, page.array(), at + EVENT, length);
    }

    /** Takes a saved event into a new slot. Returns {@link #NONE}, and reads nothing, if the event is too long. */
    int read(ByteBuffer in) {
        int length = FRAME + in.getInt(in.position() + LENGTH);
        if (length > SLOT_LENGTH) {
            return NONE;
        }
        int slot = allocate();
        in.get(pageOf(slot).array(), offsetOf(slot), length);
        return slot;
    }

    KeptEvent get(int slot) {
        return new KeptEvent(pageOf(slot).position(offsetOf(slot)));
    }

    void write(int slot, DataOutput out) throws IOException {
        ByteBuffer page = pageOf(slot);
        int at = offsetOf(slot);
        out.write(page.array(), at, FRAME + page.getInt(at + LENGTH));
    }

    private ByteBuffer pageOf(int slot) {
        return pages.get(slot / SLOTS_A_PAGE);
    }

    private static int offsetOf(int slot) {
        return slot % SLOTS_A_PAGE * SLOT_LENGTH;
    }
}
