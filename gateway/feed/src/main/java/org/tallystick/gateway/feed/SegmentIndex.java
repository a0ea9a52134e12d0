package org.tallystick.gateway.feed;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.OptionalInt;

/**
 * Reads the index that older releases wrote beside a full segment, in place of a {@link SegmentFilter}.
 *
 * <p>It is a hash table from each key to the newest record that has it. A key takes the first free slot
 * from its own on. The first slot has the number of places and the segment's length. Each slot has a check, also a free one, so
 * damage is never taken for the absence of an order.
 */
record SegmentIndex(Segment segment) {
    private static final int SLOT = Long.BYTES + 2 * Integer.BYTES;
    private static final int CHECK = SLOT - Integer.BYTES;
    private static final int SLOTS_A_READ = 64;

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
    long segmentLength(FileChannel channel) throws IOException {
        ByteBuffer head = Segment.read(channel, 0, SLOT);
        return isSound(head, 0, 0) ? head.getInt(Long.BYTES) : Files.size(segment.file());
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
}
