package org.tallystick.archive.restore;

import io.aeron.Aeron;
import io.aeron.cluster.NodeStateFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.archive.source.LogReader;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.base.AtomicFile;
import org.tallystick.base.OwnerOnly;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.codecs.HighWaterMarkFormat;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.storage.ArchiveCatalog;
import org.tallystick.node.storage.CopyNote;
import org.tallystick.node.storage.DataFolder;
import org.tallystick.node.storage.EventChain;
import org.tallystick.node.storage.EventStreamPoint;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.HighWaterMarkFile;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.RecordingWriter;
import org.tallystick.node.storage.RestoreMarker;
import org.tallystick.node.storage.RestorePoint;
import org.tallystick.node.storage.StorageException;

/**
 * Fills the empty folder of a node with a span of a record, as if that node had recorded it and stopped. A vote in the folder
 * stays. Until {@link #finish}, no node starts on the folder, and the copy can be made again.
 */
final class NodeCopy implements AutoCloseable {
    private static final long LOG_ID = 0;
    private static final long EVENTS_ID = 1;
    private static final long FIRST_SNAPSHOT_ID = 2;
    private static final int FRAMES_A_REPORT = 4096;

    private final DataFolder folder;
    private final NodeConfig node;
    private long done;

    /** Takes the folder; an {@link IllegalStateException} where its node runs. */
    NodeCopy(NodeConfig node) {
        this.folder = DataFolder.take(node.folder());
        this.node = node;
    }

    /** Whether the folder holds anything of a record, but for a copy that was cut off. */
    static boolean holdsData(Path folder) {
        if (CopyNote.exists(folder)) {
            return false;
        }
        String[] recorded = NodeFolder.archive(folder).toFile().list();
        return recorded != null && recorded.length > 0
                || new LogEntries(NodeFolder.cluster(folder)).exist()
                || Files.exists(folder.resolve(HighWaterMarkFormat.FILE_NAME));
    }

    /** Whether the folder holds a finished restore of a span, on which no node has run. */
    static boolean holds(Path folder, RecordSpan span) {
        HighWaterMark mark = HighWaterMarkFile.read(folder, false).mark();
        if (CopyNote.exists(folder)
                || mark == null
                || mark.runningHash() != span.eventsTo().runningHash()) {
            return false;
        }
        Recording log = NodeFolder.open(folder).log();
        return log != null && log.startPosition() == span.logFrom() && log.stopPosition() == markedEnd(span);
    }

    /** Whether the restore that a folder {@link #holds} was of this kind. */
    static boolean isMarked(Path folder, RecordSpan span, boolean isShard, long takeoverId) {
        NodeFolder node = NodeFolder.open(folder);
        try (LogReader reader = new LogReader(node.frames(node.log(), span.logTo(), Long.MAX_VALUE))) {
            LogEntry marker = new LogEntry();
            return reader.next(marker) && marker.isShard() == isShard && marker.takeoverId() == takeoverId;
        }
    }

    /** Whether the folder holds a restore of no more of the same exchange, on which its node has logged nothing. */
    static boolean holdsUnused(Path folder, RecordSpan span) {
        return RestorePoint.unusedIn(folder)
                .filter(point -> point.clusterId() == span.clusterId()
                        && point.eventSeq() <= span.eventsTo().eventSeq())
                .filter(point -> {
                    Recording log = NodeFolder.open(folder).log();
                    return log != null && log.stopPosition() == point.logEnd();
                })
                .isPresent();
    }

    /** Notes the restore point, which the member compares with those of the others before its first election. */
    void note(RecordSpan span, boolean isShard, long takeoverId) {
        EventStreamPoint end = span.eventsTo();
        new RestorePoint(span.clusterId(), end.eventSeq(), end.runningHash(), markedEnd(span), takeoverId, isShard)
                .write(folder.path(), RestorePoint.Stage.UNCHECKED);
    }

