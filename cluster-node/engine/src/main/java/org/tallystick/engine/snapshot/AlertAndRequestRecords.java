package org.tallystick.engine.snapshot;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.tallystick.codecs.snapshot.AlertCounterRecordDecoder;
import org.tallystick.codecs.snapshot.AlertCounterRecordEncoder;
import org.tallystick.codecs.snapshot.AlertRecordDecoder;
import org.tallystick.codecs.snapshot.AlertRecordEncoder;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.MessageHeaderEncoder;
import org.tallystick.codecs.snapshot.RequestKeyRecordDecoder;
import org.tallystick.codecs.snapshot.RequestKeyRecordEncoder;
import org.tallystick.codecs.types.AlertStateDecoder;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.TradingVenue;
import org.tallystick.engine.alert.Alert;
import org.tallystick.engine.event.AlertEncoder;
import org.tallystick.engine.request.KeyedRequest;
import org.tallystick.engine.session.Session;

/** Alerts and request keys in a snapshot, there and back. An exchange that has had none writes nothing. */
final class AlertAndRequestRecords {
    private final TradingVenue venue;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
    private final RequestKeyRecordDecoder keyRecord = new RequestKeyRecordDecoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final KeyedRequest request = new KeyedRequest();

    AlertAndRequestRecords(TradingVenue venue) {
        this.venue = venue;
    }

    void write(SnapshotSink sink) {
        MessageHeaderEncoder head = new MessageHeaderEncoder();
        if (venue.alerts().lastId() > 0) {
            emit(
                    sink,
                    new AlertCounterRecordEncoder()
                            .wrapAndApplyHeader(buffer, 0, head)
                            .lastAlertId(venue.alerts().lastId()));
            AlertRecordEncoder record = new AlertRecordEncoder().wrapAndApplyHeader(buffer, 0, head);
            for (int id = 1; id <= venue.participants().lastId(); id++) {
                for (Alert alert : venue.alerts().of(id)) {
                    AlertEncoder.write(alert, record.alert());
                    emit(sink, record);
                }
            }
        }
        RequestKeyRecordEncoder key = new RequestKeyRecordEncoder().wrapAndApplyHeader(buffer, 0, head);
        venue.requests().forEach(each -> {
            key.keyHigh(each.keyHigh)
                    .keyLow(each.keyLow)
                    .bodyHash(each.bodyHash)
                    .firstTime(each.timeNs)
                    .eventSeq(each.eventSeq)
                    .createdId(each.createdId)
                    .participantId(each.participantId)
                    .refTemplateId(each.templateId)
                    .reason(each.reason);
            emit(sink, key);
        });
    }

    private void emit(SnapshotSink sink, MessageEncoderFlyweight record) {
        sink.onMessage(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + record.encodedLength());
    }

    /** Takes a record whose header, block length and bounds were checked; answers whether it is one of these. */
    boolean onRecord(int templateId, DirectBuffer from, int offset) {
        switch (templateId) {
            case AlertCounterRecordDecoder.TEMPLATE_ID -> {
                long id = new AlertCounterRecordDecoder()
                        .wrapAndApplyHeader(from, offset, header)
                        .lastAlertId();
                require(venue.alerts().restoreLastId(id), "counter of alerts", id);
            }
            case AlertRecordDecoder.TEMPLATE_ID ->
                read(new AlertRecordDecoder()
                        .wrapAndApplyHeader(from, offset, header)
                        .alert());
            case RequestKeyRecordDecoder.TEMPLATE_ID -> read(keyRecord.wrapAndApplyHeader(from, offset, header));
            default -> {
                return false;
            }
        }
        return true;
    }

    private void read(AlertStateDecoder record) {
        Alert alert = new Alert();
        alert.id = record.alertId();
        alert.price = record.price();
        alert.lastPrice = record.lastPx();
        alert.accountId = record.accountId();
        alert.participantId = venue.accounts().ownerOf(alert.accountId);
        alert.sessionId = record.sessionId();
        alert.instrumentId = record.instrumentId();
        alert.condition = record.condition();
        record.getNote(alert.note, 0);
        Session session = venue.sessions().get(alert.sessionId);
        require(
                session != null
                        && session.participantId() == alert.participantId
                        && venue.alerts().restore(alert),
                "alert",
                alert.id);
    }

    private void read(RequestKeyRecordDecoder record) {
        boolean isInOrder = record.firstTime() >= request.timeNs;
        request.keyHigh = record.keyHigh();
        request.keyLow = record.keyLow();
        request.bodyHash = record.bodyHash();
        request.timeNs = record.firstTime();
        request.eventSeq = record.eventSeq();
        request.createdId = record.createdId();
        request.participantId = record.participantId();
        request.templateId = record.refTemplateId();
        request.reason = record.reason();
        require(
                isInOrder
                        && venue.participants().get(request.participantId) != null
                        && !venue.requests().find(request),
                "request key of participant",
                request.participantId);
        venue.requests().add(request);
    }

    private static void require(boolean condition, String what, long which) {
        if (!condition) {
            throw new SnapshotException("bad " + what + " " + which);
        }
    }
}
