package org.tallystick.flow;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import java.util.List;
import java.util.regex.Pattern;
import org.tallystick.codecs.InternalApi;

/** Splits one line of a table, without waiting for the next. */
@InternalApi
public final class TableLine {
    /** As a separator, any number of blanks. */
    public static final char BLANK = ' ';

    private static final Pattern AROUND = Pattern.compile("^[\\s\\h\\uFEFF]+|(?<![\\s\\h])[\\s\\h]+$");
    private static final Pattern BLANKS = Pattern.compile(" +");
    private static final Pattern BESIDE_QUOTE = Pattern.compile("[\\u00a0\\uFEFF](?=\")|(?<=\")\\u00a0");
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"");

    /** Keeps spreadsheets from taking a text for a number: ="000001". */
    private static final Pattern FORMULA = Pattern.compile("^=\"(.*)\"$");

    private TableLine() {}

    /** The first of tab, semicolon, bar and comma that the line has outside quotes, or else {@link #BLANK}. */
    public static char separator(String line) {
        String bare = QUOTED.matcher(line).replaceAll("");
        return (char) "\t;|,"
                .chars()
                .filter(each -> bare.indexOf(each) >= 0)
                .findFirst()
                .orElse(BLANK);
    }

    /** The fields without the blanks and quotes around them. A line with a stray quote, such as a title, is one field. */
    public static List<String> fields(String line, char separator) {
        String text = separator == BLANK ? BLANKS.matcher(strip(line)).replaceAll(" ") : line;
        if (text.isEmpty()) {
            return List.of("");
        }
        try {
            return CsvReader.builder()
                    .fieldSeparator(separator)
                    .trimWhitespacesAroundQuotes(true)
                    .allowUnclosedQuote(false)
                    .skipEmptyLines(false)
                    .ofSingleCsvRecord(BESIDE_QUOTE.matcher(text).replaceAll(separator == BLANK ? "\t" : " "))
                    .getFields()
                    .stream()
                    .map(field -> FORMULA.matcher(strip(field)).replaceFirst("$1"))
                    .toList();
        } catch (CsvParseException e) {
            return List.of(strip(line));
        }
    }

    /** Also removes no-break spaces, and the byte-order mark of a file that was appended to another. */
    public static String strip(String text) {
        return AROUND.matcher(text).replaceAll("");
    }
}
