package org.tallystick.archive.source;

import static org.tallystick.codecs.EventStreamFormat.EVENT_LENGTH_OFFSET;
import static org.tallystick.codecs.EventStreamFormat.EVENT_PREFIX_LENGTH;
import static org.tallystick.codecs.EventStreamFormat.EVENT_TOPIC_OFFSET;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamException;
import org.tallystick.client.FrameReader;
import org.tallystick.codecs.FrameSplitter;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageException;

/**
 * Searches a recorded event stream for rare events. A frame that has one is read and checked as by {@link EventReader}. Any other
 * frame is skipped, after a check of its checksum, its event numbers and its lengths, but not of its running hash.
 */
public final class EventSkim implements AutoCloseable {
    private static final int SBE_HEADER = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int TEMPLATE = MessageHeaderDecoder.templateIdEncodingOffset();

    private final Frames frames;
    private final Filter filter;
    private final FrameReader reader;
    private final MessageHeaderDecoder sbe = new MessageHeaderDecoder();
    private final FrameHeaderDecoder header = new FrameHeaderDecoder();

    /** Whether the first frame is still to come, and the events before it are unknown. */
    private boolean isJoining;

    private String damage;

    /** Selects the frames to be read. */
    @FunctionalInterface
    public interface Filter {
        /** Whether the handler may need an event, whose SBE header is at the offset. */
        boolean mayNeed(int topic, int templateId, DirectBuffer buffer, int offset);
    }

    /**
     * Reads from the begin of a frame up to a position, {@link Long#MAX_VALUE} for the end. The handler gets all
     * events of the selected frames.
     */
    public EventSkim(NodeSource node, long from, long limit, Filter filter, EventHandler handler) {
        frames = node.frames(eventsOf(node), from, limit);
        this.filter = filter;
        reader = new FrameReader(handler);
        isJoining = from > 0;
    }

    /** The recording of a node's events; a {@link StorageException} if it has none. */
    public static Recording eventsOf(NodeSource node) {
        if (node.events() == null) {
            throw new StorageException(node.name() + " has no event stream: nothing was recorded there yet");
        }
        return node.events();
    }

    /** Reads or skips one frame; false at the end of what can be read. */
    public boolean next() {
        if (damage != null || !frames.next()) {
            return false;
        }
        DirectBuffer buffer = frames.buffer();
        int offset = frames.dataOffset();
        int length = frames.dataLength();
        if (wrapHeader(buffer, offset, length)) {
            if (isJoining) {
                isJoining = false;
                reader.continueUnchecked(header.firstSeq());
            }
            if (header.firstSeq() == reader.nextSeq()
                    && canSkip(buffer, offset + SBE_HEADER + sbe.blockLength(), offset + length)) {
                reader.continueAt(header.firstSeq() + header.count(), header.runningHash());
                return true;
            }
        }
        try {
            reader.onFrame(buffer, offset, length);
            return true;
        } catch (EventStreamException e) {
            damage = e.getMessage();
            return false;
        }
    }

    private boolean wrapHeader(DirectBuffer buffer, int offset, int length) {
        if (length < SBE_HEADER + FrameHeaderDecoder.BLOCK_LENGTH || !FrameSplitter.isFrame(sbe.wrap(buffer, offset))) {
            return false;
        }
        header.wrap(buffer, offset + SBE_HEADER, FrameHeaderDecoder.BLOCK_LENGTH, FrameHeaderDecoder.SCHEMA_VERSION);
        return true;
    }

    /** False for a malformed frame too, so that the reader reports it. */
    private boolean canSkip(DirectBuffer buffer, int begin, int end) {
        int at = begin;
        int count = 0;
        while (end - at >= EVENT_PREFIX_LENGTH + SBE_HEADER) {
            int length = uint16(buffer, at + EVENT_LENGTH_OFFSET);
            int event = at + EVENT_PREFIX_LENGTH;
            if (length < EVENT_PREFIX_LENGTH + SBE_HEADER
                    || length > end - at
                    || filter.mayNeed(
                            buffer.getByte(at + EVENT_TOPIC_OFFSET) & 0xFF,
                            uint16(buffer, event + TEMPLATE),
                            buffer,
                            event)) {
                return false;
            }
            at += length;
            count++;
        }
        return at == end && count == header.count();
    }

    private static int uint16(DirectBuffer buffer, int index) {
        return buffer.getShort(index, ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
    }

    /** The number of the first event after the last frame. */
    public long nextSeq() {
        return reader.nextSeq();
    }

    /** What ended the reading; null if nothing more was written, or the limit was reached. */
    public String damage() {
        return damage == null ? frames.damage() : damage;
    }

    @Override
    public void close() {
        frames.close();
    }
}
