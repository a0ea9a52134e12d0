package org.tallystick.gateway.feed;

import static org.tallystick.codecs.internal.LittleEndian.putLong;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import org.agrona.collections.IntArrayList;
import org.tallystick.codecs.Xxh64;

/**
 * The index of a segment: a Bloom filter of the keys in each zone of about 64 KiB of records. Only the last zone's filter
 * changes, so it stays in the CPU's cache. All bits of a key are in one word.
 *
 * <p>The file beside a full segment has rows of 64-bit numbers: the count of zones and the segment's length; where each zone
 * begins; and one row for each word, with that word of all zones. Each row ends with a hash, so damage is never taken for the
 * absence of an order.
 */
final class SegmentFilter {
    private static final int WORDS_A_ZONE = 256;
    private static final int HEAD_NUMBERS = 2;

    private final long salt;
    private final IntArrayList begins = new IntArrayList();
    private long[] words = {};
    private int lastOffset = Records.NONE;
    private int recordBytes;
    private int fullAtBytes;

    /** The bytes of a segment from one offset up to another. */
    record Zone(int begin, int end) {}

    SegmentFilter(long salt) {
        this.salt = salt;
    }

    /** Notes the segment's next record, whose block begins at the offset. */
    void add(Records record, int offset) {
        if (isZoneFull() && offset != lastOffset) {
            beginZone(offset);
        }
        lastOffset = offset;
        recordBytes += record.length();
        int first = (begins.size() - 1) * WORDS_A_ZONE;
        for (long key : record.keys(salt)) {
            if (key != Records.NONE) {
                words[first + wordOf(key)] |= bitsOf(key);
            }
        }
    }

    private void beginZone(int offset) {
        int first = begins.size() * WORDS_A_ZONE;
        if (first == words.length) {
            words = Arrays.copyOf(words, Math.max(WORDS_A_ZONE, 2 * first));
        }
        Arrays.fill(words, first, first + WORDS_A_ZONE, 0);
        begins.addInt(offset);
        fullAtBytes = recordBytes + History.CHUNK_LENGTH;
    }

    private static int wordOf(long key) {
        return (int) (key >>> 48) & WORDS_A_ZONE - 1;
    }

    private static long bitsOf(long key) {
        return 1L << (key >>> 6)
                | 1L << (key >>> 12)
                | 1L << (key >>> 18)
                | 1L << (key >>> 24)
                | 1L << (key >>> 30)
                | 1L << (key >>> 36);
    }

    /** Whether the next block begins a zone. */
    boolean isZoneFull() {
        return recordBytes >= fullAtBytes;
    }

    /** The length of the segment's records before compression. */
    int recordBytes() {
        return recordBytes;
    }

    int memoryBytes() {
        return words.length * Long.BYTES;
    }

    /** Empties it for the next segment. Growing again for each would fill the old generation of the heap. */
    void clear(boolean keepsMemory) {
        words = keepsMemory ? words : new long[0];
        begins.clear();
        lastOffset = Records.NONE;
        recordBytes = 0;
        fullAtBytes = 0;
    }

    /** The zones that may have a key, the newest first. */
    List<Zone> find(long key, int segmentLength) {
        return select(key, begins.size(), segmentLength, begins::getInt, row(wordOf(key)));
    }

    private IntToLongFunction row(int word) {
        return zone -> words[zone * WORDS_A_ZONE + word];
    }

    private static List<Zone> select(
            long key, int zones, int segmentLength, IntToLongFunction begins, IntToLongFunction row) {
        List<Zone> found = new ArrayList<>();
        long bits = bitsOf(key);
        for (int i = zones - 1; i >= 0; i--) {
            if ((row.applyAsLong(i) & bits) == bits) {
                found.add(new Zone(
                        (int) begins.applyAsLong(i), i == zones - 1 ? segmentLength : (int) begins.applyAsLong(i + 1)));
            }
        }
        return found;
    }

