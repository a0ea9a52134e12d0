package org.tallystick.archive.feed;

import org.agrona.DirectBuffer;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.RowBatch;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.Names;

/** Makes the row that an export would store for an event, one at a time. It takes every event from the first one on. */
public final class EventRows {
    private final Names names = new Names();
    private final RowMaker rows = new RowMaker(ExportOptions.ALL, names);

    public EventRows() {
        rows.batch = new RowBatch(ExportTable.OF_EVENTS);
    }

    /** Goes on after a state that has these names. */
    public EventRows(Names known) {
        this();
        names.add(known);
    }

    /** States whose account the next event names, for a caller that has not passed the account's definition. */
    public void own(int accountId, int participantId) {
        names.own(FieldKind.ACCOUNT, accountId, participantId);
        // Only the last few ended accounts are remembered, so the names do not grow.
        names.end(FieldKind.ACCOUNT, accountId);
    }

    public void onBegin(FrameHeaderDecoder frame) {
        rows.onBegin(frame);
    }

    /** The row of the event whose SBE header is at the offset. */
    public EventRow of(long seq, int templateId, DirectBuffer buffer, int offset, int length) {
        rows.onEvent(seq, 0, templateId, buffer, offset, length);
        return new EventRow(rows.batch.rows(rows.tableOf(templateId)));
    }
}
