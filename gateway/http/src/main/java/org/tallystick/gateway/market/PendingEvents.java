package org.tallystick.gateway.market;

import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.archive.feed.EventRows;
import org.tallystick.archive.table.EventRow;
import org.tallystick.client.EventHandler;
import org.tallystick.client.market.KeptEvent;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.OrderView;
import org.tallystick.codecs.types.TransferKind;

/** Holds the events of a transaction until it is whole, so that no reader of the market sees a part of one. */
final class PendingEvents implements EventHandler {
    @FunctionalInterface
    interface Taker {
        void take(EventRow row, int templateId, DirectBuffer buffer, int offset);
    }

    /** The memory of a larger transaction is freed after it. Only a sweep of a whole book or a settlement cycle needs more. */
    private static final int MOST_KEPT_BYTES = 1 << 20;

    private final EventRows rows;
    private final UnsafeBuffer firstFrame = new UnsafeBuffer(new byte[FrameHeaderDecoder.BLOCK_LENGTH]);
    private final FrameHeaderDecoder begin = new FrameHeaderDecoder()
            .wrap(firstFrame, 0, FrameHeaderDecoder.BLOCK_LENGTH, FrameHeaderDecoder.SCHEMA_VERSION);
    private ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final TransferBookedDecoder transfer = new TransferBookedDecoder();
    private List<PendingEvent> events = new ArrayList<>();
    private int count;
    private int end;
    private boolean isWhole;

    PendingEvents() {
        this(new Names());
    }

    /** Goes on after a state that has these names. */
    PendingEvents(Names names) {
        rows = new EventRows(names);
    }

    @Override
    public void onBegin(FrameHeaderDecoder header) {
        rows.onBegin(header);
        firstFrame.putBytes(0, header.buffer(), header.offset(), firstFrame.capacity());
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        if (count == events.size()) {
            events.add(new PendingEvent(begin, bytes));
        }
        PendingEvent event = events.get(count++);
        event.seq = seq;
        event.topic = topic;
        event.templateId = templateId;
        event.offset = end;
        event.length = length;
        event.row = needsRow(templateId, buffer, offset) ? rows.of(seq, templateId, buffer, offset, length) : null;
        bytes.putBytes(end, buffer, offset, length);
        end += length;
    }

    private boolean needsRow(int templateId, DirectBuffer buffer, int offset) {
        return templateId == TransferBookedDecoder.TEMPLATE_ID
                ? transfer.wrapAndApplyHeader(buffer, offset, messageHeader).transferKind() == TransferKind.REFUND
                : !OrderView.isIn(templateId);
    }

    @Override
    public void onCommit(FrameHeaderDecoder header) {
        isWhole = true;
    }

    boolean isWhole() {
        return isWhole;
    }

    /** The number of the last event. */
    long lastSeq() {
        return events.get(count - 1).seq;
    }

    long timeNs() {
        return begin.engineTime();
    }

    /** Passes the events that have rows. */
    void forEach(Taker taker) {
        for (int i = 0; i < count; i++) {
            PendingEvent event = events.get(i);
            if (event.row != null) {
                taker.take(event.row, event.templateId, bytes, event.offset);
            }
        }
    }

    /** Gives the transaction to a feed; the header is that of its last frame. */
    void tell(EventHandler feed, FrameHeaderDecoder commit) {
        feed.onBegin(begin);
        for (int i = 0; i < count; i++) {
            PendingEvent event = events.get(i);
            feed.onEvent(event.seq, event.topic, event.templateId, bytes, event.offset, event.length);
        }
        feed.onCommit(commit);
    }

    /** The row of one event, outside any transaction. */
    EventRow rowOf(KeptEvent kept) {
        kept.tell(this);
        PendingEvent event = events.get(0);
        count = 0;
        end = 0;
        return event.row == null ? rows.of(event.seq, event.templateId, bytes, 0, event.length) : event.row;
    }

    void moveTo(MarketModel model) {
        // An asset is whole only with the terms of clearing that follow its definition.
        for (int i = 0; i < count; i++) {
            PendingEvent event = events.get(i);
            model.define(event.row, event.templateId, bytes, event.offset);
        }
        for (int i = 0; i < count; i++) {
            model.onEvent(events.get(i));
        }
        model.onCommit(events.get(count - 1));
        if (end > MOST_KEPT_BYTES) {
            bytes = new ExpandableArrayBuffer();
            events = new ArrayList<>();
        }
        count = 0;
        end = 0;
        isWhole = false;
    }
}
