package org.tallystick.terminal.money;

import static org.tallystick.flow.TableLine.BLANK;
import static org.tallystick.terminal.money.TimeColumns.PRICE;
import static org.tallystick.terminal.money.TimeColumns.SYMBOL;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.tallystick.base.Phrases;
import org.tallystick.base.Spelling;
import org.tallystick.flow.NumberForm;
import org.tallystick.flow.TableLine;
import org.tallystick.node.storage.TextInput;
import org.tallystick.terminal.money.PriceLine.Kind;
import org.tallystick.terminal.money.TimeColumns.Layout;

/**
 * Parses a price feed: lines with a symbol and a price, or with a price alone, and perhaps a time. A header may name other columns, and
 * titles may stand above it. Lines, numbers and times are read as in a flow. But a flow's reader fixes one layout
 * from its first rows and stops at a bad row, while this one takes each line as it arrives, and continues.
 */
final class PriceTable {
    private static final int MOST_LENGTH = 1024;
    private static final int MOST_TITLES = 100;
    private static final int ROWS_AHEAD = 200;
    private static final List<String> COLUMNS = List.of(SYMBOL, PRICE);
    private static final Pattern NUMBER = Pattern.compile("[-+]?(\\d+[.,]?\\d*|\\.\\d+)([eE][-+]?\\d{1,2})?");
    private static final Pattern COMMA_IN_NUMBER =
            Pattern.compile("(?:([^\\s,;|\"]+) +)?([-+]?\\d[\\d.'\\u00a0\\u202f]*(?:,[\\d.]+){1,6})");

    private final boolean isPipe;
    private final NumberForm stated;
    private final TimeColumns times;
    private final Receiver receiver;
    private final Deque<Supplier<PriceLine>> ahead = new ArrayDeque<>();

    /** First lines, which are titles if a header follows. */
    private final Deque<String> held = new ArrayDeque<>();

    private PriceNumbers numbers;

    /** Null before a header. */
    private Layout header;

    /** Whether the last line ahead is a header, whose first row shows which columns are ignored. */
    private boolean awaitsRow;

    /** Spreadsheets pad lines with separators, so such a column counts only once a row has Unix time there. */
    private boolean endsWithEmptyHeading;

    private boolean isCommaInNumbers;
    private boolean isPastTitles;
    private long number;

    @FunctionalInterface
    interface Receiver {
        void accept(PriceLine line) throws InterruptedException;
    }

    /** The writer of a pipe may die within a line, so there a line counts only with its line break. */
    PriceTable(boolean isPipe, NumberForm stated, TimeColumns times, Receiver receiver) {
        this.times = times;
        this.isPipe = isPipe;
        this.stated = stated;
        this.receiver = receiver;
        numbers = new PriceNumbers(stated);
        isCommaInNumbers = stated == NumberForm.COMMA;
    }

    void read(InputStream stream) throws IOException, InterruptedException {
        Reader in = isPipe
                ? TextInput.ofPipe(stream)
                : new InputStreamReader(new TextInput(stream), StandardCharsets.UTF_8);
        StringBuilder text = new StringBuilder();
        int before = 0;
        for (int next = in.read(); next >= 0; before = next, next = in.read()) {
            if (next == '\r' || next == '\n' && before != '\r') {
                take(text.toString());
                text.setLength(0);
            } else if (next != '\n' && text.length() <= MOST_LENGTH) {
                text.append((char) next);
            }
            if (isPipe && !held.isEmpty() && !in.ready()) {
                parseHeld();
            }
        }
        if (!isPipe) {
            take(text.toString());
        }
        parseHeld();
        if (isPipe && !isSkipped(fields(text.toString()))) {
            number++;
            refuse("It has no line break, so its price may be cut short.");
        }
        release(0);
    }

    private void take(String text) throws InterruptedException {
        if (!isPastTitles && isHeader(names(text))) {
            while (!held.isEmpty()) {
                parseAbove(held.remove(), text);
            }
            // A number in a title says nothing about those of the table.
            numbers = new PriceNumbers(stated);
            isPastTitles = true;
        }
        held.add(text);
        isPastTitles |= number + held.size() >= MOST_TITLES;
        if (isPastTitles) {
            parseHeld();
        }
    }

