package org.tallystick.archive.diff;

import java.io.IOException;
import org.tallystick.archive.replay.EntryText;
import org.tallystick.archive.replay.FrameHandler;
import org.tallystick.archive.replay.LogReplay;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageException;

/**
 * What would have changed with another engine: the log of a node run through the engine of another build, in a process of
 * its own, against the events that were recorded.
 */
public final class EngineDiff {
    private static final int STEP = 10_000;

    private EngineDiff() {}

    /**
     * What the other engine, named by where its classes came from, makes of the log, against the record. Causes behind the
     * end of the record are counted and not compared.
     */
    public record Result(String engine, long behind, RunDiffResult diff) {}

    /**
     * Runs the log of a node, up to where it is known to be committed, and compares. The class path of the other build goes
     * in front of this one's: jars, folders of classes, or folders of jars. A {@link StorageException} says why it does not
     * begin.
     */
    public static Result compare(NodeSource node, String classPath, int maxExamples, JobProgress progress)
            throws IOException {
        Recording events = node.events();
        if (events == null) {
            throw new StorageException(node.name() + " has no event stream to compare with");
        }
        try (EngineProcess other = new EngineProcess(classPath, node.path(), node.committed());
                RunStream recorded = new RunStream("recorded", node.frames(events, other.end(), Long.MAX_VALUE));
                RunStream given = new RunStream("other engine", other)) {
            if (other.logPosition > 0) {
                learn(node, recorded, given);
            }
            RunComparison comparison = new RunComparison(
                    recorded,
                    given,
                    maxExamples,
                    (transaction, run) -> EntryText.at(node, transaction.header.logPosition(), run.named.names));
            long behind = align(recorded, given, comparison, RunDiff.length(node), progress);
            return new Result(other.engine, behind, comparison.result(0));
        }
    }

    /** The streams begin behind a snapshot, which knows the names. */
    private static void learn(NodeSource node, RunStream recorded, RunStream given) {
        try (LogReplay snapshot = LogReplay.fromOldest(node, 0, FrameHandler.NONE)) {
            recorded.named.learn(snapshot.engine());
            given.named.learn(snapshot.engine());
        }
    }

    /** Compares transactions of the same log position; answers how many are given behind the end of the record. */
    private static long align(
            RunStream recorded, RunStream given, RunComparison comparison, long total, JobProgress progress) {
        RunTransaction a = new RunTransaction();
        RunTransaction b = new RunTransaction();
        boolean hasA = recorded.next(a);
        boolean hasB = given.next(b);
        // Where the engine failed, what it would have given is not known.
        for (long seen = 0; hasA && (hasB || given.damage() == null); seen++) {
            long order = hasB ? a.header.logPosition() - b.header.logPosition() : -1;
            comparison.onPair(order <= 0 ? a : null, order >= 0 ? b : null);
            hasA = order <= 0 ? recorded.next(a) : hasA;
            hasB = order >= 0 ? given.next(b) : hasB;
            if (seen % STEP == 0) {
                progress.onProgress("comparing", "bytes", recorded.position(), total);
            }
        }
        long behind = 0;
        for (; hasB; hasB = given.next(b)) {
            behind++;
        }
        return behind;
    }
}
