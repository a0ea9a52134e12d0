package org.tallystick.node.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A part of the log that a node had applied as committed, and that the cluster's log does not have. The note stays in the node's
 * folder, so that the next start gives the same advice as the stop.
 */
public final class LostLog {
    static final String FILE_NAME = "lost-log.txt";

    private LostLog() {}

    /**
     * Leaves the note, and answers it: what happened, and what to do. The cluster's log ended at {@code logEnd} when its
     * leader was elected; this node had applied it up to {@code committed}.
     */
    public static String note(Path folder, int memberId, long logEnd, long committed) {
        String text = "the cluster's log lacks what lies between the positions " + logEnd + " and " + committed
                + ", which this node had applied as committed: orders that were acknowledged to clients are gone."
                + " Only this node's event stream still shows them. 1. Copy the folder " + folder.toAbsolutePath()
                + ". 2. List the lost events: tally log dump events --dir COPY --from-position " + (logEnd + 1)
                + ". 3. Let the node take the cluster's log: tally cluster reseed --node " + memberId
                + " --dir CLUSTER, then tally cluster start --dir CLUSTER";
        try {
            Files.writeString(folder.resolve(FILE_NAME), text + "\n");
            return text;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + folder.resolve(FILE_NAME) + ": " + e.getMessage(), e);
        }
    }

    /** What the note in a folder says, null where there is none. */
    static String read(Path folder) {
        Path file = folder.resolve(FILE_NAME);
        try {
            return Files.exists(file) ? Files.readString(file).strip() : null;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }
}
