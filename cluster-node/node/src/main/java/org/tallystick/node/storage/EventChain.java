package org.tallystick.node.storage;

import io.aeron.logbuffer.FrameDescriptor;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.FrameSplitter;
import org.tallystick.codecs.Xxh64;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;

/**
 * Follows the event stream frame by frame and holds each against the one before: the numbers of the events go on without a
 * gap, and the running hash is what the events give.
 */
public final class EventChain {
    private static final int EVENTS_OFFSET = MessageHeaderDecoder.ENCODED_LENGTH + FrameHeaderDecoder.BLOCK_LENGTH;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FrameHeaderDecoder frame = new FrameHeaderDecoder();
    private final FrameSplitter parts = new FrameSplitter();
    private boolean isAnchored;
    private long eventSeq;
    private long runningHash;
    private long logPosition;
    private int rulesVersion;

    /** Begins where nothing is known of what comes before: the first frame is believed. */
    public EventChain() {}

    /** Begins behind a place that is known. */
    public EventChain(EventStreamPoint after) {
        isAnchored = true;
        eventSeq = after.eventSeq();
        runningHash = after.runningHash();
    }

    /** Begins with the first frame of a recording. That frame is believed where those before it were purged. */
    public static EventChain atStartOf(Recording recording) {
        return recording.startPosition() == 0 ? new EventChain(EventStreamPoint.BEGINNING) : new EventChain();
    }

    /** Takes the next frame; answers what is wrong with it, null where it continues the stream. */
    public String accept(DirectBuffer buffer, int offset, int length, byte flags) {
        if ((flags & FrameDescriptor.UNFRAGMENTED) != FrameDescriptor.UNFRAGMENTED) {
            return "it is a part of a message, not a whole one";
        }
        if (length < EVENTS_OFFSET) {
            return "it has " + length + " bytes, its header alone has " + EVENTS_OFFSET;
        }
        header.wrap(buffer, offset);
        if (!FrameSplitter.isFrame(header) || header.blockLength() != FrameHeaderDecoder.BLOCK_LENGTH) {
            return "it is not an event frame (schema " + header.schemaId() + ", template " + header.templateId() + ")";
        }
        frame.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
        if (frame.format() != EventStreamFormat.FORMAT && frame.format() != EventStreamFormat.JOINED_FORMAT) {
            return "its format is " + frame.format() + ", this release knows " + EventStreamFormat.FORMAT + " and "
                    + EventStreamFormat.JOINED_FORMAT;
        }
        if (isAnchored) {
            if (frame.firstSeq() != eventSeq + 1) {
                return "its events begin with number " + frame.firstSeq() + ", expected " + (eventSeq + 1);
            }
            long hash = Xxh64.hash(buffer, offset + EVENTS_OFFSET, length - EVENTS_OFFSET, runningHash);
            if (hash != frame.runningHash()) {
                return "its running hash is " + Long.toHexString(frame.runningHash()) + ", its events give "
                        + Long.toHexString(hash);
            }
        }
        if (parts.wrap(buffer, offset, length).damage() != null) {
            return "it is " + parts.damage();
        }
        isAnchored = true;
        eventSeq = frame.firstSeq() + frame.count() - 1;
        runningHash = frame.runningHash();
        logPosition = parts.lastLogPosition();
        rulesVersion = frame.rulesVersion();
        return null;
    }

    /** Takes an event; the offset is that of its SBE header. */
    @FunctionalInterface
    interface EventHandler {
        void onEvent(int templateId, DirectBuffer buffer, int offset);
    }

    /** Hands over the events of a frame that lie within it. */
    static void forEachEvent(Frames frames, EventHandler handler) {
        MessageHeaderDecoder event = new MessageHeaderDecoder();
        DirectBuffer buffer = frames.buffer();
        int limit = frames.dataOffset() + frames.dataLength();
        int body = EventStreamFormat.EVENT_PREFIX_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH;
        int at = frames.dataOffset() + EVENTS_OFFSET;
        while (at + body <= limit) {
            int length = buffer.getShort(at + EventStreamFormat.EVENT_LENGTH_OFFSET, ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
            event.wrap(buffer, at + EventStreamFormat.EVENT_PREFIX_LENGTH);
            if (length < body || at + length > limit || body + event.blockLength() > length) {
                return;
            }
            handler.onEvent(event.templateId(), buffer, at + EventStreamFormat.EVENT_PREFIX_LENGTH);
            at += length;
        }
    }

    /** Behind the last frame taken. */
    public EventStreamPoint point(long position) {
        return new EventStreamPoint(position, eventSeq, runningHash);
    }

    /** Header of a frame, which must be long enough for one. */
    static FrameHeaderDecoder header(DirectBuffer buffer, int offset) {
        return new FrameHeaderDecoder()
                .wrap(
                        buffer,
                        offset + MessageHeaderDecoder.ENCODED_LENGTH,
                        FrameHeaderDecoder.BLOCK_LENGTH,
                        FrameHeaderDecoder.SCHEMA_VERSION);
    }

    /** Log position of a frame's first command; 0 where it is too short to say. */
    static long logPosition(Frames frames) {
        boolean hasHeader = frames.dataLength() >= EVENTS_OFFSET;
        return hasHeader ? header(frames.buffer(), frames.dataOffset()).logPosition() : 0;
    }

    /** Log position of the last frame's last command, 0 before the first. */
    public long logPosition() {
        return logPosition;
    }

    /** Of the last frame, 0 before the first. */
    int rulesVersion() {
        return rulesVersion;
    }
}
