package org.tallystick.engine.undertest;

import java.util.List;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.GroupSizeEncodingEncoder;
import org.tallystick.engine.reference.Fields;

/** Writes and reads {@link Fields} by the schemas. */
final class WireFields {
    private static final int HEADER_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH;

    private WireFields() {}

    /** Writes a client's message at the start of a buffer, and returns the length after its SBE header. */
    static int write(Fields fields, MutableDirectBuffer buffer) {
        WireMessage message = WireSchema.orderEntry().message(fields.message());
        WireField last = message.fields().get(message.fields().size() - 1);
        boolean hasGroup = last.kind() == FieldKind.GROUP;
        int blockLength = message.fields().stream()
                .filter(field -> field.kind() != FieldKind.GROUP)
                .mapToInt(WireField::length)
                .sum();
        new MessageHeaderEncoder()
                .wrap(buffer, 0)
                .blockLength(blockLength)
                .templateId(message.templateId())
                .schemaId(MessageHeaderEncoder.SCHEMA_ID);
        write(fields, message.flatFields(), buffer, HEADER_LENGTH);
        int end = HEADER_LENGTH + blockLength;
        if (hasGroup) {
            List<Fields> entries = fields.group(last.name());
            new GroupSizeEncodingEncoder()
                    .wrap(buffer, end)
                    .blockLength(last.length())
                    .numInGroup(entries.size());
            end += WireMessage.GROUP_HEADER_LENGTH;
            for (Fields entry : entries) {
                write(entry, last.parts(), buffer, end);
                end += last.length();
            }
        }
        return end - HEADER_LENGTH;
    }

    private static void write(Fields values, List<WireField> fields, MutableDirectBuffer buffer, int base) {
        for (WireField field : fields) {
            Object value = values.values().get(field.name());
            if (field.kind() == FieldKind.TEXT) {
                buffer.setMemory(base + field.offset(), field.length(), (byte) 0);
                buffer.putStringWithoutLengthAscii(base + field.offset(), value == null ? "" : (String) value);
            } else if (value instanceof String choice) {
                field.put(buffer, base, field.names().indexOf(choice));
            } else if (field.kind() != FieldKind.GROUP) {
                field.put(buffer, base, values.number(field.name(), field.hasAbsent() ? field.absent() : 0));
            }
        }
    }

    /** Reads a message without a report's header. A composite or a group without content is left out. */
    static Fields read(WireMessage message, DirectBuffer buffer, int offset) {
        return read(
                message.name(),
                message.fields(),
                buffer,
                offset + HEADER_LENGTH,
                WireMessage.blockLength(buffer, offset));
    }

    /** Reads some fields of a message, or the parts of one, under another name. Null where all are absent. */
    static Fields read(String name, List<WireField> fields, DirectBuffer buffer, int offset) {
        Fields read = read(name, fields, buffer, offset + HEADER_LENGTH, WireMessage.blockLength(buffer, offset));
        return read.values().isEmpty() ? null : read;
    }

    private static Fields read(String name, List<WireField> fields, DirectBuffer buffer, int base, int blockLength) {
        Fields read = Fields.of(name);
        for (WireField field : fields) {
            if (field.kind() == FieldKind.GROUP) {
                read = read.with(field.name(), entries(field, buffer, base + blockLength));
            } else if (field.offset() + field.length() <= blockLength && !"header".equals(field.name())) {
                read = read.with(field.name(), value(field, buffer, base, blockLength));
            }
        }
        return read;
    }

    private static List<Fields> entries(WireField field, DirectBuffer buffer, int group) {
        int length = WireMessage.groupEntryLength(buffer, group);
        return IntStream.range(0, WireMessage.groupCount(buffer, group))
                .mapToObj(i -> read(
                        field.name(),
                        field.parts(),
                        buffer,
                        group + WireMessage.GROUP_HEADER_LENGTH + i * length,
                        length))
                .toList();
    }

    private static Object value(WireField field, DirectBuffer buffer, int base, int blockLength) {
        if (field.kind() == FieldKind.COMPOSITE) {
            Fields parts = read(field.name(), field.parts(), buffer, base, blockLength);
            return parts.values().isEmpty() ? null : parts;
        }
        if (field.kind() == FieldKind.TEXT) {
            return field.text(buffer, base);
        }
        if (field.kind().isWide()) {
            return field.wide(buffer, base);
        }
        long number = field.number(buffer, base);
        if (field.kind() == FieldKind.ENUM) {
            return field.nameOf(number);
        }
        return field.isAbsent(number) ? null : number;
    }
}
