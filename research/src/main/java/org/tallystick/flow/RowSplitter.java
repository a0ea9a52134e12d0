package org.tallystick.flow;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Splits a table into rows and their fields, which are ranges of bytes in one buffer. A row with commas and nothing to tidy is split in
 * one pass over its bytes; {@link #splitCarefully} does the others.
 *
 * <p>With FastCSV in its place, {@code flow import} of 600,000 rows took 24% more CPU time.
 */
final class RowSplitter implements AutoCloseable {
    /** A file with a longer row, in bytes, is refused. */
    static final int MAX_ROW_LENGTH = 64 * 1024;

    private static final int LOOK = 20_000;

    final SourceFile file;
    final byte[] buffer = new byte[512 * 1024];
    int limit;
    /** Bounds of the fields by column; equal where the field is empty or the column missing. */
    int[] starts;

    int[] ends;
    /** Number of the current data row, from 1. */
    long row;
    /** Number of the line in which the current row begins. */
    long line;

    private int position;
    private boolean isAtEnd;
    private long unpacked;
    private long nextLine;
    private byte separator;
    private int[] columnOfField;
    private String expectedFields;
    private boolean mayBeShort;
    private boolean isLastEmpty;
    private boolean hasLastEmpty;
    private boolean hasShortRows;
    private int headerRows;
    private List<String> names;
    /** A field with a name that the header knows, and how long it is there. */
    private int namedColumn;

    private int nameLength;

    RowSplitter(SourceFile file) throws FlowFormatException {
        this.file = file;
        fill();
    }

    /**
     * Begins with the data. The column of a field that nobody wants is the count of columns.
     *
     * @param hasNames whether the header decides what a field is; then a row may leave out the last ones
     * @param expected tells how many fields there must be
     */
    void begin(TableStart start, boolean hasNames, int[] columnsOfFields, int columns, String expected) {
        position = start.end();
        nextLine = start.lines() + 1L;
        names = start.names();
        headerRows = names == null ? 0 : 1;
        // A header that lacks columns cannot come again as a whole row.
        names = names == null || names.size() < columnsOfFields.length ? null : names;
        nameLength = -1;
        for (int field = 0; field < columnsOfFields.length && names != null; field++) {
            if (columnsOfFields[field] < columns && !names.get(field).isEmpty()) {
                namedColumn = columnsOfFields[field];
                nameLength = names.get(field).getBytes(StandardCharsets.UTF_8).length;
            }
        }
        mayBeShort = hasNames;
        separator = (byte) start.separator();
        columnOfField = columnsOfFields;
        expectedFields = expected;
        starts = new int[columns + 1];
        ends = new int[columns + 1];
    }

    /** Goes to the next data row; false at the end of the file. */
    boolean next() throws FlowFormatException {
        row++;
        do {
            while (!split()) {
                if (isAtEnd) {
                    row--;
                    return false;
                }
                fill();
            }
        } while (ends[namedColumn] - starts[namedColumn] == nameLength
                && buffer[starts[namedColumn]] > '9'
                && isHeader());
        return true;
    }

    /** Whether the row is the header once more, as in files that were joined. */
    private boolean isHeader() {
        for (int field = 0; field < columnOfField.length; field++) {
            int column = columnOfField[field];
            String text = Utf8.text(buffer, starts[column], ends[column]);
            if (column < starts.length - 1 && !TableStart.key(text).equals(TableStart.key(names.get(field)))) {
                return false;
            }
        }
        return true;
    }

    /** The lines behind the current row, as far as the next ones are at hand. */
    Stream<String> linesAhead() {
        return Utf8.text(buffer, position, Math.min(limit, position + LOOK)).lines();
    }

    /** Bytes of the file on disk up to the current row; of a compressed file in proportion. */
    long bytesRead() {
        return unpacked == 0 ? 0 : (long) ((double) file.bytesRead() * (unpacked - (limit - position)) / unpacked);
    }

    /** Moves what is left to the front, and reads on behind it. */
    private void fill() throws FlowFormatException {
        int kept = limit - position;
        if (kept > MAX_ROW_LENGTH) {
            throw fault("longer than " + MAX_ROW_LENGTH + " bytes; is a quote not closed?");
        }
        System.arraycopy(buffer, position, buffer, 0, kept);
        position = 0;
        int read = file.readOn(buffer, kept, buffer.length - kept);
        limit = kept + read;
        unpacked += read;
        isAtEnd = file.isAtEnd();
        FlowFormatException ended = read > 0 ? null : file.ended(row > 1 ? ", up to row " + (row - 1) : "");
        if (ended != null) {
            throw ended;
        }
    }

    /** Goes behind the row at the position and notes its fields; false where the buffer does not hold it whole. */
    private boolean split() throws FlowFormatException {
        if (separator != ',') {
            return splitCarefully();
        }
        byte[] bytes = buffer;
        int end = limit;
        int last = columnOfField.length - 1;
        int field = 0;
        int from = position;
        for (int at = from; at < end; at++) {
            byte b = bytes[at];
            // Letters, digits, '-', '.' and '_' lie above the comma.
            if (b > ',') {
                continue;
            }
            if (b == ',' && field < last) {
                starts[columnOfField[field]] = from;
                ends[columnOfField[field++]] = at;
                from = at + 1;
            } else if (b == '\n' || b == '\r' && at + 1 < end && bytes[at + 1] == '\n') {
                if (field < last || at - position == last) {
                    return splitCarefully();
                }
                starts[columnOfField[field]] = from;
                ends[columnOfField[field]] = at;
                position = b == '\n' ? at + 1 : at + 2;
                line = nextLine++;
                return true;
            } else if (b != '+') {
                return splitCarefully();
            }
        }
        return isAtEnd && position < end && splitCarefully();
    }

    /** Splits a row with quotes, blanks, other separators or missing fields; passes over empty rows and comments. */
    private boolean splitCarefully() throws FlowFormatException {
        while (true) {
            line = nextLine;
            int end = endOfRow();
            if (end < 0) {
                nextLine = line;
                return false;
            }
            int begin = position;
            boolean isCutOff = isAtEnd && end == limit;
            int fields = splitFields(end);
            position = Math.min(limit, isPair(end) ? end + 2 : end + 1);
            nextLine++;
            if (isEmpty() || buffer[begin] == '#' && fields < columnOfField.length) {
                continue;
            }
            if (fields == columnOfField.length + 1 && isLastEmpty && (row == 1 || hasLastEmpty)) {
                // Some programs end every row, but not the header, with a separator.
                hasLastEmpty = true;
                return true;
            }
            if (fields < columnOfField.length && isCutOff && row > 1 && !hasShortRows) {
                throw fault("the file ends in the middle of it: cut off, perhaps by an interrupted download");
            }
            if (fields > columnOfField.length || fields < columnOfField.length && !mayBeShort) {
                throw fault(fields + " fields, but " + expectedFields + hint(fields));
            }
            hasShortRows |= fields < columnOfField.length;
            return true;
        }
    }

    private String hint(int fields) {
        if (fields < columnOfField.length) {
            return "";
        }
        return fields == 2 * columnOfField.length - 1
                ? "; two rows are in one line: put a line end between them"
                : "; a number or text with a " + TableStart.nameOf((char) separator) + " in it must be in quotes";
    }

    /** Offset of the line end behind the row at the position; -1 if the buffer does not hold it. Counts lines inside quotes. */
    private int endOfRow() throws FlowFormatException {
        boolean isQuoted = false;
        boolean isFieldStart = true;
        for (int at = position; at < limit; at++) {
            byte b = buffer[at];
            boolean isLineEnd = b == '\n' || b == '\r';
            if (isLineEnd && at + 1 == limit && b == '\r' && !isAtEnd) {
                return -1;
            }
            if (isLineEnd && !isQuoted) {
                return at;
            }
            nextLine += isLineEnd && !isPair(at) ? 1 : 0;
            if (b == '"' && (isQuoted || isFieldStart)) {
                isQuoted = !isQuoted;
                isFieldStart = !isQuoted;
            } else {
                isFieldStart = b == separator || isFieldStart && b == ' ';
            }
        }
        if (isAtEnd && isQuoted) {
            throw fault("a quote opens in this row and is never closed");
        }
        return isAtEnd && position < limit ? limit : -1;
    }

    private boolean isPair(int at) {
        return at + 1 < limit && buffer[at] == '\r' && buffer[at + 1] == '\n';
    }

    /** Notes the fields of a row without their quotes and the blanks around them, and returns how many there are. */
    private int splitFields(int end) throws FlowFormatException {
        Arrays.fill(starts, 0);
        Arrays.fill(ends, 0);
        int field = 0;
        int at = position;
        while (true) {
            int from = at;
            while (from < end && isBlank(from)) {
                from++;
            }
            int to;
            if (from < end && buffer[from] == '"') {
                from++;
                to = from;
                for (at = from; at < end && (buffer[at] != '"' || at + 1 < end && buffer[at + 1] == '"'); at++) {
                    at += buffer[at] == '"' ? 1 : 0;
                    buffer[to++] = buffer[at];
                }
                for (at++; at < end && buffer[at] != separator; at++) {
                    if (!isBlank(at)) {
                        throw fault("there is text after a closing quote");
                    }
                }
            } else {
                at = from;
                while (at < end && buffer[at] != separator) {
                    at++;
                }
                to = at;
            }
            while (from < to && isBlank(from)) {
                from++;
            }
            while (to > from && isBlank(to - 1)) {
                to--;
            }
            if (to - from > 2 && buffer[from] == '=' && buffer[from + 1] == '"' && buffer[to - 1] == '"') {
                // Keeps spreadsheets from taking a text for a number: ="000001".
                from += 2;
                to--;
            }
            isLastEmpty = from == to;
            if (field < columnOfField.length) {
                starts[columnOfField[field]] = from;
                ends[columnOfField[field]] = to;
            }
            field++;
            if (at >= end) {
                return field;
            }
            at++;
        }
    }

    /** Whether a byte is a blank, or one of the two of a no-break space. */
    private boolean isBlank(int at) {
        int b = buffer[at] & 0xFF;
        return b == ' '
                || b == '\t' && separator != '\t'
                || b == 0xC2 && at + 1 < limit && (buffer[at + 1] & 0xFF) == 0xA0
                || b == 0xA0 && at > 0 && (buffer[at - 1] & 0xFF) == 0xC2;
    }

    /** Whether no field of the row holds anything. */
    private boolean isEmpty() {
        return Arrays.equals(starts, ends);
    }

    /** The file and the current row, with its line where they do not count alike. */
    String place() {
        return file.name() + " row " + row + (line <= row + headerRows ? "" : " (line " + line + ")");
    }

    /** A fault of the current row. */
    FlowFormatException fault(String problem) {
        return new FlowFormatException(place(), FlowFormatException.NO_ROW, problem);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
