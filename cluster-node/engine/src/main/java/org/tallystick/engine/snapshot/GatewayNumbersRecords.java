package org.tallystick.engine.snapshot;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.snapshot.GatewayNumbersRecordDecoder;
import org.tallystick.codecs.snapshot.GatewayNumbersRecordEncoder;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.MessageHeaderEncoder;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.TradingVenue;
import org.tallystick.engine.session.GatewayNumbers;
import org.tallystick.engine.session.Session;
import org.tallystick.engine.session.Sessions;

/** The numbers that sessions keep for gateways, by session id. */
final class GatewayNumbersRecords implements SnapshotPart {
    private final Sessions sessions;

    GatewayNumbersRecords(TradingVenue venue) {
        sessions = venue.sessions();
    }

    @Override
    public void write(SnapshotSink sink) {
        UnsafeBuffer buffer = new UnsafeBuffer(
                new byte[MessageHeaderEncoder.ENCODED_LENGTH + GatewayNumbersRecordEncoder.BLOCK_LENGTH]);
        GatewayNumbersRecordEncoder record =
                new GatewayNumbersRecordEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        for (Session session : sessions.all()) {
            GatewayNumbers numbers = session.gatewayNumbers();
            if (numbers != null) {
                record.nextNumber(numbers.nextNumber)
                        .requestNumber(numbers.requestNumber)
                        .restartEventSeq(numbers.restartEventSeq)
                        .mark(numbers.mark)
                        .sessionId(session.id());
                SnapshotParts.emit(record, sink);
            }
        }
    }

    @Override
    public boolean read(int templateId, DirectBuffer from, int offset, int length) {
        if (templateId != GatewayNumbersRecordDecoder.TEMPLATE_ID) {
            return false;
        }
        GatewayNumbersRecordDecoder record =
                new GatewayNumbersRecordDecoder().wrapAndApplyHeader(from, offset, new MessageHeaderDecoder());
        Session session = sessions.get(record.sessionId());
        if (session == null || session.gatewayNumbers() != null || record.nextNumber() < 1) {
            throw new SnapshotException("bad gateway numbers of session " + record.sessionId());
        }
        GatewayNumbers numbers = session.beginGatewayNumbers();
        numbers.nextNumber = record.nextNumber();
        numbers.requestNumber = record.requestNumber();
        numbers.restartEventSeq = record.restartEventSeq();
        numbers.mark = record.mark();
        return true;
    }
}
