package org.tallystick.archive.diff;

import java.util.ArrayList;
import java.util.List;
import org.agrona.ExpandableArrayBuffer;
import org.tallystick.archive.replay.EventFrame;
import org.tallystick.archive.replay.FrameLines;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.ReportsCountedDecoder;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.Topic;

/**
 * What one command, or one firing of the timer, did in a run: its cause and a copy of its events, but those about the
 * agreement of the nodes and the counts of reports. Filled anew for one transaction after the other.
 */
final class RunTransaction {
    /** Header of its first frame. */
    final FrameHeaderDecoder header = new FrameHeaderDecoder();

    /** The events behind room for a frame's header, so that they can be read as a frame. */
    private final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer(512);

    private final EventFrame events = new EventFrame();
    private int length;

    /** Begins with the first frame of a transaction. */
    void begin(FrameHeaderDecoder first) {
        int offset = EventFrame.EVENTS_OFFSET - FrameHeaderDecoder.BLOCK_LENGTH;
        bytes.putBytes(offset, first.buffer(), first.offset(), FrameHeaderDecoder.BLOCK_LENGTH);
        header.wrap(bytes, offset, FrameHeaderDecoder.BLOCK_LENGTH, FrameHeaderDecoder.SCHEMA_VERSION);
        length = EventFrame.EVENTS_OFFSET;
    }

    /** Adds the event at which a frame stands. */
    void add(EventFrame at) {
        if (at.topic() != Topic.BLOCKS.value() && at.templateId() != ReportsCountedDecoder.TEMPLATE_ID) {
            int prefix = EventStreamFormat.EVENT_PREFIX_LENGTH;
            bytes.putBytes(length, at.buffer(), at.offset() - prefix, at.length() + prefix);
            length += at.length() + prefix;
        }
    }

    /** Whether a message of a session caused it. */
    boolean isOfSession() {
        return header.causeClientSeq() != FrameHeaderDecoder.causeClientSeqNullValue();
    }

    boolean isEmpty() {
        return length == EventFrame.EVENTS_OFFSET;
    }

    /** The events, before the first. */
    EventFrame events() {
        return events.wrap(bytes, 0, length);
    }

    boolean isRejected() {
        EventFrame at = events();
        return at.next() && WireSchema.events().nameOf(at.templateId()).endsWith("Rejected");
    }

    /** Its events as lines of text, the first of them. */
    List<String> text(FrameLines named, int most) {
        List<String> text = new ArrayList<>();
        EventFrame at = events();
        while (at.next()) {
            text.add(named.event(at));
        }
        return text.size() <= most ? text : text.subList(0, most);
    }
}
