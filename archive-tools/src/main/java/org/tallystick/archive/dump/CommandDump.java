package org.tallystick.archive.dump;

import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.archive.source.LogReader;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.schema.Names;
import org.tallystick.node.storage.StorageException;

/** Writes the committed entries of a node's log that a filter wants, each with what it led to. */
public record CommandDump(NodeSource node, DumpFilter filter, DumpFormat format) {
    private static final int ENTRIES_BETWEEN = 8192;

    /** Prepares a dump; a {@link StorageException} if the node has no log. */
    public CommandDump {
        if (node.log() == null) {
            throw new StorageException(node.name() + " has no log: nothing was recorded there yet");
        }
    }

    public DumpResult run(RowOutput output, JobProgress progress) {
        long through = Math.min(node.committed(), filter.toPosition);
        Names names = new Names();
        if (node.events() == null) {
            return run(output, null, names, filter.fromPosition, through, progress);
        }
        try (Outcomes outcomes = new Outcomes(node, filter, names)) {
            long from = from();
            outcomes.seek(begin(from), progress);
            return run(output, outcomes, names, from, Math.min(through, to()), progress);
        }
    }

    private DumpResult run(
            RowOutput output, Outcomes outcomes, Names names, long from, long through, JobProgress progress) {
        CommandRowWriter rows =
                CommandRowWriter.of(format, new CommandRowWriter.Wanted(filter, names, outcomes, from, through));
        LogEntry entry = new LogEntry();
        rows.clockReset = EventReader.lastClockReset(node, filter.toTimeNs);
        rows.begin(output);
        try (LogReader reader = new LogReader(node.frames(node.log(), begin(from), through)).underRulesOf(node)) {
            int entries = 0;
            while (!rows.isDone && reader.next(entry)) {
                rows.take(entry);
                if (++entries % ENTRIES_BETWEEN == 0) {
                    progress.onProgress("reading commands", "bytes", reader.end(), through);
                }
            }
            output.flush();
            rows.matcher.checkUnambiguous();
            String damage = reader.damage();
            return new DumpResult(
                    output.rows(), damage == null && outcomes != null ? outcomes.reader.damage() : damage);
        }
    }

    private long begin(long from) {
        return LogReader.beginBefore(node.log(), from);
    }

    private long from() {
        long from = filter.fromPosition;
        if (filter.fromSeq > 1) {
            from = Math.max(from, causeOf(filter.fromSeq));
        }
        if (filter.fromTimeNs > Long.MIN_VALUE) {
            from = Math.max(
                    from, EventReader.atEngineTime(node, filter.fromTimeNs).logPositionBefore() + 1);
        }
        return from;
    }

    private long to() {
        return filter.toSeq == Long.MAX_VALUE ? Long.MAX_VALUE : causeOf(filter.toSeq);
    }

    /** Log position of the entry that caused an event; the end if there is no such event yet. */
    private long causeOf(long seq) {
        long position = EventReader.atSeq(node, seq).logPositionBehind();
        return position == EventReader.UNKNOWN ? Long.MAX_VALUE : position;
    }
}
