package org.tallystick.archive.query;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.tallystick.archive.index.Checkpoint;
import org.tallystick.archive.index.CheckpointIndex;
import org.tallystick.archive.replay.FrameHandler;
import org.tallystick.archive.replay.LogReplay;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.source.Text;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.StorageException;

/** The state of an exchange at a place of its log: an engine that went there from the nearest state before it. */
public record StateAt(Past past, LogReplay replay, String start, List<String> notes, long begin)
        implements AutoCloseable {
    private static final int ENTRIES_A_LOOK = 1 << 12;

    /** Reaches a place; a {@link StorageException} if the log does not hold it, or cannot be read up to it. */
    public static StateAt reach(Past past, Place place, JobProgress progress) {
        StateAt state = begin(past, place, FrameHandler.NONE);
        try {
            state.run(place.gate(past.node(), state.engine()), progress);
            state.checkReached(place);
            return state;
        } catch (StorageException e) {
            state.close();
            throw e;
        }
    }

    /** Reaches the place before the entry that ends at a position and caused the event firstSeq, and holds that entry. */
    static StateAt before(Past past, long position, long firstSeq, JobProgress progress) {
        StateAt state = begin(past, Place.position(position - 1), FrameHandler.NONE);
        state.run(entry -> entry.position() < position, progress);
        if (state.replay.held() == null || state.engine().eventSeq() != firstSeq - 1) {
            state.close();
            String damage = state.replay.damage() == null ? "" : ": " + state.replay.damage();
            throw new StorageException(Text.of(
                    "the log of %s does not hold the entry at position %,d that caused event %,d%s",
                    past.node().name(), position, firstSeq, damage));
        }
        return state;
    }

    static StateAt begin(Past past, Place named, FrameHandler frames) {
        NodeSource node = past.node();
        Place place = named.in(node);
        List<String> notes = new ArrayList<>();
        CheckpointIndex index = past.index();
        Checkpoint nearest = past.nearestState(place);
        while (nearest != null) {
            try {
                LogReplay replay = LogReplay.fromState(node, index.state(nearest), past.committed(), frames);
                return new StateAt(
                        past, replay, start("the index's state", nearest.logPosition()), notes, replay.logPosition());
            } catch (StorageException e) {
                notes.add(e.getMessage() + ". An older one is used; tally log index --check rebuilds it");
                index.forget(nearest);
                nearest = index.last(place::isReachedFrom);
            }
        }
        for (LogEntries.Snapshot snapshot : node.snapshots()) {
            try {
                LogReplay replay = LogReplay.fromSnapshot(node, snapshot, past.committed(), frames);
                ExchangeEngine engine = replay.engine();
                if (place.isReachedFrom(snapshot.logPosition(), engine.engineTimeNs(), engine.eventSeq())) {
                    return new StateAt(
                            past,
                            replay,
                            start("the node's snapshot", snapshot.logPosition()),
                            notes,
                            replay.logPosition());
                }
                replay.close();
            } catch (StorageException e) {
                notes.add(e.getMessage() + ". An older snapshot is used; tally log verify says what is wrong");
            }
        }
        LogReplay replay = LogReplay.fromBeginning(node, past.committed(), frames);
        return new StateAt(past, replay, "the log's beginning", notes, replay.logPosition());
    }

    private static String start(String what, long logPosition) {
        return Text.of("%s at log position %,d", what, logPosition);
    }

    void run(Predicate<LogEntry> gate, JobProgress progress) {
        while (replay.next(gate)) {
            report(progress);
        }
    }

    void report(JobProgress progress) {
        if (replay.entries() % ENTRIES_A_LOOK == 0) {
            progress.onProgress("replaying", "bytes", replay.logPosition() - begin, past.committed() - begin);
        }
    }

    private void checkReached(Place place) {
        if (replay.held() != null) {
            return;
        }
        checkUndamaged();
        if (place.kind() == Place.Kind.EVENT && engine().eventSeq() < place.value()) {
            throw new StorageException(
                    Text.of("there is no event %,d yet: the last one is %,d", place.value(), engine().eventSeq()));
        }
        if (place.kind() == Place.Kind.POSITION && place.value() > past.committed()) {
            notes.add(Text.of(
                    "the log is known to be committed up to position %,d only: that is the state shown",
                    past.committed()));
        }
        if (place.kind() == Place.Kind.TIME) {
            notes.add("the record ends before that time: its last state is shown");
        }
    }

    void checkUndamaged() {
        if (replay.damage() != null) {
            throw new StorageException("the log of " + past.node().name() + " cannot be read further: "
                    + replay.damage() + ". tally log verify says what is wrong");
        }
    }

    public ExchangeEngine engine() {
        return replay.engine();
    }

    @Override
    public void close() {
        replay.close();
    }
}
