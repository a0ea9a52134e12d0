package org.tallystick.archive.listing;

import static org.tallystick.archive.listing.NodeListing.UNKNOWN;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.tallystick.archive.listing.NodeListing.LogLine;
import org.tallystick.archive.listing.NodeListing.TermLine;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.archive.source.LogReader;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;

/** Looks at the Raft log: its first entry, its last term of Aeron's or all of it, and the begins of the terms. */
final class LogSurvey {
    private static final int STEP = 8192;

    final List<TermLine> terms = new ArrayList<>();
    /** Null where there is no log. */
    final LogLine line;

    long end;

    private final NodeSource node;
    private final Recording log;
    private final LogEntry entry = new LogEntry();

    LogSurvey(NodeSource node, boolean isEverything, LongConsumer progress, List<String> problems) {
        this.node = node;
        this.log = node.log();
        if (log == null) {
            problems.add("there is no log: nothing was recorded yet");
            line = null;
            return;
        }
        // Before the end is looked for, which may lie further when it is found.
        long committed = node.committed();
        boolean isFolder = node instanceof NodeFolder;
        if (isFolder) {
            ((NodeFolder) node).terms().forEach(this::addTerm);
        }
        long begin = log.startPosition();
        long firstTimeNs = hasEntry(begin) ? entry.timeNs() : UNKNOWN;
        long count = read(isEverything ? begin : lastTerm(), isEverything && !isFolder, progress, problems);
        line = new LogLine(
                begin,
                end,
                committed,
                firstTimeNs,
                firstTimeNs == UNKNOWN ? UNKNOWN : entry.timeNs(),
                isEverything ? count : UNKNOWN);
    }

    /** Reads the entry that begins at a position; false where none does. */
    private boolean hasEntry(long begin) {
        if (begin < log.startPosition() || log.isStopped() && begin >= log.stopPosition()) {
            return false;
        }
        try (LogReader reader = new LogReader(node.frames(log, begin, begin + log.termLength()))) {
            return reader.next(entry);
        }
    }

    /** Begin of the last term of Aeron's that holds an entry. */
    private long lastTerm() {
        long term = EventReader.lastTerm(log, each -> hasEntry(each * log.termLength()));
        return Math.max(log.startPosition(), term * log.termLength());
    }

    /** Reads to the end, and answers the number of entries. */
    private long read(long from, boolean isCollectingTerms, LongConsumer progress, List<String> problems) {
        long count = 0;
        try (LogReader reader = new LogReader(node.frames(log, from, Long.MAX_VALUE))) {
            long seen = from;
            while (reader.next(entry)) {
                if (isCollectingTerms && entry.kind() == LogEntry.Kind.NEW_TERM) {
                    onTerm();
                }
                if (reader.isAtEntryEnd() && ++count % STEP == 0) {
                    progress.accept(reader.end() - seen);
                    seen = reader.end();
                }
            }
            progress.accept(reader.end() - seen);
            end = reader.end();
            if (reader.damage() != null) {
                problems.add("the log is damaged after " + end + ": " + reader.damage());
            }
        }
        return count;
    }

    private void onTerm() {
        long begin = entry.position();
        if (!terms.isEmpty()) {
            TermLine last = terms.remove(terms.size() - 1);
            terms.add(new TermLine(last.id(), last.leader(), last.beginPosition(), begin, last.timeNs()));
        }
        terms.add(new TermLine(entry.termId(), entry.leaderId(), begin, UNKNOWN, entry.timeNs()));
    }

    /** A term begins with the entry that names its leader. */
    private void addTerm(LogEntries.Entry term) {
        boolean isNamed =
                hasEntry(term.termBase()) && entry.kind() == LogEntry.Kind.NEW_TERM && entry.termId() == term.termId();
        int leader = isNamed ? entry.leaderId() : UNKNOWN;
        terms.add(new TermLine(term.termId(), leader, term.termBase(), term.logPosition(), term.timeNs()));
    }
}
