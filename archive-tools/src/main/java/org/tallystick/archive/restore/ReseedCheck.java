package org.tallystick.archive.restore;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.tallystick.archive.source.NodeArchive;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.node.storage.HighWaterMarkFile;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.RecordingEnd;
import org.tallystick.node.storage.Reseed;
import org.tallystick.node.storage.ReseedNote;
import org.tallystick.node.storage.StorageException;

/**
 * Checks that every other member has a node's log before the node is emptied. An emptied node votes for any candidate,
 * so a member that lacks acknowledged entries could become the leader, and truncate them everywhere.
 */
public final class ReseedCheck {
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private ReseedCheck() {}

    /**
     * Returns a line for each member that lacks a part of the stopped node's log.
     *
     * @param members reads the other members as they are now
     * @param patience how long a running member may take to catch up
     */
    public static List<String> obstacles(Path node, Supplier<List<? extends NodeSource>> members, Duration patience) {
        long beganNs = System.nanoTime();
        List<? extends NodeSource> first = members.get();
        long longest = first.stream()
                .mapToLong(member -> agreedEnd(member, first))
                .max()
                .orElse(0);
        // Entries that no other member has were never acknowledged, unless the node knew them to be committed.
        long needed = Math.max(committed(node), Math.min(possibleEnd(node), longest));
        while (true) {
            List<? extends NodeSource> now = members.get();
            List<? extends NodeSource> behind = now.stream()
                    .filter(member -> agreedEnd(member, now) < needed)
                    .toList();
            if (behind.stream().noneMatch(NodeSource::isLive) || System.nanoTime() - beganNs >= patience.toNanos()) {
                return behind.stream()
                        .map(member -> member.name() + " has the log up to position " + agreedEnd(member, now)
                                + ", and needs it up to " + needed)
                        .toList();
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    private static long committed(Path node) {
        HighWaterMark mark = HighWaterMarkFile.read(node, false).mark();
        return mark == null ? 0 : mark.logPosition();
    }

    /** How far the node may have acknowledged the log. That is unknown if it has lost data. */
    private static long possibleEnd(Path node) {
        try {
            Recording log = NodeFolder.open(node).log();
            if (log == null
                    || Reseed.hasStartedEmpty(node)
                    || ReseedNote.read(node).exists()) {
                return Long.MAX_VALUE;
            }
            RecordingEnd end = RecordingEnd.find(log, committed(node), frame -> {});
            return end.isTorn() || end.position() < committed(node) ? Long.MAX_VALUE : end.position();
        } catch (StorageException | UncheckedIOException e) {
            return Long.MAX_VALUE;
        }
    }

    /** The end of a member's log, without a tail that a later leader has replaced at other members. */
    private static long agreedEnd(NodeSource member, List<? extends NodeSource> all) {
        long lastTerm =
                terms(member).stream().mapToLong(LogEntries.Entry::termId).max().orElse(Long.MAX_VALUE);
        return all.stream()
                .flatMap(other -> terms(other).stream())
                .filter(term -> term.termId() > lastTerm)
                .mapToLong(LogEntries.Entry::termBase)
                .reduce(end(member), Math::min);
    }

    private static List<LogEntries.Entry> terms(NodeSource member) {
        return member instanceof NodeFolder folder ? folder.terms() : List.of();
    }

    private static long end(NodeSource member) {
        Recording log = member.log();
        if (log == null) {
            return 0;
        }
        if (member instanceof NodeArchive archive) {
            return archive.recorded(log);
        }
        return log.isStopped()
                ? log.stopPosition()
                : RecordingEnd.find(log, committed(member.path()), frame -> {}).position();
    }
}
