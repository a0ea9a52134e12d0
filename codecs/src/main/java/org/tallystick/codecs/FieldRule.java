package org.tallystick.codecs;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import java.util.BitSet;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.types.RejectReason;

/** One field of a message: where it is, since which schema version, and which values it may have. */
final class FieldRule {
    /** How the bytes of a field are read. */
    enum Kind {
        INT64,
        INT32,
        UINT8,
        ENUM,
        SET8,
        SET16,
        TEXT
    }

    private static final int FIRST_PRINTABLE = 0x21;
    private static final int LAST_PRINTABLE = 0x7e;

    final String name;
    final Kind kind;
    final int offset;
    final int length;
    final int sinceVersion;

    /** Whether the field may hold its null value, or a text be empty. */
    final boolean optional;

    private long nullValue;
    private long min = Long.MIN_VALUE;
    private long max = Long.MAX_VALUE;
    /** A value within the range that is bad all the same; the null value where there is none. */
    private long excluded;
    /** The values of an enumeration, one bit each. */
    private BitSet values;
    /** The bits of a set that have no meaning. */
    private long unknownBits;
    /** The least character of a text; 0 where the text is not checked. */
    private int firstCharacter;

    private FieldRule(WireField field, Kind kind, int sinceVersion, boolean optional) {
        this.name = field.name();
        this.kind = kind;
        this.offset = field.offset();
        this.length = field.length();
        this.sinceVersion = sinceVersion;
        this.optional = optional;
    }

    static FieldRule number(WireField field, int since, boolean optional, long nullValue, long excluded) {
        Kind kind = switch (field.length()) {
            case Long.BYTES -> Kind.INT64;
            case Integer.BYTES -> Kind.INT32;
            case 1 -> Kind.UINT8;
            default -> throw new IllegalStateException("no rule reads a number like " + field.name());
        };
        FieldRule rule = new FieldRule(field, kind, since, optional);
        rule.nullValue = nullValue;
        rule.excluded = excluded;
        return rule;
    }

    /** Bounds a number. */
    FieldRule within(long least, long greatest) {
        min = least;
        max = greatest;
        return this;
    }

    static FieldRule enumeration(WireField field, int since, boolean optional, BitSet values) {
        FieldRule rule = new FieldRule(field, Kind.ENUM, since, optional);
        rule.nullValue = field.absent();
        rule.values = values;
        return rule;
    }

    static FieldRule set(WireField field, int since, BitSet choices) {
        FieldRule rule = new FieldRule(field, field.length() == 1 ? Kind.SET8 : Kind.SET16, since, false);
        rule.unknownBits = ~choices.toLongArray()[0];
        return rule;
    }

    static FieldRule text(WireField field, int since, boolean mayBeEmpty, boolean spaces) {
        FieldRule rule = new FieldRule(field, Kind.TEXT, since, mayBeEmpty);
        rule.firstCharacter = spaces ? ' ' : FIRST_PRINTABLE;
        return rule;
    }

    static FieldRule anyText(WireField field, int since) {
        return new FieldRule(field, Kind.TEXT, since, true);
    }

    /** Whether any bytes at all are good. */
    boolean acceptsEverything() {
        boolean isNumber = kind == Kind.INT64 || kind == Kind.INT32 || kind == Kind.UINT8;
        return kind == Kind.TEXT
                ? firstCharacter == 0
                : isNumber && optional && min == Long.MIN_VALUE && max == Long.MAX_VALUE;
    }

    /** Checks the field in the block (or group entry) that begins at {@code base} and is known to hold it. */
    RejectReason check(DirectBuffer buffer, int base) {
        int index = base + offset;
        return switch (kind) {
            case INT64 -> checkNumber(buffer.getLong(index, LITTLE_ENDIAN));
            case INT32 -> checkNumber(buffer.getInt(index, LITTLE_ENDIAN));
            case UINT8 -> checkNumber(buffer.getByte(index) & 0xFF);
            case ENUM -> checkEnum(unsigned(buffer, index));
            case SET8, SET16 -> checkSet(unsigned(buffer, index));
            case TEXT -> checkText(buffer, index);
        };
    }

    /** As a tagged term, an enumeration or a set has 64 bits. */
    private long unsigned(DirectBuffer buffer, int index) {
        return switch (length) {
            case 1 -> buffer.getByte(index) & 0xFF;
            case Short.BYTES -> buffer.getShort(index, LITTLE_ENDIAN) & 0xFFFF;
            default -> buffer.getLong(index, LITTLE_ENDIAN);
        };
    }

    private RejectReason checkNumber(long value) {
        if (value == nullValue) {
            return optional ? RejectReason.NONE : RejectReason.MISSING_FIELD;
        }
        return value < min || value > max || value == excluded ? RejectReason.BAD_VALUE : RejectReason.NONE;
    }

    private RejectReason checkEnum(long raw) {
        if (raw == nullValue) {
            return optional ? RejectReason.NONE : RejectReason.MISSING_FIELD;
        }
        return raw >= 0 && raw < values.length() && values.get((int) raw) ? RejectReason.NONE : RejectReason.BAD_ENUM;
    }

    private RejectReason checkSet(long raw) {
        return (raw & unknownBits) == 0 ? RejectReason.NONE : RejectReason.BAD_ENUM;
    }

    /** Characters, then zero bytes to the end. */
    private RejectReason checkText(DirectBuffer buffer, int index) {
        int end = index + length;
        int i = index;
        for (; i < end && buffer.getByte(i) != 0; i++) {
            int character = buffer.getByte(i);
            if (character < firstCharacter || character > LAST_PRINTABLE) {
                return RejectReason.BAD_TEXT;
            }
        }
        if (i == index && !optional) {
            return RejectReason.BAD_TEXT;
        }
        for (; i < end; i++) {
            if (buffer.getByte(i) != 0) {
                return RejectReason.BAD_TEXT;
            }
        }
        return RejectReason.NONE;
    }

    /** The whole rule, so that two rules with one text accept the same bytes. */
    @Override
    public String toString() {
        String accepted = switch (kind) {
            case ENUM -> values.toString();
            case SET8, SET16 -> "bits " + Long.toBinaryString(~unknownBits);
            case TEXT -> length + " characters from " + firstCharacter;
            default ->
                (min == Long.MIN_VALUE ? "" : min) + ".." + (max == Long.MAX_VALUE ? "" : max)
                        + (excluded == nullValue ? "" : " but " + excluded);
        };
        return name + " " + kind + " at " + offset + " since " + sinceVersion + (optional ? " optional " : " ")
                + accepted;
    }
}
