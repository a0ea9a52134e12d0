package org.tallystick.codecs.internal;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.gateway.MessageHeaderDecoder;

/** What a binary gateway and its clients agree on: FIX's Simple Open Framing Header, and the token of a logon. */
public final class GatewayFrames {
    /** A big-endian length that includes the header, and the encoding type. */
    public static final int HEADER_LENGTH = 6;

    /** SBE 1.0, little-endian. */
    public static final short ENCODING = (short) 0xEB50;

    /** The longest frame that a client may send. */
    public static final int MAX_CLIENT_LENGTH = HEADER_LENGTH + MessageLimits.MAX_CLIENT_MESSAGE_LENGTH;

    /** The longest frame that a gateway may send. */
    public static final int MAX_GATEWAY_LENGTH = 1 << 16;

    /** Each side sends something at least so often. */
    public static final long HEARTBEAT_NS = 1_000_000_000;

    /** The bytes are not a frame header. */
    public static final int GARBLED = -1;

    /** The header states more than the limit. */
    public static final int TOO_LONG = -2;

    private GatewayFrames() {}

    /** The length of the frame whose complete header is at an offset, or {@link #GARBLED}, or {@link #TOO_LONG}. */
    public static int length(DirectBuffer buffer, int offset, int maxLength) {
        long length = Integer.toUnsignedLong(buffer.getInt(offset, ByteOrder.BIG_ENDIAN));
        if (buffer.getShort(offset + Integer.BYTES, ByteOrder.BIG_ENDIAN) != ENCODING
                || length < HEADER_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH) {
            return GARBLED;
        }
        return length > maxLength ? TOO_LONG : (int) length;
    }

    /** Writes the header for a message of this length. */
    public static void putHeader(MutableDirectBuffer buffer, int offset, int messageLength) {
        buffer.putInt(offset, HEADER_LENGTH + messageLength, ByteOrder.BIG_ENDIAN);
        buffer.putShort(offset + Integer.BYTES, ENCODING, ByteOrder.BIG_ENDIAN);
    }

    /** The connection token over TLS. The client signs it, so its proof is useless at a server with another certificate. */
    public static long token(Certificate server, byte[] challenge) {
        try {
            MessageDigest sha = MessageDigest.getInstance("SHA-256");
            sha.update(sha.digest(server.getEncoded()));
            return ByteBuffer.wrap(sha.digest(challenge))
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .getLong();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot hash the gateway's certificate", e);
        }
    }
}
