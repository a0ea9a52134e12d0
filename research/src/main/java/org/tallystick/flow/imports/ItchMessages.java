package org.tallystick.flow.imports;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.SourceFile;
import org.tallystick.flow.imports.internal.FileFaults;

/**
 * The messages of a binary ITCH file: each behind its length in two bytes, big-endian. A length of zero ends the file.
 * Fields are read by their offset in the message. Files that are recognised as something else are refused.
 */
final class ItchMessages implements AutoCloseable {
    private static final int PREFIX_LENGTH = 2;

    /** How many messages of an old file are read to find out its version. */
    private static final int MESSAGES_TO_TELL = 1000;

    final SourceFile file;
    private final byte[] message = new byte[1 << Short.SIZE];
    int length;
    long number;
    /** Offset of the length of the current message in the unzipped file. */
    private long offset;

    private long nextOffset;

    ItchMessages(Path path) throws IOException {
        file = SourceFile.open(path);
    }

    /** Whether a file begins with the length and type of a message, of whatever version. */
    static boolean isItch(Path path) throws IOException {
        byte[] head = new byte[PREFIX_LENGTH + 1];
        try (SourceFile file = SourceFile.open(path)) {
            return file.read(head, head.length) == head.length
                    && head[0] == 0
                    && "STR".indexOf(head[PREFIX_LENGTH]) >= 0;
        }
    }

    /** Goes to the next message; false at the end. */
    boolean next() throws IOException {
        offset = nextOffset;
        int prefix = file.read(message, PREFIX_LENGTH);
        if (prefix == 0) {
            return false;
        }
        number++;
        if (prefix < PREFIX_LENGTH) {
            throw fault("length", "the file ends in its two bytes");
        }
        length = (int) number(0, PREFIX_LENGTH);
        if (length == 0) {
            if (file.read(message, 1) > 0) {
                throw fault("length", "0, which ends a file, but there is more after it");
            }
            number--;
            return false;
        }
        int there = file.read(message, length);
        if (number == 1) {
            checkVersion(there);
        }
        if (there < length) {
            throw fault("length", length + " bytes, but the file ends after " + there);
        }
        nextOffset += PREFIX_LENGTH + length;
        return true;
    }

    private void checkVersion(int there) throws IOException {
        byte[] head = new byte[ItchVersion.HEAD_LENGTH];
        head[0] = (byte) (length >>> Byte.SIZE);
        head[1] = (byte) length;
        int copied = Math.min(there, head.length - PREFIX_LENGTH);
        System.arraycopy(message, 0, head, PREFIX_LENGTH, copied);
        ItchVersion version = ItchVersion.of(head, PREFIX_LENGTH + copied);
        if (version != ItchVersion.ITCH_5_0) {
            throw FileFaults.of(file.name(), (version == ItchVersion.ITCH_4 ? olderVersion() : version).refusal());
        }
    }

    /** Reads on until a message tells version 4.0 from 4.1. */
    private ItchVersion olderVersion() throws IOException {
        for (int i = 0; i < MESSAGES_TO_TELL && file.read(message, PREFIX_LENGTH) == PREFIX_LENGTH; i++) {
            length = (int) number(0, PREFIX_LENGTH);
            if (length == 0 || file.read(message, length) < length) {
                break;
            }
            ItchVersion version = ItchVersion.older(type(), length);
            if (version == ItchVersion.ITCH_4_0 || version == ItchVersion.ITCH_4_1) {
                return version;
            }
        }
        return ItchVersion.ITCH_4;
    }

    /** The first byte of the message. */
    char type() {
        return letter(0);
    }

    char letter(int at) {
        return (char) (message[at] & 0xFF);
    }

    /** An unsigned number of up to 7 bytes, or a signed one of 8. */
    long number(int at, int bytes) {
        long value = 0;
        for (int i = at; i < at + bytes; i++) {
            value = value << Byte.SIZE | message[i] & 0xFF;
        }
        return value;
    }

    /** Text without the blanks behind it. */
    String text(int at, int bytes) {
        return new String(message, at, bytes, StandardCharsets.ISO_8859_1).stripTrailing();
    }

    /** A fault in the current message, named by the byte of its length. */
    FlowFormatException fault(String field, String problem) {
        String place = file.name() + " message " + number + " at byte " + offset + ", " + field;
        return FileFaults.of(place, problem);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
