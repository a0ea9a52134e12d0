package org.tallystick.codecs.schema;

import java.math.BigInteger;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.tallystick.codecs.clearing.ExactNumber;

/** A field of a message, a composite or a group's entry. Names are those of values or bits; some may be null. */
public record WireField(
        String name,
        String typeName,
        FieldKind kind,
        int offset,
        int length,
        boolean isUnsigned,
        boolean hasAbsent,
        long absent,
        List<String> names,
        List<WireField> parts) {
    /** Reads a number, also that of an enumeration or a set. The block or the entry begins at the base. */
    public long number(DirectBuffer buffer, int base) {
        int at = base + offset;
        return switch (length) {
            case Long.BYTES -> buffer.getLong(at, ByteOrder.LITTLE_ENDIAN);
            case Integer.BYTES -> {
                int value = buffer.getInt(at, ByteOrder.LITTLE_ENDIAN);
                yield isUnsigned ? Integer.toUnsignedLong(value) : value;
            }
            case Short.BYTES -> {
                short value = buffer.getShort(at, ByteOrder.LITTLE_ENDIAN);
                yield isUnsigned ? Short.toUnsignedInt(value) : value;
            }
            default -> {
                byte value = buffer.getByte(at);
                yield isUnsigned ? Byte.toUnsignedInt(value) : value;
            }
        };
    }

    /**
     * Writes a number, also that of an enumeration or a set. The block or the entry begins at the base.
     *
     * @throws IllegalArgumentException where the field cannot hold it
     */
    public void put(MutableDirectBuffer buffer, int base, long number) {
        int unused = Long.SIZE - length * Byte.SIZE;
        if (number != (isUnsigned ? number << unused >>> unused : number << unused >> unused)) {
            throw new IllegalArgumentException(name + " cannot be " + number);
        }
        for (int i = 0; i < length; i++) {
            buffer.putByte(base + offset + i, (byte) (number >>> i * Byte.SIZE));
        }
    }

    /** Reads a field whose kind {@linkplain FieldKind#isWide is wide}. */
    public BigInteger wide(DirectBuffer buffer, int base) {
        return new ExactNumber().read(buffer, base + offset).toBigInteger();
    }

    /** Whether it holds the text id of an order, which is empty where there is none. */
    public boolean isTextId() {
        return typeName.equals("ClOrdText");
    }

    /** Whether it is a text that may be left out. */
    public boolean mayBeEmpty() {
        return typeName.equals("Description") || typeName.equals("OptionalName");
    }

    /** Whether a number that was read says that there is none. */
    public boolean isAbsent(long number) {
        return hasAbsent && number == absent;
    }

    /** Name of a value of an enumeration, or of a bit of a set; null where the schema has none. */
    public String nameOf(long value) {
        return value >= 0 && value < names.size() ? names.get((int) value) : null;
    }

    /** Whether the field, or one of its parts, lies within the block and has an enumeration value that the schema lacks. */
    boolean hasUnknownValue(DirectBuffer buffer, int base, int blockLength) {
        if (kind == FieldKind.ENUM && offset < blockLength) {
            long value = number(buffer, base);
            return value != absent && nameOf(value) == null;
        }
        for (WireField part : parts) {
            if (part.hasUnknownValue(buffer, base, blockLength)) {
                return true;
            }
        }
        return false;
    }

    /** Length of a text in bytes, without its padding. */
    public int textLength(DirectBuffer buffer, int base) {
        int at = base + offset;
        int count = length;
        while (count > 0 && buffer.getByte(at + count - 1) == 0) {
            count--;
        }
        return count;
    }

    public String text(DirectBuffer buffer, int base) {
        byte[] text = new byte[textLength(buffer, base)];
        buffer.getBytes(base + offset, text);
        return new String(text, StandardCharsets.ISO_8859_1);
    }

    /** What the field holds: a number, the name of an enumeration's value, or characters in quotes. */
    public String raw(DirectBuffer buffer, int base) {
        if (kind == FieldKind.TEXT) {
            return '"' + text(buffer, base) + '"';
        }
        if (kind.isWide()) {
            return wide(buffer, base).toString();
        }
        long number = number(buffer, base);
        String name = kind == FieldKind.ENUM ? nameOf(number) : null;
        return name == null ? Long.toString(number) : name;
    }
}
