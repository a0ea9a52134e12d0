package org.tallystick.flow;

import de.siegmar.fastcsv.reader.CsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import de.siegmar.fastcsv.reader.RecordType;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/** Reads the rows of a table with FastCSV, and offers their tidied fields as ranges of UTF-8 in one buffer. */
final class RowSplitter implements AutoCloseable {
    /** A file with a longer row, in bytes, is refused. */
    static final int MAX_ROW_LENGTH = 64 * 1024;

    private static final int HEAD_LENGTH = 512 * 1024;
    private static final int LINES_AHEAD = 500;
    private static final String TOO_LONG = "longer than " + MAX_ROW_LENGTH + " bytes; is a quote not closed?";

    final SourceFile file;
    /** The beginning of the text, which shows how the table is written. */
    final byte[] head = new byte[HEAD_LENGTH];

    final int headLength;
    /** The fields of the current row. */
    final byte[] buffer = new byte[MAX_ROW_LENGTH];
    /** Bounds of the fields by column; equal where the field is empty or the column missing. */
    int[] starts;

    int[] ends;
    /** Number of the current data row, from 1. */
    long row;
    /** Number of the line in which the current row begins. */
    long line;

    private final Bytes bytes = new Bytes();
    private final Fields fields = new Fields();
    private Iterator<Fields> records;
    private TableStart start;
    private int[] columnOfField;
    private String expectedFields;
    private boolean mayBeShort;
    private boolean hasLastEmpty;
    private boolean hasShortRows;
    private int headerRows;
    private List<String> names;
    /** A field with a name that the header knows, and how long it is there. */
    private int namedColumn;

    private int nameLength;

    RowSplitter(SourceFile file) throws FlowFormatException {
        this.file = file;
        headLength = readOn(head, HEAD_LENGTH);
    }

    /**
     * Begins with the data. The column of a field that nobody wants is the count of columns.
     *
     * @param hasNames whether the header decides what a field is; then a row may leave out the last ones
     * @param expected tells how many fields there must be
     */
    void begin(TableStart start, boolean hasNames, int[] columnsOfFields, int columns, String expected) {
        this.start = start;
        line = start.lines();
        bytes.position = start.end();
        records = CsvReader.builder()
                .fieldSeparator(start.separator())
                .trimWhitespacesAroundQuotes(true)
                .allowUnclosedQuote(false)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .maxBufferSize(MAX_ROW_LENGTH)
                .build(fields, bytes)
                .iterator();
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
        columnOfField = columnsOfFields;
        expectedFields = expected;
        starts = new int[columns + 1];
        ends = new int[columns + 1];
    }

