package org.tallystick.archive.diff;

import org.tallystick.archive.replay.EntryText;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageException;

/** What two runs of the same commands did differently: their events are matched by session and message number. */
public final class RunDiff {
    private static final int STEP = 10_000;

    private RunDiff() {}

    /** Compares what two nodes recorded, and tells so many of the commands with different events. */
    public static RunDiffResult compare(NodeSource first, NodeSource second, int maxExamples, JobProgress progress) {
        return compare(first, second, maxExamples, CauseAlignment.MAX_HELD, progress);
    }

    static RunDiffResult compare(
            NodeSource first, NodeSource second, int maxExamples, int maxHeld, JobProgress progress) {
        try (RunStream a = open(first);
                RunStream b = open(second)) {
            RunComparison comparison = new RunComparison(
                    a, b, maxExamples, (transaction, run) -> command(run == a ? first : second, transaction, run));
            long total = length(first) + length(second);
            long[] seen = new long[1];
            CauseAlignment alignment = new CauseAlignment(
                    a,
                    b,
                    (left, right) -> {
                        comparison.onPair(left, right);
                        if (++seen[0] % STEP == 0) {
                            progress.onProgress("comparing", "bytes", a.position() + b.position(), total);
                        }
                    },
                    comparison::onOther,
                    maxHeld);
            alignment.align();
            return comparison.result(alignment.givenUp);
        }
    }

    private static RunStream open(NodeSource node) {
        Recording events = node.events();
        if (events == null) {
            throw new StorageException(node.name() + " has no event stream: nothing was recorded there yet");
        }
        return new RunStream(node.name(), node.frames(events));
    }

    /** Position at which the recorded events of a node end, as far as that is known without reading them. */
    static long length(NodeSource node) {
        if (node.events().isStopped()) {
            return node.events().stopPosition();
        }
        return node.mark() == null ? 0 : node.mark().eventPosition();
    }

    private static String command(NodeSource node, RunTransaction transaction, RunStream run) {
        return node.log() == null
                ? run.named.names.sessionName(transaction.header.causeSessionId()) + " #"
                        + transaction.header.causeClientSeq()
                : EntryText.at(node, transaction.header.logPosition(), run.named.names);
    }
}
