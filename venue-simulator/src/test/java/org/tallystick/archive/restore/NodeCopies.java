package org.tallystick.archive.restore;

import java.io.IOException;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.node.NodeConfig;

/** Reaches the copy of a reseed, without the peers' archives. */
public final class NodeCopies {
    private NodeCopies() {}

    public static void write(NodeConfig member, RecordSpan span) throws IOException {
        try (NodeCopy copy = new NodeCopy(member)) {
            copy.begin();
            copy.write(span, JobProgress.NONE);
            copy.finish();
        }
    }
}
