package org.tallystick.gateway.feed;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.base.AtomicFile;

/**
 * One file of a participant's history: the blocks of a {@link BlockWriter}, after any uncompressed records that an older release
 * wrote. A full segment has a {@link SegmentFilter}.
 *
 * @param firstSeq       the event of its first record
 * @param firstReportSeq the least drop copy number that it can hold
 */
record Segment(Path folder, long firstSeq, long firstReportSeq) {
    private static final Pattern NAME = Pattern.compile("(\\d{1,18})-(\\d{1,18})\\.reports");

    /** More than any block. */
    private static final int READ_LENGTH = 2 * History.CHUNK_LENGTH;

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

    DamageException damageAt(int offset) {
        return new DamageException(this, file() + " has no whole record at byte " + offset);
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

    /** Takes a record, and where its block begins in the segment. Returns whether it wants the next. */
    @FunctionalInterface
    interface Visitor {
        boolean visit(Records record, int offset) throws IOException;
    }

    /** Visits its records until one is cut off or damaged. Returns where the first block begins that was not taken whole. */
    int scan(Visitor visitor) throws IOException {
        return scan(0, Integer.MAX_VALUE, visitor);
    }

    /** The same from one block up to another. */
    int scan(int from, int to, Visitor visitor) throws IOException {
        Records record = new Records();
        BlockReader block = new BlockReader();
        try (FileChannel channel = FileChannel.open(file())) {
            int begin = from;
            while (true) {
                ByteBuffer chunk = read(channel, begin, Math.min(READ_LENGTH, to - begin));
                DirectBuffer bytes = new UnsafeBuffer(chunk.array());
                int at = 0;
                while (at + Records.MESSAGE < chunk.limit()
                        && record.wrap(bytes, at).isWhole(chunk.limit())) {
                    if (!visitor.visit(record, begin + at)) {
                        return begin + at;
                    }
                    at += record.length();
                }
                int length;
                while ((length = block.wrap(chunk.array(), at, chunk.limit())) > 0) {
                    while (block.hasNext()) {
                        if (!visitor.visit(block.next(), begin + at)) {
                            return begin + at;
                        }
                    }
                    at += length;
                }
                if (at == 0) {
                    return begin;
                }
                begin += at;
            }
        }
    }

    boolean isWrittenBefore(Instant time) throws IOException {
        return Files.getLastModifiedTime(file()).toInstant().isBefore(time);
    }

    void moveTo(Path otherFolder) throws IOException {
        for (Path each : List.of(file(), index())) {
            if (Files.exists(each)) {
                AtomicFile.rename(each, otherFolder.resolve(each.getFileName()));
            }
        }
    }

    void delete() throws IOException {
        Files.deleteIfExists(file());
        Files.deleteIfExists(index());
    }
}
