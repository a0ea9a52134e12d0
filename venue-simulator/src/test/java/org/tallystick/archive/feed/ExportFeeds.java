package org.tallystick.archive.feed;

import java.util.concurrent.ExecutorService;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.RowSink;
import org.tallystick.codecs.schema.Names;

/** Reaches the constructor of an export that starts no thread. */
public final class ExportFeeds {
    private static final int BATCH_EVENTS = 50;

    private ExportFeeds() {}

    public static ExportFeed open(
            ExportOptions options, Names names, ExportCheckpoint from, RowSink sink, ExecutorService writer) {
        return new ExportFeed(options, names, from, sink, BATCH_EVENTS, writer);
    }
}
