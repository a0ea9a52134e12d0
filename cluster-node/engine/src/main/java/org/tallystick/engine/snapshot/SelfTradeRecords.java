package org.tallystick.engine.snapshot;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.MessageHeaderEncoder;
import org.tallystick.codecs.snapshot.SelfTradeDefaultRecordDecoder;
import org.tallystick.codecs.snapshot.SelfTradeDefaultRecordEncoder;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.TradingVenue;
import org.tallystick.engine.market.SelfTrades;
import org.tallystick.engine.session.Participants;

/** The self-trade prevention of each participant that has set its default, by id. */
final class SelfTradeRecords implements SnapshotPart {
    private final Participants participants;
    private final SelfTrades selfTrades;

    SelfTradeRecords(TradingVenue venue) {
        participants = venue.participants();
        selfTrades = venue.exchange().selfTrades();
    }

    @Override
    public void write(SnapshotSink sink) {
        UnsafeBuffer buffer = new UnsafeBuffer(
                new byte[MessageHeaderEncoder.ENCODED_LENGTH + SelfTradeDefaultRecordEncoder.BLOCK_LENGTH]);
        SelfTradeDefaultRecordEncoder record =
                new SelfTradeDefaultRecordEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        for (int id = participants.next(0); id != 0; id = participants.next(id)) {
            SelfTradePrevention mode = selfTrades.defaultOf(id);
            if (mode != SelfTrades.AT_FIRST) {
                SnapshotParts.emit(record.participantId(id).selfTradePrevention(mode), sink);
            }
        }
    }

    @Override
    public boolean read(int templateId, DirectBuffer from, int offset, int length) {
        if (templateId != SelfTradeDefaultRecordDecoder.TEMPLATE_ID) {
            return false;
        }
        SelfTradeDefaultRecordDecoder record =
                new SelfTradeDefaultRecordDecoder().wrapAndApplyHeader(from, offset, new MessageHeaderDecoder());
        if (participants.get(record.participantId()) == null
                || record.selfTradePrevention() == SelfTradePrevention.NULL_VAL) {
            throw new SnapshotException("bad self-trade default of participant " + record.participantId());
        }
        selfTrades.defaultOf(record.participantId(), record.selfTradePrevention());
        return true;
    }
}
