package org.tallystick.archive.verify;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.archive.verify.Finding.Place;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;

/**
 * An engine runs the log again and gives the recorded events, byte for byte at the same positions, and the state of each
 * snapshot. The parts between snapshots are replayed apart from each other.
 */
final class ReplayCheck {
    static final String NAME = "replay";

    private final NodeExamination of;
    private final NodeView node;
    private final boolean isQuick;
    private final Work work;
    private final CheckRun run;
    private final List<ReplaySegment> segments = new ArrayList<>();
    private final long limit;

    /** Prepares to replay what was found readable; nothing where the check is to be quick. */
    ReplayCheck(NodeExamination of, boolean isQuick, Work work) {
        this.of = of;
        this.node = of.view;
        this.isQuick = isQuick;
        this.work = work;
        this.run = new CheckRun(node.name(), NAME);
        this.limit = of.log == null ? 0 : Math.min(node.committed(), of.log.scan.end);
        if (!isQuick && limit > 0 && limit > node.log().startPosition()) {
            plan(node.log().startPosition());
        }
    }

    private void plan(long begin) {
        List<SnapshotContent> snapshots = of.snapshots.contents.stream()
                .filter(content -> content.snapshot.logPosition() >= begin && content.snapshot.logPosition() <= limit)
                .toList();
        if (begin == 0) {
            segments.add(new ReplaySegment(of, null, snapshots, limit));
        }
        for (int i = 0; i < snapshots.size(); i++) {
            LogEntries.Snapshot start = snapshots.get(i).snapshot;
            if (start.logPosition() < limit) {
                segments.add(new ReplaySegment(of, start, snapshots.subList(i + 1, snapshots.size()), limit));
            }
        }
        segments.forEach(segment -> work.plan(segment.length()));
    }

    /** The parts, to be run in any order, at the same time. */
    List<Runnable> parts() {
        return segments.stream()
                .<Runnable>map(segment -> () -> segment.run(work))
                .toList();
    }

    /** The result, when all parts were run. */
    CheckRun result() {
        if (segments.isEmpty()) {
            run.notChecked(why());
            return run;
        }
        long entries = 0;
        long compared = 0;
        long unread = 0;
        long unrecorded = 0;
        int next = 0;
        while (next < segments.size()) {
            ReplaySegment segment = segments.get(next);
            // The log is wrong if what begins with the snapshot that it contradicts agrees with the events.
            boolean isLogWrong = segment.isContradictedTwice()
                    && next + 1 < segments.size()
                    && !segments.get(next + 1).run.hasFound();
            (isLogWrong ? segment.blameTheLog() : segment.run.findings()).forEach(run::add);
            entries += segment.entries;
            compared += segment.events.compared;
            unread += segment.events.unread;
            unrecorded += segment.events.unrecorded;
            // A snapshot that it went past begins nothing that counts, unless it was right.
            next += isLogWrong ? 1 : 1 + segment.passed;
            long end = next < segments.size() ? segments.get(next).begin : limit;
            if (segment.reached < end) {
                run.partly("the log from %,d to %,d was not replayed: %s", segment.reached, end, segment.whyEnded());
            }
        }
        tellRest(unread, unrecorded);
        long purged =
                segments.stream().mapToLong(segment -> segment.events.purged).sum();
        if (purged > 0) {
            run.partly("%,d frames that the log gives were purged from the event stream", purged);
        }
        run.detail(
                "%,d entries give the %,d recorded frames again, from log position %,d to %,d",
                entries, compared, segments.get(0).begin, limit);
        return run;
    }

    private String why() {
        Recording log = node.log();
        if (isQuick) {
            return "only the structure was asked for";
        }
        if (log == null || limit <= log.startPosition()) {
            return "there is no log that can be read and is known to be committed";
        }
        return "the log begins at " + log.startPosition() + ", and no snapshot that can be read is at or after that";
    }

    private void tellRest(long unread, long unrecorded) {
        long from = segments.get(0).begin;
        if (from > 0) {
            run.partly(
                    "events of log positions up to %,d were not compared with the log, which begins at %,d",
                    from, node.log().startPosition());
        }
        if (unread > 0) {
            run.partly("%,d frames that the log gives cannot be read in the event stream", unread);
        }
        if (unrecorded > 0 && !node.isLive() && of.events != null) {
            run.find(
                    Problem.EVENTS_BEHIND,
                    Place.in(Parts.EVENTS, null),
                    "the log gives " + unrecorded + " more frames after the recorded end at " + of.events.scan.end,
                    "");
        }
    }
}
