package org.tallystick.client.transport;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.gateway.ChallengeDecoder;
import org.tallystick.codecs.gateway.ConnectedDecoder;
import org.tallystick.codecs.gateway.GoodbyeDecoder;
import org.tallystick.codecs.gateway.HeartbeatDecoder;
import org.tallystick.codecs.gateway.MessageHeaderDecoder;
import org.tallystick.codecs.gateway.NewLeaderDecoder;
import org.tallystick.codecs.gateway.ViewDataDecoder;
import org.tallystick.codecs.internal.GatewayFrames;

/** Splits a gateway's bytes into frames. The fields of a control message that it returns lie within their frame. */
final class GatewayFrameReader {
    /** The {@link #template} of a message of order entry or of the feed. */
    static final int RELAYED = -1;

    private static final int FIRST_LENGTH = TlsClient.READ_LENGTH + (4 << 10);

    final MessageHeaderDecoder header = new MessageHeaderDecoder();

    /** Of the last frame, until the next call of {@link #room}. */
    final UnsafeBuffer message = new UnsafeBuffer(0, 0);

    private ByteBuffer bytes = ByteBuffer.allocate(FIRST_LENGTH);
    private final UnsafeBuffer view = new UnsafeBuffer(bytes);
    private int start;

    /** Where more bytes go, once {@link #next} has returned false. It takes {@link TlsClient#READ_LENGTH} at least. */
    ByteBuffer room() {
        if (start > 0) {
            bytes.flip().position(start).compact();
            start = 0;
        }
        if (bytes.remaining() < TlsClient.READ_LENGTH) {
            bytes = ByteBuffer.allocate(GatewayFrames.MAX_GATEWAY_LENGTH + TlsClient.READ_LENGTH)
                    .put(bytes.flip());
            view.wrap(bytes);
        }
        return bytes;
    }

    /** Moves to the next frame, if all of it has come. */
    boolean next() throws IOException {
        int available = bytes.position() - start;
        if (available < GatewayFrames.HEADER_LENGTH) {
            return false;
        }
        int length = GatewayFrames.length(view, start, GatewayFrames.MAX_GATEWAY_LENGTH);
        if (length < 0) {
            throw GatewayFailure.misconfigured(
                    length == GatewayFrames.TOO_LONG
                            ? "it has sent a frame of more than " + GatewayFrames.MAX_GATEWAY_LENGTH + " bytes"
                            : "its bytes are not the frames of a Tallystick binary gateway",
                    null);
        }
        if (available < length) {
            return false;
        }
        message.wrap(view, start + GatewayFrames.HEADER_LENGTH, length - GatewayFrames.HEADER_LENGTH);
        header.wrap(message, 0);
        if (!isWellFormed()) {
            throw GatewayFailure.misconfigured(
                    "the lengths in its template " + template() + " do not fit the frame", null);
        }
        start += length;
        return true;
    }

    private boolean isWellFormed() {
        return switch (template()) {
            case ConnectedDecoder.TEMPLATE_ID -> hasBlock(ConnectedDecoder.BLOCK_LENGTH);
            case NewLeaderDecoder.TEMPLATE_ID -> hasBlock(NewLeaderDecoder.BLOCK_LENGTH);
            case GoodbyeDecoder.TEMPLATE_ID -> hasBlock(GoodbyeDecoder.BLOCK_LENGTH) && hasData();
            case ChallengeDecoder.TEMPLATE_ID, ViewDataDecoder.TEMPLATE_ID -> hasData();
            default -> true;
        };
    }

    private boolean hasBlock(int leastLength) {
        return header.blockLength() >= leastLength
                && header.encodedLength() + header.blockLength() <= message.capacity();
    }

    private boolean hasData() {
        return dataOffset() <= message.capacity() && dataOffset() + dataLength() <= message.capacity();
    }

    int template() {
        return header.schemaId() == HeartbeatDecoder.SCHEMA_ID ? header.templateId() : RELAYED;
    }

    /** Where the bytes of a Challenge, Goodbye or ViewData begin in the message. */
    int dataOffset() {
        return header.encodedLength() + header.blockLength() + Short.BYTES;
    }

    int dataLength() {
        return message.getChar(dataOffset() - Short.BYTES, ByteOrder.LITTLE_ENDIAN);
    }

    byte[] data() {
        byte[] data = new byte[dataLength()];
        message.getBytes(dataOffset(), data);
        return data;
    }
}
