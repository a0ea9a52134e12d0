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
import org.tallystick.codecs.schema.Names;

/** Holds the events of a transaction until it is whole, so that no reader of the market sees a part of one. */
final class PendingEvents implements EventHandler {
    @FunctionalInterface
    interface Taker {
        void take(EventRow row, int templateId, DirectBuffer buffer, int offset);
    }

    private record Held(EventRow row, int topic, int templateId, int offset, int length) {}

    /** A larger buffer is freed after its transaction. Only a sweep of a whole book needs one. */
    private static final int MOST_KEPT_BYTES = 16 << 20;

    private final EventRows rows;
    private final UnsafeBuffer firstFrame = new UnsafeBuffer(new byte[FrameHeaderDecoder.BLOCK_LENGTH]);
    private final FrameHeaderDecoder begin = new FrameHeaderDecoder()
            .wrap(firstFrame, 0, FrameHeaderDecoder.BLOCK_LENGTH, FrameHeaderDecoder.SCHEMA_VERSION);
    private ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
    private final List<Held> events = new ArrayList<>();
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
        events.add(new Held(rows.of(seq, templateId, buffer, offset, length), topic, templateId, end, length));
        bytes.putBytes(end, buffer, offset, length);
        end += length;
    }

    @Override
    public void onCommit(FrameHeaderDecoder header) {
        isWhole = true;
    }

    boolean isWhole() {
        return isWhole;
    }

    EventRow last() {
        return events.get(events.size() - 1).row;
    }

    void forEach(Taker taker) {
        events.forEach(event -> taker.take(event.row, event.templateId, bytes, event.offset));
    }

    /** Gives the transaction to a feed; the header is that of its last frame. */
    void tell(EventHandler feed, FrameHeaderDecoder commit) {
        feed.onBegin(begin);
        for (Held event : events) {
            feed.onEvent(event.row.seq(), event.topic, event.templateId, bytes, event.offset, event.length);
        }
        feed.onCommit(commit);
    }

    /** The row of one event, outside any transaction. */
    EventRow rowOf(KeptEvent event) {
        event.tell(this);
        end = 0;
        return events.remove(0).row;
    }

    void moveTo(MarketModel model) {
        // An asset is whole only with the terms of clearing that follow its definition.
        forEach(model::define);
        forEach(model::onEvent);
        model.onCommit(last());
        events.clear();
        if (end > MOST_KEPT_BYTES) {
            bytes = new ExpandableArrayBuffer();
        }
        end = 0;
        isWhole = false;
    }
}
