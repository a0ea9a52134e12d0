package org.tallystick.engine.snapshot;

import java.util.List;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.tallystick.codecs.snapshot.MessageHeaderEncoder;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.TradingVenue;
import org.tallystick.engine.block.Blocks;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.market.ExchangeState;
import org.tallystick.engine.session.Connections;

/** The parts of a snapshot between its header and its footer. */
final class SnapshotParts {
    private SnapshotParts() {}

    /** All parts, in the order of their records. A part may rely on those before it; a new one goes last. */
    static List<SnapshotPart> of(TradingVenue venue, Connections connections, Orders orders, Blocks blocks) {
        ExchangeState market = new ExchangeState(venue.exchange());
        return List.of(
                new SessionRecords(venue, connections),
                new InstrumentRecords(venue.exchange(), market),
                new OrderRecords(venue, orders, market),
                new WorkRecords(venue, market),
                new SelfTradeRecords(venue),
                new AlertRecords(venue),
                new RequestKeyRecords(venue),
                new BlockRecords(blocks),
                new ProtectionRecords(venue.exchange()),
                new LimitRecords(venue, orders, market),
                new TradeRecords(venue),
                new LedgerRecords(venue),
                new GatewayNumbersRecords(venue),
                new TokenRecords(venue.participants(), connections.tokens()),
                new ShardLinkRecords(venue),
                new PaymentReferenceRecords(venue),
                new ClockResetRecords(venue.sessions().clock(), connections.tokens()),
                new FrameJoiningRecords(venue.sessions()),
                new ChangeRecords(venue, connections),
                new RestoreRecords(venue),
                new MemoRecords(venue, orders, market),
                new BudgetRecords(venue.exchange(), market),
                new MakerRecords(venue),
                new FeeRemainderRecords(market));
    }

    /** Hands over a record whose header was written in front of it. */
    static void emit(MessageEncoderFlyweight record, SnapshotSink sink) {
        sink.onMessage(
                record.buffer(),
                record.offset() - MessageHeaderEncoder.ENCODED_LENGTH,
                MessageHeaderEncoder.ENCODED_LENGTH + record.encodedLength());
    }
}
