package org.tallystick.engine.snapshot;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.LongArrayList;
import org.tallystick.codecs.snapshot.FeeRemainderRecordDecoder;
import org.tallystick.codecs.snapshot.FeeRemainderRecordEncoder;
import org.tallystick.codecs.snapshot.HoldRoundingRecordDecoder;
import org.tallystick.codecs.snapshot.HoldRoundingRecordEncoder;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.MessageHeaderEncoder;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.index.RadixOrder;
import org.tallystick.engine.ledger.FeeRemainders;
import org.tallystick.engine.market.ExchangeState;

/** Which orders round their hold once, and the {@link FeeRemainders} of the live orders by order id. The pause only copies them. */
final class FeeRemainderRecords implements SnapshotPart {
    private final ExchangeState market;

    FeeRemainderRecords(ExchangeState market) {
        this.market = market;
    }

    @Override
    public void write(SnapshotSink sink) {
        copy(null).writeAll(sink);
    }

    @Override
    public Remainder copy(StateCopy copy) {
        Writer writer = new Writer(market.firstUpgradedOrderId());
        market.forEachFeeRemainder((orderId, entry) -> {
            writer.orderIds.addLong(orderId);
            writer.entries.addLong(entry);
        });
        return writer;
    }

    @Override
    public boolean read(int templateId, DirectBuffer from, int offset, int length) {
        if (templateId == HoldRoundingRecordDecoder.TEMPLATE_ID) {
            market.restoreFirstUpgradedOrderId(new HoldRoundingRecordDecoder()
                    .wrapAndApplyHeader(from, offset, new MessageHeaderDecoder())
                    .orderId());
            return true;
        }
        if (templateId != FeeRemainderRecordDecoder.TEMPLATE_ID) {
            return false;
        }
        FeeRemainderRecordDecoder record =
                new FeeRemainderRecordDecoder().wrapAndApplyHeader(from, offset, new MessageHeaderDecoder());
        market.restoreFeeRemainder(record.orderId(), record.prepaid(), record.accrued());
        return true;
    }

    private static final class Writer implements Remainder {
        private final LongArrayList orderIds = new LongArrayList();
        private final LongArrayList entries = new LongArrayList();
        private final MutableDirectBuffer buffer = new ExpandableArrayBuffer();
        private final MessageHeaderEncoder header = new MessageHeaderEncoder();
        private final FeeRemainderRecordEncoder record = new FeeRemainderRecordEncoder();
        private int[] byOrderId;
        private int written;

        /** 0 once it is written. */
        private long firstUpgradedId;

        Writer(long firstUpgradedId) {
            this.firstUpgradedId = firstUpgradedId;
        }

        @Override
        public boolean writeNext(SnapshotSink sink) {
            if (firstUpgradedId != 0) {
                SnapshotParts.emit(
                        new HoldRoundingRecordEncoder()
                                .wrapAndApplyHeader(buffer, 0, header)
                                .orderId(firstUpgradedId),
                        sink);
                firstUpgradedId = 0;
                return true;
            }
            if (written == orderIds.size()) {
                return false;
            }
            if (byOrderId == null) {
                byOrderId = RadixOrder.sort(orderIds.toLongArray());
            }
            int next = byOrderId[written++];
            record.wrapAndApplyHeader(buffer, 0, header)
                    .orderId(orderIds.getLong(next))
                    .prepaid(FeeRemainders.prepaid(entries.getLong(next)))
                    .accrued(FeeRemainders.accrued(entries.getLong(next)));
            SnapshotParts.emit(record, sink);
            return true;
        }
    }
}
