package org.tallystick.codecs;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.types.GroupSizeEncodingDecoder;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.TaggedTermDecoder;

/**
 * The tagged attributes (terms) of one order: those for which the fixed fields of a message have no place. A message
 * that has any states schema version {@value #VERSION}, and carries them as a group behind its block.
 *
 * <pre>{@code
 * long algoId = new TaggedTerms().read(report).get(OrderField.ALGO_ID);
 * }</pre>
 *
 * <p>It keeps them as that group, in the order of their tags, also those that this release does not know. It can be
 * filled again and again, and allocates nothing then. For one thread.
 */
public final class TaggedTerms {
    /** The version of the schemas that brought the group. */
    public static final int VERSION = 2;

    /** The value of an attribute that an order does not have. */
    public static final long ABSENT = Long.MIN_VALUE;

    static final int ENTRY_LENGTH = TaggedTermDecoder.ENCODED_LENGTH;
    static final int VALUE = TaggedTermDecoder.valueEncodingOffset();
    static final int TAG = TaggedTermDecoder.tagEncodingOffset();
    static final int LEG = TaggedTermDecoder.legEncodingOffset();

    private static final int HEADER_LENGTH = GroupSizeEncodingDecoder.ENCODED_LENGTH;
    private static final int COUNT = GroupSizeEncodingDecoder.numInGroupEncodingOffset();

    /** Greatest length in bytes of the group of one order. */
    public static final int MAX_LENGTH = HEADER_LENGTH + MessageLimits.MAX_TAGGED_TERMS * ENTRY_LENGTH;

    private final int[] tags = new int[MessageLimits.MAX_TAGGED_TERMS];
    private final long[] values = new long[MessageLimits.MAX_TAGGED_TERMS];
    private int count;

    /** Removes all attributes. */
    public TaggedTerms clear() {
        count = 0;
        return this;
    }

    /** Whether there is no attribute. */
    public boolean isEmpty() {
        return count == 0;
    }

    /** Number of attributes. */
    public int count() {
        return count;
    }

    /** The value of an attribute, or {@link #ABSENT}. That of an enumeration is its {@code value()}. */
    public long get(OrderField tag) {
        int index = indexOf(tag.value());
        return index < count && tags[index] == tag.value() ? values[index] : ABSENT;
    }

    /**
     * States an attribute; {@link #ABSENT} removes it.
     *
     * @throws IllegalArgumentException where it has {@link MessageLimits#MAX_TAGGED_TERMS} others
     */
    public TaggedTerms set(OrderField tag, long value) {
        put(tag.value(), value);
        return this;
    }

    private void put(int tag, long value) {
        int index = indexOf(tag);
        boolean isThere = index < count && tags[index] == tag;
        if (value == ABSENT) {
            if (isThere) {
                move(index + 1, -1);
            }
            return;
        }
        if (!isThere) {
            if (count == tags.length) {
                throw new IllegalArgumentException("an order has at most " + tags.length + " tagged attributes");
            }
            move(index, 1);
        }
        tags[index] = tag;
        values[index] = value;
    }

    private int indexOf(int tag) {
        int index = 0;
        while (index < count && tags[index] < tag) {
            index++;
        }
        return index;
    }

    private void move(int from, int by) {
        System.arraycopy(tags, from, tags, from + by, count - from);
        System.arraycopy(values, from, values, from + by, count - from);
        count += by;
    }

    /** Replaces its attributes with those of another instance. */
    public TaggedTerms copy(TaggedTerms other) {
        count = other.count;
        System.arraycopy(other.tags, 0, tags, 0, count);
        System.arraycopy(other.values, 0, values, 0, count);
        return this;
    }

    /** Replaces its attributes with those of a report. */
    public TaggedTerms read(ExecutionReportDecoder report) {
        return report.actingVersion() < VERSION
                ? clear()
                : readGroup(report.buffer(), report.sbeRewind().limit(), 0);
    }

