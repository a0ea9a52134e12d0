package org.tallystick.engine.snapshot;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.MessageHeaderEncoder;
import org.tallystick.codecs.snapshot.RequestKeyRecordDecoder;
import org.tallystick.codecs.snapshot.RequestKeyRecordEncoder;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.TradingVenue;
import org.tallystick.engine.index.RequestWindow;
import org.tallystick.engine.request.KeyedRequest;

/** The remembered request keys, oldest first. There may be a million, so the pause only copies their table. */
final class RequestKeyRecords implements SnapshotPart {
    private final TradingVenue venue;
    private final UnsafeBuffer buffer =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + RequestKeyRecordEncoder.BLOCK_LENGTH]);
    private final RequestKeyRecordEncoder key =
            new RequestKeyRecordEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
    private final RequestKeyRecordDecoder keyRecord = new RequestKeyRecordDecoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final KeyedRequest request = new KeyedRequest();

    RequestKeyRecords(TradingVenue venue) {
        this.venue = venue;
    }

    @Override
    public void write(SnapshotSink sink) {
        venue.requests().forEach(each -> write(each, sink));
    }

    @Override
    public Remainder copy(StateCopy copy) {
        RequestWindow.Cursor requests = venue.requests().cursor(copy::keepRows);
        return sink -> {
            boolean isThere = requests.next(request);
            if (isThere) {
                write(request, sink);
            }
            return isThere;
        };
    }

    private void write(KeyedRequest each, SnapshotSink sink) {
        key.keyHigh(each.keyHigh)
                .keyLow(each.keyLow)
                .bodyHash(each.bodyHash)
                .firstTime(each.timeNs)
                .eventSeq(each.eventSeq)
                .createdId(each.createdId)
                .participantId(each.participantId)
                .refTemplateId(each.templateId)
                .reason(each.reason);
        SnapshotParts.emit(key, sink);
    }

    @Override
    public boolean read(int templateId, DirectBuffer from, int offset, int length) {
        if (templateId != RequestKeyRecordDecoder.TEMPLATE_ID) {
            return false;
        }
        read(keyRecord.wrapAndApplyHeader(from, offset, header));
        return true;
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
        if (!isInOrder
                || venue.participants().get(request.participantId) == null
                || venue.requests().find(request)) {
            throw new SnapshotException("bad request key of participant " + request.participantId);
        }
        venue.requests().add(request);
    }
}
