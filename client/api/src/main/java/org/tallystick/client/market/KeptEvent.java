package org.tallystick.client.market;

import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;

/** A copy of a past event, with the frame header of the event's transaction. */
@InternalApi
public final class KeptEvent {
    private static final int FRAME = FrameHeaderDecoder.BLOCK_LENGTH;

    private final long seq;
    private final int topic;

    /** The block of the frame's header, then the event. */
    private final byte[] bytes;

    KeptEvent(FrameHeaderDecoder frame, long seq, int topic, DirectBuffer buffer, int offset, int length) {
        this.seq = seq;
        this.topic = topic;
        bytes = new byte[FRAME + length];
        frame.buffer().getBytes(frame.offset(), bytes, 0, FRAME);
        buffer.getBytes(offset, bytes, FRAME, length);
    }

    KeptEvent(ByteBuffer in) {
        seq = in.getLong();
        topic = in.get();
        bytes = new byte[in.getInt()];
        in.get(bytes);
    }

    private KeptEvent(KeptEvent earlier, byte[] event) {
        seq = earlier.seq;
        topic = earlier.topic;
        bytes = Arrays.copyOf(earlier.bytes, FRAME + event.length);
        System.arraycopy(event, 0, bytes, FRAME, event.length);
    }

    /** Another event with this one's number and time. */
    KeptEvent with(byte[] event) {
        return new KeptEvent(this, event);
    }

    long seq() {
        return seq;
    }

    byte[] event() {
        return Arrays.copyOfRange(bytes, FRAME, bytes.length);
    }

    void write(DataOutput out) throws IOException {
        out.writeLong(seq);
        out.writeByte(topic);
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    /**
     * Delivers the event, preceded by an {@code onBegin} with the frame header of the event's transaction.
     *
     * @param handler receives the event, but no {@code onCommit}
     */
    public void tell(EventHandler handler) {
        DirectBuffer buffer = new UnsafeBuffer(bytes);
        handler.onBegin(new FrameHeaderDecoder().wrap(buffer, 0, FRAME, FrameHeaderDecoder.SCHEMA_VERSION));
        int templateId = new MessageHeaderDecoder().wrap(buffer, FRAME).templateId();
        handler.onEvent(seq, topic, templateId, buffer, FRAME, bytes.length - FRAME);
    }
}
