package org.tallystick.codecs;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.entry.MessageHeaderDecoder;

/**
 * A copy of a message's header and block, read at the offsets that the generated decoders name. A decoder checks the
 * bounds of its buffer for every field; at fixed places of an array, the compiler checks them once for all fields.
 */
@InternalApi
public final class CommandFields {
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;

    private final byte[] bytes = new byte[MessageLimits.MAX_CLIENT_MESSAGE_LENGTH];

    CommandFields() {}

    void copy(DirectBuffer buffer, int offset, int length) {
        buffer.getBytes(offset, bytes, 0, length);
    }

    /** The SBE header, whose four fields of two bytes are one number. */
    long header() {
        return (long) LONG.get(bytes, 0);
    }

    /**
     * A field of eight bytes.
     *
     * @param offset of the field in the block
     * @return its value
     */
    public long int64(int offset) {
        return (long) LONG.get(bytes, BLOCK + offset);
    }

    /**
     * A field of four bytes.
     *
     * @param offset of the field in the block
     * @return its value
     */
    public int int32(int offset) {
        return (int) INT.get(bytes, BLOCK + offset);
    }

    /**
     * A field of one byte.
     *
     * @param offset of the field in the block
     * @return its value, 0 to 255
     */
    public int uint8(int offset) {
        return bytes[BLOCK + offset] & 0xFF;
    }
}
