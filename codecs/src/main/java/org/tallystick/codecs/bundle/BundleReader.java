package org.tallystick.codecs.bundle;

import static org.tallystick.codecs.bundle.internal.Words.putWord;
import static org.tallystick.codecs.bundle.internal.Words.wholeSteps;
import static org.tallystick.codecs.bundle.internal.Words.word;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.bundle.internal.RowReader;
import org.tallystick.codecs.entry.BundleDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;

/**
 * Unpacks bundles, and expands rows. Whatever the bytes are, nothing is thrown, nothing is allocated, and no byte outside the bundle is read.
 * It does not validate the messages. One thread at a time.
 */
public final class BundleReader extends BundledMessages {
    private static final int NIBBLE = 15;

    /** Keeps so many low bytes of a word. A count above 8 is rejected before its word is used. */
    private static final long[] MASKS = new long[NIBBLE + 1];

    private final RowReader rows = new RowReader();

    static {
        for (int bytes = 1; bytes <= Long.BYTES; bytes++) {
            MASKS[bytes] = -1L >>> Long.SIZE - Byte.SIZE * bytes;
        }
    }

    /**
     * Unpacks a bundle in place of the one before.
     *
     * @param buffer holding it
     * @param offset of its SBE header
     * @param length in bytes
     * @return false if it is no bundle or a malformed one; then there are no messages
     */
    public boolean read(DirectBuffer buffer, int offset, int length) {
        count = 0;
        if (rows.read(buffer, offset, length)) {
            expandRows();
            return true;
        }
        if (length < ENTRIES_OFFSET || length > MAX_LENGTH || !isBundle(buffer, offset, length)) {
            return false;
        }
        buffer.getBytes(offset, packed, 0, length);
        int stated = packed[MessageHeaderDecoder.ENCODED_LENGTH + BundleDecoder.countEncodingOffset()];
        if (stated < 1 || stated > MessageLimits.MAX_BUNDLE_COUNT) {
            return false;
        }
        int at = ENTRIES_OFFSET;
        int index = 0;
        while (index < stated && at < length) {
            at = readEntry(index++, at);
        }
        count = index == stated && at == length ? stated : 0;
        return count > 0;
    }

    /**
     * The log position that a message of a bundle counts as having. The last has that of the bundle, and each other has one
     * less than the next. So every command has a position of its own, which lies within its entry of the log.
     *
     * @param index          of the message, from 0
     * @param bundlePosition the position behind the bundle's entry
     * @return the message's position
     */
    public long logPosition(int index, long bundlePosition) {
        return bundlePosition - (count - 1 - index);
    }

    private void expandRows() {
        count = rows.count();
        for (int row = 0; row < count; row++) {
            lengths[row] = rows.expand(row, unpacked, offsets[row]);
            offsets[row + 1] = offsets[row] + wholeSteps(lengths[row]);
        }
    }

    /** Returns where the next entry begins; behind any bundle if this one is malformed. */
    private int readEntry(int index, int begin) {
        int head = (char) word(packed, begin);
        int length = head & (1 << LENGTH_BITS) - 1;
        int base = index - (head >>> LENGTH_BITS);
        if (length < MessageHeaderDecoder.ENCODED_LENGTH || length > MAX_LENGTH || base < 0) {
            return Integer.MAX_VALUE;
        }
        int to = offsets[index];
        int end = to + wholeSteps(length);
        lengths[index] = length;
        offsets[index + 1] = end;
        int next = unpack(begin + Short.BYTES, offsets[base], base == index ? 0 : offsets[base + 1], to, end);
        // A bundle in a bundle would be one message for the exchange, and several for a tool that replays it.
        return word(unpacked, to) == HEADER ? Integer.MAX_VALUE : next;
    }

    private int unpack(int begin, int base, int baseEnd, int first, int end) {
        byte[] in = packed;
        byte[] out = unpacked;
        int at = begin;
        int from = base;
        for (int to = first; to < end; to += STEP) {
            int low = in[at] & NIBBLE;
            int high = in[at] >> 4 & NIBBLE;
            if (low > Long.BYTES || high > Long.BYTES) {
                return Integer.MAX_VALUE;
            }
            int source = from < baseEnd ? from : 0;
            long lowWord = Long.rotateRight(word(in, at + 1) & MASKS[low], 1) ^ word(out, source);
            long highWord = Long.rotateRight(word(in, at + 1 + low) & MASKS[high], 1) ^ word(out, source + Long.BYTES);
            putWord(out, to, lowWord);
            putWord(out, to + Long.BYTES, highWord);
            at += 1 + low + high;
            from += STEP;
        }
        return at;
    }
}
