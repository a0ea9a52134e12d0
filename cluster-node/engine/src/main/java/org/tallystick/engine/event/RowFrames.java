package org.tallystick.engine.event;

import java.util.function.IntConsumer;
import org.tallystick.engine.FrameSink;

/** Frames the transactions of one message of rows, and decides whether their reports are written now or derived later. */
public final class RowFrames {
    private final FrameWriter writer;
    private final ExecutionReports reports;
    private DeferredReports deferred;
    private boolean defers;
    private boolean joins;

    RowFrames(FrameWriter writer, ExecutionReports reports) {
        this.writer = writer;
        this.reports = reports;
    }

    public void deferReports(boolean areDeferred) {
        defers = areDeferred;
    }

    /** The transaction that has just begun is that of the first row. {@code onReport} follows each report to the sender. */
    public void begin(boolean isJoined, int senderId, IntConsumer onReport) {
        reports.sender(senderId, onReport);
        joins = isJoined;
        if (defers) {
            if (deferred == null) {
                deferred = new DeferredReports();
            }
            writer.copies = deferred;
            reports.deferred = deferred;
        }
    }

    /** Ends the transaction of a row, and begins the next. */
    public void endTransaction() {
        writer.next(joins);
    }

    /** Shows the transactions that wait for their frame to be finished. */
    public void showHeld(FrameSink to) {
        writer.showHeld(to);
    }

    /** Takes the place of {@link FrameEncoder#end}. */
    public void end() {
        writer.end();
        writer.copies = null;
        reports.deferred = null;
        reports.sender(0, null);
    }
}
