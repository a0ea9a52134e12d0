package org.tallystick.archive.restore;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.agrona.CloseHelper;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.archive.source.LogReader;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.keys.KeyPrincipal;
import org.tallystick.engine.session.Generations;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.storage.CopyNote;
import org.tallystick.node.storage.DataFolder;
import org.tallystick.node.storage.MemberCount;
import org.tallystick.node.storage.ReseedNote;
import org.tallystick.node.storage.StorageException;

/** Fills the empty folders of members with one span of a backup. It can be cut off at any moment, and repeated. */
public final class Restore {
    private Restore() {}

    /** Throws {@link StorageException} if a folder holds other data than this restore would write. */
    public static void checkEmpty(List<Path> folders, RecordSpan span) {
        for (Path folder : folders) {
            if (!isEmpty(folder, span)) {
                throw new StorageException(folder + " holds data, and a restore overwrites nothing. Stop its node and"
                        + " move the folder away. Name it with --later to learn what the backup lacks");
            }
        }
    }

    /** Whether a node's folder holds nothing, only what this restore has written, or an older restore that never ran. */
    public static boolean isEmpty(Path folder, RecordSpan span) {
        return !NodeCopy.holdsData(folder) || NodeCopy.holds(folder, span) || NodeCopy.holdsUnused(folder, span);
    }

    /** Keeps a node from starting on an empty folder, where it would begin a new exchange, until a restore has filled it. */
    public static void reserve(Path folder) throws IOException {
        try (DataFolder taken = DataFolder.take(folder)) {
            if (!NodeCopy.holdsData(folder)) {
                CopyNote.write(taken.path());
            }
        }
    }

    /**
     * The lowest id for a takeover from a backup. No clock enters it, so members that restore separately get the same.
     *
     * @param keepsAddresses whether the new members may have the old site's addresses. That site would then ignore a mark from
     *     before its own generation, which after a wrong clock can be later than the record's time
     */
    public static long leastTakeoverId(Backup backup, boolean keepsAddresses) {
        long recordMs = backup.manifest().recordTime().toEpochMilli();
        try {
            return Math.max(recordMs, keepsAddresses ? EventReader.lastGeneration(backup, 1) + 1 : 1);
        } catch (StorageException e) {
            // The damage may lie after the restore point. The restore itself checks what it copies.
            return recordMs;
        }
    }

    /**
     * Restores an exchange that starts closed, until an operator opens it. No member can start before all have their copy:
     * empty members could elect a leader without data.
     *
     * @param isShard whether the cluster is one of several shards. It goes into the log, so it must be the same for all members
     */
    public static void run(List<NodeConfig> members, RecordSpan span, boolean isShard, JobProgress progress)
            throws IOException {
        // Closing a retired site would let an operator open it beside its successor.
        run(members, span, isShard, endsRetired(span) ? Generations.PLAIN_RESTORE : Generations.NO_TAKEOVER, progress);
    }

    /** The public keys that connected as bootstrap keys, for a backup that has no settings. It reads the whole log. */
    public static Set<String> loggedBootstrapKeys(NodeSource source) {
        Set<String> keys = new TreeSet<>();
        try (LogReader reader = new LogReader(source.frames(source.log()), Long.MAX_VALUE, () -> false)) {
            LogEntry entry = new LogEntry();
            while (reader.next(entry)) {
                KeyPrincipal proof = entry.kind() == LogEntry.Kind.CONNECTION_OPENED ? entry.proof() : null;
                if (proof != null && proof.isBootstrap()) {
                    keys.add(proof.publicKey());
                }
            }
        }
        return keys;
    }

    private static boolean endsRetired(RecordSpan span) {
        try {
            SiteHistory.Retirement retirement = new SiteHistory(span.source()).retirement;
            return retirement != null && retirement.seq() <= span.eventsTo().eventSeq();
        } catch (StorageException e) {
            // The damage may lie after the restore point. The restore itself checks what it copies.
            return false;
        }
    }

    /** The same for a takeover, whose id must also be the same for all members. */
    public static void run(
            List<NodeConfig> members, RecordSpan span, boolean isShard, long takeoverId, JobProgress progress)
            throws IOException {
        checkEmpty(members.stream().map(NodeConfig::folder).toList(), span);
        List<NodeCopy> copies = new ArrayList<>();
        try {
            for (NodeConfig member : members) {
                if (!NodeCopy.holds(member.folder(), span)
                        || !NodeCopy.isMarked(member.folder(), span, isShard, takeoverId)) {
                    copies.add(new NodeCopy(member));
                }
            }
            for (NodeCopy copy : copies) {
                if (isEmpty(copy.path(), span)) {
                    copy.beginAnew();
                } else {
                    copy.begin();
                }
                // The note of an earlier reseed would keep every member from being elected.
                ReseedNote.read(copy.path()).settle(Long.MAX_VALUE);
                MemberCount.remove(copy.path());
            }
            NodeCopy.checkRoom(copies, span);
            for (NodeCopy copy : copies) {
                copy.restore(span, isShard, takeoverId, progress);
                if (members.size() < members.get(0).members().size()) {
                    copy.note(span, isShard, takeoverId);
                }
            }
            for (NodeCopy copy : copies) {
                copy.finish();
            }
        } finally {
            CloseHelper.closeAll(copies);
        }
    }
}
