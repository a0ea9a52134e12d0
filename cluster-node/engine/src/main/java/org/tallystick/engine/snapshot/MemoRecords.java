package org.tallystick.engine.snapshot;

import java.util.Iterator;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.MutableInteger;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.snapshot.MemoRecordDecoder;
import org.tallystick.codecs.snapshot.MemoRecordEncoder;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.MessageHeaderEncoder;
import org.tallystick.codecs.snapshot.TradedValueRecordDecoder;
import org.tallystick.codecs.snapshot.TradedValueRecordEncoder;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.TradingVenue;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.SideTable;
import org.tallystick.engine.book.TradedValues;
import org.tallystick.engine.index.LongHeap;
import org.tallystick.engine.market.ExchangeState;
import org.tallystick.engine.session.Session;
import org.tallystick.engine.session.SessionMemos;

/** The memos of sessions, and the traded values of their orders. The pause only copies them. */
final class MemoRecords implements SnapshotPart {
    private static final int PART_LENGTH = MemoRecordEncoder.PartsEncoder.partLength();

    private final TradingVenue venue;
    private final TradedValues values;
    private final ExchangeState market;
    private final MutableDirectBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();

    MemoRecords(TradingVenue venue, Orders orders, ExchangeState market) {
        this.market = market;
        this.venue = venue;
        values = orders.tradedValues();
    }

    @Override
    public void write(SnapshotSink sink) {
        copy(null).writeAll(sink);
    }

    @Override
    public Remainder copy(StateCopy copy) {
        return Remainder.inTurn(List.of(memos(), valuesByOrderId()));
    }

    private Remainder memos() {
        Iterator<SessionMemos.Memo> memos = venue.sessions().memos().all().iterator();
        MemoRecordEncoder record = new MemoRecordEncoder();
        return sink -> {
            if (!memos.hasNext()) {
                return false;
            }
            SessionMemos.Memo memo = memos.next();
            MemoRecordEncoder.PartsEncoder parts = record.wrapAndApplyHeader(buffer, 0, header)
                    .firstOrderId(memo.firstOrderId())
                    .sessionId(memo.sessionId())
                    .memoSlot(memo.slot())
                    .partsCount(memo.text().length / PART_LENGTH);
            for (int at = 0; at < memo.text().length; at += PART_LENGTH) {
                parts.next().putPart(memo.text(), at);
            }
            SnapshotParts.emit(record, sink);
            return true;
        };
    }

    private Remainder valuesByOrderId() {
        SideTable rows = new SideTable(TradedValues.COLUMNS);
        MutableInteger unsorted = new MutableInteger(values.copyTo(rows));
        LongHeap sorted = new LongHeap(
                unsorted.get(),
                (a, b) -> Long.compare(
                        rows.get((int) a, TradedValues.ORDER_ID), rows.get((int) b, TradedValues.ORDER_ID)));
        TradedValueRecordEncoder record = new TradedValueRecordEncoder();
        return sink -> {
            if (unsorted.get() > 0) {
                sorted.add(unsorted.decrementAndGet());
                return true;
            }
            if (sorted.isEmpty()) {
                return false;
            }
            int row = (int) sorted.remove();
            record.wrapAndApplyHeader(buffer, 0, header)
                    .orderId(rows.get(row, TradedValues.ORDER_ID))
                    .valueLow(rows.get(row, TradedValues.LOW))
                    .valueHigh(rows.get(row, TradedValues.HIGH));
            SnapshotParts.emit(record, sink);
            return true;
        };
    }

    @Override
    public boolean read(int templateId, DirectBuffer from, int offset, int length) {
        if (!venue.genesis().rules().has(Rules.Feature.MEMOS)) {
            return false;
        }
        switch (templateId) {
            case MemoRecordDecoder.TEMPLATE_ID ->
                read(new MemoRecordDecoder().wrapAndApplyHeader(from, offset, new MessageHeaderDecoder()));
            case TradedValueRecordDecoder.TEMPLATE_ID ->
                read(new TradedValueRecordDecoder().wrapAndApplyHeader(from, offset, new MessageHeaderDecoder()));
            default -> {
                return false;
            }
        }
        return true;
    }

    private void read(MemoRecordDecoder record) {
        Session session = venue.sessions().get(record.sessionId());
        int slot = record.memoSlot();
        byte[] text = new byte[record.parts().count() * PART_LENGTH];
        if (session == null
                || session.gatewayNumbers() == null
                || slot < 0
                || slot >= MessageLimits.MEMO_SLOTS
                || text.length > MessageLimits.MAX_NOTE_LENGTH) {
            throw new SnapshotException("bad memo of session " + record.sessionId());
        }
        record.buffer().getBytes(record.limit(), text);
        venue.sessions().memos().put(session, new SessionMemos.Memo(session.id(), slot, text, record.firstOrderId()));
    }

    private void read(TradedValueRecordDecoder record) {
        market.finish();
        int order = venue.exchange().orderIds().find(record.orderId());
        if (order == Orders.NONE || values.has(order)) {
            throw new SnapshotException("bad traded value of order " + record.orderId());
        }
        values.set(order, record.valueLow(), record.valueHigh());
    }
}
