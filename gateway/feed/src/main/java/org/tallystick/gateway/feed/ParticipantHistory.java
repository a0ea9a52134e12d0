package org.tallystick.gateway.feed;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.agrona.DirectBuffer;

/**
 * Writes the history of one participant. Only the last segment grows, and its index is in memory. After a crash that
 * segment is truncated to the feed's snapshot, and its index is rebuilt. Readers' threads ask it where things are.
 */
final class ParticipantHistory {
    /** Has the first event that it still covers once segments were removed, and then the one from which it is being rebuilt. */
    private static final String KEPT_FROM = "kept-from";

    private final Path folder;
    private final long salt;
    private final int segmentLength;
    private final Set<Path> written = new HashSet<>();
    private final SegmentFilter index;
    private BlockWriter pending = new BlockWriter();

    /** Null until the next record begins one. */
    private Segment last;

    /** Of the last segment, with the pending blocks that are closed. */
    private int length;

    /** Whether a failed write may have left a part of the pending blocks, which would read as damage. */
    private boolean isTorn;

    private long lastSeq;
    private long lastReportSeq;

    private long firstSeq;

    /** From which event the part before {@link #firstSeq} is to be rebuilt; 0 where none is. */
    private long rebuildSeq;

    /** What was found when it was opened; null once that is cut off. */
    private DamageException damage;

    /** The last segment, by its first event, and how long it is. Zeros for none. */
    record End(long firstSeq, long length) {}

    /** Opens the folder, and drops what it has after an event. It must then end as it did at that event, where this is known. */
    ParticipantHistory(Path folder, FeedFolder.HistoryStart start, int segmentLength, long stateSeq, End saved)
            throws IOException {
        this.folder = folder;
        this.salt = start.salt();
        this.segmentLength = segmentLength;
        index = new SegmentFilter(salt);
        readKeptFrom(start.firstSeq(), stateSeq);
        for (Segment segment : Segment.in(folder)) {
            if (segment.firstSeq() > stateSeq || segment.firstSeq() < firstSeq) {
                segment.delete();
            } else {
                last = segment;
            }
        }
        if (last != null) {
            truncateAfter(stateSeq);
        }
        if (saved != null && saved.firstSeq >= firstSeq && damage == null && !saved.equals(end())) {
            damage = last == null
                    ? new DamageException(null, folder + " lacks its last segment")
                    : last.damageAt(length);
        }
    }

    private void truncateAfter(long seq) throws IOException {
        lastReportSeq = last.firstReportSeq() - 1;
        length = last.scan((found, offset) -> found.seq() <= seq && note(found, offset));
        // A snapshot ends a block, except in a segment that was rebuilt after it.
        last.scan(length, Integer.MAX_VALUE, (found, offset) -> {
            if (found.seq() <= seq) {
                found.copyTo(pending);
            }
            return found.seq() <= seq;
        });
        Files.deleteIfExists(last.index());
        try (FileChannel channel = FileChannel.open(last.file(), StandardOpenOption.WRITE)) {
            channel.truncate(length);
        }
        flush();
    }

    private void readKeptFrom(long startSeq, long stateSeq) throws IOException {
        firstSeq = startSeq;
        try {
            long[] numbers = NumberFile.read(folder.resolve(KEPT_FROM));
            firstSeq = numbers[0];
            rebuildSeq = numbers.length > 1 ? numbers[1] : 0;
        } catch (NoSuchFileException e) {
            return;
        } catch (DamageException e) {
            damage = e;
        }
        if (firstSeq > stateSeq + 1) {
            // The feed reads these events again.
            keepFrom(stateSeq + 1, rebuildSeq);
        }
    }

    private void keepFrom(long seq, long rebuildFrom) throws IOException {
        NumberFile.write(Files.createDirectories(folder).resolve(KEPT_FROM), seq, rebuildFrom);
        firstSeq = seq;
        rebuildSeq = rebuildFrom;
    }

    private boolean note(Records found, int offset) {
        index.add(found, offset);
        lastSeq = found.seq();
        lastReportSeq = Math.max(lastReportSeq, found.reportSeq());
        return true;
    }

    /** Records of one event stay in one segment. Returns by how many bytes its index in memory has grown. */
    synchronized int append(long seq, long timeNs, int topic, DirectBuffer message, boolean isMemoryShort)
            throws IOException {
        int indexBytes = index.memoryBytes();
        boolean isFull =
                index.recordBytes() >= segmentLength || isMemoryShort && indexBytes > History.SMALL_INDEX_BYTES;
        if (last == null || isFull && seq != lastSeq) {
            beginSegment(seq, isMemoryShort);
        }
        note(pending.add(seq, timeNs, topic, message), length);
        if (index.isZoneFull()) {
            length += pending.endBlock();
            if (pending.length() >= History.CHUNK_LENGTH) {
                flush();
            }
        }
        return index.memoryBytes() - indexBytes;
    }

