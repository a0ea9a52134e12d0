package org.tallystick.gateway.market;

import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.archive.feed.EventRows;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Id;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.schema.OrderView;

/**
 * The row of an order's event, which is decoded when it is first read. Nobody reads most of them, because their participants do
 * not use this gateway, and a copy of the event's bytes costs a fraction of a row. For any thread.
 */
final class OrderRow {
    private static final int FRAME = FrameHeaderDecoder.BLOCK_LENGTH;

    /** Decodes the rows of one market. Its lock guards their bytes, so no reader needs the market's lock. */
    static final class Decoder {
        private final EventRows rows = new EventRows();
        private final UnsafeBuffer buffer = new UnsafeBuffer();
        private final FrameHeaderDecoder frame = new FrameHeaderDecoder();
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private final OrderView view = new OrderView();

        private synchronized EventRow decode(OrderRow event) {
            if (event.row == null) {
                buffer.wrap(event.bytes);
                int templateId = header.wrap(buffer, FRAME).templateId();
                rows.own(view.of(templateId, buffer, FRAME).accountId(), event.participantId);
                rows.onBegin(frame.wrap(buffer, 0, FRAME, FrameHeaderDecoder.SCHEMA_VERSION));
                event.row = rows.of(event.seq, templateId, buffer, FRAME, event.bytes.length - FRAME);
                event.bytes = null;
            }
            return event.row;
        }
    }

    final long seq;

    /** The owner of the order; 0 for the liquidation account, and in a trade. */
    final int participantId;

    private final Decoder decoder;

    /** The block of the transaction's frame header, then the event. Null once there is a row. */
    private byte[] bytes;

    /** All fields of a row are final, so a thread that sees the row sees all of it. */
    private EventRow row;

    OrderRow(EventRow row) {
        this.row = row;
        seq = row.seq();
        participantId = row.find(Id.PARTICIPANT_ID);
        decoder = null;
    }

    /** Copies an event that begins with an order's state. */
    OrderRow(Decoder decoder, PendingEvent event, int participantId) {
        this.decoder = decoder;
        this.participantId = participantId;
        seq = event.seq;
        bytes = new byte[FRAME + event.length];
        event.frame.buffer().getBytes(event.frame.offset(), bytes, 0, FRAME);
        event.buffer.getBytes(event.offset, bytes, FRAME, event.length);
    }

    EventRow get() {
        EventRow decoded = row;
        return decoded == null ? decoder.decode(this) : decoded;
    }
}
