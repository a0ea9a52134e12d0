package org.tallystick.gateway.market;

import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.tallystick.archive.feed.EventRows;
import org.tallystick.archive.table.EventRow;
import org.tallystick.client.EventHandler;
import org.tallystick.codecs.events.FrameHeaderDecoder;

/** Holds the events of a transaction until it is whole, so that no reader of the market sees a part of one. */
final class PendingEvents implements EventHandler {
    @FunctionalInterface
    interface Taker {
        void take(EventRow row, int templateId, DirectBuffer buffer, int offset);
    }

    private record Held(EventRow row, int templateId, int offset) {}

    private final EventRows rows = new EventRows();
    private final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
    private final List<Held> events = new ArrayList<>();
    private int end;
    private boolean isWhole;

    @Override
    public void onBegin(FrameHeaderDecoder header) {
        rows.onBegin(header);
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        events.add(new Held(rows.of(seq, templateId, buffer, offset, length), templateId, end));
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

    void moveTo(MarketModel model) {
        // An asset is whole only with the terms of clearing that follow its definition.
        forEach(model::define);
        forEach(model::onEvent);
        model.onCommit(last());
        events.clear();
        end = 0;
        isWhole = false;
    }
}
