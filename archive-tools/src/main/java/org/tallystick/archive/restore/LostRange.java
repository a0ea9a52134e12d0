package org.tallystick.archive.restore;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.archive.source.LogReader;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.codecs.schema.CommandView;
import org.tallystick.codecs.schema.Names;
import org.tallystick.node.access.Fence;
import org.tallystick.node.access.TakeoverMark;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageException;

/**
 * The events of an old site that the site which took over lacks.
 *
 * @param restoredSeq the last event that both have
 * @param lastSeq the retirement, or the end of the record
 * @param evidence where the restore point comes from
 * @param gaps why the site may have acknowledged more than these events
 */
public record LostRange(long restoredSeq, long lastSeq, boolean isRetired, String evidence, List<String> gaps) {
    private record Point(long seq, String evidence) {}

    /**
     * Finds the restore point in the retirement, else in the marks.
     *
     * @param givenSeq overrides both, unless it is null
     * @throws StorageException if nothing gives a restore point of this history
     */
    public static LostRange of(
            NodeSource node, Map<Path, TakeoverMark> marks, Long givenSeq, Consumer<String> warnings) {
        SiteHistory site = new SiteHistory(node);
        Point point = givenSeq == null ? find(node, site, marks, warnings) : new Point(givenSeq, "--after-event");
        boolean isRetired = site.retirement != null;
        List<String> gaps = new ArrayList<>();
        try (EventReader reader = new EventReader(node)) {
            reader.seekEnd();
            long endSeq = reader.nextSeq() - 1;
            if (reader.firstSeq() - 1 > point.seq) {
                gaps.add("events " + (point.seq + 1) + " to " + (reader.firstSeq() - 1)
                        + " are purged. Name the old site's backup with another --backup");
            }
            if (endSeq < point.seq) {
                gaps.add("the record ends with event " + endSeq + ", before the restore point. Try another node");
            }
            if (!isRetired && !node.isLive()) {
                checkEnd(node, reader, gaps);
            }
            return new LostRange(
                    point.seq, isRetired ? site.retirement.seq() : endSeq, isRetired, point.evidence, gaps);
        }
    }

    private static Point find(
            NodeSource node, SiteHistory site, Map<Path, TakeoverMark> marks, Consumer<String> warnings) {
        long clusterId = EventReader.clusterId(node);
        SiteHistory.Retirement retirement = site.retirement;
        NavigableMap<Long, Point> points = new TreeMap<>();
        Set<Long> diverged = new HashSet<>();
        marks.forEach((file, mark) -> {
            if (mark.clusterId() != clusterId) {
                warnings.accept(TakeoverMark.ignored(file, Fence.Verdict.OTHER_EXCHANGE.text));
            } else if (!mark.isSignedBy(key -> true)) {
                warnings.accept(TakeoverMark.ignored(file, "it is unsigned, or was changed"));
            } else if (mark.id() > site.ownId && hasOtherHash(node, mark, retirement != null)) {
                diverged.add(mark.id());
                warnings.accept(TakeoverMark.ignored(
                        file,
                        "it continues another history: this record lacks its hash at event " + mark.restoredSeq()));
            } else if (mark.id() > site.ownId) {
                points.put(mark.id(), new Point(mark.restoredSeq(), "the mark " + file));
            }
        });
        diverged.removeAll(points.keySet());
        // The successor's successor can retire a site too, and its restore point is not in this history.
        boolean isSettled = retirement != null && !diverged.contains(retirement.takeoverId());
        if (!isSettled && points.isEmpty()) {
            throw new StorageException(
                    node.name()
                            + " has no retirement or mark that gives a restore point in its history. If this is the old site, name the marked backup with --backup, or the last restored event with --after-event");
        }
        Point point = isSettled
                ? new Point(retirement.restoredSeq(), "the retirement by takeover " + retirement.takeoverId())
                : points.lastEntry().getValue();
        points.values().stream()
                .filter(other -> other.seq != point.seq)
                .forEach(other -> warnings.accept(other.evidence
                        + " has another restore point. If its site is the one that runs, add --after-event "
                        + other.seq));
        return point;
    }

    /** A purged event cannot be compared, nor one that a lagging node has not received. */
    private static boolean hasOtherHash(NodeSource node, TakeoverMark mark, boolean isComplete) {
        try (EventReader reader = new EventReader(node)) {
            reader.seekEnd();
            if (mark.restoredSeq() >= reader.nextSeq()) {
                return isComplete;
            }
            reader.seekSeq(mark.restoredSeq() + 1);
            return mark.restoredSeq() >= reader.firstSeq() && reader.runningHash() != mark.restoredHash();
        }
    }

    /** A node logs a command before it is acknowledged, and may die before it has recorded the events. */
    private static void checkEnd(NodeSource node, EventReader atEnd, List<String> gaps) {
        HighWaterMark applied = node.mark();
        long from = atEnd.logPositionBefore();
        if (applied != null && applied.eventSeq() < atEnd.nextSeq()) {
            from = Math.max(from, applied.logPosition());
        }
        Recording log = node.log();
        if (log == null) {
            return;
        }
        long commands = 0;
        LogEntry entry = new LogEntry();
        CommandView command = new CommandView(new Names());
        try (LogReader reader = new LogReader(node.frames(log, LogReader.beginBefore(log, from), Long.MAX_VALUE), from)
                .underRulesOf(node)) {
            while (reader.next(entry)) {
                if (entry.position() > from
                        && entry.kind() == LogEntry.Kind.MESSAGE
                        && command.wrap(entry.bytes()).isMessage()
                        && mayChangeState(command)) {
                    commands++;
                }
            }
        }
        if (commands > 0) {
            gaps.add("the log ends with " + commands
                    + " commands without recorded events, which may have been acknowledged. See: tally log dump commands --from-position "
                    + (from + 1) + " " + node.option());
        }
    }

    /** Gateways and terminals send queries and notes all the time, and these have no events. */
    private static boolean mayChangeState(CommandView command) {
        return command.sender().isSequenced()
                && !command.message().name().matches(".*(List|Status|Indicative)Request|Session(Note|Memo)");
    }
}
