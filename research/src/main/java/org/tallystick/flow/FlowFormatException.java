package org.tallystick.flow;

import java.io.IOException;
import java.util.List;

/** A file that cannot be read; the message names the place, what was found and what was expected, in one line. */
public final class FlowFormatException extends IOException {
    /** The row of a fault that concerns the whole file. */
    public static final long NO_ROW = -1;

    /** The row of a fault in the header. */
    public static final long HEADER_ROW = 0;

    private static final long serialVersionUID = 1;
    private static final int MAX_SHOWN = 60;

    /** A fault in a field of a data row, which counts from 1. */
    FlowFormatException(String file, long row, String column, String text, String expected) {
        super(where(file, row) + ", column " + column + ": "
                + (text.isEmpty() ? "empty, must be " : shown(text) + " is not ") + expected);
    }

    /** A fault in a whole row, in the header or in the file. */
    public FlowFormatException(String file, long row, String problem) {
        this(file, row, problem, null);
    }

    /** Several faults, each of which names its place. */
    public FlowFormatException(List<String> faults) {
        super(String.join(". Also: ", faults));
    }

    FlowFormatException(String file, long row, String problem, Throwable cause) {
        super(where(file, row) + ": " + problem, cause);
    }

    private static String where(String file, long row) {
        return row == NO_ROW ? file : row == HEADER_ROW ? file + " header" : file + " row " + row;
    }

    /** A text in quotes, in one line and of limited length. */
    static String shown(String text) {
        StringBuilder shown = new StringBuilder("\"");
        text.codePoints()
                .limit(MAX_SHOWN)
                .forEach(character -> shown.appendCodePoint(Character.isISOControl(character) ? '\uFFFD' : character));
        return shown.append(text.codePointCount(0, text.length()) > MAX_SHOWN ? "...\"" : "\"")
                .toString();
    }
}