    private void beginSegment(long seq, boolean isMemoryShort) throws IOException {
        if (last != null) {
            flush();
            index.write(last, length);
            written.add(last.index());
            index.clear(!isMemoryShort);
        }
        Files.createDirectories(folder);
        last = new Segment(folder, seq, lastReportSeq + 1);
        length = 0;
    }

    private void flush() throws IOException {
        length += pending.endBlock();
        if (pending.length() > 0) {
            try (FileChannel out =
                    FileChannel.open(last.file(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
                if (isTorn) {
                    out.truncate(length - pending.length());
                }
                isTorn = true;
                pending.drainTo(Channels.newOutputStream(out));
                isTorn = false;
            }
            written.add(last.file());
        }
    }

    /** Writes what is pending, and moves the files that have changed since the last call into a collection. */
    synchronized void flushInto(Collection<Path> changed) throws IOException {
        flush();
        if (written.isEmpty()) {
            pending = new BlockWriter();
        }
        changed.addAll(written);
        written.clear();
    }

    /** Null while it has damage that the next start must find again. */
    synchronized End end() {
        return damage == null ? new End(last == null ? 0 : last.firstSeq(), last == null ? 0 : length) : null;
    }

    synchronized DamageException damage() {
        return damage;
    }

    /** A search in all records so far. */
    HistorySearch search() throws IOException {
        long fromSeq;
        synchronized (this) {
            if (damage != null) {
                throw damage;
            }
            flush();
            fromSeq = firstSeq;
        }
        List<Segment> segments = Segment.in(folder);
        segments.removeIf(segment -> segment.firstSeq() < fromSeq);
        return new HistorySearch(this, segments, fromSeq, salt);
    }

    /** How many bytes a segment must have. */
    long lengthOf(Segment segment) throws IOException {
        synchronized (this) {
            if (segment.equals(last)) {
                flush();
                return length;
            }
        }
        return SegmentFilter.lengthOf(segment);
    }

    /** The zones of a segment that may have a key, the newest first. Empty where the segment has no sound filter. */
    Optional<List<SegmentFilter.Zone>> find(Segment segment, long key) throws IOException {
        synchronized (this) {
            if (segment.equals(last)) {
                flush();
                return Optional.of(index.find(key, length));
            }
        }
        return SegmentFilter.findIn(segment, key);
    }

    /** Removes the segments that were last written before a time, but never the last two. */
    void expire(Instant oldest) throws IOException {
        List<Segment> segments = Segment.in(folder);
        for (int i = 0; i + 2 < segments.size() && segments.get(i).isWrittenBefore(oldest); i++) {
            synchronized (this) {
                keepFrom(Math.max(firstSeq, segments.get(i + 1).firstSeq()), 0);
            }
            segments.get(i).delete();
        }
    }

    /**
     * Removes a damaged segment and those before it, which are then missing until they are rebuilt. To be called between two
     * transactions. Returns by how many bytes its index in memory has shrunk.
     *
     * @param damaged null for all
     * @param nextSeq the feed's next event
     * @param reportSeq the participant's last report so far
     */
    synchronized int cutOff(Segment damaged, long nextSeq, long reportSeq) throws IOException {
        flush();
        List<Segment> segments = Segment.in(folder);
        long fromSeq = segments.stream()
                .mapToLong(Segment::firstSeq)
                .filter(seq -> damaged != null && damage == null && seq > damaged.firstSeq())
                .findFirst()
                .orElse(nextSeq);
        keepFrom(Math.max(firstSeq, fromSeq), rebuildSeq == 0 ? firstSeq : rebuildSeq);
        for (Segment segment : segments) {
            if (segment.firstSeq() < firstSeq) {
                segment.delete();
                written.removeAll(List.of(segment.file(), segment.index()));
            }
        }
        damage = null;
        int indexBytes = index.memoryBytes();
        if (firstSeq == nextSeq) {
            last = null;
            index.clear(false);
            lastReportSeq = reportSeq;
        }
        return indexBytes - index.memoryBytes();
    }

    /** The events whose records are to be rebuilt; null for none. */
    synchronized HistoryRebuild.Gap gap() {
        return rebuildSeq == 0 ? null : new HistoryRebuild.Gap(rebuildSeq, firstSeq);
    }

    /** Takes the segments of a gap, unless it has another gap by now. */
    synchronized void fill(HistoryRebuild.Gap gap, List<Segment> rebuilt) throws IOException {
        if (gap.equals(gap())) {
            for (Segment segment : rebuilt) {
                segment.moveTo(folder);
            }
            keepFrom(gap.fromSeq(), 0);
        }
    }

    synchronized int indexBytes() {
        return index.memoryBytes();
    }
}
