package org.tallystick.engine.snapshot;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.tallystick.codecs.snapshot.ClockResetsRecordDecoder;
import org.tallystick.codecs.snapshot.ClockResetsRecordEncoder;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.MessageHeaderEncoder;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.session.PatienceClock;
import org.tallystick.engine.session.Tokens;

/** One record where engine time was set back. */
record ClockResetRecords(PatienceClock clock, Tokens tokens) implements SnapshotPart {
    @Override
    public void write(SnapshotSink sink) {
        if (clock.resets() > 0) {
            SnapshotParts.emit(
                    new ClockResetsRecordEncoder()
                            .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder())
                            .resets(clock.resets())
                            .loweredHorizon(tokens.loweredHorizonNs()),
                    sink);
        }
    }

    @Override
    public boolean read(int templateId, DirectBuffer from, int offset, int length) {
        if (templateId != ClockResetsRecordDecoder.TEMPLATE_ID) {
            return false;
        }
        ClockResetsRecordDecoder record =
                new ClockResetsRecordDecoder().wrapAndApplyHeader(from, offset, new MessageHeaderDecoder());
        clock.restoreResets(record.resets());
        tokens.restoreLoweredHorizon(record.loweredHorizon());
        return true;
    }
}
