package org.tallystick.archive.dump;

import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.types.TaggedTermDecoder;

/** Messages of every template, filled by the schema: small numbers that differ, first values, all bits, two entries. */
final class SampleRows {
    static final int INSTRUMENT = 3;
    static final int ACCOUNT = 4;
    static final int SESSION = 5;
    static final int PARTICIPANT = 6;
    static final long TOKEN = 0x0123_4567_89ab_cdefL;

    private static final int ASSET = 9;
    private static final int HEADER_LENGTH = 8;
    private static final long TIME_NS = 1_675_733_400_000_000_007L;

    private int next = 10;

    /** The message's bytes, with its SBE header. */
    static byte[] of(WireMessage message, int schemaId) {
        return new SampleRows().make(message, schemaId);
    }

    private byte[] make(WireMessage message, int schemaId) {
        UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
        int end = 0;
        WireField group = null;
        for (WireField field : message.fields()) {
            if (field.kind() == FieldKind.GROUP) {
                group = field;
            } else {
                fill(buffer, HEADER_LENGTH, field);
                end = field.offset() + field.length();
            }
        }
        put(buffer, 0, end);
        put(buffer, 2, message.templateId());
        put(buffer, 4, schemaId);
        int version = message.fields().stream().mapToInt(message::since).max().orElse(0);
        put(buffer, 6, version);
        int length = HEADER_LENGTH + end;
        if (group != null) {
            put(buffer, length, group.length());
            put(buffer, length + 2, 2);
            length += 4;
            for (int i = 0; i < 2; i++) {
                for (WireField part : group.parts()) {
                    fill(buffer, length, part);
                }
                length += group.length();
            }
        }
        if (version >= TaggedTerms.VERSION && message.hasTaggedTerms()) {
            put(buffer, length, TaggedTermDecoder.ENCODED_LENGTH);
            length += 4;
        }
        byte[] bytes = new byte[length];
        buffer.getBytes(0, bytes);
        return bytes;
    }

    private static void put(UnsafeBuffer buffer, int at, int value) {
        buffer.putShort(at, (short) value, ByteOrder.LITTLE_ENDIAN);
    }

    private void fill(UnsafeBuffer buffer, int base, WireField field) {
        int at = base + field.offset();
        switch (field.kind()) {
            case COMPOSITE -> field.parts().forEach(part -> fill(buffer, base, part));
            case TEXT -> buffer.putBytes(at, ("T" + next++).getBytes(StandardCharsets.US_ASCII));
            case ENUM -> {
                int value = 1;
                while (field.nameOf(value) == null) {
                    value++;
                }
                buffer.putByte(at, (byte) value);
            }
            case SET -> {
                int bits = (1 << field.names().size()) - 1;
                buffer.putByte(at, (byte) bits);
            }
            default -> number(buffer, at, field.length(), value(field));
        }
    }

    private long value(WireField field) {
        return switch (field.kind()) {
            case INSTRUMENT -> "instrumentId".equals(field.name()) ? INSTRUMENT : ASSET;
            case ACCOUNT -> ACCOUNT;
            case SESSION -> SESSION;
            case PARTICIPANT -> PARTICIPANT;
            case TOKEN -> TOKEN;
            case TIME -> TIME_NS;
            case TEMPLATE -> 20;
            case DECIMAL -> 2_500L * next++;
            default ->
                field.name().matches("allParticipants|restart")
                        ? 1
                        : field.name().endsWith("Decimals") ? 2 : field.name().equals("dayStartHour") ? 22 : next++;
        };
    }

    private static void number(UnsafeBuffer buffer, int at, int length, long value) {
        switch (length) {
            case Long.BYTES -> buffer.putLong(at, value, ByteOrder.LITTLE_ENDIAN);
            case Integer.BYTES -> buffer.putInt(at, (int) value, ByteOrder.LITTLE_ENDIAN);
            case Short.BYTES -> buffer.putShort(at, (short) value, ByteOrder.LITTLE_ENDIAN);
            default -> buffer.putByte(at, (byte) value);
        }
    }
}
