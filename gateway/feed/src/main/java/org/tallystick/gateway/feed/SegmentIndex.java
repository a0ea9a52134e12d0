package org.tallystick.gateway.feed;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.OptionalInt;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.MutableInteger;

/**
 * The file beside a full segment: a hash table from each key to the newest record that has it. A key takes the first free slot
 * from its own on. The first slot has the number of places and the segment's length. Each slot has a check, also a free one, so
 * damage is never taken for the absence of an order.
 */
final class SegmentIndex {
    private static final int SLOT = Long.BYTES + 2 * Integer.BYTES;
    private static final int CHECK = SLOT - Integer.BYTES;
    private static final int SLOTS_A_READ = 64;

    private final Segment segment;

    SegmentIndex(Segment segment) {
        this.segment = segment;
    }

    void write(Long2LongHashMap offsets, int segmentLength) throws IOException {
        int places = offsets.size() + offsets.size() / 2 + 1;
        ExpandableArrayBuffer table = new ExpandableArrayBuffer((places + SLOTS_A_READ) * SLOT);
        put(table, 0, places, segmentLength);
        MutableInteger end = new MutableInteger((places + 1) * SLOT);
        offsets.forEachLong((key, offset) -> {
            int at = placeOf(key, places);
            while (table.getLong(at) != 0) {
                at += SLOT;
                table.checkLimit(at + SLOT);
            }
            put(table, at, key, (int) offset);
            // A free slot ends every search.
            end.set(Math.max(end.get(), at + 2 * SLOT));
        });
        table.checkLimit(end.get());
        ByteBuffer slots = ByteBuffer.wrap(table.byteArray()).order(ByteOrder.LITTLE_ENDIAN);
        for (int at = 0; at < end.get(); at += SLOT) {
            slots.putInt(at + CHECK, check(at, slots.getLong(at), slots.getInt(at + Long.BYTES)));
        }
        try (OutputStream out = Files.newOutputStream(segment.index())) {
            // Java copies through a direct buffer as large as what it is given.
            for (int at = 0; at < end.get(); at += History.CHUNK_LENGTH) {
                out.write(table.byteArray(), at, Math.min(History.CHUNK_LENGTH, end.get() - at));
            }
        }
    }

    private static void put(MutableDirectBuffer table, int at, long key, int offset) {
        table.putLong(at, key, ByteOrder.LITTLE_ENDIAN);
        table.putInt(at + Long.BYTES, offset, ByteOrder.LITTLE_ENDIAN);
    }

    private static int placeOf(long key, long places) {
        return (int) (1 + (key >>> 1) % places) * SLOT;
    }

    /** It covers the segment and the slot's place too, so another segment's index fails it. */
    private int check(long at, long key, int offset) {
        long mixed = Records.Chain.TEXT.key(key, at + (segment.firstSeq() << Integer.SIZE));
        return (int) (Records.Chain.TEXT.key(mixed, offset) >>> Short.SIZE);
    }

    private boolean isSound(ByteBuffer slots, int in, long at) {
        return in + SLOT <= slots.limit()
                && slots.getInt(in + CHECK) == check(at, slots.getLong(in), slots.getInt(in + Long.BYTES));
    }

    /** The length that the segment was written with. Its file must be believed where the index is damaged. */
    long segmentLength() throws IOException {
        try (FileChannel channel = FileChannel.open(segment.index())) {
            ByteBuffer head = Segment.read(channel, 0, SLOT);
            return isSound(head, 0, 0) ? head.getInt(Long.BYTES) : Files.size(segment.file());
        } catch (NoSuchFileException e) {
            return Files.size(segment.file());
        }
    }

    /** Where the newest record with a key begins, or {@link Records#NONE}. Empty where the index is missing or damaged. */
    OptionalInt find(long key) throws IOException {
        try (FileChannel channel = FileChannel.open(segment.index())) {
            ByteBuffer head = Segment.read(channel, 0, SLOT);
            return isSound(head, 0, 0) ? find(channel, key, placeOf(key, head.getLong(0))) : OptionalInt.empty();
        } catch (NoSuchFileException e) {
            return OptionalInt.empty();
        }
    }

    private OptionalInt find(FileChannel channel, long key, int place) throws IOException {
        for (long at = place; ; at += SLOTS_A_READ * SLOT) {
            ByteBuffer slots = Segment.read(channel, at, SLOTS_A_READ * SLOT);
            for (int in = 0; in < SLOTS_A_READ * SLOT; in += SLOT) {
                if (!isSound(slots, in, at + in)) {
                    return OptionalInt.empty();
                }
                long found = slots.getLong(in);
                if (found == key || found == 0) {
                    return OptionalInt.of(found == key ? slots.getInt(in + Long.BYTES) : Records.NONE);
                }
            }
        }
    }

    /** Rebuilds the index from the segment, and returns its entries. */
    Long2LongHashMap rebuild(long salt) throws IOException {
        Long2LongHashMap offsets = new Long2LongHashMap(Records.NONE);
        int end = segment.scan((record, offset) -> {
            record.putKeys(offsets, offset, salt);
            return true;
        });
        if (end < segmentLength()) {
            throw segment.damageAt(end);
        }
        write(offsets, end);
        return offsets;
    }
}
