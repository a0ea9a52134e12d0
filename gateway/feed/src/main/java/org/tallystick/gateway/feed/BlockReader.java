package org.tallystick.gateway.feed;

import static org.tallystick.codecs.internal.LittleEndian.getLong;
import static org.tallystick.codecs.internal.LittleEndian.putLong;
import static org.tallystick.gateway.feed.BlockWriter.HEADER_LENGTH;
import static org.tallystick.gateway.feed.BlockWriter.LEAD;
import static org.tallystick.gateway.feed.BlockWriter.PAIR;

import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/** Reads the records in a block of a {@link BlockWriter}. */
final class BlockReader {
    private final byte[] padded = new byte[LEAD + Records.MAX_LENGTH + PAIR];
    private final Records record = new Records().wrap(new UnsafeBuffer(padded), LEAD);
    private byte[] block;
    private int at;
    private int end;

    /** Returns the length of the block at an offset; 0 unless there is one that ends by the limit and matches its checksum. */
    int wrap(byte[] bytes, int offset, int limit) {
        long header = limit - offset < HEADER_LENGTH ? 0 : getLong(bytes, offset);
        int length = -(int) header;
        if (length <= HEADER_LENGTH
                || length > limit - offset
                || header != BlockWriter.headerOf(bytes, offset, length)) {
            return 0;
        }
        // The last word is read whole, too.
        block = Arrays.copyOfRange(bytes, offset, offset + length + Long.BYTES);
        at = HEADER_LENGTH;
        end = length;
        Arrays.fill(padded, (byte) 0);
        return length;
    }

    boolean hasNext() {
        return at < end;
    }

    /** Valid until the next call. */
    Records next() {
        readPair(0);
        int length = LEAD + record.length();
        for (int offset = PAIR; offset < length; offset += PAIR) {
            readPair(offset);
        }
        return record;
    }

    private void readPair(int offset) {
        int lengths = block[at++];
        if (lengths != 0) {
            readWord(offset, lengths & 0xF);
            readWord(offset + Long.BYTES, lengths >> 4 & 0xF);
        }
    }

    private void readWord(int offset, int length) {
        // In two steps, because Java ignores a shift by 64.
        long difference = getLong(block, at) & ~(-1L << 4 * length << 4 * length);
        putLong(padded, offset, getLong(padded, offset) ^ Long.rotateRight(difference, 1));
        at += length;
    }
}
