package org.tallystick.terminal.desk;

import java.io.IOException;
import java.nio.ByteOrder;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.access.Takeovers;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.transport.FeedRoutes;
import org.tallystick.client.transport.ReaderLink;
import org.tallystick.client.transport.SiteCheck;
import org.tallystick.codecs.feed.DropCopyStateDecoder;
import org.tallystick.codecs.feed.OwnRecordDecoder;
import org.tallystick.codecs.feed.ReaderFrame;
import org.tallystick.codecs.feed.ReaderRequestEncoder;

/**
 * Reads a part of a participant's history from a feed process, as the past of a drop copy. Unlike a view, that costs no snapshot of the
 * market. Where a feed process is lost, the next one continues.
 */
final class DropCopyPast implements AutoCloseable {
    private static final int RECORD = OwnRecordDecoder.BLOCK_LENGTH;

    /** The event of the last record; 0 before the first. */
    long seq;

    boolean isAtEnd;

    /** Why the last feed process was lost; null if none was. */
    String obstacle;

    private final FeedRoutes routes;
    private final ReaderRequestEncoder request;
    private final long generation;
    private final OwnPast.RecordHandler handler;
    private final OwnRecordDecoder record = new OwnRecordDecoder();
    private ReaderLink link;

    /** The history must be that of the view, and not one from before or after a restore. */
    DropCopyPast(
            EventStreamConfig config, MarketFeed view, ReaderRequestEncoder request, OwnPast.RecordHandler handler) {
        routes = new FeedRoutes(config, new SiteCheck(new Takeovers()));
        generation = view.generation();
        this.request = request.leastSeq(view.seq());
        this.handler = handler;
    }

    /** Takes at most one frame, and returns the work count. */
    int poll() {
        if (link == null && !routes.isDue()) {
            return 0;
        }
        try {
            if (link == null) {
                // A frame ends with all records of its last event.
                link = routes.open(seq == 0 ? request : request.fromSeq(seq + 1));
            }
            ReaderFrame kind = link.poll();
            if (kind != null) {
                take(kind, link.payload());
            }
            return kind != null || link.isReceiving() ? 1 : 0;
        } catch (IOException e) {
            obstacle = "no feed process answers (" + routes.current() + ": " + e.getMessage() + ")";
            close();
            RuntimeException verdict = routes.onFailure(e);
            if (verdict != null) {
                throw verdict;
            }
            return 1;
        }
    }

    private void take(ReaderFrame kind, DirectBuffer payload) throws IOException {
        switch (kind) {
            case STATE -> {
                DropCopyStateDecoder state =
                        new DropCopyStateDecoder().wrap(payload, 0, DropCopyStateDecoder.BLOCK_LENGTH, 0);
                routes.onState(state::clusterId);
                if (state.generation() != generation) {
                    throw new IOException("the exchange was restored from a backup");
                }
            }
            case PAST -> {
                for (int at = 0; at < payload.capacity(); at += record.length()) {
                    seq = Math.max(seq, record.wrap(payload, at, RECORD, 0).eventSeq());
                    handler.onRecord(
                            record.eventSeq(), record.engineTime(), payload, at + RECORD, record.length() - RECORD);
                }
            }
            case END -> {
                isAtEnd = true;
            }
            case GONE ->
                throw new IOException("its history begins with event " + payload.getLong(0, ByteOrder.LITTLE_ENDIAN));
            default -> throw new IOException("it has sent a frame " + kind);
        }
    }

    @Override
    public void close() {
        CloseHelper.close(link);
        link = null;
    }
}
