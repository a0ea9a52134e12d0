package org.tallystick.engine.snapshot;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.MessageHeaderEncoder;
import org.tallystick.codecs.snapshot.RestoreMarkerRecordDecoder;
import org.tallystick.codecs.snapshot.RestoreMarkerRecordEncoder;
import org.tallystick.codecs.snapshot.RestoreRecordDecoder;
import org.tallystick.codecs.snapshot.RestoreRecordEncoder;
import org.tallystick.codecs.snapshot.SiteRecordDecoder;
import org.tallystick.codecs.snapshot.SiteRecordEncoder;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.TradingVenue;
import org.tallystick.engine.session.Generations;

/** The restores of this history, and whether its site is open. */
record RestoreRecords(TradingVenue venue) implements SnapshotPart {
    @Override
    public void write(SnapshotSink sink) {
        Generations generations = venue.sessions().generations();
        MutableDirectBuffer buffer = new ExpandableArrayBuffer();
        for (Generations.Restore each : generations.restores()) {
            SnapshotParts.emit(
                    new RestoreRecordEncoder()
                            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                            .generation(each.generation())
                            .restoreSeq(each.eventSeq())
                            .skippedTradeId(each.skippedTradeId()),
                    sink);
        }
        SiteState site = venue.exchange().blocks().site();
        if (site != SiteState.OPEN || generations.takeoverId() != 0) {
            SnapshotParts.emit(
                    new SiteRecordEncoder()
                            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                            .takeoverId(generations.takeoverId())
                            .siteState(site),
                    sink);
        }
        Generations.Marker marker = generations.marker();
        if (marker != null) {
            SnapshotParts.emit(
                    new RestoreMarkerRecordEncoder()
                            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                            .markerTime(marker.logTimeNs())
                            .isShard((short) (marker.isShard() ? 1 : 0)),
                    sink);
        }
    }

    @Override
    public boolean read(int templateId, DirectBuffer from, int offset, int length) {
        switch (templateId) {
            case RestoreRecordDecoder.TEMPLATE_ID -> {
                RestoreRecordDecoder record =
                        new RestoreRecordDecoder().wrapAndApplyHeader(from, offset, new MessageHeaderDecoder());
                venue.addRestore(
                        new Generations.Restore(record.generation(), record.restoreSeq(), record.skippedTradeId()));
            }
            case RestoreMarkerRecordDecoder.TEMPLATE_ID -> {
                RestoreMarkerRecordDecoder record =
                        new RestoreMarkerRecordDecoder().wrapAndApplyHeader(from, offset, new MessageHeaderDecoder());
                venue.sessions().generations().mark(new Generations.Marker(record.markerTime(), record.isShard() != 0));
            }
            case SiteRecordDecoder.TEMPLATE_ID -> {
                SiteRecordDecoder record =
                        new SiteRecordDecoder().wrapAndApplyHeader(from, offset, new MessageHeaderDecoder());
                venue.sessions().generations().onTakeover(record.takeoverId());
                venue.exchange().blocks().site(record.siteState());
            }
            default -> {
                return false;
            }
        }
        return true;
    }
}
