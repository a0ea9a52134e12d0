package org.tallystick.archive.export;

import org.agrona.DirectBuffer;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.RowSink;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.schema.Names;

/**
 * Forwards to the class that has moved.
 *
 * @deprecated use {@link org.tallystick.archive.feed.ExportFeed}
 */
@Deprecated
public final class ExportFeed implements EventHandler, AutoCloseable {
    private final org.tallystick.archive.feed.ExportFeed feed;

    public ExportFeed(ExportOptions options, Names names, ExportCheckpoint from, RowSink sink) {
        feed = new org.tallystick.archive.feed.ExportFeed(options, names, from, sink);
    }

    public ExportFeed(ExportOptions options, Names names, ExportCheckpoint from, RowSink sink, int batchEvents) {
        feed = new org.tallystick.archive.feed.ExportFeed(options, names, from, sink, batchEvents);
    }

    public ExportCheckpoint begin() {
        return feed.begin();
    }

    public ExportFeed until(long engineTimeNs) {
        feed.until(engineTimeNs);
        return this;
    }

    public ExportFeed from(long engineTimeNs) {
        feed.from(engineTimeNs);
        return this;
    }

    public ExportCheckpoint reached() {
        return feed.reached();
    }

    public boolean isOver() {
        return feed.isOver();
    }

    public boolean isRebuilding() {
        return feed.isRebuilding();
    }

    public void flush() {
        feed.flush();
    }

    public ExportCheckpoint finish() {
        return feed.finish();
    }

    @Override
    public void onBegin(FrameHeaderDecoder frame) {
        feed.onBegin(frame);
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        feed.onEvent(seq, topic, templateId, buffer, offset, length);
    }

    @Override
    public void onCommit(FrameHeaderDecoder frame) {
        feed.onCommit(frame);
    }

    @Override
    public void onCheckpoint(Checkpoint place) {
        feed.onCheckpoint(place);
    }

    @Override
    public void close() {
        feed.close();
    }
}
