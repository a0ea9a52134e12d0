package org.tallystick.archive.diff;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.archive.replay.EntryText;
import org.tallystick.archive.replay.EventFrame;
import org.tallystick.archive.replay.FrameDetail;
import org.tallystick.archive.replay.FrameLines;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.archive.source.LogReader;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.source.Text;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.RecordedMessages;
import org.tallystick.node.storage.Recording;

/** What is different between what two nodes recorded: logs, event streams, snapshots and high-water marks. */
public final class FolderDiff {
    private static final int STEP = 4096;
    private static final int MAX_LINES = 8;

    private final NodeSource first;
    private final NodeSource second;
    private final JobProgress progress;
    private final FrameLines named = new FrameLines();
    private final EventFrame frame = new EventFrame();
    private final List<FolderDiffResult.Part> parts = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    private FolderDiff(NodeSource first, NodeSource second, JobProgress progress) {
        this.first = first;
        this.second = second;
        this.progress = progress;
    }

    public static FolderDiffResult compare(NodeSource first, NodeSource second, JobProgress progress) {
        FolderDiff diff = new FolderDiff(first, second, progress);
        // The events define what the entries of the log speak of.
        diff.compare("events", "frames", first.events(), second.events(), diff::eventDifference);
        diff.compare("log", "entries", first.log(), second.log(), diff::entryDifference);
        diff.compareSnapshots();
        diff.compareMarks(first.mark(), second.mark());
        return new FolderDiffResult(first.name(), second.name(), diff.parts, diff.notes);
    }

    private void compare(
            String name,
            String unit,
            Recording own,
            Recording other,
            BiFunction<RecordedMessages, RecordedMessages, String> describe) {
        if (own == null || other == null) {
            String difference = own == other ? null : "only the " + (own == null ? "second" : "first") + " has one";
            parts.add(new FolderDiffResult.Part(name, unit, 0, 0, 0, 0, difference, false, null, null));
            return;
        }
        long from = Math.max(own.startPosition(), other.startPosition());
        long same = 0;
        long sameEnd = from;
        try (RecordedMessages a = new RecordedMessages(first.frames(own, from, Long.MAX_VALUE));
                RecordedMessages b = new RecordedMessages(second.frames(other, from, Long.MAX_VALUE))) {
            boolean hasA = a.next();
            boolean hasB = b.next();
            while (hasA && hasB && a.begin() == b.begin() && a.isSame(b)) {
                if (own.equals(first.events())) {
                    learn(a);
                }
                sameEnd = a.end();
                if (++same % STEP == 0) {
                    progress.onProgress("comparing " + name, "bytes", sameEnd - from, own.stopPosition() - from);
                }
                hasA = a.next();
                hasB = b.next();
            }
            boolean isDifferent = hasA && hasB;
            boolean isUncommitted = isDifferent
                    && own.equals(first.log())
                    && Math.min(a.begin(), b.begin()) >= Math.max(first.committed(), second.committed());
            String difference = isDifferent ? describe.apply(a, b) : null;
            parts.add(new FolderDiffResult.Part(
                    name,
                    unit,
                    same,
                    sameEnd,
                    count(a, hasA),
                    count(b, hasB),
                    difference,
                    isUncommitted,
                    a.damage(),
                    b.damage()));
        }
    }

    private static long count(RecordedMessages messages, boolean hasOne) {
        long count = hasOne ? 1 : 0;
        while (messages.next()) {
            count++;
        }
        return count;
    }

    private void learn(RecordedMessages message) {
        frame.wrap(message.buffer(), message.offset(), message.length());
        while (frame.next()) {
            named.learn(frame);
        }
    }

    /** Of bundles it names the first messages that differ. */
    private String entryDifference(RecordedMessages a, RecordedMessages b) {
        int length = Math.min(a.length(), b.length());
        LogEntry own = new LogEntry();
        LogEntry other = new LogEntry();
        try (LogReader ownLog = new LogReader(first.frames(first.log(), a.begin(), a.end())).underRulesOf(first);
                LogReader otherLog =
                        new LogReader(second.frames(second.log(), b.begin(), b.end())).underRulesOf(second)) {
            boolean isSame = true;
            while (isSame) {
                boolean hasOwn = ownLog.next(own);
                isSame = otherLog.next(other) && hasOwn && own.bytes().compareTo(other.bytes()) == 0;
            }
            return Text.of(
                    "at position %,d: first \"%s\", second \"%s\"; byte %,d of the entry is the first that differs",
                    a.begin(),
                    EntryText.at(first, ownLog.end(), named.names),
                    EntryText.at(second, otherLog.end(), named.names),
                    Frames.mismatch(a.buffer(), a.offset(), b.buffer(), b.offset(), length));
        }
    }

    private String eventDifference(RecordedMessages a, RecordedMessages b) {
        FrameDetail detail = FrameDetail.narrowed(
                new UnsafeBuffer(a.buffer(), a.offset(), a.length()),
                new UnsafeBuffer(b.buffer(), b.offset(), b.length()),
                FrameDetail.Sides.FIRST_AND_SECOND);
        return Text.of(
                "at position %,d, log position %,d: %s%n    first   %s%n    second  %s",
                a.begin(),
                frame.wrap(detail.theirFrame).header().logPosition(),
                detail.words(),
                text(detail.theirFrame),
                text(detail.ourFrame));
    }

    private String text(UnsafeBuffer events) {
        return String.join(String.format("%n            "), named.lines(events, MAX_LINES));
    }

    private void compareSnapshots() {
        TreeMap<Long, LogEntries.Snapshot> others = new TreeMap<>();
        second.snapshots().forEach(snapshot -> others.put(snapshot.logPosition(), snapshot));
        for (LogEntries.Snapshot snapshot : first.snapshots()) {
            LogEntries.Snapshot other = others.remove(snapshot.logPosition());
            String name = Text.of("snapshot at log position %,d", snapshot.logPosition());
            if (other == null) {
                notes.add(name + ": only the first has it");
            } else {
                compare(
                        name,
                        "messages",
                        first.recording(snapshot.serviceRecordingId()),
                        second.recording(other.serviceRecordingId()),
                        (a, b) -> "at position " + a.begin());
            }
        }
        others.keySet()
                .forEach(position ->
                        notes.add(Text.of("snapshot at log position %,d: only the second has it", position)));
    }

    /** Marks are noted now and then, so they may differ without anything being wrong. */
    private void compareMarks(HighWaterMark own, HighWaterMark other) {
        if (own == null || other == null) {
            if (own != other) {
                notes.add("high-water mark: only the " + (own == null ? "second" : "first") + " has one");
            }
            return;
        }
        note("cluster id", own.clusterId(), other.clusterId());
        note("member", own.memberId(), other.memberId());
        note("log position", own.logPosition(), other.logPosition());
        note("leadership term", own.leadershipTermId(), other.leadershipTermId());
        note("event position", own.eventPosition(), other.eventPosition());
        note("last event", own.eventSeq(), other.eventSeq());
    }

    private void note(String name, long own, long other) {
        if (own != other) {
            notes.add(Text.of("high-water mark: %s %,d, %,d", name, own, other));
        }
    }
}
