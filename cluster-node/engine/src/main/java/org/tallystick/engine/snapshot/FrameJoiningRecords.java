package org.tallystick.engine.snapshot;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.tallystick.codecs.snapshot.FrameJoiningRecordDecoder;
import org.tallystick.codecs.snapshot.FrameJoiningRecordEncoder;
import org.tallystick.codecs.snapshot.MessageHeaderEncoder;
import org.tallystick.codecs.types.FrameJoining;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.session.Sessions;

/** One record where an upgrade or an operator has turned the joining of frames off. */
record FrameJoiningRecords(Sessions sessions) implements SnapshotPart {
    @Override
    public void write(SnapshotSink sink) {
        if (!sessions.joinsFrames()) {
            SnapshotParts.emit(
                    new FrameJoiningRecordEncoder()
                            .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder())
                            .joining(FrameJoining.OFF),
                    sink);
        }
    }

    /** A record with another value fails the comparison of the state hash. */
    @Override
    public boolean read(int templateId, DirectBuffer from, int offset, int length) {
        boolean isOwn = templateId == FrameJoiningRecordDecoder.TEMPLATE_ID;
        if (isOwn) {
            sessions.joinFrames(false);
        }
        return isOwn;
    }
}
