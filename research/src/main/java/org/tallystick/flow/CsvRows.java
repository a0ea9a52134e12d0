package org.tallystick.flow;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.tallystick.base.Spelling;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.schema.CsvText;

/**
 * Reads a table of text row by row, as people have them: plain or compressed, in any common encoding, with commas, semicolons, tabs or
 * bars between the fields. Fields are ranges of bytes, found by the number of their column in the list of names that was given for the
 * header.
 */
public final class CsvRows implements AutoCloseable {
    private static final long EXACT_IN_A_FLOAT = 1L << 53;
    private static final int USUAL_DECIMALS = 8;
    private static final int MAX_NUMBER_LENGTH = 100;
    private static final Pattern NUMBER = Pattern.compile("\\s*[-+]?[.,]?\\d[\\d.,eE+-]*\\s*(%|bps?|ppm|x)?\\s*");
    private static final int MOST_NAMED = 100;

    private final RowSplitter rows;
    private final TimeText times = new TimeText();
    private TableStart start;
    private NumberForm numbers = NumberForm.POINT;
    /** Whether 1.810 can only be a little less than 2. */
    private boolean isPointDecimal;

    private List<String> columns = List.of();
    private int[] columnOfField;
    private List<String> ignored = List.of();

    private CsvRows(SourceFile file) throws FlowFormatException {
        this.rows = new RowSplitter(file);
    }

    /** Opens a file in front of its first row. */
    public static CsvRows open(Path path) throws FlowFormatException {
        SourceFile file = SourceFile.openText(path);
        try {
            return new CsvRows(file);
        } catch (FlowFormatException e) {
            CloseHelper.quietClose(file);
            throw e;
        }
    }

    /** The names of a table's columns, found by some of those that are known; empty if none of its first rows has them. */
    public static List<String> headerOf(Path path, List<String> known) throws IOException {
        try (CsvRows rows = open(path)) {
            TableStart start = TableStart.withNames(rows.rows.buffer, 0, rows.rows.limit, known);
            return start == null ? List.of() : start.names();
        }
    }

    /**
     * How a table with these columns is written, for people; empty if the file is another one. It may also have columns with
     * times.
     */
    public static Optional<String> formOf(Path path, List<String> names, String... times) throws IOException {
        try (CsvRows rows = open(path)) {
            List<String> columns =
                    Stream.concat(names.stream(), Stream.of(times)).toList();
            rows.readHeaderWith(columns, names);
            boolean hasRow = rows.next();
            for (int column = names.size(); hasRow && column < columns.size(); column++) {
                rows.time(column);
            }
            return Optional.of(rows.form());
        } catch (FlowFormatException e) {
            return Optional.empty();
        }
    }

    /**
     * Finds the row that names the columns, of which the required ones must be there. Others are {@link #ignored}, except one whose name
     * is almost that of a column that is missing.
     */
    public void readHeader(List<String> known, List<String> required) throws FlowFormatException {
        readHeaderWith(known, required);
        for (int column = 0; column < known.size(); column++) {
            checkSpelling(column);
        }
    }

    /** Refuses the header if it lacks a column and has an unknown one of almost that name. */
    void checkSpelling(int column) throws FlowFormatException {
        for (String name : ignored) {
            if (!has(column) && TableStart.isAlmost(name, columns.get(column))) {
                throw headerFault("column " + FlowFormatException.shown(name) + " is unknown; did you mean "
                        + columns.get(column) + "?");
            }
        }
    }

    /** Throws if an unknown column has values, and its name or its numbers suggest that they should take effect. */
    void checkUnknownColumns(Predicate<String> isTerm, Predicate<String> isLabel) throws FlowFormatException {
        for (String name : ignored) {
            List<String> values = fieldsAhead(start.names().indexOf(name))
                    .filter(text -> !text.isBlank())
                    .toList();
            boolean hasNumbers = values.stream().anyMatch(NUMBER.asMatchPredicate());
            if (!values.isEmpty() && !isLabel.test(name) && (hasNumbers || isTerm.test(name))) {
                throw headerFault(
                        "column " + Spelling.withHint(name, columns) + " is unknown, so its values would have no"
                                + " effect; correct its name, or begin the name with note if it is only a note");
            }
        }
    }

