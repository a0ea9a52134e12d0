package org.tallystick.gateway.binary;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.ByteToMessageDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.internal.GatewayFrames;

/** Splits a client's bytes into frames. It rejects a bad one by its header, so it never waits for more than one frame. */
final class FrameDecoder {
    private final UnsafeBuffer frame = new UnsafeBuffer(new byte[GatewayFrames.MAX_CLIENT_LENGTH]);
    private ByteBuf input = Unpooled.EMPTY_BUFFER;

    /** Takes over the buffer. */
    void add(ByteBuf bytes) {
        input = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(bytes.alloc(), input, bytes);
    }

    /** Copies the next frame to {@link #frame}. Returns its length, 0 while it is incomplete, or a fault of {@link GatewayFrames}. */
    int peek() {
        if (input.readableBytes() >= GatewayFrames.HEADER_LENGTH) {
            input.getBytes(input.readerIndex(), frame.byteArray(), 0, GatewayFrames.HEADER_LENGTH);
            int length = GatewayFrames.length(frame, 0, frame.capacity());
            if (length <= input.readableBytes()) {
                input.getBytes(input.readerIndex(), frame.byteArray(), 0, Math.max(0, length));
                return length;
            }
        }
        if (input.isReadable()) {
            input.discardSomeReadBytes();
        } else {
            clear();
        }
        return 0;
    }

    DirectBuffer frame() {
        return frame;
    }

    void skip(int length) {
        input.skipBytes(length);
    }

    boolean isEmpty() {
        return !input.isReadable();
    }

    void clear() {
        input.release();
        input = Unpooled.EMPTY_BUFFER;
    }
}
