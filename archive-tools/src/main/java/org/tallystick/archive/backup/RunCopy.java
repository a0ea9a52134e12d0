package org.tallystick.archive.backup;

import io.aeron.logbuffer.FrameDescriptor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.tallystick.archive.backup.Manifest.DataFile;
import org.tallystick.archive.backup.Manifest.LastFrame;
import org.tallystick.archive.backup.Manifest.Part;
import org.tallystick.archive.replay.EventFrame;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.archive.source.LogReader;
import org.tallystick.archive.source.NodeArchive;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.source.Text;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.node.storage.EventChain;
import org.tallystick.node.storage.EventStreamPoint;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.RecordingFrames;
import org.tallystick.node.storage.StorageException;

/**
 * Copies what a node has beyond a backup into drafts, and reads them back. The events come first, because they prove how far
 * the log is committed. The log is then cut at the last whole entry within that, and the events at that entry.
 */
final class RunCopy implements AutoCloseable {
    private static final int STEP = 1024;

    /** Whether the node has more than fits in one increment. */
    boolean hasMore;
    /** Why the node gave less than it should have; null where it did not. */
    String shortfall;

    long bytesRead;
    final List<Draft> drafts = new ArrayList<>();

    private final NodeSource node;
    private final Manifest last;
    private final long run;
    private final Target target;
    private final JobProgress progress;
    private final EventFrame frame = new EventFrame();
    private long frames;
    private long planned;
    /** Position behind the last whole transaction that was copied. */
    private long eventsEnd;
    /** Log position up to which all events are before {@link #eventsEnd}. */
    private long proven;

    private long recordTimeNs;
    private long firstEventSeq;
    private EventStreamPoint point;

    /** Where drafts are written, and the bytes of events after which an increment ends. */
    record Target(Path folder, Disk disk, long runLength, Set<String> refusedSnapshots) {}

    /** Continues after a manifest. For a new backup, that is the manifest of increment 0. */
    RunCopy(NodeSource node, Manifest last, Target target, JobProgress progress) {
        this.node = node;
        this.last = last;
        this.run = last.run() + 1;
        this.target = target;
        this.progress = progress;
        this.recordTimeNs = last.recordTimeNs();
        this.firstEventSeq = last.firstEventSeq();
        this.point = last.eventsEnd();
        this.eventsEnd = last.events().end();
    }

    static StorageException damaged(NodeSource node, String how) {
        return new StorageException("the record of " + node.name() + " is damaged: " + how
                + ". Back up another node, and check this one with: tally log verify");
    }

    /** The manifest of the drafts that are kept; null where there is nothing new. */
    Manifest copy(String previous) throws IOException {
        HighWaterMark mark = node.mark();
        plan(mark);
        Draft events = copyEvents(mark);
        List<SnapshotCopy> copies = copySnapshots();
        Part log = copyLog(mark);
        Part kept = keepEvents(events, log.end());
        List<Manifest.Snapshot> snapshots = new ArrayList<>();
        for (SnapshotCopy copy : copies) {
            if (copy.logPosition <= log.end() && copy.eventStream().position() <= kept.end()) {
                snapshots.add(copy.keep(run));
            }
        }
        long bytes = drafts.stream()
                .map(Draft::file)
                .filter(Objects::nonNull)
                .mapToLong(DataFile::length)
                .sum();
        return bytes == 0
                ? null
                : new Manifest(
                        Manifest.FORMAT,
                        run,
                        previous,
                        last.clusterId(),
                        Instant.now().truncatedTo(ChronoUnit.MILLIS).toString(),
                        node.name(),
                        recordTimeNs,
                        firstEventSeq,
                        point.eventSeq(),
                        Manifest.hex(point.runningHash()),
                        last.totalBytes() + bytes,
                        log,
                        kept,
                        snapshots,
                        last.allSnapshots());
    }

    Draft draft(String kind, Manifest.Stream stream, long from) throws IOException {
        Draft draft = new Draft(
                target.folder.resolve(drafts.size() + "-" + kind + ".draft"), kind, stream, from, target.disk);
        drafts.add(draft);
        return draft;
    }

