package org.tallystick.engine.snapshot;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.snapshot.BacklogRecordDecoder;
import org.tallystick.codecs.snapshot.BacklogRecordEncoder;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.MessageHeaderEncoder;
import org.tallystick.codecs.snapshot.SnapshotFooterEncoder;
import org.tallystick.codecs.snapshot.WorkRecordDecoder;
import org.tallystick.codecs.snapshot.WorkRecordEncoder;
import org.tallystick.codecs.types.Side;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.TradingVenue;
import org.tallystick.engine.market.ExchangeState;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.market.WorkState;
import org.tallystick.engine.request.MassCancel;

/** The work that the timer continues: mass cancels and expiries, oldest first, then the backlog of each instrument. */
final class WorkRecords implements SnapshotPart {
    private final TradingVenue venue;
    private final ExchangeState state;
    private final UnsafeBuffer buffer =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + WorkRecordEncoder.BLOCK_LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final WorkRecordEncoder workRecord = new WorkRecordEncoder();

    private long workCount;

    WorkRecords(TradingVenue venue, ExchangeState state) {
        this.venue = venue;
        this.state = state;
    }

    @Override
    public void write(SnapshotSink sink) {
        state.forEachWork(work -> writeWork(work, sink));
        venue.exchange().instruments().forEach(instrument -> writeBacklog(instrument, sink));
    }

    private void writeWork(WorkState work, SnapshotSink sink) {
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
        SnapshotParts.emit(workRecord, sink);
    }

    private void writeBacklog(Instrument of, SnapshotSink sink) {
        if (of.hasDueOrders() || of.hasCascade()) {
            BacklogRecordEncoder record = new BacklogRecordEncoder()
                    .wrapAndApplyHeader(buffer, 0, header)
                    .instrumentId(of.id())
                    .expiries((short) (of.hasDueOrders() ? 1 : 0))
                    .cascade((short) (of.hasCascade() ? 1 : 0));
            SnapshotParts.emit(record, sink);
        }
    }

    @Override
    public boolean read(int templateId, DirectBuffer from, int offset, int length) {
        if (templateId == WorkRecordDecoder.TEMPLATE_ID) {
            readWork(from, offset);
        } else if (templateId == BacklogRecordDecoder.TEMPLATE_ID) {
            BacklogRecordDecoder record =
                    new BacklogRecordDecoder().wrapAndApplyHeader(from, offset, new MessageHeaderDecoder());
            state.restoreBacklog(record.instrumentId(), record.expiries() != 0, record.cascade() != 0);
        } else {
            return false;
        }
        return true;
    }

    private void readWork(DirectBuffer from, int offset) {
        state.finish();
        WorkRecordDecoder record = new WorkRecordDecoder().wrapAndApplyHeader(from, offset, new MessageHeaderDecoder());
        WorkState.Kind kind = WorkState.Kind.of(record.kind());
        if (kind == null) {
            throw new SnapshotException("pending work of kind " + record.kind() + ", expected 1, 2 or 3");
        }
        MassCancel scope = scope(record);
        if (kind == WorkState.Kind.MASS_CANCEL) {
            SessionRecords.requireOwner(venue, scope.accountId, scope.sessionId);
        } else if (kind == WorkState.Kind.DISCONNECT) {
            SessionRecords.requireSession(venue, scope.sessionId);
        }
        state.restoreWork(new WorkState(
                kind, scope, record.endOrderId(), record.affected(), record.started() != 0, record.nextOrderId()));
        workCount++;
    }

    private static MassCancel scope(WorkRecordDecoder record) {
        MassCancel scope = new MassCancel();
        scope.massCancelId = record.massCancelId();
        scope.accountId = record.accountId();
        scope.sessionId = record.sessionId();
        scope.instrumentId = record.instrumentId();
        scope.side = record.side() == Side.NULL_VAL ? null : record.side();
        return scope;
    }

    @Override
    public void count(SnapshotFooterEncoder footer) {
        footer.works(workCount);
    }
}
