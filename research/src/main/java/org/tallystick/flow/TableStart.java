package org.tallystick.flow;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.base.Spelling;

/**
 * Where the rows of a table begin, and how its fields are separated. In front of the header row there may be titles, comments, empty
 * lines and the line {@code sep=;} of a spreadsheet.
 *
 * @param separator between fields
 * @param names of the columns as the header has them; null if no row is a header
 * @param fields of the header or, if there is none, of the first row
 * @param end offset of the first byte behind the header, or of the first row of data if there is no header
 * @param lines in front of {@code end}
 */
record TableStart(char separator, List<String> names, int fields, int end, int lines) {
    private static final char[] SEPARATORS = {',', ';', '\t', '|'};
    private static final char[] BLANK = {' '};
    private static final int MOST_LINES = 100;

    /** Looks for the first line with names that are known; null if there is none. */
    static TableStart withNames(byte[] text, int from, int to, List<String> known) {
        TableStart start = withNames(text, from, to, known, SEPARATORS);
        start = start == null ? withNames(text, from, to, known, BLANK) : start;
        if (start != null) {
            if (lacksIndex(start.names, text, start.end, to, start.separator)) {
                List<String> names = withIndex(start.names);
                return new TableStart(start.separator, names, names.size(), start.end, start.lines);
            }
        }
        return start;
    }

    /** Whether the rows begin with their number and the header does not name it, as R writes tables. */
    private static boolean lacksIndex(List<String> names, byte[] text, int from, int to, char separator) {
        int end = lineEnd(text, from, to);
        int next = nextLine(text, end, to);
        List<String> first = TableLine.fields(Utf8.text(text, from, end), separator);
        List<String> second = TableLine.fields(Utf8.text(text, next, lineEnd(text, next, to)), separator);
        // One field more in a single row may also come from a decimal comma, or from a separator at its end.
        return first.size() == names.size() + 1
                && first.get(0).equals("1")
                && second.get(0).equals("2");
    }

    private static List<String> withIndex(List<String> names) {
        return Stream.concat(Stream.of(""), names.stream()).toList();
    }

    private static TableStart withNames(byte[] text, int from, int to, List<String> known, char[] separators) {
        int least = Math.min(2, known.size());
        List<String> keys = known.stream().map(TableStart::key).toList();
        int start = from;
        for (int line = 1; line <= MOST_LINES && start < to; line++) {
            int end = lineEnd(text, start, to);
            String content = Utf8.text(text, start, end);
            start = nextLine(text, end, to);
            TableStart best = null;
            long most = least - 1;
            for (char separator : separators) {
                List<String> names = TableLine.fields(content, separator);
                long found = names.stream()
                        .map(TableStart::key)
                        .filter(keys::contains)
                        .distinct()
                        .count();
                if (found > most) {
                    most = found;
                    best = new TableStart(separator, names, names.size(), start, line);
                }
            }
            if (best != null) {
                return best;
            }
        }
        return null;
    }

    /** Looks for the first line of numbers, in front of which a row may name the columns. Null if there is none. */
    static TableStart withNumbers(byte[] text, int from, int to) {
        int start = from;
        List<String> before = null;
        for (int line = 0; line <= MOST_LINES && start < to; line++) {
            int end = lineEnd(text, start, to);
            String content = Utf8.text(text, start, end);
            boolean isOneField = content.strip().indexOf(' ') < 0 && TableLine.separator(content) == TableLine.BLANK;
            char separator = isOneField ? ',' : TableLine.separator(content);
            List<String> fields = TableLine.fields(content, separator);
            if (fields.stream().anyMatch(TableStart::isNumber) && !isCount(fields)) {
                before = before != null && lacksIndex(before, text, start, to, separator) ? withIndex(before) : before;
                boolean isNamed = before != null && before.size() == fields.size();
                return new TableStart(separator, isNamed ? before : null, fields.size(), start, line);
            }
            before = fields.stream().allMatch(String::isEmpty) ? null : fields;
            start = nextLine(text, end, to);
        }
        return null;
    }

    private static boolean isNumber(String field) {
        return field.matches("-?\\d+([.,]\\d+)?([eE][-+]?\\d+)?");
    }

    /** Whether a row counts the columns from 0, as pandas names those that have no names. */
    private static boolean isCount(List<String> fields) {
        List<String> counted = fields.get(0).isEmpty() ? fields.subList(1, fields.size()) : fields;
        return counted.size() > 1
                && IntStream.range(0, counted.size())
                        .allMatch(i -> counted.get(i).equals(String.valueOf(i)));
    }

    /** For each field of a row the number of its column among those that are known, or their count if it is none. */
    int[] columns(List<String> known) {
        List<String> keys = known.stream().map(TableStart::key).toList();
        return names.stream()
                .mapToInt(name -> keys.indexOf(key(name)))
                .map(column -> column < 0 ? known.size() : column)
                .toArray();
    }

    /** Whether the first column numbers the rows, as pandas writes it. */
    boolean hasIndex() {
        return names != null && (names.get(0).isEmpty() || names.get(0).matches("(?i)index|unnamed: 0"));
    }

    private static int lineEnd(byte[] text, int from, int to) {
        int end = from;
        while (end < to && text[end] != '\n' && text[end] != '\r') {
            end++;
        }
        return end;
    }

    private static int nextLine(byte[] text, int end, int to) {
        boolean isPair = end + 1 < to && text[end] == '\r' && text[end + 1] == '\n';
        return Math.min(to, end + (isPair ? 2 : 1));
    }

    static boolean isName(String text, List<String> columns) {
        return !text.isEmpty() && columns.stream().map(TableStart::key).anyMatch(key(text)::equals);
    }

    /** What counts in the name of a column: letters and digits. */
    static String key(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", "");
    }

    /** Whether one name may be the other with a slip of the pen: one letter in four or more is another one. */
    static boolean isAlmost(String name, String known) {
        String one = key(name);
        String other = key(known);
        return one.length() <= 2 * other.length() && Spelling.distance(one, other) <= other.length() / 4;
    }

    String separatorText() {
        return nameOf(separator) + "s";
    }

    static String nameOf(char separator) {
        return switch (separator) {
            case ',' -> "comma";
            case ';' -> "semicolon";
            case '\t' -> "tab";
            case ' ' -> "blank";
            default -> "vertical bar";
        };
    }
}
