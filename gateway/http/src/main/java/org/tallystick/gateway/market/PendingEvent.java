package org.tallystick.gateway.market;

import org.agrona.DirectBuffer;
import org.tallystick.archive.table.EventRow;
import org.tallystick.codecs.events.FrameHeaderDecoder;

/** One event of {@link PendingEvents}, which uses the object again for the next transaction. */
final class PendingEvent {
    /** The header of the transaction's first frame. */
    final FrameHeaderDecoder frame;

    final DirectBuffer buffer;
    long seq;
    int topic;
    int templateId;
    int offset;
    int length;

    /** Null for the events of orders and most transfers, which the market takes from their bytes. */
    EventRow row;

    PendingEvent(FrameHeaderDecoder frame, DirectBuffer buffer) {
        this.frame = frame;
        this.buffer = buffer;
    }
}
