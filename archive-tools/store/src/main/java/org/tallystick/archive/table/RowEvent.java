package org.tallystick.archive.table;

import static org.tallystick.archive.table.TableRows.ABSENT;

import java.nio.charset.StandardCharsets;
import java.util.StringJoiner;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.schema.FieldDefinition;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.Name;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireMessage;

/** An event whose row is made. Fields that the recording release did not have are absent. */
public final class RowEvent {
    private final Names names;
    private DirectBuffer buffer;
    private int body;
    private int blockLength;

    /** The names tell the owners of accounts and sessions. */
    public RowEvent(Names names) {
        this.names = names;
    }

    /** Reads the event whose SBE header is at the offset. */
    public void wrap(DirectBuffer event, int offset) {

        buffer = event;
        body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        blockLength = WireMessage.blockLength(event, offset);
    }

    boolean has(WireField field) {
        return field.offset() + field.length() <= blockLength;
    }

    /** A number, that of an enumeration's value, or the bits of a set. */
    long number(WireField field) {
        if (!has(field)) {
            return ABSENT;
        }
        long value = field.number(buffer, body);
        if (field.isAbsent(value) || value == 0 && field.kind() == FieldKind.SET) {
            return ABSENT;
        }
        return known(field, value);
    }

    /** The value of a tagged term, of an event that can have such. */
    long tagged(FieldDefinition field) {
        long value = TaggedTerms.find(buffer, body - MessageHeaderDecoder.ENCODED_LENGTH, 0, field.tag());
        return value == TaggedTerms.ABSENT ? ABSENT : known(field.wire(), value);
    }

    private static long known(WireField field, long value) {
        if (field.kind() == FieldKind.ENUM && field.nameOf(value) == null) {
            throw new ExportException("an event has the unknown value " + value + " in its field " + field.name());
        }
        return value;
    }

    /** A text, a hash in hexadecimal digits, the digits of a wide number, or a group's entries; null if it is absent. */
    String text(WireField field) {
        if (field.kind() == FieldKind.GROUP) {
            return entries(field);
        }
        if (!has(field)) {
            return null;
        }
        if (field.kind().isWide()) {
            return field.wide(buffer, body).toString();
        }
        if (field.kind() == FieldKind.HASH) {
            return ExportCheckpoint.hex(field.number(buffer, body));
        }
        byte[] text = new byte[field.textLength(buffer, body)];
        buffer.getBytes(body + field.offset(), text);
        return text.length == 0 && (field.isTextId() || "OptionalName".equals(field.typeName()))
                ? null
                : new String(text, StandardCharsets.US_ASCII);
    }

    /** Entries of one field are numbers with blanks between; those of several are objects of a JSON array. */
    private String entries(WireField group) {
        int begin = body + blockLength;
        int length = WireMessage.groupEntryLength(buffer, begin);
        boolean isPlain = group.parts().size() == 1;
        StringJoiner entries = isPlain ? new StringJoiner(" ") : new StringJoiner(",", "[", "]");
        for (int i = 0; i < WireMessage.groupCount(buffer, begin); i++) {
            int entry = begin + WireMessage.GROUP_HEADER_LENGTH + i * length;
            entries.add(isPlain ? Long.toString(group.parts().get(0).number(buffer, entry)) : object(group, entry));
        }
        return entries.length() == 0 ? null : entries.toString();
    }

    private String object(WireField group, int entry) {
        StringJoiner members = new StringJoiner(",", "{", "}");
        for (WireField part : group.parts()) {
            long value = part.number(buffer, entry);
            members.add(DetailsCell.member(part, part.isAbsent(value) ? ABSENT : known(part, value)));
        }
        return members.toString();
    }

    /** Participant that owns the account or the session in a field. */
    long owner(WireField field) {
        int owner = names.of(field.kind(), (int) number(field)).participantId();
        return owner == Name.NO_PARTICIPANT ? ABSENT : owner;
    }
}