    void write(Frames source, Draft draft) throws IOException {
        long before = draft.length();
        draft.write(source);
        bytesRead += draft.length() - before;
        if (++frames % STEP == 0) {
            long done = last.totalBytes() + bytesRead;
            progress.onProgress(
                    "copying from " + node.name(), "bytes", done, Math.max(done, last.totalBytes() + planned));
        }
    }

    @Override
    public void close() throws IOException {
        for (Draft draft : drafts) {
            draft.close();
        }
    }

    private void plan(HighWaterMark mark) {
        if (node instanceof NodeArchive archive) {
            planned = archive.recorded(node.log()) + archive.recorded(node.events());
        } else if (mark != null) {
            planned = mark.logPosition() + mark.eventPosition();
        }
        planned -= last.log().end() + last.events().end();
    }

    private Draft copyEvents(HighWaterMark mark) throws IOException {
        Draft draft = draft("events", last.events().stream(), eventsEnd);
        EventChain chain = last.chain();
        String damage;
        try (Frames source = node.frames(node.events(), eventsEnd, Long.MAX_VALUE)) {
            while (!hasMore && source.next()) {
                String wrong = accept(chain, source);
                if (wrong != null) {
                    throw new StorageException(
                            "the events of " + node.name() + " do not continue the backup at position "
                                    + source.position() + ": " + wrong + ". Check the node with: tally log verify");
                }
                write(source, draft);
                if (frame.header().flags().lastOfTransaction()) {
                    eventsEnd = source.end();
                    proven = chain.logPosition();
                    hasMore = draft.length() >= target.runLength;
                }
            }
            damage = source.damage();
        }
        if (mark != null && mark.eventPosition() <= eventsEnd) {
            proven = Math.max(proven, mark.logPosition());
        } else if (mark != null && !hasMore) {
            fallShort("events", eventsEnd, mark.eventPosition(), damage);
        }
        return draft;
    }

    private String accept(EventChain chain, Frames source) {
        frame.wrap(source.buffer(), source.dataOffset(), source.dataLength());
        return chain.accept(source.buffer(), source.dataOffset(), source.dataLength(), source.flags());
    }

    private void fallShort(String what, long end, long noted, String damage) {
        shortfall = damaged(
                        node,
                        Text.of("its %s can be read up to position %,d of %,d", what, end, noted)
                                + (damage == null ? "" : " (" + damage + ")"))
                .getMessage();
    }

    /** A snapshot also proves that the log is committed up to it, which no event may show, as at a node's stop. */
    private List<SnapshotCopy> copySnapshots() throws IOException {
        List<SnapshotCopy> copies = new ArrayList<>();
        for (LogEntries.Snapshot snapshot : newSnapshots(node, last, target.refusedSnapshots)) {
            if (hasMore && snapshot.logPosition() > proven) {
                break;
            }
            SnapshotCopy copy = new SnapshotCopy(node, snapshot, this, target.runLength);
            String wrong = copy.copy();
            if (wrong == null && copy.eventStream().position() < last.events().start()) {
                target.refusedSnapshots.add(key(node, snapshot));
            } else if (wrong == null && copy.eventStream().position() <= eventsEnd) {
                proven = Math.max(proven, snapshot.logPosition());
                copies.add(copy);
            } else if (wrong != null) {
                target.refusedSnapshots.add(key(node, snapshot));
                progress.onNotice(Text.of(
                        "the snapshot at log position %,d of %s is left out: %s",
                        snapshot.logPosition(), node.name(), wrong));
            }
        }
        return copies;
    }