    /** Goes to the next data row; false at the end of the file. */
    boolean next() throws FlowFormatException {
        row++;
        do {
            if (!split()) {
                row--;
                return false;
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

    /** The lines behind the current row, as far as the head has them. */
    Stream<String> linesAhead() {
        return Utf8.text(head, start.end(), headLength)
                .lines()
                .skip(line - start.lines())
                .limit(LINES_AHEAD);
    }

    /** Bytes of the file on disk up to about the current row; of a compressed file in proportion. */
    long bytesRead() {
        return headLength == 0 ? 0 : (long) (file.bytesRead() * Math.min(1, (double) bytes.position / headLength));
    }

    /** Returns 0 at the end of the file. */
    private int readOn(byte[] into, int count) throws FlowFormatException {
        int read = file.readOn(into, 0, count);
        FlowFormatException ended = read > 0 ? null : file.ended(row > 1 ? ", up to row " + (row - 1) : "");
        if (ended != null) {
            throw ended;
        }
        return read;
    }

    /** Goes to the next row that is neither empty nor a comment; false at the end of the file. */
    private boolean split() throws FlowFormatException {
        int expected = columnOfField.length;
        do {
            if (!nextRecord()) {
                return false;
            }
        } while (fields.length == 0 || fields.isComment && fields.count < expected);
        if (fields.length > MAX_ROW_LENGTH) {
            throw fault(TOO_LONG);
        }
        if (fields.count == expected + 1 && fields.isLastEmpty && (row == 1 || hasLastEmpty)) {
            // Some programs end every row, but not the header, with a separator.
            hasLastEmpty = true;
            return true;
        }
        if (fields.count < expected && bytes.isCutOff && row > 1 && !hasShortRows) {
            throw fault("the file ends in the middle of it: cut off, perhaps by an interrupted download");
        }
        if (fields.count > expected || fields.count < expected && !mayBeShort) {
            throw fault(fields.count + " fields, but " + expectedFields + hint(fields.count));
        }
        for (int field = fields.count; field < expected; field++) {
            ends[columnOfField[field]] = starts[columnOfField[field]];
        }
        hasShortRows |= fields.count < expected;
        return true;
    }

    private boolean nextRecord() throws FlowFormatException {
        try {
            return records.hasNext() && records.next() != null;
        } catch (UncheckedIOException e) {
            throw (FlowFormatException) e.getCause();
        } catch (CsvParseException e) {
            String problem = e.getMessage().startsWith("Unclosed")
                    ? "a quote opens in this row and is never closed"
                    : e.getMessage().contains("after closing quote") ? "there is text after a closing quote" : TOO_LONG;
            throw new FlowFormatException(place(), FlowFormatException.NO_ROW, problem, e);
        }
    }

    private String hint(int fields) {
        if (fields < columnOfField.length) {
            return "";
        }
        return fields == 2 * columnOfField.length - 1
                ? "; two rows are in one line: put a line end between them"
                : "; a number or text with a " + TableStart.nameOf(start.separator()) + " in it must be in quotes";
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

    /** Gives FastCSV each byte as one character, so that its fields are UTF-8 without being encoded again. */
    private final class Bytes extends Reader {
        private final byte[] chunk = new byte[MAX_ROW_LENGTH];
        private long position;
        private char last;

        /** Whether the text has ended without a line end. */
        private boolean isCutOff;

        @Override
        public int read(char[] into, int offset, int length) throws FlowFormatException {
            boolean isInHead = position < headLength;
            byte[] source = isInHead ? head : chunk;
            int from = isInHead ? (int) position : 0;
            int count = isInHead ? Math.min(length, headLength - from) : readOn(chunk, Math.min(length, chunk.length));
            if (count == 0) {
                isCutOff = last != '\r' && last != '\n';
                return -1;
            }
            for (int i = 0; i < count; i++) {
                into[offset + i] = (char) (source[from + i] & 0xFF);
            }
            last = into[offset + count - 1];
            position += count;
            return count;
        }

        @Override
        public void close() {
            // The splitter closes the file.
        }
    }

    /** Copies the fields of a record into the buffer, without the blanks around them. */
    private final class Fields extends CsvCallbackHandler<Fields> {
        private int count;
        private long length;
        private boolean isComment;
        private boolean isLastEmpty;

        @Override
        protected void beginRecord(long startingLine) {
            line = start.lines() + startingLine;
            count = 0;
            length = 0;
        }

        @Override
        protected void addField(char[] text, int offset, int size, boolean isQuoted) {
            if (size == 0 && !isQuoted && start.separator() == TableLine.BLANK) {
                return;
            }
            int from = offset;
            int to = offset + size;
            isComment = count == 0 ? size > 0 && !isQuoted && text[from] == '#' : isComment;
            while (from < to && (isBlank(text[from]) || isNoBreakSpace(text, from, to))) {
                from += isBlank(text[from]) ? 1 : 2;
            }
            while (from < to && (isBlank(text[to - 1]) || to - 2 >= from && isNoBreakSpace(text, to - 2, to))) {
                to -= isBlank(text[to - 1]) ? 1 : 2;
            }
            if (to - from > 2 && text[from] == '=' && text[from + 1] == '"' && text[to - 1] == '"') {
                // Keeps spreadsheets from taking a text for a number: ="000001".
                from += 2;
                to--;
            }
            if (count < columnOfField.length && length + to - from <= MAX_ROW_LENGTH) {
                int at = (int) length;
                starts[columnOfField[count]] = at;
                for (int i = from; i < to; i++) {
                    buffer[at++] = (byte) text[i];
                }
                ends[columnOfField[count]] = at;
            }
            length += to - from;
            isLastEmpty = from == to;
            count++;
        }

        private static boolean isBlank(char letter) {
            return letter == ' ' || letter == '\t';
        }

        private static boolean isNoBreakSpace(char[] text, int at, int end) {
            return text[at] == 0xC2 && at + 1 < end && text[at + 1] == 0xA0;
        }

        @Override
        protected Fields buildRecord() {
            return this;
        }

        @Override
        protected RecordType getRecordType() {
            return RecordType.DATA;
        }

        @Override
        protected int getFieldCount() {
            return count;
        }

        @Override
        protected void setComment(char[] text, int offset, int size) {
            // FastCSV looks for no comments, because a full row may begin with #.
        }

        @Override
        protected void setEmpty() {
            // The record has no fields.
        }
    }
}
