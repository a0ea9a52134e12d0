package org.tallystick.codecs.bundle;

import static org.tallystick.codecs.bundle.internal.Words.putWord;
import static org.tallystick.codecs.bundle.internal.Words.wholeSteps;
import static org.tallystick.codecs.bundle.internal.Words.word;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.bundle.internal.BundledRows;
import org.tallystick.codecs.entry.BundleEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;

/** Packs messages into a bundle. A message that stays alone is sent as it is. Allocates nothing. One thread at a time. */
public final class BundleWriter extends BundledMessages {
    private static final int LENGTH_SLOTS = 64;

    private final UnsafeBuffer bundle = new UnsafeBuffer(packed);
    private final UnsafeBuffer transport = new UnsafeBuffer(0, 0);
    /** The latest message whose length has these low bits. It is a guess, and may be of an earlier bundle. */
    private final byte[] latestByLength = new byte[LENGTH_SLOTS];

    private int limit = ENTRIES_OFFSET;

    /** A writer that holds no message. */
    public BundleWriter() {
        super();
        putWord(packed, 0, HEADER);
    }

    /**
     * Adds a message after those that it holds.
     *
     * @param buffer holding the message
     * @param offset of its SBE header
     * @param length in bytes, header included
     * @return false if the bundle has no space for it; then nothing has changed. Where an empty bundle has none, send
     *     the message alone
     */
    public boolean add(DirectBuffer buffer, int offset, int length) {
        if (count == MessageLimits.MAX_BUNDLE_COUNT
                || length < MessageHeaderEncoder.ENCODED_LENGTH
                || length > MAX_LENGTH
                || isBundle(buffer, offset, length)
                || BundledRows.isRows(buffer, offset, length)) {
            return false;
        }
        int first = offsets[count];
        int end = first + wholeSteps(length);
        putWord(unpacked, end - STEP, 0);
        putWord(unpacked, end - Long.BYTES, 0);
        buffer.getBytes(offset, unpacked, first, length);
        int base = baseOf(length);
        putWord(packed, limit, length | count - base << LENGTH_BITS);
        int next = pack(limit + Short.BYTES, offsets[base], base == count ? 0 : offsets[base + 1], first, end);
        if (next > MAX_LENGTH) {
            return false;
        }
        limit = next;
        latestByLength[length & LENGTH_SLOTS - 1] = (byte) count;
        lengths[count] = length;
        offsets[++count] = end;
        return true;
    }

    /** The latest message of this length is likely of the same kind. Any other shares the header of the session. */
    private int baseOf(int length) {
        int latest = latestByLength[length & LENGTH_SLOTS - 1];
        return latest < count && count - latest <= MAX_DISTANCE && lengths[latest] == length
                ? latest
                : Math.max(0, count - 1);
    }

    private int pack(int begin, int base, int baseEnd, int first, int end) {
        byte[] in = unpacked;
        byte[] out = packed;
        int at = begin;
        int from = base;
        for (int step = first; step < end; step += STEP) {
            int source = from < baseEnd ? from : 0;
            // An absent number has only its highest bit set, which the rotation brings into the lowest byte.
            long lowWord = Long.rotateLeft(word(in, step) ^ word(in, source), 1);
            long highWord = Long.rotateLeft(word(in, step + Long.BYTES) ^ word(in, source + Long.BYTES), 1);
            int low = bytesOf(lowWord);
            int high = bytesOf(highWord);
            out[at] = (byte) (low | high << 4);
            putWord(out, at + 1, lowWord);
            putWord(out, at + 1 + low, highWord);
            at += 1 + low + high;
            from += STEP;
        }
        return at;
    }

    private static int bytesOf(long word) {
        return Long.BYTES - (Long.numberOfLeadingZeros(word) >>> 3);
    }

    /** {@return what to send for one message or more: the message itself, or the bundle; valid until the next change} */
    public DirectBuffer message() {
        if (count != 1) {
            return asBundle();
        }
        transport.wrap(buffer(), offsets[0], lengths[0]);
        return transport;
    }

    /** {@return the bundle, even of a single message; valid until the next change} */
    public DirectBuffer asBundle() {
        packed[MessageHeaderEncoder.ENCODED_LENGTH + BundleEncoder.countEncodingOffset()] = (byte) count;
        transport.wrap(bundle, 0, limit);
        return transport;
    }

    /** Forgets its messages. */
    public void clear() {
        count = 0;
        limit = ENTRIES_OFFSET;
    }
}
