package org.tallystick.flow;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.codecs.InternalApi;

/**
 * The parts of a time in any spelling that a table may have. The caller decides what the text leaves open: a flow
 * rejects such a time, and a price feed takes the reading that is nearest to the present.
 *
 * @param date null if the text has only a time of day
 * @param zone empty if the text has none
 */
@InternalApi
public record WrittenTime(String date, LocalTime time, String zone) {
    public static final DateTimeFormatter DAY_FIRST = format("d M [uuuu][uu]");
    public static final DateTimeFormatter MONTH_FIRST = format("M d [uuuu][uu]");

    /** The forms in which nobody can take the day for the month. */
    public static final List<DateTimeFormatter> CLEAR_DATES = Stream.of(
                    "uuuu M d", "uuuu MMM d", "d [MMMM][MMM] [uuuu][uu]", "[MMMM][MMM] d [uuuu][uu]")
            .map(WrittenTime::format)
            .toList();

    private static final Pattern CLOCK = Pattern.compile(
            "(?:(?<date>.*?)[T_ :-]+)??(?<hour>\\d{1,2}):(?<minute>\\d\\d)(?::(?<second>\\d\\d)(?:[.,](?<part>\\d{1,9})\\d*)?)?"
                    + " ?(?<half>[AP]M\\b)? ?(?<zone>.*?) ?(?<year>(?<= )\\d{4})?",
            Pattern.CASE_INSENSITIVE);

    /** Returns null if the text has no time of day, and throws a {@link DateTimeException} if that is out of range. */
    public static WrittenTime of(String text) {
        Matcher parts = CLOCK.matcher(text);
        if (!parts.matches()) {
            return null;
        }
        int hour = Integer.parseInt(parts.group("hour"));
        String half = parts.group("half");
        LocalTime time = LocalTime.of(
                half == null ? hour : hour % 12 + ("PM".equalsIgnoreCase(half) ? 12 : 0),
                Integer.parseInt(parts.group("minute")),
                Integer.parseInt(Objects.toString(parts.group("second"), "0")),
                new BigDecimal("0." + Objects.toString(parts.group("part"), ""))
                        .movePointRight(9)
                        .intValue());
        String date = parts.group("date");
        String year = parts.group("year");
        return new WrittenTime(date == null || year == null ? date : date + " " + year, time, parts.group("zone"));
    }

    /** The day that a date means in a form; null if the form does not fit. */
    public static LocalDate day(String date, DateTimeFormatter form) {
        String words = date.strip()
                .replaceFirst("^(\\d{4})(\\d\\d)(\\d\\d)$", "$1 $2 $3")
                .replaceFirst("(?i)^(mon|tue|wed|thu|fri|sat|sun)[a-z]*", "")
                .replaceFirst("(?i)sept\\b", "sep")
                .replaceAll("[-/., 年月日]+", " ");
        try {
            return LocalDate.parse(words.strip(), form);
        } catch (DateTimeException e) {
            return null;
        }
    }

    public static DateTimeFormatter format(String pattern) {
        return new DateTimeFormatterBuilder()
                .parseCaseInsensitive()
                .appendPattern(pattern)
                .toFormatter(Locale.US)
                .withResolverStyle(ResolverStyle.STRICT);
    }
}
