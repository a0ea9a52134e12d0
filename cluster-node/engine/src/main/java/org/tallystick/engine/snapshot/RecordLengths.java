package org.tallystick.engine.snapshot;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.ReportChunkDecoder;

/** How long a record of a snapshot must be, from its block, its group or its bytes. */
final class RecordLengths {
    private static final int GROUP_HEADER = 2 * Short.BYTES;

    private RecordLengths() {}

    /** Length that the record states, header included; negative where it cannot be right. Reads nothing behind {@code length}. */
    static int expected(DirectBuffer buffer, int offset, int length, int templateId, int blockLength) {
        WireMessage record = WireSchema.snapshot().message(templateId);
        if (record == null) {
            return -1;
        }
        WireField last = record.fields().get(record.fields().size() - 1);
        int end = MessageHeaderDecoder.ENCODED_LENGTH + blockLength;
        if (last.kind() == FieldKind.GROUP) {
            return fixed(end, blockLength, last.offset()) + group(buffer, offset, end, length, last.length());
        }
        int reports = templateId == ReportChunkDecoder.TEMPLATE_ID ? bytes(buffer, offset, end, length) : 0;
        return fixed(end, blockLength, last.offset() + last.length()) + reports;
    }

    private static int fixed(int end, int blockLength, int expected) {
        return blockLength == expected ? end : Integer.MIN_VALUE / 2;
    }

    private static int group(DirectBuffer buffer, int offset, int at, int length, int entryLength) {
        if (at + GROUP_HEADER > length) {
            return Integer.MIN_VALUE / 2;
        }
        int stated = buffer.getShort(offset + at, ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
        int count = buffer.getShort(offset + at + Short.BYTES, ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
        return stated == entryLength ? GROUP_HEADER + count * entryLength : Integer.MIN_VALUE / 2;
    }

    private static int bytes(DirectBuffer buffer, int offset, int at, int length) {
        if (at + Integer.BYTES > length) {
            return Integer.MIN_VALUE / 2;
        }
        long count = buffer.getInt(offset + at, ByteOrder.LITTLE_ENDIAN) & 0xFFFF_FFFFL;
        return count <= length ? Integer.BYTES + (int) count : Integer.MIN_VALUE / 2;
    }
}
