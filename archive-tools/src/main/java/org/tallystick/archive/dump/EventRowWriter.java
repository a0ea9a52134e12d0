package org.tallystick.archive.dump;

import org.agrona.DirectBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.schema.ByteText;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.RejectReason;

/** Takes events in order and writes those that a filter wants, as rows of a format. */
abstract class EventRowWriter implements EventHandler {
    /** Most bytes that are shown of an event that cannot be read. */
    static final int MAX_BYTES = 256;

    final WireSchema schema = WireSchema.events();

    /** Names of what was defined so far; to be filled with what was defined before the first event. */
    final Names names = new Names();

    FrameHeaderDecoder transaction;

    boolean isDone;

    /** No time before this log position ends the dump: see {@code EventReader.lastClockReset}. */
    long clockReset;

    private final DumpFilter filter;
    final Matcher matcher;
    private RowOutput output;
    private long lastLogPosition;
    private int causeSession;
    private boolean isSkipped;
    private boolean isBegun;

    EventRowWriter(DumpFilter filter) {
        this.filter = filter;
        this.matcher = new Matcher(filter, schema, names);
    }

    static EventRowWriter of(DumpFilter filter, DumpFormat format) {
        return format == DumpFormat.TEXT ? new TextEvents(filter) : new DataEvents(filter, format);
    }

    void head(ByteText out) {}

    /** A transaction begins from which a row is wanted. */
    void beginTransaction() {}

    /** Writes an event; its message is null if the schema has none, or its bytes are too few. */
    abstract void write(ByteText out, long seq, WireMessage message, DirectBuffer buffer, int offset, int length);

    void begin(RowOutput to, long through) {
        output = to;
        lastLogPosition = Math.min(through, filter.toPosition);
        head(to.text());
    }

    @Override
    public void onBegin(FrameHeaderDecoder frame) {
        transaction = frame;
        isBegun = false;
        isDone |= frame.logPosition() > lastLogPosition
                || frame.engineTime() > filter.toTimeNs && frame.logPosition() >= clockReset;
        isSkipped = frame.engineTime() < filter.fromTimeNs || frame.logPosition() < filter.fromPosition;
        causeSession = frame.causeSessionId();
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        isDone |= seq > filter.toSeq;
        if (isDone) {
            return;
        }
        WireMessage known = schema.message(templateId);
        WireMessage message = known != null && known.fits(buffer, offset, length) ? known : null;
        if (message != null) {
            names.learn(templateId, buffer, offset);
        }
        if (!isSkipped && seq >= filter.fromSeq && isWanted(message, buffer, offset)) {
            if (!isBegun) {
                isBegun = true;
                beginTransaction();
            }
            write(output.text(), seq, message, buffer, offset, length);
            isDone = !output.rowEnd() || output.rows() >= filter.limit;
        }
    }

    private boolean isWanted(WireMessage message, DirectBuffer buffer, int offset) {
        return message == null
                ? matcher.wantsOther(null, "", RejectReason.NONE.value())
                : matcher.wants(message, buffer, offset, causeSession, matcher.reason(message, buffer, offset), false);
    }
}