    /** In a file, later prices also show how a number is written. A pipe cannot wait for them. */
    private void parseHeld() throws InterruptedException {
        while (!held.isEmpty()) {
            number++;
            parse(held.remove());
            release(isPipe ? (awaitsRow ? 1 : 0) : ROWS_AHEAD);
        }
    }

    private void release(int kept) throws InterruptedException {
        while (ahead.size() > kept) {
            receiver.accept(ahead.remove().get());
        }
    }

    /** A line that looks like a row may also be one, as in files that were joined. */
    private void parseAbove(String text, String headerLine) {
        number++;
        List<String> fields = withoutEmptyEnd(fields(text), 1);
        if (isSkipped(fields)) {
            return;
        }
        char separator = TableLine.separator(text);
        boolean isLikeRow = text.length() <= MOST_LENGTH
                && separator == TableLine.separator(headerLine)
                && fields.size() <= COLUMNS.size();
        Row row = new Row(
                number, numbers, fields.size() == 1 ? null : fields.get(0), fields.get(fields.size() - 1), null, null);
        ahead.add(() -> new PriceLine(
                Kind.TITLE,
                row.number,
                null,
                null,
                "Skipped as a title, because it is above the header.",
                isLikeRow ? row.priced(separator) : null,
                List.of(),
                null,
                null,
                null));
    }

    private static boolean isSkipped(List<String> fields) {
        return fields.stream().allMatch(String::isEmpty) || fields.get(0).matches("#.*|sep=.?");
    }

    private boolean isHeader(List<String> names) {
        return !isSkipped(names)
                && names.contains(PRICE)
                && (names.contains(SYMBOL) || times.under(names).suggestsOnlyPrices())
                && names.stream().noneMatch(NUMBER.asMatchPredicate());
    }

    private void parse(String text) {
        List<String> names = names(text);
        if (text.length() > MOST_LENGTH) {
            refuse("It is longer than " + MOST_LENGTH + " characters.");
        } else if (!isSkipped(names) && (text.contains("\uFFFD") || text.contains("\0"))) {
            refuse("It is not UTF-8. Convert the input to UTF-8, or name it as a file.");
        } else if (!isSkipped(names)) {
            boolean isWords = names.stream().noneMatch(NUMBER.asMatchPredicate());
            if (isWords && names.contains(PRICE)) {
                parseHeader(text);
            } else if (isWords && names.contains(SYMBOL) && names.size() > 1) {
                refuse("The header has no column price, but " + unknown(times.under(names)) + ".");
            } else {
                parseRow(text);
            }
        }
    }

    private void parseHeader(String text) {
        List<String> names = names(text);
        boolean isRepeated = header != null && names.equals(header.names());
        Layout layout = isRepeated ? header : times.under(withoutEmptyEnd(fields(text), 1));
        header = layout;
        endsWithEmptyHeading = fields(text).size() > names.size();
        isCommaInNumbers = TableLine.separator(text) == BLANK;
        if (isHeader(names)) {
            long line = number;
            awaitsRow = !isRepeated && !unknown(layout).isEmpty();
            ahead.add(() -> {
                layout.chooseByFirstRow();
                String unknown = isRepeated ? "" : unknown(layout);
                return PriceLine.withoutPrice(
                        Kind.HEADER, line, unknown.isEmpty() ? null : "Unknown columns, ignored: " + unknown);
            });
        }
    }

    private static String unknown(Layout layout) {
        return layout.ignored().stream()
                .filter(name -> !name.isEmpty())
                .map(name -> Spelling.withHint(name, COLUMNS))
                .collect(Collectors.joining(", "));
    }