    /** The snapshots of a node that are newer than those of a backup and no longer written, the oldest first. */
    static List<LogEntries.Snapshot> newSnapshots(NodeSource node, Manifest last, Set<String> refused) {
        long newest = last.allSnapshots().logPosition();
        return node.snapshots().stream()
                .filter(snapshot -> snapshot.logPosition() > newest
                        && snapshot.logPosition() >= last.log().start())
                .filter(snapshot -> !refused.contains(key(node, snapshot)))
                .filter(snapshot -> isWritten(node, snapshot.consensusRecordingId())
                        && isWritten(node, snapshot.serviceRecordingId()))
                .collect(Collectors.toMap(
                        LogEntries.Snapshot::logPosition, each -> each, (newer, older) -> newer, TreeMap::new))
                .values()
                .stream()
                .toList();
    }

    private static boolean isWritten(NodeSource node, long recordingId) {
        Recording recording = node.recording(recordingId);
        return recording != null && (recording.isStopped() || !node.isLive());
    }

    private static String key(NodeSource node, LogEntries.Snapshot snapshot) {
        return node.name() + " " + snapshot;
    }

    private Part copyLog(HighWaterMark mark) throws IOException {
        Part before = last.log();
        Manifest.Stream stream = before.stream().withFramesOf(node.log());
        Draft draft = draft("log", stream, before.end());
        long end = before.end();
        long lastFrame = 0;
        boolean isFull = false;
        try (Frames source = node.recordedFrames(node.log(), end, proven)) {
            while (!isFull && source.next() && source.end() <= proven) {
                write(source, draft);
                if ((source.flags() & FrameDescriptor.END_FRAG_FLAG) != 0) {
                    end = source.end();
                    lastFrame = source.position();
                    isFull = draft.length() >= 2 * target.runLength;
                }
            }
            long noted = mark == null ? 0 : Math.min(proven, mark.logPosition());
            if (source.damage() != null || !isFull && source.end() < noted) {
                fallShort("log", end, proven, source.damage());
            }
        }
        hasMore |= isFull;
        if (end == before.end()) {
            return before.unchanged();
        }
        Recording written = draft.written(end);
        readLog(draft, written);
        return new Part(stream, before.start(), end, lastFrame(written, lastFrame), List.of(draft.keep(run, end)));
    }

    private void readLog(Draft draft, Recording written) throws IOException {
        try (LogReader reader = new LogReader(
                new RecordingFrames(written, draft.from, written.stopPosition()), Long.MAX_VALUE, () -> false)) {
            LogEntry entry = new LogEntry();
            while (reader.next(entry)) {
                recordTimeNs = entry.timeNs() > 0 ? entry.timeNs() : recordTimeNs;
            }
            if (reader.end() != written.stopPosition()) {
                throw draft.readsWrong(reader.damage());
            }
        }
    }

    /** Reads the events back, and keeps those that the log up to a position caused. */
    private Part keepEvents(Draft draft, long logEnd) throws IOException {
        Recording written = draft.written(eventsEnd);
        EventChain chain = last.chain();
        long lastFrame = 0;
        long first = 0;
        try (Frames back = new RecordingFrames(written, draft.from, eventsEnd)) {
            while (back.end() < eventsEnd) {
                String wrong = back.next() ? accept(chain, back) : Objects.toString(back.damage(), "it ends early");
                if (wrong != null) {
                    throw draft.readsWrong(wrong);
                }
                if (chain.logPosition() > logEnd) {
                    break;
                }
                first = first == 0 ? frame.header().firstSeq() : first;
                if (frame.header().flags().lastOfTransaction()) {
                    point = chain.point(back.end());
                    lastFrame = back.position();
                }
            }
        }
        Part before = last.events();
        if (point.position() == before.end()) {
            return before.unchanged();
        }
        firstEventSeq = before.isEmpty() ? first : firstEventSeq;
        LastFrame tail = lastFrame(written, lastFrame);
        return new Part(
                before.stream(), before.start(), point.position(), tail, List.of(draft.keep(run, point.position())));
    }

    private static LastFrame lastFrame(Recording written, long position) {
        try (Frames frames = new RecordingFrames(written, position, written.stopPosition())) {
            return frames.next() ? LastFrame.of(frames) : LastFrame.NONE;
        }
    }
}
