package org.tallystick.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.tallystick.base.AtomicFile;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.status.PeerView;
import org.tallystick.node.storage.DataCheck;
import org.tallystick.node.storage.DataFolder;
import org.tallystick.node.storage.HighWaterMarkFile;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.MemberCount;
import org.tallystick.node.storage.Reseed;
import org.tallystick.node.storage.StorageException;

/**
 * The rules by which a node's folder moves to a cluster of another size. A majority of the old size need not overlap a
 * majority of the new size. So an old majority must be impossible before a new one acts, and the new majority must hold
 * every committed entry.
 *
 * <ul>
 *   <li><b>Growing.</b> An old member waits until all members report the new size, and the new members are guarded as
 *       empty. An empty member votes only after learning every member's log, and only for the best log.
 *   <li><b>Shrinking.</b> Members retire permanently, and their last logs count as votes. A member stays only if it
 *       would win that election.
 * </ul>
 */
public final class Membership {
    private static final String RETIRED = "retired.txt";
    private static final String MANUAL = "docs/operating/members.md";

    private final NodeConfig node;
    private final Path folder;
    private final int listed;

    /** The end of a member's log. The text form is the receipt of a retired member. */
    public record LogEnd(int memberId, long term, long position) {
        /** Reads what {@link #toString} wrote. */
        public static LogEnd parse(String text) {
            if (!text.matches("\\d(:\\d{1,18}){2}")) {
                throw new IllegalArgumentException(
                        "'" + text + "' is not a receipt of 'tally node retire', such as 2:7:81920");
            }
            String[] parts = text.split(":");
            return new LogEnd(Integer.parseInt(parts[0]), Long.parseLong(parts[1]), Long.parseLong(parts[2]));
        }

        /** Whether this log is at least as up to date as the other, so that the other member would grant a vote. */
        public boolean covers(LogEnd other) {
            return term == other.term ? position >= other.position : term > other.term;
        }

        @Override
        public String toString() {
            return memberId + ":" + term + ":" + position;
        }
    }

    public Membership(NodeConfig node) {
        this.node = node;
        this.folder = node.folder();
        this.listed = Math.max(1, node.members().size());
    }

    /** Fails the start if the cluster's size differs from the one recorded in the folder. */
    void admit() {
        if (needsAgreement()) {
            throw new StorageException(mismatch() + ". Only 'tally node run' can add members; see " + MANUAL);
        }
    }

    /** Records the cluster's size if the folder has none. The caller has locked the folder and checked the data. */
    void note() {
        if (MemberCount.read(folder).isEmpty()) {
            MemberCount.of(listed).write(folder);
        }
    }

    /** Whether the node must first agree on the size with the other members. Throws if the node must not start. */
    boolean needsAgreement() {
        refuseRetired();
        if (noted().members() > listed) {
            throw new StorageException(mismatch() + ": it could split the history. Give it the cluster's current"
                    + " members. To remove members, see " + MANUAL);
        }
        return !noted().equals(MemberCount.of(listed));
    }

    /** Checks a folder without a recorded size, such as a replaced disk, against the running members. */
    void checkUnnoted() {
        if (MemberCount.read(folder).isEmpty()) {
            for (PeerView peer : PeerView.around(node)) {
                if (peer.isVoting() && peer.members() != listed && node.memberId() < peer.members()) {
                    throw new StorageException(peer + " runs in a cluster of " + peer.members()
                            + ", but this node's settings list " + listed + ". Give all nodes the same members");
                }
            }
        }
    }

    /**
     * Marks the size as changing. Call before the node reports the new size: a peer may act on that report, so
     * returning to the old size needs an agreement too.
     */
    void propose() {
        new MemberCount(noted().members(), true).write(folder);
    }

    /** Records the new size and returns null if all members are ready. Otherwise returns what is missing. */
    String agree() {
        int before = noted().members();
        Optional<String> missing = PeerView.around(node).stream()
                .map(peer -> obstacle(peer, before))
                .filter(Objects::nonNull)
                .findFirst();
        if (missing.isEmpty()) {
            MemberCount.of(listed).write(folder);
        }
        return missing.map(text -> "waits to form a cluster of " + listed + ": " + text)
                .orElse(null);
    }

