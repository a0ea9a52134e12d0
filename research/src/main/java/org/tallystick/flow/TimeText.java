package org.tallystick.flow;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads times of tables as nanoseconds since the Unix epoch: dates with a time of day, and numbers in any common unit. */
final class TimeText {
    /** No time of the kind that was asked for. */
    static final long NONE = -1;

    /** Seconds from 2004 to 2096, and so for smaller units: such a number counts in that unit. */
    private static final long FIRST_SECOND = 1_100_000_000L;

    private static final long LAST_SECOND = 4_000_000_000L;
    private static final long DAY_S = TimeUnit.DAYS.toSeconds(1);
    static final String UNDEFINED = "18446744073709551615";

    private static final Pattern WITH_CENTURY = Pattern.compile("\\d{4}");

    /** Of the numbers, as the first one tells; null before. */
    private TimeUnit unit;

    private String date = "";
    private long dateS;

    /** The last date that was not in the usual form, and its day; null if that is unclear. */
    private String otherDate;

    private LocalDate otherDay;

    /** Unit that makes a number a time of our century; nanoseconds if none does, as for a clock that began at 0. */
    static TimeUnit unitOf(long number) {
        long scale = 1;
        for (TimeUnit unit : List.of(TimeUnit.SECONDS, TimeUnit.MILLISECONDS, TimeUnit.MICROSECONDS)) {
            if (number >= FIRST_SECOND * scale && number < LAST_SECOND * scale) {
                return unit;
            }
            scale *= 1000;
        }
        return TimeUnit.NANOSECONDS;
    }

    /** How the times that were read are written, for people; empty if none was read. */
    String text() {
        return !date.isEmpty()
                ? ", times as dates"
                : unit == null ? "" : ", times in " + unit.name().toLowerCase(Locale.ROOT);
    }

    /** Time of a number in the unit of the first one. */
    long ofNumber(long number) {
        unit = unit == null ? unitOf(number) : unit;
        return unit == TimeUnit.NANOSECONDS ? number : unit.toNanos(number);
    }

    /** Time of a date or of a number with decimals; digits behind the nanosecond are cut. */
    long of(String text) {
        int point = text.indexOf('.');
        String whole = point < 0 ? "" : text.substring(0, point);
        boolean isNumber = !whole.isEmpty()
                && whole.length() <= 18
                && text.chars().allMatch(letter -> Character.isDigit(letter) || letter == '.')
                && text.indexOf('.', point + 1) < 0;
        if (!isNumber) {
            return text.equals(UNDEFINED) ? NONE : ofDate(text);
        }
        long time = ofNumber(Long.parseLong(whole));
        int decimals = digits(unit);
        String cut = text.substring(point + 1, Math.min(text.length(), point + 1 + decimals));
        return time + (decimals == 0 ? 0 : Long.parseLong(cut + "0".repeat(decimals - cut.length())));
    }

    /** Decimals of a unit down to the nanosecond. */
    private static int digits(TimeUnit unit) {
        return String.valueOf(unit.toNanos(1)).length() - 1;
    }

    /**
     * Time of a text such as {@code 2024-06-10T13:30:00.000000001+02:00}. The T may be a blank, seconds and decimals may be missing,
     * and without a zone it is UTC. Other ways to write a date are read if nobody can take the day for the month.
     */
    long ofDate(String written) {
        String text = written;
        try {
            if (text.length() < 16
                    || text.charAt(10) != 'T' && text.charAt(10) != ' '
                    || text.charAt(4) != '-' && text.charAt(4) != '/'
                    || text.charAt(13) != ':') {
                text = inUsualForm(written);
            }
            if (text.length() < 16 || text.charAt(10) != 'T' && text.charAt(10) != ' ' || text.charAt(13) != ':') {
                return NONE;
            }
            if (!text.startsWith(date) || date.isEmpty()) {
                dateS = LocalDate.parse(text.substring(0, 10).replace('/', '-')).toEpochDay() * DAY_S;
                date = text.substring(0, 10);
            }
            boolean hasSeconds = text.length() > 16 && text.charAt(16) == ':';
            int at = hasSeconds ? 19 : 16;
            long ofDayS =
                    number(text, 11, 24) * 3600 + number(text, 14, 60) * 60 + (hasSeconds ? number(text, 17, 60) : 0);
            long decimals = 0;
            if (hasSeconds && at < text.length() && (text.charAt(at) == '.' || text.charAt(at) == ',')) {
                int end = ++at;
                while (end < text.length() && Character.isDigit(text.charAt(end))) {
                    end++;
                }
                String nanos = text.substring(at, Math.min(end, at + 9));
                decimals = nanos.isEmpty() ? 0 : Long.parseLong(nanos + "0".repeat(9 - nanos.length()));
                at = end;
            }
            long seconds = dateS + ofDayS - zoneS(text.substring(at).strip());
            long time = Math.addExact(Math.multiplyExact(seconds, TimeUnit.SECONDS.toNanos(1)), decimals);
            return Math.max(time, NONE);
        } catch (DateTimeException | ArithmeticException | IndexOutOfBoundsException | NumberFormatException e) {
            return NONE;
        }
    }

    /** The same time, written as 2024-06-10 13:30:00; the text itself if it has no known form. */
    private String inUsualForm(String text) {
        WrittenTime parts = WrittenTime.of(text);
        if (parts == null || parts.date() == null) {
            return text;
        }
        if (!parts.date().equals(otherDate)) {
            otherDate = parts.date();
            Stream<DateTimeFormatter> dotted = Stream.of(WrittenTime.DAY_FIRST).filter(form -> otherDate.contains("."));
            otherDay = Stream.concat(dotted, WrittenTime.CLEAR_DATES.stream())
                    .map(form -> WrittenTime.day(otherDate, form))
                    .filter(day ->
                            day != null && WITH_CENTURY.matcher(otherDate).find())
                    .findFirst()
                    .orElse(null);
        }
        return otherDay == null ? text : otherDay + " " + parts.time() + " " + parts.zone();
    }

    private static long number(String text, int at, int below) {
        int number = Integer.parseInt(text, at, at + 2, 10);
        if (number < 0 || number >= below) {
            throw new NumberFormatException();
        }
        return number;
    }

    /** Seconds that a zone is ahead of UTC: Z, UTC, +02, +0200, +02:00. */
    private static long zoneS(String written) {
        // Java puts the name of the zone behind its offset.
        String zone = written.endsWith("]") ? written.substring(0, Math.max(0, written.indexOf('['))) : written;
        if (zone.isEmpty() || zone.equalsIgnoreCase("Z") || zone.equals("UTC") || zone.equals("GMT")) {
            return 0;
        }
        char sign = zone.charAt(0);
        String digits = zone.substring(1).replace(":", "");
        if (sign != '+' && sign != '-' || digits.length() != 2 && digits.length() != 4) {
            throw new NumberFormatException();
        }
        long ahead = number(digits, 0, 19) * 3600 + (digits.length() == 4 ? number(digits, 2, 60) * 60 : 0);
        return sign == '+' ? ahead : -ahead;
    }
}
