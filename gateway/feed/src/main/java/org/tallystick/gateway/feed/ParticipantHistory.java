package org.tallystick.gateway.feed;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.LongArrayList;
import org.tallystick.codecs.feed.OwnRecordEncoder;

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
    private final Records record = new Records();
    private final Set<Path> written = new HashSet<>();
    private Long2LongHashMap offsets = new Long2LongHashMap(Records.NONE);
    private ExpandableArrayBuffer pending = new ExpandableArrayBuffer();
    private int pendingLength;
    /** For each link that the pending records still lack: its key, and then where record and link begin. */
    private LongArrayList unlinked = new LongArrayList();
    /** The keys that have been reported to {@link History}. */
    private int countedKeys;
    /** The keys for which the index still has capacity from an earlier segment. They count as if they were there. */
    private int reservedKeys;

    /** Null until the next record begins one. */
    private Segment last;

    /** Of the last segment, with what is pending. */
    private int length;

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
        readKeptFrom(start.firstSeq(), stateSeq);
        for (Segment segment : Segment.in(folder)) {
            if (segment.firstSeq() > stateSeq || segment.firstSeq() < firstSeq) {
                segment.delete();
            } else {
                last = segment;
            }
        }
        if (last != null) {
            lastReportSeq = last.firstReportSeq() - 1;
            length = last.scan((found, offset) -> found.seq() <= stateSeq && note(found, offset));
            Files.deleteIfExists(last.index());
            try (FileChannel channel = FileChannel.open(last.file(), StandardOpenOption.WRITE)) {
                channel.truncate(length);
            }
        }
        countedKeys = offsets.size();
        if (saved != null && saved.firstSeq >= firstSeq && damage == null && !saved.equals(end())) {
            damage = last == null
                    ? new DamageException(null, folder + " lacks its last segment")
                    : last.damageAt(length);
        }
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
        found.putKeys(offsets, offset, salt);
        lastSeq = found.seq();
        lastReportSeq = Math.max(lastReportSeq, found.reportSeq());
        return true;
    }

    /** Records of one event stay in one segment. Returns by how many keys its index in memory has grown. */
    synchronized int append(long seq, long timeNs, int topic, DirectBuffer message, boolean isMemoryShort)
            throws IOException {
        int keys = countedKeys;
        if (last != null && seq != lastSeq && (length >= segmentLength || isMemoryShort && keys > History.FEW_KEYS)) {
            flush();
            new SegmentIndex(last).write(offsets, length);
            written.add(last.index());
            emptyIndex(!isMemoryShort);
            last = null;
        }
        if (last == null) {
            Files.createDirectories(folder);
            last = new Segment(folder, seq, lastReportSeq + 1);
            length = 0;
        }
        int at = pendingLength;
        pendingLength += record.write(pending, at, seq, timeNs, topic, message);
        record.wrap(pending, at);
        for (int i = 0; i < Records.Chain.ALL.size(); i++) {
            Records.Chain chain = Records.Chain.ALL.get(i);
            long key = record.key(chain, salt);
            if (key != Records.NONE) {
                unlinked.addLong(key);
                unlinked.addLong((long) length << Integer.SIZE | at + chain.offset());
            }
        }
        length += record.length();
        lastSeq = seq;
        lastReportSeq = Math.max(lastReportSeq, record.reportSeq());
        if (pendingLength >= History.CHUNK_LENGTH) {
            flush();
        }
        countedKeys = Math.max(reservedKeys, offsets.size() + unlinked.size() / 2);
        return countedKeys - keys;
    }

    /** An index that grew again for each segment would fill the old generation of the heap. */
    private void emptyIndex(boolean keepsRoom) {
        reservedKeys = keepsRoom ? Math.max(reservedKeys, offsets.size()) : 0;
        if (keepsRoom) {
            offsets.clear();
        } else {
            offsets = new Long2LongHashMap(Records.NONE);
        }
    }

    /** Indexes the pending records. Nearly every key misses the cache, and in one short loop these misses overlap. */
    private void link() {
        for (int i = 0; i < unlinked.size(); i += 2) {
            long places = unlinked.getLong(i + 1);
            long previous = offsets.put(unlinked.getLong(i), places >>> Integer.SIZE);
            pending.putInt((int) places, (int) previous, ByteOrder.LITTLE_ENDIAN);
        }
        unlinked.clear();
        for (int at = 0; at < pendingLength; at += record.length()) {
            int checksum = record.wrap(pending, at).checksum();
            pending.putInt(at + OwnRecordEncoder.checksumEncodingOffset(), checksum, ByteOrder.LITTLE_ENDIAN);
        }
    }

    private void flush() throws IOException {
        if (pendingLength > 0) {
            link();
            try (OutputStream out =
                    Files.newOutputStream(last.file(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
                out.write(pending.byteArray(), 0, pendingLength);
            }
            pendingLength = 0;
            written.add(last.file());
        }
    }

    /** Writes what is pending, and moves the files that have changed since the last call into a collection. */
    synchronized void flushInto(Collection<Path> changed) throws IOException {
        flush();
        if (written.isEmpty()) {
            pending = new ExpandableArrayBuffer();
            unlinked = new LongArrayList();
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
        return new SegmentIndex(segment).segmentLength();
    }

    /** Where the newest record with a key begins in a segment, or {@link Records#NONE}. */
    int find(Segment segment, long key) throws IOException {
        synchronized (this) {
            if (segment.equals(last)) {
                flush();
                return (int) offsets.get(key);
            }
        }
        SegmentIndex index = new SegmentIndex(segment);
        OptionalInt found = index.find(key);
        return found.isPresent() ? found.getAsInt() : (int) index.rebuild(salt).get(key);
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
     * transactions. Returns by how many keys its index in memory has shrunk.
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
        int keys = countedKeys;
        if (firstSeq == nextSeq) {
            last = null;
            emptyIndex(false);
            lastReportSeq = reportSeq;
        }
        countedKeys = Math.max(reservedKeys, offsets.size());
        return keys - countedKeys;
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

    synchronized int keys() {
        return countedKeys;
    }
}
