package org.tallystick.archive.backup;

import io.aeron.Aeron;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.Xxh64;
import org.tallystick.node.storage.EventChain;
import org.tallystick.node.storage.EventStreamPoint;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.Recording;

/**
 * What one increment added to a backup, and what the backup holds with it. The components are the keys of its JSON.
 * The manifest of merged increments has the files and snapshots of all, and the number and times of the last.
 *
 * @param run           number of the increment, from 1
 * @param previous      SHA-256 that the manifest of the previous increment states; empty in the first
 * @param createdAt     when the increment was completed, ISO 8601
 * @param source        folder or address of the node that was read
 * @param recordTimeNs  log time up to which the backup holds the record
 * @param firstEventSeq number of the backup's first event; 0 while it has none
 * @param eventSeq      number of its last event
 * @param runningHash   over all events up to that one, in hex
 * @param totalBytes    of the data files of this and all earlier increments
 * @param snapshots     that this increment added, the oldest first
 */
public record Manifest(
        int format,
        long run,
        String previous,
        long clusterId,
        String createdAt,
        String source,
        long recordTimeNs,
        long firstEventSeq,
        long eventSeq,
        String runningHash,
        long totalBytes,
        Part log,
        Part events,
        List<Snapshot> snapshots,
        SnapshotIndex snapshotsBefore) {
    static final int FORMAT = 1;
    static final int MERGED_FORMAT = 2;

    /** A data file, which holds the bytes of a recording between two positions. */
    public record DataFile(String name, long from, long to, String sha256) {
        public long length() {
            return to - from;
        }
    }

    /** What the headers of a recording's frames follow from. */
    public record Stream(
            int streamId,
            int sessionId,
            int initialTermId,
            int termLength,
            int mtuLength,
            int segmentLength,
            String channel) {
        static Stream of(Recording of) {
            return new Stream(
                    of.streamId(),
                    of.sessionId(),
                    of.initialTermId(),
                    of.termLength(),
                    of.mtuLength(),
                    of.segmentLength(),
                    of.channel());
        }

        /** A node may be started again with longer frames. */
        Stream withFramesOf(Recording other) {
            return new Stream(
                    streamId,
                    sessionId,
                    initialTermId,
                    termLength,
                    Math.max(mtuLength, other.mtuLength()),
                    segmentLength,
                    channel);
        }

        Recording recording(long id, long start, long end, Recording.Layout layout) {
            return new Recording(
                    null,
                    id,
                    start,
                    end,
                    initialTermId,
                    segmentLength,
                    termLength,
                    mtuLength,
                    sessionId,
                    streamId,
                    channel,
                    Aeron.NULL_VALUE,
                    layout);
        }
    }

    /** The last frame of a recording, by which a node shows that it continues the backup; the hash is XXH64 in hex. */
    public record LastFrame(long position, String hash) {
        static final LastFrame NONE = new LastFrame(-1, "");

        static LastFrame of(Frames frame) {
            return new LastFrame(
                    frame.position(), hex(Xxh64.hash(frame.buffer(), frame.dataOffset(), frame.dataLength(), 0)));
        }
    }

    /**
     * A recording as the backup has it, from {@code start} to {@code end}, with the files that this increment added.
     */
    public record Part(Stream stream, long start, long end, LastFrame lastFrame, List<DataFile> files) {
        static Part before(Recording recording) {
            long start = recording.startPosition();
            return new Part(Stream.of(recording), start, start, LastFrame.NONE, List.of());
        }

        /** This part as it appears in the next increment, if that adds nothing. */
        Part unchanged() {
            return new Part(stream, start, end, lastFrame, List.of());
        }

        /** Position at which this increment began. */
        public long from() {
            return files.isEmpty() ? end : files.get(0).from();
        }

        public boolean isEmpty() {
            return start == end;
        }
    }

    /** Both parts of a snapshot, and the number of the last event before it. */
    public record Snapshot(long logPosition, long eventSeq, Part consensus, Part service) {
        List<DataFile> files() {
            List<DataFile> files = new ArrayList<>(consensus.files);
            files.addAll(service.files);
            return files;
        }
    }

    /** How many snapshots there are, and the increment and log position of the newest; all 0 where there is none. */
    public record SnapshotIndex(int count, long run, long logPosition) {
        static final SnapshotIndex NONE = new SnapshotIndex(0, 0, 0);
    }

    /** What a new backup of a node continues. */
    static Manifest before(NodeSource node, long clusterId) {
        return new Manifest(
                FORMAT,
                0,
                "",
                clusterId,
                "",
                "",
                0,
                0,
                0,
                hex(0),
                0,
                Part.before(node.log()),
                Part.before(node.events()),
                List.of(),
                SnapshotIndex.NONE);
    }

    /** The next increment, if it adds nothing to the record. */
    Manifest next(String sha256) {
        return new Manifest(
                FORMAT,
                run + 1,
                sha256,
                clusterId,
                Instant.now().truncatedTo(ChronoUnit.MILLIS).toString(),
                source,
                recordTimeNs,
                firstEventSeq,
                eventSeq,
                runningHash,
                totalBytes,
                log.unchanged(),
                events.unchanged(),
                List.of(),
                allSnapshots());
    }

    /** The increments from an earlier one to this, merged, with a total size of 0. */
    Manifest since(Manifest first, Part mergedLog, Part mergedEvents, List<Snapshot> mergedSnapshots) {
        return new Manifest(
                MERGED_FORMAT,
                run,
                first.previous,
                clusterId,
                createdAt,
                source,
                recordTimeNs,
                firstEventSeq,
                eventSeq,
                runningHash,
                0,
                mergedLog,
                mergedEvents,
                mergedSnapshots,
                first.snapshotsBefore);
    }

    Manifest plusBytes(long more) {
        return new Manifest(
                format,
                run,
                previous,
                clusterId,
                createdAt,
                source,
                recordTimeNs,
                firstEventSeq,
                eventSeq,
                runningHash,
                totalBytes + more,
                log,
                events,
                snapshots,
                snapshotsBefore);
    }

    /** The snapshots of this and all earlier increments. */
    public SnapshotIndex allSnapshots() {
        return snapshots.isEmpty()
                ? snapshotsBefore
                : new SnapshotIndex(
                        snapshotsBefore.count + snapshots.size(), run, snapshots.get(snapshots.size() - 1).logPosition);
    }

    /** The data files that this increment added. */
    public List<DataFile> files() {
        List<DataFile> files = new ArrayList<>(log.files);
        files.addAll(events.files);
        snapshots.forEach(snapshot -> files.addAll(snapshot.files()));
        return files;
    }

    /** The size of the data files that this increment added. */
    public long bytes() {
        return files().stream().mapToLong(DataFile::length).sum();
    }

    public Instant recordTime() {
        return Instant.EPOCH.plusNanos(recordTimeNs);
    }

    EventStreamPoint eventsEnd() {
        return new EventStreamPoint(events.end, eventSeq, HexFormat.fromHexDigitsToLong(runningHash));
    }

    /**
     * Continues after the last event. It trusts the first frame of a stream that was purged before its first backup.
     */
    EventChain chain() {
        return events.isEmpty() ? chainFrom(events.start) : new EventChain(eventsEnd());
    }

    static EventChain chainFrom(long start) {
        return start == 0 ? new EventChain(EventStreamPoint.BEGINNING) : new EventChain();
    }

    static String hex(long hash) {
        return HexFormat.of().toHexDigits(hash);
    }
}
