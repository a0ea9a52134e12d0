package org.tallystick.archive.dump;

import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.client.EventHandler;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.schema.ByteText;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.Scale;
import org.tallystick.codecs.schema.WireMessage;

/** Walks a range of events with the names of their time, and gives each its row of the dump on request. */
public final class NamedEvents {
    private final EventRowWriter rows;
    private final ByteText text = new ByteText(1024);
    private final UnsafeBuffer event = new UnsafeBuffer(0, 0);
    private WireMessage message;
    private long seq;

    private NamedEvents(DumpFormat format) {
        rows = EventRowWriter.of(new DumpFilter(), format);
    }

    /** Both ends are included. Returns what ended the reading early, or null. */
    public static String walk(
            NodeSource node, long fromSeq, long toSeq, DumpFormat format, Consumer<NamedEvents> visitor) {
        NamedEvents at = new NamedEvents(format);
        Definitions.before(node, fromSeq, at.names(), JobProgress.NONE);
        try (EventReader reader = new EventReader(node, at.handler(toSeq, visitor))) {
            reader.seekSeq(fromSeq);
            reader.readThrough(toSeq);
            return reader.damage();
        }
    }

    private EventHandler handler(long toSeq, Consumer<NamedEvents> visitor) {
        return new EventHandler() {
            @Override
            public void onBegin(FrameHeaderDecoder frame) {
                rows.transaction = frame;
            }

            @Override
            public void onEvent(long eventSeq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
                message = rows.schema.message(templateId);
                if (eventSeq <= toSeq && message != null && message.fits(buffer, offset, length)) {
                    seq = eventSeq;
                    event.wrap(buffer, offset, length);
                    rows.names.follow(templateId, buffer, offset);
                    visitor.accept(NamedEvents.this);
                }
            }
        };
    }

    public Names names() {
        return rows.names;
    }

    public WireMessage message() {
        return message;
    }

    /** From its SBE header on. */
    public DirectBuffer bytes() {
        return event;
    }

    public long number(String field) {
        return message.field(field).number(event, MessageHeaderDecoder.ENCODED_LENGTH);
    }

    public String text(String field) {
        return message.field(field).text(event, MessageHeaderDecoder.ENCODED_LENGTH);
    }

    /** The participant whose command caused it; negative if there is none. */
    public int senderId() {
        return rows.names.session(rows.transaction.causeSessionId()).participantId();
    }

    /** The accounts that it names, with their owners. */
    public List<String> accounts() {
        return message.flatFields().stream()
                .filter(field ->
                        field.kind() == FieldKind.ACCOUNT && Scale.isThere(field, WireMessage.blockLength(event, 0)))
                .map(field -> (int) field.number(event, MessageHeaderDecoder.ENCODED_LENGTH))
                .filter(id -> id > 0)
                .map(rows.names::ownedAccount)
                .toList();
    }

    /** Without the end of the line. */
    public String row() {
        text.clear();
        rows.beginTransaction();
        rows.write(text, seq, message, event, 0, event.capacity());
        text.length(text.length() - 1);
        return text.toString();
    }
}
