package org.tallystick.archive.verify;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.tallystick.archive.source.Text;
import org.tallystick.archive.verify.Finding.Place;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.node.storage.EventChain;
import org.tallystick.node.storage.EventStreamPoint;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.Recording;

/** Backups and nodes together hold the record without a gap: what the nodes have purged, a backup has. */
final class CoverageCheck {
    private final List<NodeView> views;
    private final CheckRun run = new CheckRun(NodesComparison.ALL_NODES, "no gap");

    CoverageCheck(List<NodeExamination> nodes) {
        this.views = nodes.stream().map(node -> node.view).toList();
    }

    CheckRun run() {
        long log = check(Parts.LOG, NodeView::log);
        long events = check(Parts.EVENTS, NodeView::events);
        views.stream()
                .filter(view -> view.backup != null)
                .forEach(backup -> views.forEach(view -> checkJoint(backup, view)));
        run.detail("together they hold the log from position %,d and the events from %,d", log, events);
        return run;
    }

    /** Returns the position from which a recording is complete up to its end. */
    private long check(String part, Function<NodeView, Recording> of) {
        List<NodeView> inOrder = views.stream()
                .filter(view -> of.apply(view) != null)
                .sorted(Comparator.comparingLong(view -> of.apply(view).startPosition()))
                .toList();
        NodeView furthest = inOrder.get(0);
        long from = of.apply(furthest).startPosition();
        for (NodeView view : inOrder) {
            long start = of.apply(view).startPosition();
            long end = furthest.limit(of.apply(furthest));
            if (start > end) {
                from = start;
                run.find(
                        Problem.RECORD_GAP,
                        new Place(part, null, end, start, Finding.NOWHERE, Finding.NOWHERE),
                        Text.of("%s ends at %,d, and %s begins at %,d", furthest.name(), end, view.name(), start),
                        "a backup that reaches to where the nodes begin");
            }
            furthest = view.limit(of.apply(view)) > end ? view : furthest;
        }
        return from;
    }

    /** Where a node begins exactly at a backup's end, no frame is in both: its first must continue the running hash. */
    private void checkJoint(NodeView backup, NodeView next) {
        HighWaterMark end = backup.mark();
        if (next.events() == null || next.events().startPosition() != end.eventPosition() || end.eventSeq() == 0) {
            return;
        }
        EventChain chain = new EventChain(new EventStreamPoint(end.eventPosition(), end.eventSeq(), end.runningHash()));
        try (Frames frames = next.frames(next.events(), end.eventPosition(), Long.MAX_VALUE)) {
            String wrong = frames.next()
                    ? chain.accept(frames.buffer(), frames.dataOffset(), frames.dataLength(), frames.flags())
                    : null;
            if (wrong != null) {
                run.find(
                        Problem.EVENTS_DIFFER,
                        Place.of(Parts.EVENTS, next.events(), frames.position(), frames.end()),
                        "the first frame of " + next.name() + ": " + wrong,
                        "one that continues " + backup.name());
            }
        }
    }
}
