package io.aeron;

import io.aeron.logbuffer.BufferClaim;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Stand-in: the sending end of a stream. Every message is one frame in a buffer of its own. */
public abstract class Publication implements AutoCloseable {
    public static final long NOT_CONNECTED = -1;

    /** Takes a frame, whose message is written afterwards. Answers the position behind it, or {@link #NOT_CONNECTED}. */
    protected abstract long send(UnsafeBuffer frame);

    public long tryClaim(int length, BufferClaim claim) {
        UnsafeBuffer frame = new UnsafeBuffer(new byte[DataHeaderFlyweight.HEADER_LENGTH + length]);
        frame.putByte(DataHeaderFlyweight.FLAGS_FIELD_OFFSET, FrameDescriptor.UNFRAGMENTED);
        claim.wrap(frame, 0, frame.capacity());
        return send(frame);
    }

    public long offer(DirectBuffer buffer, int offset, int length) {
        BufferClaim claim = new BufferClaim();
        long position = tryClaim(length, claim);
        claim.putBytes(buffer, offset, length).commit();
        return position;
    }

    public boolean isConnected() {
        return true;
    }

    @Override
    public void close() {}
}
