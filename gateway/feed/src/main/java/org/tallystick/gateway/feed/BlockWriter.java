package org.tallystick.gateway.feed;

import static org.tallystick.codecs.internal.LittleEndian.getLong;
import static org.tallystick.codecs.internal.LittleEndian.putLong;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Compresses records into blocks, which wait in memory until they are written.
 *
 * <p>A block begins with its negated length, which tells it from an uncompressed record, and the CRC-32C of its content. Each
 * record is padded to pairs of 64-bit words. A word is stored as its XOR with the block's last word at that position, without
 * leading zero bytes. One byte before each pair has the two lengths. The XOR is rotated left by one bit, because an absent
 * value differs from a small one in the sign.
 */
final class BlockWriter {
    static final int HEADER_LENGTH = 2 * Integer.BYTES;
    static final int PAIR = 2 * Long.BYTES;

    /** Zeros before a record, which align the fields of its message with the words. */
    static final int LEAD = -Records.MESSAGE & Long.BYTES - 1;

    private final Records record = new Records();
    private byte[] padded = {};
    private long[] previous = {};
    private byte[] blocks = {};

    // Of the open block.
    private int begin;
    private int end = HEADER_LENGTH;

    /** Adds a record to the open block. The result is valid until the next call. */
    Records add(long seq, long timeNs, int topic, DirectBuffer message) {
        int length = BitUtil.align(LEAD + Records.MESSAGE + message.capacity(), PAIR);
        if (length > padded.length) {
            padded = new byte[length];
            previous = Arrays.copyOf(previous, length / Long.BYTES);
            UnsafeBuffer buffer = new UnsafeBuffer(padded);
            record.wrap(buffer, LEAD).write(buffer, LEAD, seq, timeNs, topic, message);
        }
        if (end + 2 * length > blocks.length) {
            blocks = Arrays.copyOf(blocks, end + end / 2 + 2 * length);
        }
        putLong(padded, length - PAIR, 0);
        putLong(padded, length - Long.BYTES, 0);
        record.overwrite(seq, timeNs, topic, message);
        compress(padded, length / Long.BYTES);
        return record;
    }

    private void compress(byte[] from, int words) {
        byte[] to = blocks;
        long[] last = previous;
        int at = end;
        for (int i = 0; i < words; i += 2) {
            long first = exchange(from, last, i);
            long second = exchange(from, last, i + 1);
            if ((first | second) == 0) {
                to[at++] = 0;
                continue;
            }
            int firstLength = significantBytes(first);
            int secondLength = significantBytes(second);
            to[at] = (byte) (firstLength | secondLength << 4);
            putLong(to, at + 1, first);
            putLong(to, at + 1 + firstLength, second);
            at += 1 + firstLength + secondLength;
        }
        end = at;
    }

    /** Remembers a word, and returns how it differs from the last one. */
    private static long exchange(byte[] from, long[] last, int index) {
        long word = getLong(from, index * Long.BYTES);
        long difference = word ^ last[index];
        last[index] = word;
        return Long.rotateLeft(difference, 1);
    }

    private static int significantBytes(long word) {
        return Long.BYTES - (Long.numberOfLeadingZeros(word) >>> 3);
    }

    /** Closes the open block, and returns its length; 0 if it has no record. */
    int endBlock() {
        int length = end - begin;
        if (length == HEADER_LENGTH) {
            return 0;
        }
        putLong(blocks, begin, headerOf(blocks, begin, length));
        Arrays.fill(previous, 0);
        begin = end;
        end += HEADER_LENGTH;
        return length;
    }

    static long headerOf(byte[] bytes, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset + HEADER_LENGTH, length - HEADER_LENGTH);
        return crc.getValue() << Integer.SIZE | Integer.toUnsignedLong(-length);
    }

    /** Bytes of the closed blocks. */
    int length() {
        return begin;
    }

    /** Writes the blocks, and forgets them. All must be closed. */
    void drainTo(OutputStream out) throws IOException {
        out.write(blocks, 0, begin);
        begin = 0;
        end = HEADER_LENGTH;
    }
}
