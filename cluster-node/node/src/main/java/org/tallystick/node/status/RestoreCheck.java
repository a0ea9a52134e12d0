package org.tallystick.node.status;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.storage.RestorePoint;
import org.tallystick.node.storage.StorageException;

/**
 * Decides whether a member that was restored by itself may enter its first election. Of two members that differ, the one with
 * less of the record exits, and the other waits. So the newer history is never lost to a majority that has the older one.
 */
public final class RestoreCheck {
    /** After this time a majority may start without the other members, as it could in earlier releases. */
    public static final Duration PATIENCE = Duration.ofSeconds(30);

    /** What a member's status says until its first comparison has ended. */
    public static final String ASKING = "asks the other members for their restore points";

    /** The beginning of what a member says about one with another point. */
    public static final String DIFFERENCE = "the restore points differ";

    private static final String MANUAL = "See 'Copies that differ' in docs/operating/takeover.md";

    private RestorePoint.Note own;

    /** Of the last member that had less. That member exits, and the operator must still learn why this one waits. */
    private String lastDifference;

    /** What the member still waits for, or null. Throws a {@link StorageException} if the member must not start. */
    public String obstacle(RestorePoint.Note note, List<PeerView> peers, Duration waited) {
        own = note;
        List<PeerView> differing = peers.stream()
                .filter(peer -> peer.restored() != null && !peer.restored().equals(own.point()))
                .toList();
        differing.forEach(this::refuseUnlessAhead);
        if (!differing.isEmpty()) {
            lastDifference =
                    difference(differing.get(0)) + ". This member waits until that one is restored from the same copy";
            return lastDifference;
        }
        if (peers.stream().noneMatch(peer -> own.point().equals(peer.restored()))) {
            peers.stream().filter(PeerView::hasUnrestoredLog).forEach(RestoreCheck::refuseBeside);
        }
        String silent = peers.stream()
                .filter(peer -> peer.state() == NodeStatus.State.UNREACHABLE)
                .map(PeerView::toString)
                .collect(Collectors.joining(" and "));
        boolean isDecided = peers.stream().anyMatch(peer -> peer.state() == NodeStatus.State.UP)
                || own.stage() != RestorePoint.Stage.AWAITS_ALL && waited.compareTo(PATIENCE) >= 0;
        if (silent.isEmpty() || isDecided) {
            return null;
        }
        return lastDifference != null
                ? lastDifference
                : "was restored to event " + own.point().eventSeq() + ", and waits to compare that with " + silent;
    }

    private void refuseUnlessAhead(PeerView peer) {
        boolean isAhead = RestorePoint.ORDER.compare(own.point(), peer.restored()) > 0;
        if (!isAhead) {
            throw new StorageException(
                    difference(peer) + ". Restore this member again, from that member's copy of the backup. " + MANUAL);
        }
        if (peer.state() == NodeStatus.State.UP) {
            throw new StorageException(difference(peer)
                    + ". The others already run without it. To keep what they lack, stop them, and restore them from this"
                    + " member's copy of the backup. " + MANUAL);
        }
    }

    private static void refuseBeside(PeerView peer) {
        throw new StorageException("this member was restored, but " + peer + " runs on a log that was not. Restore all"
                + " members, or reseed this one if the others hold the exchange. " + MANUAL);
    }

    private String difference(PeerView peer) {
        int order = Long.compare(own.point().eventSeq(), peer.restored().eventSeq());
        return DIFFERENCE + ": this member has " + own.point() + ", and " + peer + " has " + peer.restored()
                + (order == 0 ? "" : ". " + (order > 0 ? "This member" : "Member " + peer.id()) + " has more");
    }
}