    void write(Segment segment, int segmentLength) throws IOException {
        int zones = begins.size();
        byte[] row = new byte[lengthOfRow(zones)];
        try (OutputStream out =
                new BufferedOutputStream(Files.newOutputStream(segment.index()), History.CHUNK_LENGTH)) {
            out.write(fill(new byte[lengthOfRow(HEAD_NUMBERS)], segment, 0, i -> i == 0 ? zones : segmentLength));
            out.write(fill(row, segment, placeOfRow(0, zones), begins::getInt));
            for (int word = 0; word < WORDS_A_ZONE; word++) {
                out.write(fill(row, segment, placeOfRow(1 + word, zones), row(word)));
            }
        }
    }

    private static byte[] fill(byte[] row, Segment segment, long place, IntToLongFunction numbers) {
        int count = row.length / Long.BYTES - 1;
        for (int i = 0; i < count; i++) {
            putLong(row, i * Long.BYTES, numbers.applyAsLong(i));
        }
        putLong(row, count * Long.BYTES, hashOf(row, segment, place));
        return row;
    }

    private static int lengthOfRow(int numbers) {
        return (numbers + 1) * Long.BYTES;
    }

    private static long placeOfRow(long row, int zones) {
        return lengthOfRow(HEAD_NUMBERS) + row * lengthOfRow(zones);
    }

    /** It covers the segment and the row's place too, so another segment's file fails it. */
    private static long hashOf(byte[] row, Segment segment, long place) {
        return Xxh64.hash(row, 0, row.length - Long.BYTES, place + (segment.firstSeq() << Integer.SIZE));
    }

    /** Null where it is damaged. */
    private static IntToLongFunction readRow(FileChannel channel, Segment segment, long place, int numbers)
            throws IOException {
        ByteBuffer row = Segment.read(channel, place, lengthOfRow(numbers));
        boolean isSound = row.limit() == row.capacity()
                && row.getLong(numbers * Long.BYTES) == hashOf(row.array(), segment, place);
        return isSound ? i -> row.getLong(i * Long.BYTES) : null;
    }

    /** As {@link #find}, for a full segment. Empty where its file is missing, is damaged, or is a {@link SegmentIndex}. */
    static Optional<List<Zone>> findIn(Segment segment, long key) throws IOException {
        try (FileChannel channel = FileChannel.open(segment.index())) {
            IntToLongFunction head = readRow(channel, segment, 0, HEAD_NUMBERS);
            if (head == null) {
                return Optional.empty();
            }
            int zones = (int) head.applyAsLong(0);
            IntToLongFunction begins = readRow(channel, segment, placeOfRow(0, zones), zones);
            IntToLongFunction row = readRow(channel, segment, placeOfRow(1 + wordOf(key), zones), zones);
            return begins == null || row == null
                    ? Optional.empty()
                    : Optional.of(select(key, zones, (int) head.applyAsLong(1), begins, row));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /** The length that a full segment was written with. Its file must be believed where the index is damaged. */
    static long lengthOf(Segment segment) throws IOException {
        try (FileChannel channel = FileChannel.open(segment.index())) {
            IntToLongFunction head = readRow(channel, segment, 0, HEAD_NUMBERS);
            return head == null ? new SegmentIndex(segment).segmentLength(channel) : head.applyAsLong(1);
        } catch (NoSuchFileException e) {
            return Files.size(segment.file());
        }
    }

    /** Writes the file of a full segment again, and returns the zones that may have a key. */
    static List<Zone> rebuild(Segment segment, long salt, long key) throws IOException {
        SegmentFilter filter = new SegmentFilter(salt);
        int end = segment.scan((record, offset) -> {
            filter.add(record, offset);
            return true;
        });
        if (end < lengthOf(segment)) {
            throw segment.damageAt(end);
        }
        filter.write(segment, end);
        return filter.find(key, end);
    }
}
