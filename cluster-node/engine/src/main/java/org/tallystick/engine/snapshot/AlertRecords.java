package org.tallystick.engine.snapshot;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.snapshot.AlertCounterRecordDecoder;
import org.tallystick.codecs.snapshot.AlertCounterRecordEncoder;
import org.tallystick.codecs.snapshot.AlertRecordDecoder;
import org.tallystick.codecs.snapshot.AlertRecordEncoder;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.MessageHeaderEncoder;
import org.tallystick.codecs.types.AlertStateDecoder;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.TradingVenue;
import org.tallystick.engine.alert.Alert;
import org.tallystick.engine.event.AlertEncoder;
import org.tallystick.engine.session.Session;

/** The waiting alerts, by participant. An exchange that has had none writes nothing. */
final class AlertRecords implements SnapshotPart {
    private final TradingVenue venue;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    AlertRecords(TradingVenue venue) {
        this.venue = venue;
    }

    @Override
    public void write(SnapshotSink sink) {
        MessageHeaderEncoder head = new MessageHeaderEncoder();
        if (venue.alerts().lastId() > 0) {
            SnapshotParts.emit(
                    new AlertCounterRecordEncoder()
                            .wrapAndApplyHeader(buffer, 0, head)
                            .lastAlertId(venue.alerts().lastId()),
                    sink);
            AlertRecordEncoder record = new AlertRecordEncoder().wrapAndApplyHeader(buffer, 0, head);
            for (int id = venue.participants().next(0);
                    id != 0;
                    id = venue.participants().next(id)) {
                for (Alert alert : venue.alerts().of(id)) {
                    AlertEncoder.write(alert, record.alert());
                    SnapshotParts.emit(record, sink);
                }
            }
        }
    }

    @Override
    public boolean read(int templateId, DirectBuffer from, int offset, int length) {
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

    private static void require(boolean condition, String what, long which) {
        if (!condition) {
            throw new SnapshotException("bad " + what + " " + which);
        }
    }
}
