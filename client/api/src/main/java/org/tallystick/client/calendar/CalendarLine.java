package org.tallystick.client.calendar;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One line of a calendar file, without its comment, and the readers of the values that it can hold. */
record CalendarLine(int number, String text) {
    static final int MAX_FILE_BYTES = 256 * 1024;

    private static final int MAX_LINE_LENGTH = 4096;
    private static final int FIRST_YEAR = 1971;
    private static final int LAST_YEAR = 2200;
    private static final Pattern TIME = Pattern.compile("(\\d{1,2}):([0-5]\\d)(?::([0-5]\\d))?");
    private static final Pattern DATE = Pattern.compile("(\\d{4})([-/.])(\\d{1,2})\\2(\\d{1,2})");
    private static final Pattern AMOUNT = Pattern.compile("(\\d{1,9}) ?([a-zA-Z]+)");

    /** The lines that are not empty. */
    static List<CalendarLine> split(String file) {
        List<CalendarLine> lines = new ArrayList<>();
        int number = 0;
        for (String raw : file.split("\r{0,2}\n|\r")) {
            number++;
            if (raw.length() > MAX_LINE_LENGTH) {
                throw new CalendarException(number, "line", "it has more than " + MAX_LINE_LENGTH + " characters");
            }
            // Word processors put in other blanks and dashes, and some editors a mark at the beginning or the end.
            String text = raw.replaceFirst("(?s)#.*", "")
                    .replaceAll("[\\p{Cf}\\x1A]", "")
                    .replaceAll("[\\p{Z}\\s\\x85]+", " ")
                    .replaceAll("[\\p{Pd}\\u2212]", "-")
                    .strip();
            if (!text.isEmpty()) {
                lines.add(new CalendarLine(number, text));
            }
        }
        return lines;
    }

    CalendarException problem(String field, String cause) {
        return new CalendarException(number, field, cause);
    }

    CalendarException expected(String field, String found, String wanted) {
        return expected(field, found, wanted, "");
    }

    private CalendarException expected(String field, String found, String wanted, String question) {
        return problem(
                field,
                "expected " + wanted + ", but found "
                        + (found.isEmpty() ? "nothing" : CalendarException.quoted(found))
                        + (question.isEmpty() ? "" : ". " + question.strip()));
    }

    /** Seconds since midnight, up to a whole day. */
    int time(String value) {
        Matcher time = TIME.matcher(value);
        int seconds = time.matches()
                ? Integer.parseInt(time.group(1)) * 3600
                        + Integer.parseInt(time.group(2)) * 60
                        + (time.group(3) == null ? 0 : Integer.parseInt(time.group(3)))
                : Integer.MAX_VALUE;
        if (seconds > TradingDay.SECONDS_A_DAY) {
            throw expected("time", value, "a time from 00:00 to 24:00, like 09:00 or 17:30:15");
        }
        return seconds;
    }

    /** Only with the year first: 01/02/2027 means two different days. */
    LocalDate date(String field, String value) {
        Matcher date = DATE.matcher(value);
        if (!date.matches()) {
            throw expected(field, value, "a date as year-month-day, like 2027-12-24 (a remark begins with #)");
        }
        int year = Integer.parseInt(date.group(1));
        int month = Integer.parseInt(date.group(3));
        int day = Integer.parseInt(date.group(4));
        if (year < FIRST_YEAR || year > LAST_YEAR) {
            throw expected(field, value, "a year from " + FIRST_YEAR + " to " + LAST_YEAR);
        }
        if (month < 1 || month > 12 || !YearMonth.of(year, month).isValidDay(day)) {
            throw problem(field, "there is no date " + value);
        }
        return LocalDate.of(year, month, day);
    }

    /** A list of dates and ranges of dates, each as its dates in order. */
    List<List<LocalDate>> ranges(String field, String value, int most) {
        List<List<LocalDate>> ranges = new ArrayList<>();
        long count = 0;
        for (String item : items(value)) {
            String[] ends = item.split("(?i) ?\\.\\. ?| to | - ", 2);
            LocalDate first = date(field, ends[0]);
            LocalDate last = date(field, ends[ends.length - 1]);
            if (last.isBefore(first)) {
                throw problem(field, "the range from " + first + " to " + last + " ends before it begins");
            }
            count += ChronoUnit.DAYS.between(first, last) + 1;
            if (count > most) {
                throw problem(field, "a calendar may name " + CalendarFile.MAX_DATES + " dates in all");
            }
            ranges.add(first.datesUntil(last.plusDays(1)).toList());
        }
        return ranges;
    }

    /** A list of weekdays and ranges, which may pass the end of the week. */
    Set<DayOfWeek> weekdays(String value) {
        Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
        for (String item : value.replaceAll("(?i) ?(\\.\\.|-) ?| to ", "-").split("[,; ]+")) {
            String[] ends = item.split("-", 2);
            DayOfWeek last = weekday(ends[ends.length - 1]);
            for (DayOfWeek day = weekday(ends[0]); day != last; day = day.plus(1)) {
                days.add(day);
            }
            days.add(last);
        }
        if (days.isEmpty()) {
            throw expected("weekdays", value, "weekdays, like Mon-Fri");
        }
        return days;
    }

    private DayOfWeek weekday(String word) {
        List<String> names = Arrays.stream(DayOfWeek.values())
                .map(Words::nameOf)
                .map(name -> word.length() > 4 ? name : name.substring(0, 3))
                .toList();
        return Arrays.stream(DayOfWeek.values())
                .filter(day -> word.length() >= 2 && day.name().startsWith(word.toUpperCase(Locale.ROOT)))
                .findFirst()
                .orElseThrow(() -> expected(
                        "weekdays", word, "Mon, Tue, Wed, Thu, Fri, Sat or Sun", Words.didYouMean(word, names)));
    }

    ZoneId zone(String value) {
        Set<String> known = ZoneId.getAvailableZoneIds();
        String name = known.stream()
                .filter(value.replace(' ', '_')::equalsIgnoreCase)
                .findFirst()
                .orElse(value);
        try {
            return ZoneId.of(name);
        } catch (DateTimeException e) {
            CalendarException unknown = problem(
                    "zone",
                    CalendarException.quoted(value) + " is not a time zone. " + Words.didYouMean(value, known)
                            + "Expected a name of the IANA database, like America/New_York or UTC");
            unknown.initCause(e);
            throw unknown;
        }
    }

    /** A number with a unit, as a multiple of the smallest unit. A unit may be plural. */
    int amount(String field, String value, Map<String, Integer> units, int most, String wanted) {
        Matcher amount = AMOUNT.matcher(value);
        if (!amount.matches()) {
            throw expected(field, value, wanted);
        }
        String unit = amount.group(2).toLowerCase(Locale.ROOT).replaceFirst("(?<=...)s$", "");
        if (!units.containsKey(unit)) {
            throw expected(field, value, wanted, Words.didYouMean(unit, units.keySet()));
        }
        long size = Long.parseLong(amount.group(1)) * units.get(unit);
        if (size < 1 || size > most) {
            throw expected(field, value, wanted);
        }
        return (int) size;
    }

    private static List<String> items(String value) {
        return Arrays.stream(value.split("[,;]"))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }
}
