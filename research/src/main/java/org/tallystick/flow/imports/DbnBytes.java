package org.tallystick.flow.imports;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.SourceFile;
import org.tallystick.flow.imports.internal.FileFaults;

/**
 * The bytes of a DBN file, part by part: fields are little-endian and read by their offset in the current part. Faults
 * name the byte of the unpacked file.
 */
final class DbnBytes implements AutoCloseable {
    /** No part is longer, in bytes. */
    static final int MAX_LENGTH = 1 << 17;

    final SourceFile file;
    private final byte[] buffer = new byte[2 * MAX_LENGTH];
    private final byte[] fresh = new byte[buffer.length];
    private final ByteBuffer fields = ByteBuffer.wrap(buffer).order(ByteOrder.LITTLE_ENDIAN);
    private int start;
    private int length;
    private int limit;
    /** Offset in the file of the first byte of the buffer. */
    private long offset;

    DbnBytes(Path path) throws FlowFormatException {
        file = SourceFile.open(path);
    }

    /** Goes behind the current part and returns how many of so many bytes there are, less only at the end of the file. */
    int ahead(int count) throws FlowFormatException {
        start += length;
        length = 0;
        if (limit - start < count) {
            System.arraycopy(buffer, start, buffer, 0, limit - start);
            offset += start;
            limit -= start;
            start = 0;
            int read = file.read(fresh, buffer.length - limit);
            System.arraycopy(fresh, 0, buffer, limit, read);
            limit += read;
        }
        return Math.min(count, limit - start);
    }

    /** Makes the next bytes the current part; the name is for the fault that the file ends in it. */
    void take(int count, String name) throws FlowFormatException {
        int there = ahead(count);
        if (there < count) {
            throw fault(name + ": " + count + " bytes, but the file ends after " + there);
        }
        length = count;
    }

    /** Offset of the current part in the unpacked file. */
    long position() {
        return offset + start;
    }

    /** Offset behind the current part. */
    long end() {
        return position() + length;
    }

    int unsignedByte(int at) {
        return buffer[start + at] & 0xFF;
    }

    int unsignedShort(int at) {
        return fields.getShort(start + at) & 0xFFFF;
    }

    int signedInt(int at) {
        return fields.getInt(start + at);
    }

    long unsignedInt(int at) {
        return fields.getInt(start + at) & 0xFFFF_FFFFL;
    }

    long signedLong(int at) {
        return fields.getLong(start + at);
    }

    /** Text that ends at its first zero byte, or fills its field. */
    String text(int at, int size) {
        int end = 0;
        while (end < size && buffer[start + at + end] != 0) {
            end++;
        }
        return new String(buffer, start + at, end, StandardCharsets.ISO_8859_1);
    }

    /** A fault in the current part, or in front of what comes next. */
    FlowFormatException fault(String problem) {
        return FileFaults.of(file.name() + " byte " + position(), problem);
    }

    /** A fault of a part with a name. */
    FlowFormatException fault(String part, String problem) {
        String place = file.name() + " " + part + " at byte " + position();
        return FileFaults.of(place, problem);
    }

    /** A fault of the whole file. */
    FlowFormatException unsuitable(String problem) {
        return FileFaults.of(file.name(), problem);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
