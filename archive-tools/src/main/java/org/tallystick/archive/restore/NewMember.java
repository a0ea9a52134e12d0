package org.tallystick.archive.restore;

import java.io.IOException;
import java.util.List;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.storage.MemberCount;
import org.tallystick.node.storage.Reseed;
import org.tallystick.node.storage.StorageException;

/** Copies the record to a future member while its cluster still trades. It counts as empty until it has caught up. */
public final class NewMember {
    private NewMember() {}

    /** Returns the bytes copied. It can be cut off at any moment, and repeated. */
    public static long seed(NodeConfig node, List<? extends NodeSource> peers, JobProgress progress)
            throws IOException {
        if (peers.stream().allMatch(peer -> peer.log() == null)) {
            throw new StorageException("no member that has a log answers, so there is nothing to copy");
        }
        try (NodeCopy copy = new NodeCopy(node)) {
            if (NodeCopy.holdsData(node.folder()) && !Reseed.hasStartedEmpty(node.folder())) {
                throw new StorageException(node.folder() + " holds data, and a new member needs an empty folder");
            }
            // Before the genesis there is no event to copy, and the leader has the whole log.
            RecordSpan span = peers.stream().allMatch(peer -> peer.events() == null || EventReader.clusterId(peer) == 0)
                    ? null
                    : ReseedPlan.fromPeer(peers, progress).span();
            MemberCount.remove(node.folder());
            Reseed.noteEmptyStart(node.folder());
            copy.beginAnew();
            if (span != null) {
                copy.write(span, progress);
            }
            copy.finish();
            return span == null ? 0 : span.bytes();
        }
    }
}
