package org.tallystick.archive.verify;

import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.CancellationException;
import org.tallystick.archive.replay.LogReplay;
import org.tallystick.archive.source.Text;
import org.tallystick.archive.verify.Finding.Place;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.engine.block.BlockHashes;
import org.tallystick.engine.block.Blocks;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.StorageException;

/**
 * A part of the log that an engine runs, from its begin or a snapshot to the next snapshot or the end. The engine gives the
 * recorded events, and its state is that of the next snapshot. If not, the part goes on behind that snapshot: a replay that
 * begins with a wrong one shows nothing.
 */
final class ReplaySegment {
    /** Position of the log at which it begins. */
    final long begin;

    final CheckRun run;
    final RegeneratedEvents events;
    /** Position of the log that it has come to. */
    long reached;

    long entries;
    /** Snapshots that the part has left behind, because they were not its state. */
    int passed;

    private final NodeView node;
    private final LogEntries.Snapshot start;
    private final List<SnapshotContent> ahead;
    private final long limit;
    private final Map<Long, Long> hashes = new HashMap<>();
    private final long eventLimit;
    private LogEntries.Snapshot contradicted;
    private String contradiction;
    private boolean isSkipped;
    private long lastBlock;

    /**
     * Prepares to replay from a snapshot, or from the begin of the log where that is null. The snapshots ahead begin with
     * the next one; up to the limit the log is known to be committed.
     */
    ReplaySegment(NodeExamination of, LogEntries.Snapshot start, List<SnapshotContent> ahead, long limit) {
        this.node = of.view;
        this.start = start;
        this.ahead = ahead;
        this.begin = start == null ? node.log().startPosition() : start.logPosition();
        // Not beyond what cannot be read: an entry that is missing there would be noticed only much later.
        this.limit = Math.min(limit, of.log.scan.damaged.firstFrom(begin));
        this.run = new CheckRun(node.name(), ReplayCheck.NAME);
        this.reached = begin;
        FrameScan scan = of.events == null ? null : of.events.scan;
        long end = scan == null ? 0 : node.limit(node.events());
        this.eventLimit = end == Long.MAX_VALUE ? scan.end : end;
        this.events = new RegeneratedEvents(scan, eventLimit);
    }

    /** Bytes of the log up to the next snapshot. */
    long length() {
        long end = ahead.isEmpty() ? limit : ahead.get(0).snapshot.logPosition();
        return Math.max(0, Math.min(end, limit) - begin);
    }

    void run(Work work) {
        try (LogReplay replay = open();
                RegeneratedEvents closed = events) {
            if (replay == null) {
                isSkipped = true;
                return;
            }
            replay(replay, work);
            closed.end();
            checkReports(replay.engine().blocks());
            tellPartings();
            if (replay.damage() != null) {
                Place place = Place.of(Parts.LOG, node.log(), reached, reached);
                run.find(Problem.ENTRY_UNREADABLE, place, replay.damage(), "an entry of the log");
            }
        }
    }

    /** Begins to replay; null where the node has removed the snapshot meanwhile. */
    private LogReplay open() {
        if (start == null) {
            return LogReplay.fromBeginning(node, limit, events);
        }
        try {
            return LogReplay.fromSnapshot(node, start, limit, events);
        } catch (StorageException | UncheckedIOException e) {
            if (node.hasRemoved(start.serviceRecordingId())) {
                return null;
            }
            throw e;
        }
    }

    /** Why it has not come further; for a part that has not reached the begin of the next. */
    String whyEnded() {
        if (isSkipped) {
            return "the running node has removed the snapshot of that place";
        }
        return events.hasParted()
                ? "before that it gives different events than were recorded"
                : "it cannot be read there";
    }

    private void replay(LogReplay replay, Work work) {
        try {
            while (!events.hasParted() && replay.next()) {
                work.read(replay.logPosition() - reached);
                reached = replay.logPosition();
                entries += replay.isAtEntryEnd() ? 1 : 0;
                checkBlocks(replay.engine().blocks());
                if (isAtSnapshot() && (events.isApart() || agrees(replay))) {
                    return;
                }
            }
        } catch (CancellationException e) {
            throw e;
        } catch (IllegalStateException | IllegalArgumentException | IndexOutOfBoundsException e) {
            Place place = Place.of(Parts.LOG, node.log(), replay.logPosition(), replay.logPosition());
            run.find(Problem.REPLAY_FAILED, place, "" + e.getMessage(), "an entry that the engine can apply");
        }
    }

