package org.tallystick.flow;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * How the numbers of a table are written. It turns what spreadsheets and programs make of numbers into plain decimal text, if there is
 * one way to read them.
 */
public enum NumberForm {
    /** 1810.05, also as 1,810.05. */
    POINT("decimal point"),
    /** 1810,05, also as 1.810,05. */
    COMMA("decimal comma"),
    /** The first rows have no number that tells. */
    UNKNOWN("no decimals in the first rows");

    private static final int ROWS = 200;
    /** A program that writes fewer may have dropped some. */
    private static final int DIGITS_OF_A_FLOAT = 15;

    private static final String GROUP = "[%s \\u00a0\\u202f\\u2009'\\u2019]";
    private static final Pattern WITH_POINT = pattern("\\.", String.format(GROUP, ","));
    private static final Pattern WITH_COMMA = pattern(",", String.format(GROUP, "."));
    private static final Pattern EXPONENT = Pattern.compile("-?\\d([.,]\\d+)?[eE][-+]?\\d{1,3}");
    /** R writes 100000 so, and keeps 15 digits; spreadsheets write a large E. */
    private static final Pattern EXACT_EXPONENT = Pattern.compile("-?\\d(\\.\\d)?e\\+(0[5-9]|1[0-4])");

    private static final Pattern FLOAT = Pattern.compile("-?\\d{16,}\\.0*");
    private static final Set<String> MISSING =
            Set.of("nan", "null", "none", "na", "n/a", "#n/a", "<na>", "nat", "nil", "-", "\\n");

    private final String text;

    NumberForm(String text) {
        this.text = text;
    }

    private static Pattern pattern(String mark, String group) {
        return Pattern.compile("-?(\\d+|[1-9]\\d{0,2}(" + group + "\\d{3})+)(" + mark + "\\d*)?|-?" + mark + "\\d+");
    }

    String text() {
        return text;
    }

    /** Looks at the numbers of the first rows. Those that can be read in one way only tell how all are written. */
    static NumberForm of(byte[] table, int from, int to, char separator) {
        long points = 0;
        long commas = 0;
        int end = Math.min(to, from + ROWS * 100);
        if (separator == ',' && IntStream.range(from, end).noneMatch(i -> table[i] == '"')) {
            return POINT;
        }
        String rows = Utf8.text(table, from, end);
        for (String line : (Iterable<String>) rows.lines().limit(ROWS)::iterator) {
            List<String> fields = TableLine.fields(line, separator);
            for (String field : fields) {
                boolean isPoint = WITH_POINT.matcher(field).matches();
                boolean isComma = WITH_COMMA.matcher(field).matches();
                points += isPoint && !isComma ? 1 : 0;
                commas += isComma && !isPoint ? 1 : 0;
            }
        }
        return points > 0 ? POINT : commas > 0 ? COMMA : UNKNOWN;
    }

    /**
     * A number as plain decimal text; empty if the text says that there is none, null if it is no number or can mean two. One with an
     * exponent has lost nothing if its digits reach to the last decimal that is wanted.
     */
    public String plain(String written, int wantedDecimals) {
        String number = written.strip().replace('\u2212', '-');
        if (number.startsWith("'") || number.startsWith("+")) {
            number = number.substring(1);
        }
        if (MISSING.contains(number.toLowerCase(Locale.ROOT))) {
            return "";
        }
        if (EXPONENT.matcher(number).matches()) {
            BigDecimal exact = new BigDecimal(number.replace(',', '.'));
            boolean isExact = number.toLowerCase(Locale.ROOT).indexOf('e') > DIGITS_OF_A_FLOAT && exact.scale() >= 0
                    || exact.scale() >= wantedDecimals && exact.precision() <= DIGITS_OF_A_FLOAT
                    || number.indexOf('-', 1) > 0
                    || EXACT_EXPONENT.matcher(number).matches();
            return isExact ? exact.toPlainString() : null;
        }
        boolean isPoint = this != COMMA && WITH_POINT.matcher(number).matches();
        boolean isComma = this != POINT && WITH_COMMA.matcher(number).matches();
        boolean isWhole = number.indexOf('.') < 0 && number.indexOf(',') < 0;
        if (isPoint == isComma && !(isPoint && isWhole)) {
            return null;
        }
        String plain = number.replaceAll(isPoint ? "[^-.\\d]" : "[^-,\\d]", "").replace(',', '.');
        int mark = plain.indexOf('.');
        String whole = mark < 0 ? plain : plain.substring(0, mark);
        String decimals = mark < 0 ? "" : plain.substring(mark + 1);
        return (whole.isEmpty() || whole.equals("-") ? whole + "0" : whole)
                + (decimals.isEmpty() ? "" : "." + decimals);
    }

    /** What may have happened to a text that is no number, and what to do; empty if nothing is known. */
    public String hint(String written) {
        if (EXPONENT.matcher(written).matches() || FLOAT.matcher(written).matches()) {
            return "; a spreadsheet or program has shortened it and digits may be lost: save the column with all its digits";
        }
        if (written.startsWith("#")) {
            return "; a spreadsheet wrote this where it had an error or too narrow a column";
        }
        boolean isComma = WITH_COMMA.matcher(written).matches();
        if (isComma && WITH_POINT.matcher(written).matches() && this == UNKNOWN) {
            return written.indexOf(',') > 0
                    ? "; it can be read with a decimal comma or as thousands: write it without the comma"
                    : written.indexOf('.') > 0
                            ? "; it can be read with a decimal point or as thousands: save the table with commas between the fields"
                            : "";
        }
        return isComma && written.indexOf(',') > 0 && this == POINT
                ? "; it has a decimal comma, but other numbers of the file have a decimal point"
                : "";
    }
}