    private static long markedEnd(RecordSpan span) {
        return RecordingWriter.endOf(span.source().log(), span.logTo(), RestoreMarker.LENGTH);
    }

    /** Marks the folder, and removes what an earlier attempt left. */
    void begin() throws IOException {
        if (holdsData(folder.path())) {
            throw new StorageException(folder.path() + " holds data, which is never overwritten");
        }
        beginAnew();
    }

    /** The same for a folder whose data is only a part of what other members have. */
    void beginAnew() throws IOException {
        CopyNote.write(folder.path());
        RestorePoint.remove(folder.path());
        IoUtil.delete(folder.archive().toFile(), false);
        Files.deleteIfExists(new LogEntries(folder.cluster()).file());
        Files.deleteIfExists(folder.path().resolve(HighWaterMarkFormat.FILE_NAME));
    }

    /** Throws if the disk lacks free space for the copies and for what their nodes need to start. */
    static void checkRoom(List<NodeCopy> copies, RecordSpan span) throws IOException {
        Map<FileStore, Long> needs = new HashMap<>();
        for (NodeCopy copy : copies) {
            FileStore disk = Files.getFileStore(copy.folder.path());
            long need = needs.merge(disk, span.bytes(), Long::sum) + copy.node.diskReserve();
            if (need > disk.getUsableSpace()) {
                throw new StorageException(String.format(
                        Locale.ROOT,
                        "the disk of %s has %,d MiB free, and %,d MiB are needed. Free some space, or copy less",
                        copy.folder.path(),
                        disk.getUsableSpace() >> 20,
                        need >> 20));
            }
        }
    }

    /** Copies the record of a cluster that keeps running, if the disk has room for it. */
    void write(RecordSpan span, JobProgress progress) throws IOException {
        checkRoom(List.of(this), span);
        write(span, span.logTo(), null, progress);
    }

    /** Copies a backup, and ends its log with the entry that begins a new generation. */
    void restore(RecordSpan span, boolean isShard, long takeoverId, JobProgress progress) throws IOException {
        long timeNs = span.lastEntryTimeNs();
        write(span, markedEnd(span), termId -> RestoreMarker.encode(termId, timeNs, isShard, takeoverId), progress);
    }