    /** Finds the row that names the columns, and passes over columns that are not wanted. */
    public void readHeaderWith(List<String> wanted, List<String> required) throws FlowFormatException {
        columns = wanted;
        start = TableStart.withNames(rows.buffer, 0, rows.limit, wanted);
        String needs = "it must name the columns " + String.join(", ", required);
        if (start == null) {
            throw headerFault(withoutNames(firstLine(), wanted) + needs);
        }
        columnOfField = start.columns(wanted);
        for (int column = 0; column < wanted.size(); column++) {
            int each = column;
            if (IntStream.of(columnOfField).filter(other -> other == each).count() > 1) {
                throw headerFault("column " + wanted.get(column) + " appears twice");
            }
            if (!has(column) && required.contains(wanted.get(column))) {
                throw headerFault(
                        "column " + wanted.get(column) + " is missing" + nearMiss(wanted.get(column)) + "; " + needs);
            }
        }
        ignored = IntStream.range(0, columnOfField.length)
                .filter(field -> columnOfField[field] == wanted.size())
                .mapToObj(start.names()::get)
                .filter(name -> !name.isEmpty() && !name.startsWith("Unnamed:"))
                .toList();
        begin(true, "the header has " + columnOfField.length);
    }

    private String nearMiss(String missing) {
        List<String> unknown = start.names().stream()
                .limit(MOST_NAMED)
                .filter(name -> !TableStart.isName(name, columns))
                .toList();
        return Spelling.nearest(missing, unknown)
                .map(name -> " (is it " + FlowFormatException.shown(name) + "?)")
                .orElse("");
    }

    /** Names the unknown columns, and those without a name that have values; to be asked before the first row. */
    public Optional<String> headerWarning() {
        Stream<String> nameless = IntStream.range(1, Math.min(MOST_NAMED, columnOfField.length))
                .filter(field ->
                        start.names().get(field).isEmpty() && fieldsAhead(field).anyMatch(text -> !text.isEmpty()))
                .mapToObj(field -> "column " + (field + 1) + " (it has no name)");
        List<String> all = Stream.concat(
                        ignored.stream().limit(MOST_NAMED).map(name -> Spelling.withHint(name, columns)), nameless)
                .toList();
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of(rows.file.name() + ": unknown columns, ignored: " + String.join(", ", all)
                        + (ignored.size() > MOST_NAMED ? ", and more" : ""));
    }

    /** What a first line is that names no columns. */
    private static String withoutNames(String line, List<String> wanted) {
        if (line.isEmpty()) {
            return "missing; ";
        }
        if (line.startsWith("{\"") || line.startsWith("[{")) {
            return FlowFormatException.shown(line) + " is JSON, not CSV; ";
        }
        byte[] unquoted = line.replace("\"", "").getBytes(StandardCharsets.UTF_8);
        return FlowFormatException.shown(line)
                + (TableStart.withNames(unquoted, 0, unquoted.length, wanted) == null
                        ? " is not a header row; "
                        : " is one field in quotes, as if the table had one column: save it again with separate columns; ");
    }

    private String firstLine() {
        return Utf8.text(rows.buffer, 0, Math.min(rows.limit, RowSplitter.MAX_ROW_LENGTH))
                .lines()
                .filter(text -> !text.isBlank())
                .findFirst()
                .orElse("");
    }

    /** Whether the header has a column. */
    public boolean has(int column) {
        return IntStream.of(columnOfField).anyMatch(each -> each == column);
    }

    /**
     * Names the columns of a file without a header row, and returns the number of fields of its first row, 0: no row. A header that is
     * there all the same may name them in another order.
     */
    public int withoutHeader(IntFunction<List<String>> columnsOf) throws FlowFormatException {
        start = TableStart.withNumbers(rows.buffer, 0, rows.limit);
        if (start == null && !firstLine().isEmpty()) {
            throw fault(FlowFormatException.shown(firstLine()) + " is not a row of numbers");
        }
        start = start == null ? new TableStart(',', null, 0, rows.limit, 0) : start;
        int skipped = start.hasIndex() ? 1 : 0;
        int fields = Math.max(0, start.fields() - skipped);
        columns = columnsOf.apply(fields);
        columnOfField = IntStream.range(0, columns.size() + skipped)
                .map(field -> field < skipped ? columns.size() : field - skipped)
                .toArray();
        if (start.names() != null) {
            int[] byPosition = columnOfField;
            columnOfField = start.columns(columns);
            boolean isNamed = IntStream.range(0, columns.size()).allMatch(this::has);
            columnOfField = isNamed ? columnOfField : byPosition;
            for (int field = skipped; field < columnOfField.length && !isNamed && columns.size() == fields; field++) {
                checkPosition(start.names().get(field), columns.get(field - skipped));
            }
        }
        begin(false, "there must be " + columnOfField.length);
        return fields;
    }

    /** Empty fields at the end of the first row of data; to be asked before that is read. */
    public int emptyAtEnd() {
        int end = Math.min(rows.limit, start.end() + RowSplitter.MAX_ROW_LENGTH);
        String line =
                Utf8.text(rows.buffer, start.end(), end).lines().findFirst().orElse("");
        List<String> fields = new ArrayList<>(TableLine.fields(line, start.separator()));
        Collections.reverse(fields);
        return (int) fields.stream().takeWhile(String::isEmpty).count();
    }

