package org.tallystick.archive.dump;

import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.client.FrameReader;

/** Writes the events of a node that a filter wants; of a running node those that were recorded when it began. */
public record EventDump(NodeSource node, DumpFilter filter, DumpFormat format) {
    private static final int FRAMES_BETWEEN = 4096;

    /** Writes the events; a {@code StorageException} if the node has no event stream. */
    public DumpResult run(RowOutput output, JobProgress progress) {
        EventRowWriter rows = EventRowWriter.of(filter, format);
        rows.clockReset = EventReader.lastClockReset(node, filter.toTimeNs);
        rows.begin(output, node.isLive() ? node.committed() : Long.MAX_VALUE);
        try (EventReader reader = new EventReader(node, rows).topics(topics(filter))) {
            long first = firstSeq(reader);
            Definitions.before(node, first, rows.names, progress);
            long end = EventReader.end(node).position();
            reader.seekSeq(first);
            int frames = 0;
            while (!rows.isDone && reader.next()) {
                if (++frames % FRAMES_BETWEEN == 0) {
                    progress.onProgress("reading events", "bytes", reader.position(), end);
                }
            }
            output.flush();
            rows.matcher.checkUnambiguous();
            return new DumpResult(output.rows(), reader.damage());
        }
    }

    static long topics(DumpFilter filter) {
        return filter.topics == 0 ? FrameReader.ALL_TOPICS : filter.topics | Definitions.TOPICS;
    }

    private long firstSeq(EventReader reader) {
        long first = filter.fromSeq;
        if (filter.fromPosition > 0) {
            reader.seekLogPosition(filter.fromPosition);
            first = Math.max(first, reader.nextSeq());
        }
        if (filter.fromTimeNs > Long.MIN_VALUE) {
            reader.seekEngineTime(filter.fromTimeNs);
            first = Math.max(first, reader.nextSeq());
        }
        return first;
    }
}
