package org.tallystick.engine.snapshot;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.MutableInteger;
import org.tallystick.codecs.snapshot.CountedPriceRecordDecoder;
import org.tallystick.codecs.snapshot.CountedPriceRecordEncoder;
import org.tallystick.codecs.snapshot.DefaultedTradesRecordDecoder;
import org.tallystick.codecs.snapshot.DefaultedTradesRecordEncoder;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.MessageHeaderEncoder;
import org.tallystick.codecs.snapshot.TradeChunkDecoder;
import org.tallystick.codecs.snapshot.TradeChunkEncoder;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.TradingVenue;
import org.tallystick.engine.book.Rows;
import org.tallystick.engine.book.SideTable;
import org.tallystick.engine.index.RecentTrades;
import org.tallystick.engine.request.RecentTrade;

/** The trades that can be busted, oldest first. There are many, so the pause only copies their table. */
final class TradeRecords implements SnapshotPart {
    private static final int TRADES_PER_CHUNK = Long.SIZE;

    private final TradingVenue venue;
    private final RecentTrades recent;
    private final MutableDirectBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final TradeChunkEncoder chunk = new TradeChunkEncoder();
    private final RecentTrade trade = new RecentTrade();
    private long firstOfChunk;

    TradeRecords(TradingVenue venue) {
        this.venue = venue;
        recent = venue.exchange().effects().recent();
    }

    @Override
    public void write(SnapshotSink sink) {
        chunksOf(table -> table).writeAll(sink);
    }

    @Override
    public Remainder copy(StateCopy copy) {
        return chunksOf(copy::keepRows);
    }

    private Remainder chunksOf(Function<SideTable, Rows> copier) {
        Predicate<RecentTrade> cursor = recent.cursor(copier);
        BitSet delisted =
                (BitSet) venue.exchange().instruments().ids().retired().clone();
        BitSet closed = (BitSet) venue.accounts().ids().retired().clone();
        delisted.set(0);
        MutableInteger unread = new MutableInteger(recent.count());
        Predicate<RecentTrade> bustable = next -> unread.getAndDecrement() > 0
                && cursor.test(next)
                && !delisted.get(next.instrumentId)
                && !closed.get(next.accountIds[0])
                && !closed.get(next.accountIds[1]);
        return sink -> {
            write(bustable, sink);
            return unread.get() > 0;
        };
    }

    /** A chunk has consecutive trades, so it ends at one of a delisted instrument or a closed account. */
    private void write(Predicate<RecentTrade> cursor, SnapshotSink sink) {
        TradeChunkEncoder.TradesEncoder group =
                chunk.wrapAndApplyHeader(buffer, 0, header).tradesCount(TRADES_PER_CHUNK);
        long defaulted = 0;
        List<long[]> counted = new ArrayList<>();
        for (int i = 0; i < TRADES_PER_CHUNK && cursor.test(trade); i++) {
            defaulted |= trade.isDefaulted ? 1L << i : 0;
            if (trade.countedPrice != trade.price) {
                counted.add(new long[] {trade.tradeId, trade.countedPrice});
            }
            chunk.firstTradeId(trade.tradeId - i);
            group.next()
                    .price(trade.price)
                    .quantity(trade.isBusted ? -trade.quantity : trade.quantity)
                    .buyOrderId(trade.orderIds[0])
                    .sellOrderId(trade.orderIds[1])
                    .buyClOrdId(trade.clOrdIds[0])
                    .sellClOrdId(trade.clOrdIds[1])
                    .buyAccountId(trade.accountIds[0])
                    .sellAccountId(trade.accountIds[1])
                    .buySessionId(trade.sessionIds[0])
                    .sellSessionId(trade.sessionIds[1])
                    .buyFee(trade.fees[0])
                    .sellFee(trade.fees[1])
                    .instrumentId(trade.instrumentId);
        }
        if (group.resetCountToIndex() > 0) {
            SnapshotParts.emit(chunk, sink);
        }
        if (defaulted != 0) {
            SnapshotParts.emit(
                    new DefaultedTradesRecordEncoder()
                            .wrapAndApplyHeader(buffer, 0, header)
                            .tradeBits(defaulted),
                    sink);
        }
        for (long[] each : counted) {
            SnapshotParts.emit(
                    new CountedPriceRecordEncoder()
                            .wrapAndApplyHeader(buffer, 0, header)
                            .tradeId(each[0])
                            .price(each[1]),
                    sink);
        }
    }

    private void readCountedPrice(CountedPriceRecordDecoder record) {
        if (record.tradeId() < firstOfChunk || record.tradeId() >= trade.tradeId) {
            throw new SnapshotException("bad counted price of trade " + record.tradeId());
        }
        recent.countAt(record.tradeId(), record.price());
    }

    private void readDefaulted(long bits) {
        for (long left = bits; left != 0; left &= left - 1) {
            long number = firstOfChunk + Long.numberOfTrailingZeros(left);
            if (number >= trade.tradeId) {
                throw new SnapshotException("bad defaulted trade " + number);
            }
            recent.markDefaulted(number);
        }
    }

    @Override
    public boolean read(int templateId, DirectBuffer from, int offset, int length) {
        if (templateId == DefaultedTradesRecordDecoder.TEMPLATE_ID) {
            readDefaulted(new DefaultedTradesRecordDecoder()
                    .wrapAndApplyHeader(from, offset, new MessageHeaderDecoder())
                    .tradeBits());
            return true;
        }
        if (templateId == CountedPriceRecordDecoder.TEMPLATE_ID) {
            readCountedPrice(
                    new CountedPriceRecordDecoder().wrapAndApplyHeader(from, offset, new MessageHeaderDecoder()));
            return true;
        }
        if (templateId != TradeChunkDecoder.TEMPLATE_ID) {
            return false;
        }
        TradeChunkDecoder record = new TradeChunkDecoder().wrapAndApplyHeader(from, offset, new MessageHeaderDecoder());
        firstOfChunk = record.firstTradeId();
        trade.tradeId = firstOfChunk;
        recent.skipTo(trade.tradeId);
        for (TradeChunkDecoder.TradesDecoder each : record.trades()) {
            trade.price = each.price();
            trade.quantity = Math.abs(each.quantity());
            trade.isBusted = each.quantity() < 0;
            trade.orderIds[0] = each.buyOrderId();
            trade.orderIds[1] = each.sellOrderId();
            trade.clOrdIds[0] = each.buyClOrdId();
            trade.clOrdIds[1] = each.sellClOrdId();
            trade.accountIds[0] = each.buyAccountId();
            trade.accountIds[1] = each.sellAccountId();
            trade.sessionIds[0] = each.buySessionId();
            trade.sessionIds[1] = each.sellSessionId();
            trade.fees[0] = each.buyFee();
            trade.fees[1] = each.sellFee();
            trade.instrumentId = each.instrumentId();
            if (trade.quantity <= 0 || venue.exchange().instruments().get(trade.instrumentId) == null) {
                throw new SnapshotException("bad trade " + trade.tradeId);
            }
            recent.add(trade);
            trade.tradeId++;
        }
        return true;
    }

    @Override
    public void finish() {
        recent.skipTo(recent.numberOf(venue.exchange().nextTradeId()));
    }
}
