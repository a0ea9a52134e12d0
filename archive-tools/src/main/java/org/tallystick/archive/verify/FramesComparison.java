package org.tallystick.archive.verify;

import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.tallystick.archive.verify.Finding.Place;
import org.tallystick.archive.verify.NodesComparison.Majority;
import org.tallystick.node.storage.RecordingFrames;

/**
 * The same recording of several nodes, frame by frame. Each is compared as far as it is known to hold what the cluster has,
 * and where it can be read. The majority tells who differs, if there is one.
 */
final class FramesComparison {
    /** A node that differs in so many frames in a row is not compared any more. */
    private static final int MAX_APART = 16;

    final CheckRun run;

    private final Problem problem;
    private final List<Cursor> cursors = new ArrayList<>();
    private long frames;
    private long end;

    /** Tells a problem where nodes differ. */
    FramesComparison(String check, Problem problem) {
        this.run = new CheckRun(NodesComparison.ALL_NODES, check);
        this.problem = problem;
    }

    /** Adds a node's recording, to be compared up to a position. */
    void add(NodeView node, FrameScan scan, long limit) {
        cursors.add(new Cursor(node, scan, Math.min(limit, scan.end)));
    }

    /** Bytes that are to be read. */
    long length() {
        return cursors.size() < 2
                ? 0
                : cursors.stream().mapToLong(cursor -> cursor.limit).max().orElse(0);
    }

    void run(Work work) {
        if (cursors.size() < 2) {
            run.notChecked("there are not two nodes that have one to compare");
            return;
        }
        try {
            // What only one has, such as a backup of all that the nodes have purged, is not read again.
            long shared = cursors.stream()
                    .mapToLong(cursor -> cursor.scan.recording.startPosition())
                    .sorted()
                    .toArray()[1];
            cursors.forEach(cursor -> cursor.begin(shared));
            long position;
            while ((position = position()) != Long.MAX_VALUE) {
                if (!isAlike(position)) {
                    compare(position);
                }
                long before = end;
                for (Cursor cursor : cursors) {
                    if (cursor.position() == position) {
                        end = cursor.frames.end();
                        cursor.next();
                    }
                }
                work.read(end - before);
            }
        } finally {
            CloseHelper.closeAll(cursors);
        }
        cursors.forEach(Cursor::tell);
        run.detail("%,d frames are the same, up to position %,d", frames, end);
    }

    /** The first position at which any node has a frame. */
    private long position() {
        long position = Long.MAX_VALUE;
        for (Cursor cursor : cursors) {
            position = Math.min(position, cursor.position());
        }
        return position;
    }

    /** Whether all nodes that should have a frame have the same, which is so nearly everywhere. */
    private boolean isAlike(long position) {
        Cursor first = null;
        boolean isShared = false;
        for (Cursor cursor : cursors) {
            if (cursor.position() != position) {
                if (cursor.lacks(position)) {
                    return false;
                }
            } else if (first == null) {
                first = cursor;
            } else if (cursor.frames.hasSameData(first.frames)) {
                isShared = true;
            } else {
                return false;
            }
        }
        for (Cursor cursor : cursors) {
            cursor.apart = cursor.position() == position ? 0 : cursor.apart;
        }
        frames += isShared ? 1 : 0;
        return true;
    }

    private void compare(long position) {
        List<Cursor> here =
                cursors.stream().filter(cursor -> cursor.position() == position).toList();
        List<Cursor> missing =
                cursors.stream().filter(cursor -> cursor.lacks(position)).toList();
        Majority<Cursor> most = Majority.of(here, (one, other) -> one.frames.hasSameData(other.frames));
        boolean isMajority = 2 * most.votes() > here.size() + missing.size();
        frames += most.votes() > 1 ? 1 : 0;
        for (Cursor cursor : here) {
            if (cursor.frames.hasSameData(most.model().frames)) {
                cursor.apart = 0;
            } else {
                cursor.differs(position, "a frame with other data", most.model(), isMajority);
            }
        }
        missing.forEach(cursor -> cursor.differs(position, "no frame", most.model(), isMajority));
    }

    /** One node's recording, on the way. */
    private final class Cursor implements AutoCloseable {
        private final NodeView node;
        private final FrameScan scan;
        private final long limit;
        private final RecordingFrames frames;
        private boolean hasFrame;
        private int apart;
        private long apartInAll;
        private Finding first;

        private Cursor(NodeView node, FrameScan scan, long limit) {
            this.node = node;
            this.scan = scan;
            this.limit = limit;
            this.frames = new RecordingFrames(scan.recording, scan.recording.startPosition(), limit);
        }

        private void begin(long position) {
            frames.seek(Math.max(position, scan.recording.startPosition()));
            next();
        }

        private void next() {
            hasFrame = apart < MAX_APART && scan.next(frames);
        }

        private long position() {
            return hasFrame ? frames.position() : Long.MAX_VALUE;
        }

        /** Whether it has no frame where others have one, and should. */
        private boolean lacks(long position) {
            return position() != position
                    && apart < MAX_APART
                    && position < limit
                    && position >= scan.recording.startPosition()
                    && !scan.damaged.covers(position);
        }

        private void differs(long position, String found, Cursor model, boolean isMajority) {
            apart++;
            apartInAll++;
            if (first == null) {
                String others = isMajority
                        ? "as most of the nodes have it, " + model.node.name() + " among them"
                        : "as " + model.node.name() + " has it; one of the two is wrong";
                first = new Finding(
                        problem,
                        node.name(),
                        run.check,
                        Place.of(Parts.of(node, scan.recording), scan.recording, position, model.frames.end()),
                        found,
                        "the frame " + others,
                        List.of());
            }
        }

        private void tell() {
            if (first != null && apart >= MAX_APART) {
                run.add(first.followedBy("it differs in every frame from there on, and was not compared further"));
            } else if (first != null) {
                run.add(apartInAll == 1 ? first : first.followedBy("it differs in " + apartInAll + " frames"));
            }
        }

        @Override
        public void close() {
            frames.close();
        }
    }
}
