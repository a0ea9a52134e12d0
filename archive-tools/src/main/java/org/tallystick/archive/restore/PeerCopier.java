package org.tallystick.archive.restore;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Consumer;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.MemberArchives;
import org.tallystick.archive.source.NodeArchive;
import org.tallystick.archive.source.NodeLostException;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.RecordCopier;
import org.tallystick.node.storage.StorageException;

/** Reseeds a member that has started empty, from the archives of the others. */
public final class PeerCopier implements RecordCopier {
    @Override
    public String copy(NodeConfig node, Consumer<String> say) {
        try (MemberArchives others = MemberArchives.ofPeers(node)) {
            List<NodeArchive> peers = others.answering();
            if (peers.stream().allMatch(peer -> peer.log() == null)) {
                return "waits for a reseed: no member that has a log answers. If none has one, restore a backup";
            }
            copy(node, peers, say);
            return null;
        } catch (NodeLostException | StorageException | AccessRefusedException e) {
            return "waits for a reseed: " + e.getMessage();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void copy(NodeConfig node, List<NodeArchive> peers, Consumer<String> say) throws IOException {
        try (NodeCopy copy = new NodeCopy(node)) {
            try {
                RecordSpan span = ReseedPlan.fromPeer(peers, JobProgress.NONE).span();
                say.accept("reseeds itself: copies " + (span.bytes() >> 20) + " MiB from "
                        + span.source().name() + ", up to event "
                        + span.eventsTo().eventSeq());
                copy.beginAnew();
                copy.write(span, JobProgress.NONE);
            } catch (StorageException e) {
                if (ReseedPlan.needsCopy(peers)) {
                    throw e;
                }
                // As before the genesis, when there is no event to copy. The leader still has the whole log.
                copy.beginAnew();
            }
            copy.finish();
        }
    }
}
