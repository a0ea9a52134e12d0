package org.tallystick.archive.export;

import java.util.function.BooleanSupplier;
import org.tallystick.archive.feed.ExportFeed;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportException;

/** The recorded stream of a node, read from the place that a store was fed to. */
public record RecordedEvents(NodeSource node) {
    private static final int PROGRESS_FRAMES = 1024;

    /** Checks that the stream has the place that a store was fed to; an {@link ExportException} if not. */
    public void check(ExportCheckpoint fed) {
        try (EventReader reader = new EventReader(node)) {
            seek(reader, fed);
        }
    }

    /** Reads until the end, the end of the feed or a stop; returns what ended the reading early, or null. */
    String read(ExportFeed feed, JobProgress progress, BooleanSupplier isStopped) {
        long lastSeq = EventReader.end(node).nextSeq() - 1;
        try (EventReader reader = new EventReader(node, feed)) {
            seek(reader, feed.begin());
            for (long frames = 0; !feed.isOver(); frames++) {
                if (frames % PROGRESS_FRAMES == 0) {

                    String stage = feed.isRebuilding() ? "rebuilding the books" : "exporting";
                    progress.onProgress(stage, "events", reader.nextSeq() - 1, lastSeq);
                    if (isStopped.getAsBoolean()) {
                        return null;
                    }
                }
                if (!reader.next()) {
                    return reader.damage();
                }
                feed.onCheckpoint(reader.place());
            }
            return reader.damage();
        }
    }

    private void seek(EventReader reader, ExportCheckpoint to) {
        if (to.lastSeq() + 1 < reader.firstSeq()) {
            throw new ExportException("the export needs the events from " + (to.lastSeq() + 1) + " on, and "
                    + node.name() + " has purged those before " + reader.firstSeq()
                    + ". Name a backup with --backup DIR");
        }
        if (to.lastSeq() == 0) {
            return;
        }
        to.checkCluster(EventReader.clusterId(node));
        long lastSeq = EventReader.end(node).nextSeq() - 1;
        if (lastSeq < to.lastSeq()) {
            throw new ExportException("the event stream of " + node.name() + " ends with event " + lastSeq
                    + ", the store was fed up to event " + to.lastSeq()
                    + ": name a node that has recorded more. If the cluster was restored from a"
                    + " backup, its history has diverged: keep this store, and export into another"
                    + " one");
        }
        to.checkHistory(reader.seekAfter(to.place()));
    }
}
