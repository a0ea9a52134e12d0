package org.tallystick.gateway.feed;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One file of a participant's history: its records, one behind the other. A full segment has an index beside it, a hash table
 * from each key to the newest record that has it.
 *
 * @param firstSeq       the event of its first record
 * @param firstReportSeq the least drop copy number that it can hold
 */
record Segment(Path folder, long firstSeq, long firstReportSeq) {
    private static final Pattern NAME = Pattern.compile("(\\d{1,18})-(\\d{1,18})\\.reports");
    private static final int SLOT = Long.BYTES + Integer.BYTES;
    private static final int SLOTS_A_READ = 64;

    /** The oldest first. */
    static List<Segment> in(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return new ArrayList<>();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> NAME.matcher(file.getFileName().toString()))
                    .filter(Matcher::matches)
                    .map(name -> new Segment(folder, Long.parseLong(name.group(1)), Long.parseLong(name.group(2))))
                    .sorted(Comparator.comparingLong(Segment::firstSeq))
                    .collect(Collectors.toCollection(ArrayList::new));
        }
    }

    Path file() {
        return folder.resolve(firstSeq + "-" + firstReportSeq + ".reports");
    }

    Path index() {
        return folder.resolve(firstSeq + "-" + firstReportSeq + ".index");
    }

    /** The file has the number of slots, then key and offset for each. A key takes the first free slot from its own on. */
    void writeIndex(Long2LongHashMap offsets) throws IOException {
        int slots = offsets.size() + offsets.size() / 2 + 1;
        ExpandableArrayBuffer table = new ExpandableArrayBuffer(Integer.BYTES + (slots + SLOTS_A_READ) * SLOT);
        table.putInt(0, slots, ByteOrder.LITTLE_ENDIAN);
        offsets.forEachLong((key, offset) -> {
            int at = placeOf(key, slots);
            while (table.getLong(at) != 0) {
                at += SLOT;
                table.checkLimit(at + SLOT);
            }
            table.putLong(at, key, ByteOrder.LITTLE_ENDIAN);
            table.putInt(at + Long.BYTES, (int) offset, ByteOrder.LITTLE_ENDIAN);
        });
        Files.write(index(), table.byteArray());
    }

    private static int placeOf(long key, int slots) {
        return Integer.BYTES + (int) ((key >>> 1) % slots) * SLOT;
    }

    /** Where the newest record with a key begins, or {@link Records#NONE}. */
    int find(long key) throws IOException {
        try (FileChannel channel = FileChannel.open(index())) {
            ByteBuffer count = read(channel, 0, Integer.BYTES);
            if (count.remaining() < Integer.BYTES || count.getInt(0) <= 0) {
                throw new IOException(index() + " is damaged");
            }
            for (long at = placeOf(key, count.getInt(0)); at < channel.size(); at += SLOTS_A_READ * SLOT) {
                for (ByteBuffer slots = read(channel, at, SLOTS_A_READ * SLOT); slots.remaining() >= SLOT; ) {
                    long found = slots.getLong();
                    int offset = slots.getInt();
                    if (found == key || found == 0) {
                        return found == key ? offset : Records.NONE;
                    }
                }
            }
            return Records.NONE;
        }
    }

    /** Fewer bytes where the file ends before. */
    static ByteBuffer read(FileChannel channel, long position, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        int count = 1;
        while (bytes.hasRemaining() && count > 0) {
            count = channel.read(bytes, position + bytes.position());
        }
        return bytes.flip();
    }

    /** Takes a record, and where it begins in its segment. Returns whether it wants the next. */
    @FunctionalInterface
    interface Visitor {
        boolean visit(Records record, int offset) throws IOException;
    }

    /** Visits its records until one is cut off or damaged. Returns where the first begins that the visitor did not take. */
    int scan(Visitor visitor) throws IOException {
        Records record = new Records();
        try (FileChannel channel = FileChannel.open(file())) {
            int begin = 0;
            while (true) {
                ByteBuffer chunk = read(channel, begin, History.CHUNK_LENGTH);
                DirectBuffer bytes = new UnsafeBuffer(chunk.array());
                int at = 0;
                while (at + Records.MESSAGE < chunk.limit()
                        && record.wrap(bytes, at).isWhole(chunk.limit())) {
                    if (!visitor.visit(record, begin + at)) {
                        return begin + at;
                    }
                    at += record.length();
                }
                if (at == 0) {
                    return begin;
                }
                begin += at;
            }
        }
    }

    void delete() throws IOException {
        Files.deleteIfExists(file());
        Files.deleteIfExists(index());
    }
}
