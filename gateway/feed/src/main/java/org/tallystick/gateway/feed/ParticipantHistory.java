package org.tallystick.gateway.feed;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.tallystick.codecs.feed.OwnRecordEncoder;

/**
 * Writes the history of one participant. Only the last segment grows, and its index is in memory. After a crash that segment
 * is cut back to the feed's state, and its index is made anew. Readers' threads ask it where things are.
 */
final class ParticipantHistory {
    private final Path folder;
    private final long salt;
    private final int segmentLength;
    private final Records record = new Records();
    private final Set<Path> written = new HashSet<>();
    private Long2LongHashMap offsets = new Long2LongHashMap(Records.NONE);
    private ExpandableArrayBuffer pending = new ExpandableArrayBuffer();
    private int pendingLength;

    /** Null until the next record begins one. */
    private Segment last;

    /** Of the last segment, with what is pending. */
    private int length;

    private long lastSeq;
    private long lastReportSeq;

    /** Opens the folder, and drops what it has after an event. */
    ParticipantHistory(Path folder, long salt, int segmentLength, long stateSeq) throws IOException {
        this.folder = folder;
        this.salt = salt;
        this.segmentLength = segmentLength;
        for (Segment segment : Segment.in(folder)) {
            if (segment.firstSeq() > stateSeq) {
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
    }

    private boolean note(Records found, int offset) {
        for (int i = 0; i < Records.Chain.ALL.size(); i++) {
            long key = found.key(Records.Chain.ALL.get(i), salt);
            if (key != Records.NONE) {
                offsets.put(key, offset);
            }
        }
        lastSeq = found.seq();
        lastReportSeq = Math.max(lastReportSeq, found.reportSeq());
        return true;
    }

    /** Records of one event stay in one segment. Returns by how many keys its index in memory has grown. */
    synchronized int append(long seq, long timeNs, int topic, DirectBuffer message, boolean isMemoryShort)
            throws IOException {
        int keys = offsets.size();
        if (last != null && seq != lastSeq && (length >= segmentLength || isMemoryShort && keys > History.FEW_KEYS)) {
            flush();
            last.writeIndex(offsets);
            written.add(last.index());
            offsets = new Long2LongHashMap(Records.NONE);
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
                pending.putInt(at + chain.offset(), (int) offsets.put(key, length), ByteOrder.LITTLE_ENDIAN);
            }
        }
        pending.putInt(at + OwnRecordEncoder.checksumEncodingOffset(), record.checksum(), ByteOrder.LITTLE_ENDIAN);
        length += record.length();
        lastSeq = seq;
        lastReportSeq = Math.max(lastReportSeq, record.reportSeq());
        if (pendingLength >= History.CHUNK_LENGTH) {
            flush();
        }
        return offsets.size() - keys;
    }

    private void flush() throws IOException {
        if (pendingLength > 0) {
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
        }
        changed.addAll(written);
        written.clear();
    }

    /** Its segments, the oldest first, with all records so far in their files. */
    List<Segment> segments() throws IOException {
        synchronized (this) {
            flush();
        }
        return Segment.in(folder);
    }

    /** Where the newest record with a key begins in a segment, or {@link Records#NONE}. */
    int find(Segment segment, long key) throws IOException {
        synchronized (this) {
            if (segment.equals(last)) {
                flush();
                return (int) offsets.get(key);
            }
        }
        return segment.find(key);
    }

    synchronized int keys() {
        return offsets.size();
    }
}