    private void write(RecordSpan span, long logEnd, LongFunction<DirectBuffer> marker, JobProgress progress)
            throws IOException {
        NodeSource source = span.source();
        String stage = "copying to " + folder.path();
        Runnable report = () -> progress.onProgress(stage, "bytes", done, span.bytes());
        OwnerOnly.claimDirectory(folder.path());
        OwnerOnly.claimDirectory(folder.archive());
        Files.createDirectories(folder.cluster());
        List<Recording> recordings = new ArrayList<>();
        // Snapshots first: a running node deletes them when it has newer ones.
        for (Recording part : span.snapshotRecordings()) {
            Recording copy =
                    placed(part, FIRST_SNAPSHOT_ID + recordings.size(), part.startPosition(), part.stopPosition());
            recordings.add(copy(source, part, copy, frame -> {}, report));
        }
        LogTerms terms = new LogTerms(span);
        Recording log = placed(source.log(), LOG_ID, span.logFrom(), span.logTo());
        copy(source, source.log(), log, terms::onFrame, report);
        if (marker != null) {
            append(log, marker.apply(terms.lastId()));
        }
        recordings.add(0, placed(log, LOG_ID, span.logFrom(), logEnd));
        Recording events = placed(
                source.events(), EVENTS_ID, span.eventsFrom(), span.eventsTo().position());
        EventChain chain = EventChain.atStartOf(events);
        recordings.add(1, copy(source, source.events(), events, frame -> check(source, chain, frame), report));
        ArchiveCatalog.write(folder.archive(), recordings);
        terms.write(folder.cluster(), LOG_ID, FIRST_SNAPSHOT_ID);
        try (NodeStateFile vote = new NodeStateFile(folder.cluster().toFile(), true, 2)) {
            vote.proposeMaxCandidateTermId(terms.lastId(), logEnd, System.currentTimeMillis());
        }
        AtomicFile.force(folder.archive());
        AtomicFile.force(folder.cluster());
        EventStreamPoint end = span.eventsTo();
        HighWaterMarkFile.read(folder.path(), true)
                .write(new HighWaterMark(
                        span.clusterId(),
                        node.memberId(),
                        true,
                        logEnd,
                        terms.lastId(),
                        terms.lastId(),
                        end.position(),
                        end.eventSeq(),
                        end.runningHash(),
                        TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis())));
    }

    void finish() throws IOException {
        CopyNote.remove(folder.path());
    }

    Path path() {
        return folder.path();
    }

    @Override
    public void close() {
        folder.close();
    }

    private Recording placed(Recording of, long id, long from, long to) {
        return new Recording(
                folder.archive(),
                id,
                from,
                to,
                of.initialTermId(),
                of.segmentLength(),
                of.termLength(),
                of.mtuLength(),
                of.sessionId(),
                of.streamId(),
                of.channel(),
                Aeron.NULL_VALUE,
                null);
    }

    private static void check(NodeSource source, EventChain chain, Frames frame) {
        String wrong = chain.accept(frame.buffer(), frame.dataOffset(), frame.dataLength(), frame.flags());
        if (wrong != null) {
            throw new StorageException(
                    "the event stream of " + source.name() + " is wrong at " + frame.position() + ": " + wrong);
        }
    }

    private Recording copy(NodeSource source, Recording from, Recording to, Consumer<Frames> check, Runnable report)
            throws IOException {
        long before = done;
        try (Frames frames = source.frames(from, to.startPosition(), to.stopPosition());
                SegmentFiles files = new SegmentFiles(to, to.startPosition())) {
            RecordingWriter writer = new RecordingWriter(to, to.startPosition(), files);
            for (long count = 0; frames.next(); count++) {
                check.accept(frames);
                writer.write(frames);
                if (count % FRAMES_A_REPORT == 0) {
                    done = before + frames.end() - to.startPosition();
                    report.run();
                }
            }
            if (frames.end() != to.stopPosition()) {
                throw new StorageException("recording " + from.id() + " of " + source.name() + " can be read up to "
                        + frames.end() + ", not " + to.stopPosition()
                        + (frames.damage() == null ? "" : ": " + frames.damage()));
            }
            writer.padTo(to.stopPosition());
            writer.flush();
        }
        done = before + to.stopPosition() - to.startPosition();
        return to;
    }

    private static void append(Recording log, DirectBuffer entry) throws IOException {
        try (SegmentFiles files = new SegmentFiles(log, log.stopPosition())) {
            RecordingWriter writer = new RecordingWriter(log, log.stopPosition(), files);
            writer.append(entry);
            writer.flush();
        }
    }

    /** Spreads the bytes of a recording over its files, which all have their full length. */
    private static final class SegmentFiles implements WritableByteChannel {
        private final Recording recording;
        private long position;
        private FileChannel file;

        SegmentFiles(Recording recording, long from) {
            this.recording = recording;
            this.position = from;
        }

        @Override
        public int write(ByteBuffer bytes) throws IOException {
            long begin = recording.segmentBegin(position);
            if (file == null) {
                file = FileChannel.open(recording.segment(begin), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                file.write(ByteBuffer.allocate(1), recording.segmentLength() - 1L);
            }
            long room = begin + recording.segmentLength() - position;
            int count = file.write(
                    bytes.slice(bytes.position(), (int) Math.min(room, bytes.remaining())), position - begin);
            bytes.position(bytes.position() + count);
            position += count;
            if (count == room) {
                close();
            }
            return count;
        }

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public void close() throws IOException {
            try (FileChannel last = file) {
                if (last != null) {
                    last.force(true);
                }
            } finally {
                file = null;
            }
        }
    }
}
