package org.tallystick.engine.snapshot;

import java.util.NavigableMap;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.MessageHeaderEncoder;
import org.tallystick.codecs.snapshot.ReferenceChunkDecoder;
import org.tallystick.codecs.snapshot.ReferenceChunkEncoder;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.TradingVenue;
import org.tallystick.engine.book.Rows;
import org.tallystick.engine.book.SideTable;
import org.tallystick.engine.ledger.RangeSet;

/** The ranges of payment references, by participant and age. There may be two million, so the pause only copies their table. */
final class PaymentReferenceRecords implements SnapshotPart {
    private static final int RANGES_PER_CHUNK = 128;

    private final TradingVenue venue;
    private final MutableDirectBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ReferenceChunkEncoder chunk = new ReferenceChunkEncoder();

    PaymentReferenceRecords(TradingVenue venue) {
        this.venue = venue;
    }

    @Override
    public void write(SnapshotSink sink) {
        Remainder chunks = chunksOf(table -> table);
        boolean hasMore = true;
        while (hasMore) {
            hasMore = chunks.writeNext(sink);
        }
    }

    @Override
    public Remainder copy(StateCopy copy) {
        return chunksOf(copy::keepRows);
    }

    private Remainder chunksOf(Function<SideTable, Rows> copier) {
        NavigableMap<Integer, RangeSet.Cursor> unwritten = venue.references().cursors(copier);
        return sink -> {
            if (unwritten.isEmpty()) {
                return false;
            }
            RangeSet.Cursor ranges = unwritten.firstEntry().getValue();
            write(unwritten.firstKey(), ranges, sink);
            if (ranges.remaining() == 0) {
                unwritten.pollFirstEntry();
            }
            return true;
        };
    }

    private void write(int participantId, RangeSet.Cursor ranges, SnapshotSink sink) {
        int count = Math.min(ranges.remaining(), RANGES_PER_CHUNK);
        ReferenceChunkEncoder.RangesEncoder group = chunk.wrapAndApplyHeader(buffer, 0, header)
                .participantId(participantId)
                .rangesCount(count);
        RangeSet.Visitor encode = (first, last, usedNs) ->
                group.next().firstReference(first).lastReference(last).lastUsed(usedNs);
        for (int i = 0; i < count; i++) {
            ranges.next(encode);
        }
        SnapshotParts.emit(chunk, sink);
    }

    @Override
    public boolean read(int templateId, DirectBuffer from, int offset, int length) {
        if (templateId != ReferenceChunkDecoder.TEMPLATE_ID
                || !venue.references().isInForce()) {
            return false;
        }
        ReferenceChunkDecoder record =
                new ReferenceChunkDecoder().wrapAndApplyHeader(from, offset, new MessageHeaderDecoder());
        int id = record.participantId();
        for (ReferenceChunkDecoder.RangesDecoder range : record.ranges()) {
            if (venue.participants().get(id) == null
                    || !venue.references()
                            .restore(id, range.firstReference(), range.lastReference(), range.lastUsed())) {
                throw new SnapshotException("bad payment references of participant " + id);
            }
        }
        return true;
    }
}