    /**
     * Replaces its attributes with those of one order in a message. The message's schema has the group
     * {@code taggedTerms}.
     *
     * @param offset of the message's SBE header
     * @param leg    which order of a pair or bracket, from 0; 0 for all other messages
     */
    public TaggedTerms read(DirectBuffer buffer, int offset, int leg) {
        if (uint16(buffer, offset + MessageHeaderDecoder.versionEncodingOffset()) < VERSION) {
            return clear();
        }
        int blockLength = uint16(buffer, offset + MessageHeaderDecoder.blockLengthEncodingOffset());
        return readGroup(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH + blockLength, leg);
    }

    /**
     * The value of one attribute of a message, or {@link #ABSENT}. The arguments are those of
     * {@link #read(DirectBuffer, int, int)}. It also reads a message that the exchange has rejected for having too many
     * attributes.
     */
    public static long find(DirectBuffer buffer, int offset, int leg, OrderField tag) {
        if (uint16(buffer, offset + MessageHeaderDecoder.versionEncodingOffset()) < VERSION) {
            return ABSENT;
        }
        int blockLength = uint16(buffer, offset + MessageHeaderDecoder.blockLengthEncodingOffset());
        int group = offset + MessageHeaderDecoder.ENCODED_LENGTH + blockLength;
        int entry = group + HEADER_LENGTH;
        for (int left = uint16(buffer, group + COUNT); left > 0; left--) {
            if (buffer.getByte(entry + LEG) == leg && (buffer.getByte(entry + TAG) & 0xFF) == tag.value()) {
                return buffer.getLong(entry + VALUE, LITTLE_ENDIAN);
            }
            entry += uint16(buffer, group);
        }
        return ABSENT;
    }

    /** As {@link #read(DirectBuffer, int, int)}, from where the group begins. */
    public TaggedTerms readGroup(DirectBuffer buffer, int group, int leg) {
        count = 0;
        int entryLength = uint16(buffer, group);
        int entry = group + HEADER_LENGTH;
        for (int left = uint16(buffer, group + COUNT); left > 0; left--) {
            if (buffer.getByte(entry + LEG) == leg) {
                put(buffer.getByte(entry + TAG) & 0xFF, buffer.getLong(entry + VALUE, LITTLE_ENDIAN));
            }
            entry += entryLength;
        }
        return this;
    }

    /** Length in bytes of the group that {@link #write} writes; 0 without attributes. */
    public int length() {
        return count == 0 ? 0 : HEADER_LENGTH + count * ENTRY_LENGTH;
    }

    /** Writes the group of one order, or nothing where it has no attributes. */
    public void write(MutableDirectBuffer buffer, int group) {
        if (count > 0) {
            beginGroup(buffer, group);
            appendTo(buffer, group, 0);
        }
    }

    /** Writes a group without entries, for {@link #appendTo}. */
    public static void beginGroup(MutableDirectBuffer buffer, int group) {
        buffer.putShort(group, (short) ENTRY_LENGTH, LITTLE_ENDIAN);
        buffer.putShort(group + COUNT, (short) 0, LITTLE_ENDIAN);
    }

    /** Adds its attributes to a group as those of one leg, and returns where the group ends. */
    public int appendTo(MutableDirectBuffer buffer, int group, int leg) {
        int before = uint16(buffer, group + COUNT);
        buffer.putShort(group + COUNT, (short) (before + count), LITTLE_ENDIAN);
        int entry = group + HEADER_LENGTH + before * ENTRY_LENGTH;
        for (int i = 0; i < count; i++) {
            buffer.putLong(entry + VALUE, values[i], LITTLE_ENDIAN);
            buffer.putByte(entry + TAG, (byte) tags[i]);
            buffer.putByte(entry + LEG, (byte) leg);
            entry += ENTRY_LENGTH;
        }
        return entry;
    }

    private static int uint16(DirectBuffer buffer, int index) {
        return buffer.getShort(index, LITTLE_ENDIAN) & 0xFFFF;
    }
}