    /** Refuses a name that begins as that of another column does, and has nothing of the one that stands there. */
    private void checkPosition(String name, String column) throws FlowFormatException {
        String key = TableStart.key(name);
        boolean isOther = columns.stream().map(CsvRows::firstWord).anyMatch(key::startsWith);
        if (isOther && !key.contains(firstWord(column))) {
            throw headerFault("column " + FlowFormatException.shown(name) + " is where " + column
                    + " is expected; the columns must be " + String.join(", ", columns));
        }
    }

    private static String firstWord(String column) {
        return column.split("_")[0];
    }

    private void begin(boolean hasNames, String expectedFields) {
        rows.begin(start, hasNames, columnOfField, columns.size(), expectedFields);
        numbers = NumberForm.of(rows.buffer, start.end(), rows.limit, start.separator());
        isPointDecimal = numbers == NumberForm.POINT || numbers == NumberForm.UNKNOWN && start.separator() == ',';
    }

    /** For formats with three decimals: 10.200 has a decimal point, unless other numbers of the file have a decimal comma. */
    public void expectThreeDecimals() {
        isPointDecimal = numbers != NumberForm.COMMA;
    }

    /** Whether two names of columns differ at most in letter case, blanks and marks. */
    public static boolean isSameName(String one, String other) {
        return TableStart.isName(one, List.of(other));
    }

    /** Goes to the next data row; false at the end of the file. */
    public boolean next() throws FlowFormatException {
        return rows.next();
    }

    /** Number of the current data row, from 1. */
    public long row() {
        return rows.row;
    }

    /** The texts of a column in the current row and the next ones, as many as are at hand. */
    public List<String> ahead(int column) {
        int field = IntStream.range(0, columnOfField.length)
                .filter(each -> columnOfField[each] == column)
                .findFirst()
                .orElseThrow();
        return Stream.concat(Stream.of(text(column)), fieldsAhead(field)).toList();
    }

    private Stream<String> fieldsAhead(int field) {
        return rows.linesAhead()
                .map(line -> TableLine.fields(line, start.separator()))
                .filter(fields -> fields.size() > field)
                .map(fields -> fields.get(field));
    }

    /** Columns of the file that nobody asked for. */
    public List<String> ignored() {
        return ignored;
    }

    /** The bytes that {@link #start} and {@link #end} point into, until the next row; not to be changed. */
    public byte[] buffer() {
        return rows.buffer;
    }

    public int start(int column) {
        return rows.starts[column];
    }

    public int end(int column) {
        return rows.ends[column];
    }

    /** Whether a field is empty or its column missing. */
    public boolean isEmpty(int column) {
        return rows.starts[column] == rows.ends[column];
    }

    public String text(int column) {
        return Utf8.text(rows.buffer, rows.starts[column], rows.ends[column]);
    }

    /** A text that a user chose, without the apostrophe of {@link CsvText}. */
    public String userText(int column) {
        return CsvText.unmarked(text(column));
    }

    /** Where that text starts in the {@link #buffer}. */
    int userTextStart(int column) {
        int from = rows.starts[column];
        boolean isMarked = !isEmpty(column) && rows.buffer[from] == CsvText.MARK && CsvText.needsMark(text(column));
        return isMarked ? from + 1 : from;
    }

    /**
     * A field as a number in units of 10^-decimals, or what {@link DecimalText#parse} returns for other text. A word for a missing number
     * makes the field empty.
     */
    public long decimal(int column, int decimals) {
        long number = isPointDecimal
                ? DecimalText.parse(rows.buffer, rows.starts[column], rows.ends[column] - rows.starts[column], decimals)
                : DecimalText.NOT_A_NUMBER;
        if (number != DecimalText.NOT_A_NUMBER || isEmpty(column)) {
            return number;
        }
        String plain = numbers.plain(text(column), decimals);
        if (plain == null) {
            return DecimalText.NOT_A_NUMBER;
        }
        if (plain.isEmpty()) {
            rows.ends[column] = rows.starts[column];
        }
        return DecimalText.parse(plain, decimals);
    }

    /** A field as a number with all its decimals; null if it is empty or no number. */
    public BigDecimal number(int column) {
        long number = decimal(column, USUAL_DECIMALS);
        if (DecimalText.isNumber(number)) {
            return BigDecimal.valueOf(number, USUAL_DECIMALS);
        }
        String plain = end(column) - start(column) > MAX_NUMBER_LENGTH ? null : numbers.plain(text(column), 0);
        return plain == null || plain.isEmpty() ? null : new BigDecimal(plain);
    }

    /** A number that is part of a field, read as {@link #decimal} reads a whole one. */
    long decimal(String text, int decimals) {
        long number = isPointDecimal ? DecimalText.parse(text, decimals) : DecimalText.NOT_A_NUMBER;
        String plain = number == DecimalText.NOT_A_NUMBER ? numbers.plain(text, decimals) : null;
        return plain == null ? number : DecimalText.parse(plain, decimals);
    }

