package org.tallystick.archive.replay;

import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.archive.source.Text;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.FrameSplitter;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.node.storage.Frames;

/** The event, field and byte in which two frames of the same place differ. */
public final class FrameDetail {
    /** What the text calls the two sides: in front of a value, and by themselves. */
    public record Sides(String firstHas, String secondHas, String first, String second) {
        /** What a node recorded, and what the log gives again. */
        public static final Sides RECORD_AND_LOG = new Sides("recorded", "the log gives", "the record", "the log");

        public static final Sides FIRST_AND_SECOND = new Sides("first", "second", "the first", "the second");
    }

    public final UnsafeBuffer theirFrame;
    public final UnsafeBuffer ourFrame;

    private final WireSchema schema = WireSchema.events();
    private final EventFrame theirs;
    private final EventFrame ours;
    private final Sides sides;
    private long seq;

    public FrameDetail(UnsafeBuffer first, UnsafeBuffer second, Sides sides) {
        this.theirFrame = first;
        this.ourFrame = second;
        this.sides = sides;
        theirs = new EventFrame().wrap(first, 0, first.capacity());
        ours = new EventFrame().wrap(second, 0, second.capacity());
        seq = ours.hasHeader() ? ours.header().firstSeq() : 0;
    }

    /** Compares the first transactions of joined frames whose events differ. If there are none, it compares the frames. */
    public static FrameDetail narrowed(UnsafeBuffer first, UnsafeBuffer second, Sides sides) {
        FrameSplitter one = new FrameSplitter().wrap(first, 0, first.capacity());
        FrameSplitter other = new FrameSplitter().wrap(second, 0, second.capacity());
        while (one.hasNext() && other.hasNext()) {
            FrameDetail parts = new FrameDetail(new UnsafeBuffer(one.next()), new UnsafeBuffer(other.next()), sides);
            if (!parts.hasSameEvents()) {
                return parts;
            }
        }
        return new FrameDetail(first, second, sides);
    }

    /** After {@link #words}: number of the first event that differs, or of the frame's first if none does. */
    public long seq() {
        return seq;
    }

    boolean hasSameEvents() {
        int begin = EventFrame.EVENTS_OFFSET;
        return theirs.hasHeader()
                && theirFrame.capacity() == ourFrame.capacity()
                && isSame(begin, begin, theirFrame.capacity() - begin);
    }

    boolean hasSameHeader() {
        return theirs.hasHeader() && ours.hasHeader() && isSame(0, 0, EventFrame.EVENTS_OFFSET);
    }

    private boolean isSame(int their, int our, int length) {
        return Frames.mismatch(theirFrame, their, ourFrame, our, length) == length;
    }

    /** What differs. To be called once. */
    public String words() {
        if (!theirs.hasHeader() || !ours.hasHeader()) {
            return "the length of the frame"
                    + values(theirFrame.capacity() + " bytes", Integer.toString(ourFrame.capacity()));
        }
        return hasSameEvents() ? headerFields() : eventField();
    }

    private String headerFields() {
        int block = MessageHeaderDecoder.ENCODED_LENGTH;
        WireMessage header = schema.message(FrameHeaderDecoder.TEMPLATE_ID);
        List<String> fields = new ArrayList<>();
        for (WireField field : header.fields()) {
            if (!isSame(block + field.offset(), block + field.offset(), field.length())) {
                fields.add(field(header, field, block + field.offset(), block, block));
            }
        }
        return fields.isEmpty() ? "the SBE message header of the frame" : String.join("; ", fields);
    }

    /** The first event that is not the same. The running hash differs with every event, so it is left out. */
    private String eventField() {
        int prefix = EventStreamFormat.EVENT_PREFIX_LENGTH;
        boolean hasTheir = theirs.next();
        boolean hasOur = ours.next();
        while (hasTheir && hasOur) {
            boolean isSame = theirs.length() == ours.length()
                    && isSame(theirs.offset() - prefix, ours.offset() - prefix, ours.length() + prefix);
            if (!isSame) {
                return event() + ": " + field();
            }
            seq++;
            hasTheir = theirs.next();
            hasOur = ours.next();
        }
        return hasTheir == hasOur
                ? "bytes after the last event of the frame"
                : event() + ", which only " + (hasTheir ? sides.first : sides.second) + " has there";
    }

    private String event() {
        return Text.of("event %,d", seq);
    }

    private String field() {
        if (theirs.templateId() != ours.templateId()) {
            return values(schema.nameOf(theirs.templateId()), schema.nameOf(ours.templateId()))
                    .substring(2);
        }
        int length = Math.min(theirs.length(), ours.length());
        int at = Frames.mismatch(theirFrame, theirs.offset(), ourFrame, ours.offset(), length);
        int inBlock = at - MessageHeaderDecoder.ENCODED_LENGTH;
        WireMessage message = schema.message(ours.templateId());
        WireField field = message == null || inBlock < 0 || at == length ? null : message.fieldAt(inBlock);
        return field == null
                ? schema.nameOf(ours.templateId()) + ", byte " + (ours.offset() + at) + " of the frame"
                : field(message, field, ours.offset() + at, theirs.block(), ours.block());
    }

    private String field(WireMessage message, WireField field, int inFrame, int their, int our) {
        return message.name() + '.' + message.path(field) + " (byte " + inFrame + " of the frame)"
                + values(field.raw(theirFrame, their), field.raw(ourFrame, our));
    }

    private String values(String their, String our) {
        return ": " + sides.firstHas + " " + their + ", " + sides.secondHas + " " + our;
    }
}
