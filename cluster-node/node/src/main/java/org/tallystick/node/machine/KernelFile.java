package org.tallystick.node.machine;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Arrays;
import org.agrona.CloseHelper;

/** A text file of the kernel that stays open and is parsed without allocation. An unreadable file is empty. */
final class KernelFile implements AutoCloseable {
    static final long NONE = -1;

    private final RandomAccessFile file;
    private byte[] bytes = new byte[256];
    private int length;
    private int position;

    KernelFile(Path path) {
        file = open(path);
    }

    private static RandomAccessFile open(Path path) {
        try {
            return new RandomAccessFile(path.toFile(), "r");
        } catch (IOException absent) {
            return null;
        }
    }

    /** Reads the present contents and moves to their start. */
    KernelFile read() {
        length = 0;
        position = 0;
        if (file == null) {
            return this;
        }
        try {
            file.seek(0);
            int count;
            while ((count = file.read(bytes, length, bytes.length - length)) > 0) {
                length += count;
                if (length == bytes.length) {
                    bytes = Arrays.copyOf(bytes, 2 * length);
                }
            }
        } catch (IOException gone) {
            length = 0;
        }
        return this;
    }

    /** Moves past the prefix of the next line that has it, or else to the end. */
    boolean findLine(String prefix) {
        while (position < length) {
            if ((position == 0 || bytes[position - 1] == '\n') && skip(prefix)) {
                return true;
            }
            position++;
        }
        return false;
    }

    /** Moves past the text if it comes next. */
    boolean skip(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (position + i >= length || bytes[position + i] != text.charAt(i)) {
                return false;
            }
        }
        position += text.length();
        return true;
    }

    /** The unsigned number after any blanks; {@link #NONE} for anything else, such as "max" or "-1". */
    long number() {
        while (position < length && (bytes[position] == ' ' || bytes[position] == '\t')) {
            position++;
        }
        int start = position;
        long value = 0;
        while (position < length && bytes[position] >= '0' && bytes[position] <= '9') {
            value = 10 * value + bytes[position++] - '0';
        }
        return position == start ? NONE : value;
    }

    long numberAfter(String linePrefix) {
        position = 0;
        return findLine(linePrefix) ? number() : NONE;
    }

    @Override
    public void close() {
        CloseHelper.quietClose(file);
    }
}