    private void parseRow(String text) {
        awaitsRow = false;
        Matcher unsplit = COMMA_IN_NUMBER.matcher(TableLine.strip(text));
        boolean hasTwoReadings = unsplit.matches();
        char separator = hasTwoReadings && isCommaInNumbers ? BLANK : TableLine.separator(text);
        List<String> fields = withoutEmptyEnd(
                TableLine.fields(text, separator),
                header == null ? 2 : header.names().size());
        if (header != null
                && fields.size() == header.names().size() + 1
                && endsWithEmptyHeading
                && PriceTimes.unixTime(fields.get(fields.size() - 1)) != null) {
            header = header.withEmptyHeading();
            endsWithEmptyHeading = false;
        }
        Layout layout = header == null ? times.of(fields) : header;
        String problem = problemOf(fields, layout.names());
        if (problem != null) {
            boolean mayBeDecimal =
                    separator == ',' && fields.size() > layout.names().size();
            refuse(problem + (mayBeDecimal ? " Between commas, a number with a comma must be in quotes." : ""));
            return;
        }
        Layout timed = header == null ? times.asTimeAndPrice(fields) : null;
        layout.learn(fields);
        numbers.learn(fields.get((timed == null ? layout : timed).names().indexOf(PRICE)));
        Supplier<PriceLine> row = reading(layout, fields, separator);
        Supplier<PriceLine> timedRow = timed == null ? () -> null : reading(timed, fields, separator);
        Row other = hasTwoReadings && separator != BLANK && header == null && !layout.hasTime()
                ? new Row(number, numbers, unsplit.group(1), unsplit.group(2), null, null)
                : null;
        ahead.add(() -> row.get().withOtherReadings(other == null ? null : other.priced(BLANK), timedRow.get()));
    }

    /** The row is read when it is released, so that the rows ahead help to find the time column. */
    private Supplier<PriceLine> reading(Layout layout, List<String> fields, char separator) {
        long line = number;
        PriceNumbers prices = numbers;
        List<String> columns = layout.names();
        return () -> {
            layout.choose(fields);
            // A file that names its instruments under another heading must not feed them all into one.
            if (!columns.contains(SYMBOL) && !layout.hasOnlyPrices()) {
                return PriceLine.withoutPrice(
                        Kind.ROW,
                        line,
                        "The header has several columns, and none is called symbol: " + unknown(layout) + ".");
            }
            try {
                String symbol = columns.contains(SYMBOL) ? fields.get(columns.indexOf(SYMBOL)) : null;
                return new Row(
                                line,
                                prices,
                                symbol,
                                fields.get(columns.indexOf(PRICE)),
                                layout.read(fields),
                                layout.remark())
                        .priced(separator);
            } catch (IllegalArgumentException e) {
                return PriceLine.withoutPrice(Kind.ROW, line, e.getMessage());
            }
        };
    }

    private static String problemOf(List<String> fields, List<String> columns) {
        if (fields.size() != columns.size()) {
            return "It has " + Phrases.count(fields.size(), "field") + ": expected " + String.join(",", columns) + ".";
        }
        if (columns.indexOf(PRICE) != columns.lastIndexOf(PRICE)) {
            return "The header has the column price twice.";
        }
        return !columns.contains(SYMBOL)
                        || fields.get(columns.indexOf(SYMBOL)).equals(fields.get(columns.lastIndexOf(SYMBOL)))
                ? null
                : "The header has the column symbol twice.";
    }

    private record Row(
            long number, PriceNumbers numbers, String symbol, String written, PriceTime time, String remark) {
        /** Where the decimal mark is a comma, tables have another separator. */
        PriceLine priced(char separator) {
            BigDecimal price = numbers.read(written);
            if (price == null && separator == ',') {
                price = numbers.readWithPoint(written);
            }
            String problem = price == null ? numbers.problem(written) : null;
            if (price == null && separator == BLANK) {
                price = numbers.readWithPoint(written);
            }
            boolean isInDoubt = problem != null || numbers.dropsPoint(written);
            return new PriceLine(
                    Kind.ROW,
                    number,
                    symbol,
                    price,
                    problem,
                    null,
                    isInDoubt ? numbers.candidates(written) : List.of(),
                    time,
                    remark,
                    null);
        }
    }

    private static List<String> names(String line) {
        return withoutEmptyEnd(fields(line.toLowerCase(Locale.ROOT)), 1);
    }

    /** The expected fields stay: in "700," the symbol must not become the price. */
    private static List<String> withoutEmptyEnd(List<String> fields, int expected) {
        int count = fields.size();
        while (count > expected && fields.get(count - 1).isEmpty()) {
            count--;
        }
        return fields.subList(0, count);
    }

    private static List<String> fields(String line) {
        return TableLine.fields(line, TableLine.separator(line));
    }

    private void refuse(String problem) {
        awaitsRow = false;
        PriceLine line = PriceLine.withoutPrice(Kind.ROW, number, problem);
        ahead.add(() -> line);
    }
}
