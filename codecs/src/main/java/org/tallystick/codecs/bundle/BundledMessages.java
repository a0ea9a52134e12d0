package org.tallystick.codecs.bundle;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.bundle.internal.Words;
import org.tallystick.codecs.entry.BundleEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;

/**
 * The messages of one bundle, whole and in order. {@link BundleWriter} packs them, and {@link BundleReader} unpacks them.
 *
 * <p>A message is packed as its difference from an earlier one, its <em>base</em>, in steps of two words of eight bytes.
 * {@code docs/reference/protocol.md} has the format.
 */
public abstract class BundledMessages {
    static final int MAX_LENGTH = MessageLimits.MAX_CLIENT_MESSAGE_LENGTH;
    static final int ENTRIES_OFFSET = MessageHeaderEncoder.ENCODED_LENGTH + BundleEncoder.BLOCK_LENGTH;
    /** The SBE header of a bundle, whose four fields of two bytes are one number. */
    static final long HEADER = BundleEncoder.BLOCK_LENGTH
            | (long) BundleEncoder.TEMPLATE_ID << 16
            | (long) BundleEncoder.SCHEMA_ID << 32
            | (long) TaggedTerms.VERSION << 48;

    static final int STEP = Words.STEP;
    /** An entry begins with 16 bits: the message's length, and above it the distance to its base. */
    static final int LENGTH_BITS = 11;

    static final int MAX_DISTANCE = (1 << Short.SIZE - LENGTH_BITS) - 1;
    /** Bytes that the longest message takes where it has nothing in common with its base. */
    static final int MAX_ENTRY_LENGTH = Short.BYTES + MAX_LENGTH / STEP * (1 + STEP);

    /** Has space for a last entry that ends beyond the limit, and for a word that is written whole. */
    final byte[] packed = new byte[MAX_LENGTH + MAX_ENTRY_LENGTH + 2 * STEP];
    /** One step of zeros, then the messages, each filled up to whole steps. A packed byte gives at most one step. */
    final byte[] unpacked = new byte[STEP + MAX_LENGTH * STEP + 2 * MAX_LENGTH];

    final int[] offsets = new int[MessageLimits.MAX_BUNDLE_COUNT + 1];
    final int[] lengths = new int[MessageLimits.MAX_BUNDLE_COUNT];
    int count;

    private final UnsafeBuffer messages = new UnsafeBuffer(unpacked);

    BundledMessages() {
        offsets[0] = STEP;
    }

    /**
     * Whether a message has the SBE header of a bundle.
     *
     * @param buffer holding the message
     * @param offset of its first byte
     * @param length in bytes, 0 or more
     * @return false also for a header with another version or block length
     */
    public static boolean isBundle(DirectBuffer buffer, int offset, int length) {
        return length >= Long.BYTES && buffer.getLong(offset, ByteOrder.LITTLE_ENDIAN) == HEADER;
    }

    /** {@return how many messages there are} */
    public final int count() {
        return count;
    }

    /** {@return the buffer that holds the messages until the next bundle} */
    public final DirectBuffer buffer() {
        return messages;
    }

    /**
     * Where a message begins in {@link #buffer}.
     *
     * @param index of the message, from 0
     * @return the offset of its SBE header
     */
    public final int offset(int index) {
        return offsets[index];
    }

    /**
     * The length of a message.
     *
     * @param index of the message, from 0
     * @return bytes, its SBE header included
     */
    public final int length(int index) {
        return lengths[index];
    }
}
