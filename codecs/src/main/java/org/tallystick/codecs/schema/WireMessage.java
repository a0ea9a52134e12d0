package org.tallystick.codecs.schema;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.types.GroupSizeEncodingDecoder;
import org.tallystick.codecs.types.TaggedTermDecoder;

/** A message of a schema, with its fields in their order; a group is the last. Tagged terms are not among the fields. */
public record WireMessage(String name, int templateId, List<WireField> fields, Map<String, Integer> sinceVersions) {
    private static final int HEADER_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH;

    /** Length in bytes of what stands in front of a group's entries. */
    public static final int GROUP_HEADER_LENGTH = GroupSizeEncodingDecoder.ENCODED_LENGTH;

    /** Name of the group of tagged terms. */
    static final String TAGGED_TERMS = "taggedTerms";

    /** Whether it can carry {@link TaggedTerms}. */
    public boolean hasTaggedTerms() {
        return sinceVersions.containsKey(TAGGED_TERMS);
    }

    /** The orders that a client's message enters as {@code orderEntry}, in the order of their legs. */
    public List<WireField> orderEntries() {
        return fields.stream()
                .filter(field -> "orderEntry".equals(field.typeName()))
                .toList();
    }

    /** Its repeating group; null where it has none but the tagged terms. */
    public WireField group() {
        WireField last = fields.isEmpty() ? null : fields.get(fields.size() - 1);
        return last != null && last.kind() == FieldKind.GROUP ? last : null;
    }

    /** An entry of its group as if it were a message, which is named {@code Message.group}; null without a group. */
    public WireMessage entry() {
        WireField group = group();
        return group == null ? null : new WireMessage(name + '.' + group.name(), templateId, group.parts(), Map.of());
    }

    /** The version of the schema that brought one of the {@link #fields}. */
    public int since(WireField field) {
        return sinceVersions.get(field.name());
    }

    /** All fields but composites, with their parts in their place; groups as they are. */
    public List<WireField> flatFields() {
        List<WireField> flat = new ArrayList<>();
        for (WireField field : fields) {
            if (field.kind() == FieldKind.COMPOSITE) {
                flat.addAll(field.parts());
            } else {
                flat.add(field);
            }
        }
        return flat;
    }

    /** The first field of that name, parts of composites included; null where there is none. */
    public WireField field(String fieldName) {
        for (WireField field : flatFields()) {
            if (field.name().equals(fieldName)) {
                return field;
            }
        }
        return null;
    }

    /** Name of a field, behind that of its composite where it is part of one: {@code order.price}. */
    public String path(WireField field) {
        for (WireField each : fields) {
            if (each.kind() == FieldKind.COMPOSITE && each.parts().contains(field)) {
                return each.name() + '.' + field.name();
            }
        }
        return field.name();
    }

    /** The field that has a byte of the block; null behind the fields. */
    public WireField fieldAt(int offset) {
        for (WireField field : flatFields()) {
            boolean isInBlock = field.kind() != FieldKind.GROUP;
            if (isInBlock && offset >= field.offset() && offset < field.offset() + field.length()) {
                return field;
            }
        }
        return null;
    }

    /** Whether bytes are as long as their header and their group say, so that all can be read. */
    public boolean fits(DirectBuffer buffer, int offset, int length) {
        if (length < HEADER_LENGTH) {
            return false;
        }
        int blockLength = blockLength(buffer, offset);
        int end = HEADER_LENGTH + blockLength;
        WireField last = group();
        boolean isTagged = uint16(buffer, offset + MessageHeaderDecoder.versionEncodingOffset()) >= TaggedTerms.VERSION
                && hasTaggedTerms();
        if (!isTagged && last == null || end > length) {
            return end <= length;
        }
        if (end + GROUP_HEADER_LENGTH > length) {
            return false;
        }
        int entryLength = uint16(buffer, offset + end);
        int count = uint16(buffer, offset + end + GroupSizeEncodingDecoder.numInGroupEncodingOffset());
        return entryLength >= (isTagged ? TaggedTermDecoder.ENCODED_LENGTH : leastEntryLength(last, buffer, offset))
                && end + GROUP_HEADER_LENGTH + (long) count * entryLength <= length;
    }

    /** Whether an enumeration in a message that {@link #fits} has a value that the schema lacks. */
    public boolean hasUnknownValue(DirectBuffer buffer, int offset) {
        int blockLength = blockLength(buffer, offset);
        for (WireField field : fields) {
            if (field.kind() != FieldKind.GROUP && field.hasUnknownValue(buffer, offset + HEADER_LENGTH, blockLength)) {
                return true;
            }
        }
        int group = offset + HEADER_LENGTH + blockLength;
        for (int i = 0; group() != null && i < groupCount(buffer, group); i++) {
            int length = groupEntryLength(buffer, group);
            if (group().hasUnknownValue(buffer, group + GROUP_HEADER_LENGTH + i * length, length)) {
                return true;
            }
        }
        return false;
    }

    /** The entries of an older message end before the fields that later versions have appended. */
    private int leastEntryLength(WireField group, DirectBuffer buffer, int offset) {
        int version = Math.max(since(group), uint16(buffer, offset + MessageHeaderDecoder.versionEncodingOffset()));
        int length = group.length();
        for (int i = group.parts().size() - 1;
                i > 0 && sinceVersions.getOrDefault(group.parts().get(i).name(), 0) > version;
                i--) {
            length = group.parts().get(i).offset();
        }
        return length;
    }

    /** Length in bytes of a message that {@link #fits}, with its header and its group, and without what follows it. */
    public int length(DirectBuffer buffer, int offset) {
        int end = HEADER_LENGTH + blockLength(buffer, offset);
        boolean hasGroup = group() != null
                || uint16(buffer, offset + MessageHeaderDecoder.versionEncodingOffset()) >= TaggedTerms.VERSION
                        && hasTaggedTerms();
        return hasGroup
                ? end + GROUP_HEADER_LENGTH + groupCount(buffer, offset + end) * groupEntryLength(buffer, offset + end)
                : end;
    }

    /** Length of a message's block in bytes, as its header says: fields beyond it are not there. */
    public static int blockLength(DirectBuffer buffer, int offset) {
        return uint16(buffer, offset + MessageHeaderDecoder.blockLengthEncodingOffset());
    }

    /** Number of entries of the group that begins behind the block. */
    public static int groupCount(DirectBuffer buffer, int group) {
        return uint16(buffer, group + GroupSizeEncodingDecoder.numInGroupEncodingOffset());
    }

    /** Length of an entry of that group in bytes, as the message says. */
    public static int groupEntryLength(DirectBuffer buffer, int group) {
        return uint16(buffer, group);
    }

    private static int uint16(DirectBuffer buffer, int index) {
        return buffer.getShort(index, ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
    }
}
