package org.tallystick.engine.snapshot;

import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.snapshot.BacklogRecordEncoder;
import org.tallystick.codecs.snapshot.InstrumentRecordEncoder;
import org.tallystick.codecs.snapshot.MessageHeaderEncoder;
import org.tallystick.codecs.snapshot.SelfTradeDefaultRecordEncoder;
import org.tallystick.codecs.snapshot.WorkRecordEncoder;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.Side;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.TradingVenue;
import org.tallystick.engine.market.Exchange;
import org.tallystick.engine.market.ExchangeState;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.market.SelfTrades;
import org.tallystick.engine.market.WorkState;
import org.tallystick.engine.request.InstrumentDefinition;
import org.tallystick.engine.request.MassCancel;

/** Writes the market's part of a snapshot around its {@link OrderChunks}: instruments by id before, pending work behind. */
final class MarketSnapshotWriter {
    private final Exchange exchange;
    private final int lastParticipantId;

    private final ExchangeState state;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[SnapshotSink.MAX_MESSAGE_LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final InstrumentRecordEncoder instrumentRecord = new InstrumentRecordEncoder();
    private final WorkRecordEncoder workRecord = new WorkRecordEncoder();
    private SnapshotSink sink;

    long instrumentCount;
    long workCount;

    MarketSnapshotWriter(TradingVenue venue) {
        this.exchange = venue.exchange();
        this.lastParticipantId = venue.participants().lastId();
        this.state = new ExchangeState(exchange);
    }

    void writeInstruments(SnapshotSink target) {
        sink = target;
        exchange.instruments().forEach(this::writeInstrument);
    }

    void writeRest(SnapshotSink target) {
        sink = target;
        state.forEachWork(this::writeWork);
        exchange.instruments().forEach(this::writeBacklog);
        for (int id = 1; id <= lastParticipantId; id++) {
            SelfTradePrevention mode = exchange.selfTrades().defaultOf(id);
            if (mode != SelfTrades.AT_FIRST) {
                emit(new SelfTradeDefaultRecordEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .participantId(id)
                        .selfTradePrevention(mode)
                        .encodedLength());
            }
        }
    }

    private void writeBacklog(Instrument of) {
        if (of.hasDueOrders() || of.hasCascade()) {
            emit(new BacklogRecordEncoder()
                    .wrapAndApplyHeader(buffer, 0, header)
                    .instrumentId(of.id())
                    .expiries((short) (of.hasDueOrders() ? 1 : 0))
                    .cascade((short) (of.hasCascade() ? 1 : 0))
                    .encodedLength());
        }
    }

    private void writeInstrument(Instrument of) {
        InstrumentDefinition definition = of.definition();
        instrumentRecord
                .wrapAndApplyHeader(buffer, 0, header)
                .tickSize(definition.tickSize())
                .lotSize(definition.lotSize())
                .minQty(definition.minQty())
                .maxQty(definition.maxQty())
                .lastPrice(of.lastPrice())
                .indicativePrice(of.indicativePrice())
                .indicativeVolume(of.indicativeVolume())
                .indicativeSurplus(of.indicativeSurplus())
                .instrumentId(of.id())
                .priceDecimals((short) definition.priceDecimals())
                .qtyDecimals((short) definition.qtyDecimals())
                .kind(definition.kind())
                .phase(of.phase())
                .auctionDirty((short) (of.auctionChanged() ? 1 : 0))
                .symbol(of.symbol())
                .description(definition.description());
        instrumentCount++;
        emit(instrumentRecord.encodedLength());
    }

    private void writeWork(WorkState work) {
        MassCancel scope = work.scope();
        workRecord
                .wrapAndApplyHeader(buffer, 0, header)
                .nextOrderId(work.nextOrderId())
                .endOrderId(work.endOrderId())
                .affected(work.affected())
                .massCancelId(scope.massCancelId)
                .accountId(scope.accountId)
                .sessionId(scope.sessionId)
                .instrumentId(scope.instrumentId)
                .kind(work.kind().code())
                .started((short) (work.started() ? 1 : 0))
                .side(scope.side == null ? Side.NULL_VAL : scope.side);
        workCount++;
        emit(workRecord.encodedLength());
    }

    private void emit(int bodyLength) {
        sink.onMessage(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + bodyLength);
    }
}
