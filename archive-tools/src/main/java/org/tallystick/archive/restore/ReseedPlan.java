package org.tallystick.archive.restore;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.purge.Bound;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.storage.Reseed;
import org.tallystick.node.storage.StorageException;

/** Gives one member a copy of the record, from which it can catch up with the others even if they have purged. */
public record ReseedPlan(RecordSpan span) {
    /** Whether an empty member could not get the record from its first entry on. */
    public static boolean needsCopy(List<? extends NodeSource> peers) {
        return peers.stream()
                .anyMatch(peer -> hasRecord(peer)
                        && (peer.log().startPosition() > 0 || peer.events().startPosition() > 0));
    }

    /** Plans to copy all that the peer with the longest record has. */
    public static ReseedPlan fromPeer(List<? extends NodeSource> peers, JobProgress progress) {
        NodeSource longest = peers.stream()
                .filter(ReseedPlan::hasRecord)
                .max(Comparator.comparingLong(NodeSource::committed))
                .orElseThrow(() ->
                        new StorageException("no other member can be read: start them, or name a backup with --from"));
        return from(longest, peers, progress);
    }

    /**
     * Plans to copy as much of a record as the peers have.
     *
     * @throws StorageException if a peer's history has diverged, or the peer no longer has what follows the record
     */
    public static ReseedPlan from(NodeSource source, List<? extends NodeSource> peers, JobProgress progress) {
        List<? extends NodeSource> others =
                peers.stream().filter(ReseedPlan::hasRecord).toList();
        if (others.isEmpty()) {
            throw new StorageException("no other member can be read, so nothing shows that " + source.name()
                    + " is their record. Start them; if all are lost, use 'tally backup restore'");
        }
        Bound kept = new Bound(
                "the peers",
                others.stream()
                        .mapToLong(peer -> peer.log().startPosition())
                        .min()
                        .orElseThrow(),
                others.stream()
                        .mapToLong(peer -> peer.events().startPosition())
                        .min()
                        .orElseThrow());
        // What only the source has may be of a history that a restore has ended.
        long known = others.stream().mapToLong(NodeSource::committed).max().orElseThrow();
        RecordSpan span = RecordSpan.of(source, known, kept, progress);
        for (NodeSource peer : others) {
            if (peer.log().startPosition() >= span.logTo()
                    || peer.events().startPosition() >= span.eventsTo().position()) {
                throw new StorageException(source.name() + " ends at log position " + span.logTo() + ", and "
                        + peer.name() + " has purged what follows. Use a newer backup, or --from-peer");
            }
            if (!EventReader.haveSameHistory(source, peer, Math.min(span.logTo(), peer.committed()))) {
                throw new StorageException(
                        source.name() + " and " + peer.name() + " hold different records. Find the wrong"
                                + " one with 'tally log verify', and name a right one with --from");
            }
        }
        return new ReseedPlan(span);
    }

    private static boolean hasRecord(NodeSource peer) {
        return peer.log() != null && peer.events() != null && peer.committed() > 0;
    }

    /** Checks a backup's files against their sums. The frames of a node are checked while they are copied. */
    public void verify(JobProgress progress) {
        if (span.source() instanceof Backup backup) {
            backup.verify(backup.log(), span.logFrom(), span.logTo(), progress);
            backup.verify(backup.events(), span.eventsFrom(), span.eventsTo().position(), progress);
            span.snapshotRecordings()
                    .forEach(part -> backup.verify(part, part.startPosition(), part.stopPosition(), progress));
        }
    }

    /** Fills a folder that {@link Reseed} has emptied. It can be cut off at any moment, and repeated. */
    public void run(NodeConfig node, JobProgress progress) throws IOException {
        try (NodeCopy copy = new NodeCopy(node)) {
            copy.begin();
            copy.write(span, progress);
            copy.finish();
        }
    }
}
