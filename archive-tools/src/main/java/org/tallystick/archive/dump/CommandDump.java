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
        try (EventReader reader = new EventReader(node)) {
            if (filter.fromSeq > 1) {
                reader.seekSeq(filter.fromSeq);
                from = Math.max(from, orEnd(reader.logPositionBehind()));
            }
            if (filter.fromTimeNs > Long.MIN_VALUE) {
                reader.seekEngineTime(filter.fromTimeNs);
                from = Math.max(from, reader.logPositionBefore() + 1);
            }
        }
        return from;
    }

    private long to() {
        if (filter.toSeq == Long.MAX_VALUE) {
            return Long.MAX_VALUE;
        }
        try (EventReader reader = new EventReader(node)) {
            reader.seekSeq(filter.toSeq);
            return orEnd(reader.logPositionBehind());
        }
    }

    private static long orEnd(long position) {
        return position == EventReader.UNKNOWN ? Long.MAX_VALUE : position;
    }
}
