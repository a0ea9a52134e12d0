package org.tallystick.terminal.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.restore.RecordSpan;
import org.tallystick.archive.restore.ReseedCheck;
import org.tallystick.archive.restore.ReseedPlan;
import org.tallystick.archive.source.MemberArchives;
import org.tallystick.archive.source.NodeArchive;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.storage.CopyNote;
import org.tallystick.node.storage.DataFolder;
import org.tallystick.node.storage.Reseed;
import org.tallystick.terminal.console.Figures;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.SharedOptions;
import picocli.CommandLine.Option;

/** How a stopped node is reseeded, on this machine's cluster or on its own machine; a mixin of both commands. */
final class ReseedOptions extends SharedOptions {
    private static final Duration CATCH_UP = Duration.ofSeconds(10);

    @Option(
            names = "--from",
            paramLabel = "FOLDER",
            description = "Copy the record from a backup, or from the folder of another node.")
    private Path from;

    @Option(
            names = "--from-peer",
            description =
                    "Copy the snapshots and the record of another member. The default once the members have purged.")
    private boolean isFromPeer;

    @Option(names = "--delete", description = "Delete what was there instead of moving it aside.")
    private boolean isDelete;

    @Option(
            names = "--force",
            description = "Reseed although another member is unavailable or lacks a part of this node's log."
                    + " Acknowledged orders may be lost.")
    private boolean isForced;

    /** Reseeds a node on its own machine, from the archives of the other members. */
    void reseedOverNetwork(NodeConfig node, Consumer<String> warn, Consumer<String> say) throws IOException {
        try {
            // Only the lock is conclusive: in another container, a process id means another process.
            DataFolder.take(node.folder()).close();
        } catch (IllegalStateException e) {
            throw new IllegalStateException("node " + node.memberId() + " is running: stop it first", e);
        }
        try (MemberArchives peers = MemberArchives.ofPeers(node);
                Progress progress = progress("reseeding", "bytes")) {
            if (peers.answering().stream().allMatch(peer -> peer.log() == null)) {
                throw new IllegalStateException("node " + node.memberId() + " is not emptied: no other member "
                        + (peers.answering().isEmpty() ? "answers" : "has a log")
                        + ", so there is no source for its data");
            }
            List<String> silent = peers.silent().stream()
                    .map(id -> "the member at " + node.members().get(id) + " does not answer")
                    .toList();
            checkOthersHaveLog(node, silent, () -> refreshed(peers), warn);
            reseed(node, peers.answering(), progress, say);
        }
    }

    private static List<NodeArchive> refreshed(MemberArchives peers) {
        peers.answering().forEach(NodeArchive::refresh);
        return peers.answering();
    }

    /** Throws unless every other member has the node's log. {@code unreadable} has a line for each that is not read. */
    void checkOthersHaveLog(
            NodeConfig node,
            List<String> unreadable,
            Supplier<List<? extends NodeSource>> readable,
            Consumer<String> warn) {
        List<String> obstacles =
                unreadable.isEmpty() ? ReseedCheck.obstacles(node.folder(), readable, CATCH_UP) : unreadable;
        if (!obstacles.isEmpty() && !isForced) {
            throw new IllegalStateException("node " + node.memberId() + " is not emptied, because acknowledged orders"
                    + " could be lost: " + String.join("; ", obstacles) + ". Start the other members, and repeat this"
                    + " when they have caught up. If they never can, --force accepts the loss");
        }
        obstacles.forEach(warn);
    }

    /** Reseeds a node whose readable peers these are, and says what it did. */
    void reseed(NodeConfig node, List<? extends NodeSource> peers, Progress progress, Consumer<String> say)
            throws IOException {
        check(from == null || !isFromPeer, "--from and --from-peer: give only one of them");
        check(
                from == null
                        || !from.toAbsolutePath()
                                .normalize()
                                .equals(node.folder().toAbsolutePath().normalize()),
                "--from " + from + ": that is the node's own folder");
        try (NodeSource named = from == null ? null : Backup.orNode(from)) {
            ReseedPlan plan = named != null
                    ? ReseedPlan.from(named, peers, progress)
                    : isFromPeer || ReseedPlan.needsCopy(peers) ? ReseedPlan.fromPeer(peers, progress) : null;
            if (plan != null) {
                plan.verify(progress);
                progress.clear();
            }
            empty(node, say);
            if (plan != null) {
                plan.run(node, progress);
                progress.clear();
                RecordSpan span = plan.span();
                say.accept("has a copy of " + span.source().name() + " up to event "
                        + span.eventsTo().eventSeq() + ", " + Figures.bytes(span.bytes())
                        + ". It gets the rest from its leader");
            }
        }
    }

    private void empty(NodeConfig node, Consumer<String> say) {
        int others = node.members().size() - 1;
        // A part of a copy is worth nothing.
        if (isDelete || CopyNote.exists(node.folder())) {
            Reseed.delete(node.folder(), others);
            say.accept("emptied, what was there is deleted");
        } else {
            say.accept("emptied, what was there is in " + Reseed.moveAside(node.folder(), others));
        }
    }
}