    /** A number as {@link #decimal} gives it, which may have a percent sign behind it. */
    @InternalApi
    public long percentage(int column, int decimals) {
        String text = text(column);
        if (!text.endsWith("%")) {
            return decimal(column, decimals);
        }
        String plain = numbers.plain(text.substring(0, text.length() - 1), decimals);
        return plain == null ? DecimalText.NOT_A_NUMBER : DecimalText.parse(plain, decimals);
    }

    /** A number as {@link #decimal} gives it, without the digits behind its last decimal. */
    public long cutDecimal(int column, int decimals) {
        long number = decimal(column, decimals);
        if (number != DecimalText.TOO_MANY_DECIMALS) {
            return number;
        }
        String text = text(column);
        String plain = DecimalText.parse(text, decimals) == number ? text : numbers.plain(text, decimals);
        int point = plain == null ? -1 : plain.indexOf('.');
        return point < 0 ? number : DecimalText.parse(plain.substring(0, point + 1 + decimals), decimals);
    }

    /** A whole number of 0 or more; -1 where the field is something else or exceeds 63 bits. */
    public long wholeNumber(int column) {
        long number = 0;
        for (int at = rows.starts[column]; at < rows.ends[column]; at++) {
            int digit = rows.buffer[at] - '0';
            if (digit < 0 || digit > 9 || number > (Long.MAX_VALUE - digit) / 10) {
                return tidyWholeNumber(column);
            }
            number = number * 10 + digit;
        }
        return isEmpty(column) ? -1 : number;
    }

    /** Reads 17.0 as 17, unless a program may have rounded it to what fits into a float. */
    private long tidyWholeNumber(int column) {
        long number = decimal(column, 0);
        return number > EXACT_IN_A_FLOAT && text(column).contains(".") ? -1 : Math.max(number, -1);
    }

    /**
     * A time in nanoseconds since the Unix epoch: a date with a time of day, UTC if it has no zone, or a number whose first value tells its
     * unit. -1 if the field is empty.
     */
    public long time(int column) throws FlowFormatException {
        if (isEmpty(column)) {
            return TimeText.NONE;
        }
        long number = wholeNumber(column);
        String text = number < 0 ? text(column) : "";
        long time = number >= 0 ? times.ofNumber(number) : times.of(text);
        if (time < 0 && !isEmpty(column) && !text.equals(TimeText.UNDEFINED)) {
            throw unexpected(column, "a time like 2023-02-07T14:30:00.000000000Z or a number since the Unix epoch");
        }
        return time;
    }

    /** Time of a field that is a date with a time of day; -1 if it is something else. */
    long date(int column) {
        return times.ofDate(text(column));
    }

    /** The time of a date with a time of day, in any spelling that a table may have; -1 for another text. */
    @InternalApi
    public static long timeOfDate(String text) {
        return new TimeText().ofDate(text);
    }

    /** Whether a field is a word for a missing value, such as NaN. */
    boolean isMissing(int column) {
        return isEmpty(column) || "".equals(numbers.plain(text(column), 0));
    }

    /** The fault that a field of this row is not what was expected, such as "a decimal number like 5". */
    public FlowFormatException unexpected(int column, String expected) {
        String text = text(column);
        return new FlowFormatException(
                rows.place(),
                FlowFormatException.NO_ROW,
                columns.get(column),
                text,
                expected
                        + (isHeaderRow(text)
                                ? "; a second header row is here, with its columns in a different order than the first"
                                : numbers.hint(text)));
    }

    /** A value may be called like a column, as the order type LIMIT is. Only a header has several such fields. */
    private boolean isHeaderRow(String text) {
        return TableStart.isName(text, columns)
                && IntStream.range(0, columns.size())
                                .filter(column -> TableStart.isName(text(column), columns))
                                .count()
                        > 1;
    }

    /** Bytes of the file on disk up to the current row; of a compressed file in proportion. */
    public long bytesRead() {
        return rows.bytesRead();
    }

    public long fileLength() {
        return rows.file.length();
    }

    /** How the file is written, for people. */
    public String form() {
        return rows.file.form() + ", " + start.separatorText() + ", " + numbers.text() + times.text();
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }

    /** A fault of the whole file. */
    public FlowFormatException fault(String problem) {
        return new FlowFormatException(rows.file.name(), FlowFormatException.NO_ROW, problem);
    }

    /** A fault of the current row. */
    public FlowFormatException rowFault(String problem) {
        return new FlowFormatException(rows.place(), FlowFormatException.NO_ROW, problem);
    }

    private FlowFormatException headerFault(String problem) {
        return new FlowFormatException(rows.file.name(), FlowFormatException.HEADER_ROW, problem);
    }
}
