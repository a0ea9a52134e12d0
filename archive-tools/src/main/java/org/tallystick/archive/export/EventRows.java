package org.tallystick.archive.export;

import org.agrona.DirectBuffer;
import org.tallystick.archive.table.EventRow;
import org.tallystick.codecs.events.FrameHeaderDecoder;

/**
 * Forwards to the class that has moved.
 *
 * @deprecated use {@link org.tallystick.archive.feed.EventRows}
 */
@Deprecated
public final class EventRows {
    private final org.tallystick.archive.feed.EventRows rows = new org.tallystick.archive.feed.EventRows();

    public void onBegin(FrameHeaderDecoder frame) {
        rows.onBegin(frame);
    }

    public EventRow of(long seq, int templateId, DirectBuffer buffer, int offset, int length) {
        return rows.of(seq, templateId, buffer, offset, length);
    }
}