    private boolean isAtSnapshot() {
        while (passed < ahead.size() && ahead.get(passed).snapshot.logPosition() < reached) {
            passed++;
        }
        return passed < ahead.size() && ahead.get(passed).snapshot.logPosition() == reached;
    }

    /** Whether the snapshot is the engine's state. */
    private boolean agrees(LogReplay replay) {
        LogEntries.Snapshot snapshot = ahead.get(passed).snapshot;
        String wrong = ahead.get(passed).differenceTo(replay.engine(), replay.eventPosition());
        if (wrong == null || node.hasRemoved(snapshot.serviceRecordingId())) {
            return wrong == null;
        }
        if (contradicted == null) {
            contradicted = snapshot;
            contradiction = wrong;
        }
        Place place = Place.in(
                Parts.of(snapshot),
                node.recording(snapshot.serviceRecordingId()).segment(0));
        run.find(Problem.SNAPSHOT_DIFFERS, place, wrong, "the state that the log gives there");
        return false;
    }

    /** Whether something speaks against the log beside the first snapshot that is not its state. */
    boolean isContradictedTwice() {
        return contradicted != null && run.findings().size() > 1;
    }

    /** The findings where events and snapshots behind the snapshot agree with that, and not with the log. */
    List<Finding> blameTheLog() {
        CheckRun blamed = new CheckRun(node.name(), ReplayCheck.NAME);
        long end = contradicted.logPosition();
        run.findings().stream()
                .filter(finding -> finding.problem() == Problem.BLOCK_REPORT_DIFFERS)
                .forEach(blamed::add);
        blamed.find(
                Problem.REPLAY_DIFFERS,
                Place.causedAt(end, Parts.LOG, node.log(), begin, end),
                "at log position " + end + " the log gives a different state than the snapshot: " + contradiction,
                "the state of the snapshot, with which the events after it agree");
        return blamed.findings();
    }

    /** The hashes that members put into the log are those of the blocks that the log gives. */
    private void checkBlocks(Blocks known) {
        if (known.lastBlock() != lastBlock && !events.isApart()) {
            lastBlock = known.lastBlock();
            checkReports(known);
            hashes.put(lastBlock, known.lastHash());
            hashes.remove(lastBlock - Blocks.WINDOW);
        }
    }

    private void checkReports(Blocks known) {
        for (long block = known.firstInWindow(); block <= known.lastBlock(); block++) {
            BlockHashes report = known.report(block);
            Long hash = hashes.get(block);
            if (report != null && hash != null) {
                checkReport(report, hash);
            }
        }
    }

    private void checkReport(BlockHashes report, long hash) {
        StringJoiner members = new StringJoiner(", ");
        for (int member = 0; member <= MessageLimits.MAX_MEMBER_ID; member++) {
            if (report.hasStated(member) && report.hash(member) != hash) {
                members.add(Text.of("%016x from member %d", report.hash(member), member));
            }
        }
        if (members.length() > 0) {
            // Told once.
            hashes.remove(report.block());
            run.find(
                    Problem.BLOCK_REPORT_DIFFERS,
                    Place.in(Parts.LOG, null),
                    "of block " + report.block() + " the hash " + members,
                    Text.of("%016x, which this log gives", hash));
        }
    }

    private void tellPartings() {
        long eventsEnd = passed < ahead.size() ? ahead.get(passed).eventStream().position() : eventLimit;
        for (RegeneratedEvents.Parting parting : events.partings) {
            long end = parting.isSingle() ? parting.end() : Math.max(parting.end(), eventsEnd);
            run.find(
                    Problem.REPLAY_DIFFERS,
                    Place.causedAt(parting.logPosition(), Parts.EVENTS, node.events(), parting.position(), end),
                    parting.how(),
                    "the events that the log gives at log position " + parting.logPosition()
                            + (parting.isSingle() ? "; those after agree again" : "; those after differ, too"));
        }
    }
}
