package org.tallystick.flow.imports.crypto;

import org.tallystick.codecs.types.Side;
import org.tallystick.flow.imports.crypto.VenueRecord.Kind;

/** A {@link VenueRecord} of a level or a trade that can be kept, in the smallest units of its instrument. */
record LevelEvent(
        Kind kind,
        int instrument,
        long timeNs,
        Side side,
        long price,
        long qty,
        long id,
        long previousId,
        long message,
        long row) {
    LevelEvent(VenueRecord record, int instrument, long price, long qty) {
        this(
                record.kind,
                instrument,
                record.timeNs,
                record.side,
                price,
                qty,
                record.id,
                record.previousId,
                record.message,
                record.row);
    }

    /** The rows of a table's snapshot may have different times, and its updates have no mark of their message. */
    boolean isOfSameMessage(LevelEvent other) {
        return other != null
                && kind == other.kind
                && instrument == other.instrument
                && message == other.message
                && (kind == Kind.SNAPSHOT || timeNs == other.timeNs);
    }

    /** Greater for a newer state of the book. */
    long version() {
        return id >= 0 ? id : timeNs;
    }
}