    private String obstacle(PeerView peer, int before) {
        if (peer.state() == NodeStatus.State.UNREACHABLE) {
            return peer + " does not answer by TCP";
        }
        if (peer.members() != listed) {
            return peer + " runs with a list of " + peer.members() + ". Restart it with the same members";
        }
        if (peer.id() < before || peer.state() == NodeStatus.State.WAITING) {
            return null;
        }
        return peer.isVoting()
                ? peer
                        + " does not wait for this cluster's log. If the cluster has grown already, this node's folder is"
                        + " an old copy: move it away. Otherwise stop that member, and seed it in an empty folder"
                : peer + " is starting";
    }

    /**
     * Keeps a stopped node from ever starting on this folder again, and returns the receipt. Idempotent.
     *
     * @throws IllegalStateException if the node is running, or may lack acknowledged log entries; nothing changes then
     */
    public LogEnd retire() {
        try (DataFolder taken = take()) {
            LogEnd end = logEnd(taken);
            Files.writeString(folder.resolve(RETIRED), "This member has left its cluster. Receipt: " + end + "\n");
            AtomicFile.force(folder);
            return end;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write to " + folder + ": " + e.getMessage(), e);
        }
    }

    /** Lets a stopped node start with the shorter member list in its settings. Idempotent. */
    public void shrink(List<LogEnd> receipts) {
        try (DataFolder taken = take()) {
            refuseRetired();
            int before = MemberCount.read(folder)
                    .orElseThrow(() -> new StorageException(folder + " has not noted its cluster's size. Start the"
                            + " node once with this build and the old members"))
                    .members();
            for (LogEnd receipt : receipts) {
                if (receipt.memberId < listed) {
                    throw new StorageException("the settings still list member " + receipt.memberId
                            + ". Remove it from members first; only the last members can leave");
                }
            }
            if (before < listed) {
                throw new StorageException(mismatch() + ", which is more");
            }
            if (before > listed) {
                checkStays(logEnd(taken), before, listed, receipts);
                MemberCount.of(listed).write(folder);
            }
        }
    }

    /** Throws unless the receipts show that this stopped node's log may stay in a cluster of {@code after} members. */
    public void checkStays(int after, List<LogEnd> receipts) {
        try (DataFolder taken = take()) {
            checkStays(logEnd(taken), listed, after, receipts);
        }
    }

    private static void checkStays(LogEnd own, int before, int after, List<LogEnd> receipts) {
        int needed = firstToRetire(before, after);
        List<LogEnd> leaving =
                receipts.stream().filter(each -> each.memberId < before).toList();
        if (leaving.stream().map(LogEnd::memberId).distinct().count() < needed) {
            throw new StorageException("going from " + before + " members to " + after + " needs the receipts of "
                    + needed + " of the members " + after + " to " + (before - 1));
        }
        if (leaving.stream()
                        .filter(own::covers)
                        .map(LogEnd::memberId)
                        .distinct()
                        .count()
                < needed) {
            throw new StorageException("member " + own.memberId + " may lack acknowledged orders: its log ends in term "
                    + own.term + " at " + own.position + ", before that of a retired member. Run it with the old"
                    + " members until it has caught up");
        }
    }

    /** How many members retire while the others still trade: all that leave, or as many as a majority can spare. */
    public static int firstToRetire(int before, int after) {
        return Math.min((before - 1) / 2, before - after);
    }

    private DataFolder take() {
        if (!Reseed.hasLog(folder) || !Reseed.mayBeSource(folder)) {
            throw new StorageException(folder + " does not hold all the log that member " + node.memberId()
                    + " may have acknowledged. Run it with the old members until it has caught up");
        }
        try {
            return DataFolder.take(folder);
        } catch (IllegalStateException e) {
            throw new IllegalStateException("node " + node.memberId() + " is running: stop it first", e);
        }
    }

    private LogEnd logEnd(DataFolder taken) {
        DataCheck check = new DataCheck(
                taken,
                node.memberId(),
                node.storage(),
                HighWaterMarkFile.read(folder, node.durability() == Durability.DISK));
        check.run();
        List<LogEntries.Entry> terms = new LogEntries(taken.cluster()).terms();
        return new LogEnd(node.memberId(), terms.get(terms.size() - 1).termId(), check.logEnd());
    }

    private void refuseRetired() {
        if (Files.exists(folder.resolve(RETIRED))) {
            throw new StorageException("the folder " + folder + " is that of a retired member. To add this node again,"
                    + " move the folder away, and see " + MANUAL);
        }
    }

    private MemberCount noted() {
        return MemberCount.read(folder).orElse(MemberCount.of(listed));
    }

    private String mismatch() {
        return "the folder " + folder + " belongs to a cluster of " + noted().members()
                + ", but this node's settings list " + listed;
    }
}
