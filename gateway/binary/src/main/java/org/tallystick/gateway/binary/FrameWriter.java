package org.tallystick.gateway.binary;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.tallystick.codecs.gateway.ChallengeEncoder;
import org.tallystick.codecs.gateway.ConnectedEncoder;
import org.tallystick.codecs.gateway.GoodbyeEncoder;
import org.tallystick.codecs.gateway.HeartbeatEncoder;
import org.tallystick.codecs.gateway.MessageHeaderEncoder;
import org.tallystick.codecs.gateway.NewLeaderEncoder;
import org.tallystick.codecs.gateway.SnapshotBeginEncoder;
import org.tallystick.codecs.gateway.ViewDataEncoder;
import org.tallystick.codecs.internal.GatewayFrames;

/** Collects the frames for one client, so that those of one round share a TLS record and a system call. */
final class FrameWriter {
    /** Leaves space for one more frame in the largest TLS record. */
    static final int BATCH_LENGTH = 14 << 10;

    private static final int FIRST_LENGTH = 2048;

    private final Channel channel;
    private final UnsafeBuffer control = new UnsafeBuffer(new byte[512]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private ByteBuf batch;
    private long flushedNs = System.nanoTime();

    FrameWriter(Channel channel) {
        this.channel = channel;
    }

    boolean hasRoom() {
        return channel.isWritable() && (batch == null || batch.readableBytes() < BATCH_LENGTH);
    }

    void message(DirectBuffer buffer, int offset, int length) {
        begin(length);
        append(buffer, offset, length);
    }

    private void begin(int length) {
        if (batch == null) {
            batch = channel.alloc().heapBuffer(FIRST_LENGTH);
        }
        batch.writeInt(GatewayFrames.HEADER_LENGTH + length)
                .writeShort(GatewayFrames.ENCODING)
                .ensureWritable(length);
    }

    private void append(DirectBuffer buffer, int offset, int length) {
        buffer.getBytes(offset, batch.array(), batch.arrayOffset() + batch.writerIndex(), length);
        batch.writerIndex(batch.writerIndex() + length);
    }

    private void add(MessageEncoderFlyweight encoded) {
        message(control, 0, encoded.limit());
    }

    void challenge(byte[] content) {
        add(new ChallengeEncoder().wrapAndApplyHeader(control, 0, header).putContent(content, 0, content.length));
    }

    void connected(long connectionId, int feedCount) {
        add(new ConnectedEncoder()
                .wrapAndApplyHeader(control, 0, header)
                .connectionId(connectionId)
                .feedCount((short) feedCount));
    }

    void newLeader(int memberId) {
        add(new NewLeaderEncoder().wrapAndApplyHeader(control, 0, header).memberId(memberId));
    }

    void snapshotBegin() {
        add(new SnapshotBeginEncoder().wrapAndApplyHeader(control, 0, header));
    }

    void heartbeatIfDue(long nowNs) {
        if (nowNs - flushedNs >= GatewayFrames.HEARTBEAT_NS && hasRoom()) {
            add(new HeartbeatEncoder().wrapAndApplyHeader(control, 0, header));
        }
    }

    void goodbye(Goodbye why) {
        byte[] text = why.text().getBytes(StandardCharsets.US_ASCII);
        add(new GoodbyeEncoder()
                .wrapAndApplyHeader(control, 0, header)
                .reason(why.reason())
                .rejectReason(why.rejectReason())
                .retry((short) (why.invitesRetry() ? 1 : 0))
                .putText(text, 0, text.length));
    }

    /** Takes at most one batch from the content. */
    void viewData(ByteBuf content) {
        int length = Math.min(content.readableBytes(), BATCH_LENGTH);
        int prefix =
                new ViewDataEncoder().wrapAndApplyHeader(control, 0, header).limit();
        begin(prefix + ViewDataEncoder.contentHeaderLength() + length);
        append(control, 0, prefix);
        batch.writeShortLE(length).writeBytes(content, length);
    }

    void flush(long nowNs) {
        if (batch != null) {
            ByteBuf full = batch;
            batch = null;
            flushedNs = nowNs;
            channel.writeAndFlush(full);
        }
    }
}
