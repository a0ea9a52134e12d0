package org.tallystick.archive.verify;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.Xxh64;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.FrameHeaderEncoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderEncoder;
import org.tallystick.codecs.events.NodeDivergedEncoder;
import org.tallystick.codecs.snapshot.EventStreamStateDecoder;
import org.tallystick.codecs.snapshot.SnapshotFooterDecoder;
import org.tallystick.codecs.snapshot.SnapshotHeaderDecoder;
import org.tallystick.node.storage.RecordedMessages;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.RecordingFrames;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.StoredRecording;
import org.tallystick.testing.StoredRecording.Frame;

/** Looks into frames that tests forge. */
final class Frames {
    /** Where the first event of a frame begins. */
    static final int FIRST_EVENT = MessageHeaderDecoder.ENCODED_LENGTH + FrameHeaderDecoder.BLOCK_LENGTH;

    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;

    private Frames() {}

    /** Number of the last event before a frame, and the running hash there. */
    static long[] before(Recording events, long position) {
        long[] last = new long[2];
        List<Frame> all = StoredRecording.frames(events, 0);
        for (Frame frame : all) {
            if (frame.position() < position) {
                FrameHeaderDecoder header = new FrameHeaderDecoder()
                        .wrap(new UnsafeBuffer(frame.data()), BODY, FrameHeaderDecoder.BLOCK_LENGTH, 0);
                last[0] = header.firstSeq() + header.count() - 1;
                last[1] = header.runningHash();
            }
        }
        return last;
    }

    /** Template of a frame's first event. */
    static int firstTemplate(Frame frame) {
        return ByteBuffer.wrap(frame.data()).order(ByteOrder.LITTLE_ENDIAN).getShort(FIRST_EVENT + 4 + 2);
    }

    /** Has the last transaction of a stream say that a member differs. */
    static void insertDivergence(StoredNode node, int member) {
        Recording events = node.events();
        List<Frame> frames = StoredRecording.frames(events, events.stopPosition() - 2_000);
        Frame last = frames.get(frames.size() - 1);
        int length = EventStreamFormat.EVENT_PREFIX_LENGTH + BODY + NodeDivergedEncoder.BLOCK_LENGTH;
        byte[] data = Arrays.copyOf(last.data(), FIRST_EVENT + length);
        UnsafeBuffer buffer = new UnsafeBuffer(data);
        new FrameHeaderEncoder().wrap(buffer, BODY).count(1);
        buffer.putShort(FIRST_EVENT, (short) length);
        new NodeDivergedEncoder()
                .wrapAndApplyHeader(
                        buffer, FIRST_EVENT + EventStreamFormat.EVENT_PREFIX_LENGTH, new MessageHeaderEncoder())
                .block(3)
                .hash(1)
                .majorityHash(2)
                .memberId((short) member);
        long[] before = before(events, last.position());
        StoredRecording.zero(events, last.position(), last.end());
        long end = StoredRecording.rechain(
                events, List.of(new Frame(last.position(), data)), last.position(), before[0], before[1]);
        node.catalog().writeStopPosition(events, end);
    }

    /** Gives a snapshot's state another next trade id, and makes hash and checksums right again. */
    static void forgeSnapshot(Recording recording) {
        Frame header = ofTemplate(recording, SnapshotHeaderDecoder.TEMPLATE_ID);
        ByteBuffer.wrap(header.data())
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(BODY + SnapshotHeaderDecoder.nextOrderIdEncodingOffset(), 1_000_000);
        StoredRecording.writeFrame(recording, header);
        Frame footer = ofTemplate(recording, SnapshotFooterDecoder.TEMPLATE_ID);
        ByteBuffer.wrap(footer.data())
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(BODY + SnapshotFooterDecoder.hashEncodingOffset(), hash(recording));
        StoredRecording.writeFrame(recording, footer);
    }

    private static Frame ofTemplate(Recording recording, int templateId) {
        return StoredRecording.frame(recording, 0, frame -> {
            ByteBuffer data = ByteBuffer.wrap(frame.data()).order(ByteOrder.LITTLE_ENDIAN);
            return data.getShort(4) == SnapshotHeaderDecoder.SCHEMA_ID && data.getShort(2) == templateId;
        });
    }

    private static long hash(Recording recording) {
        long hash = 0;
        UnsafeBuffer message = new UnsafeBuffer(0, 0);
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        try (RecordedMessages messages =
                new RecordedMessages(new RecordingFrames(recording, 0, recording.stopPosition()))) {
            while (messages.next()) {
                message.wrap(messages.buffer(), messages.offset(), messages.length());
                header.wrap(message, 0);
                boolean isHashed = header.schemaId() == SnapshotHeaderDecoder.SCHEMA_ID
                        && header.templateId() != SnapshotFooterDecoder.TEMPLATE_ID
                        && header.templateId() != EventStreamStateDecoder.TEMPLATE_ID;
                hash = isHashed ? Xxh64.hash(message, 0, messages.length(), hash) : hash;
            }
        }
        return hash;
    }
}
