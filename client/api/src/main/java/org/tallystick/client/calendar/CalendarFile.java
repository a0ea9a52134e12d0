package org.tallystick.client.calendar;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.TradingPhase;

/** What a calendar file states, read and checked as far as that needs no range of time. */
final class CalendarFile {
    static final int MAX_DATES = 10_000;
    static final int MAX_DAYS_AHEAD = 3660;

    private static final int MAX_PHASES_A_DAY = 1440;
    private static final List<String> SETTINGS =
            List.of("name", "zone", "weekdays", "ahead", "until", "holidays", "day");
    private static final List<String> PHASES =
            List.of("pre-open", "opening-auction", "continuous", "closing-auction", "halted", "closed");
    private static final Map<String, Integer> DAYS = Map.of("d", 1, "day", 1, "week", 7, "month", 31, "year", 366);
    private static final Map<String, Integer> SECONDS =
            Map.of("s", 1, "sec", 1, "second", 1, "m", 60, "min", 60, "minute", 60);
    private static final Pattern SETTING = Pattern.compile("([^ :=]*) ?[:=]? ?(.*)");
    private static final Pattern PERIOD =
            Pattern.compile("(?i)([\\d:.]+) ?(?:-|to) ?([\\d:.]+)[ ,;]+(.+?)(?:[ ,;]+random(?: end)? ?(.*))?");
    private static final Pattern OPTION = Pattern.compile("(?i)[ ,;]([a-z_-]+)(?: end)? ?\\d");

    /** A date or a range of dates with its own phases. */
    private record Dated(List<LocalDate> dates, TradingDay day) {
        boolean surrounds(Dated other) {
            return dates.size() > other.dates.size()
                    && !dates.get(0).isAfter(other.dates.get(0))
                    && !last().isBefore(other.last());
        }

        private LocalDate last() {
            return dates.get(dates.size() - 1);
        }
    }

    String name;
    ZoneId zone;
    int daysAhead;
    LocalDate until;
    int untilLine;

    private Set<DayOfWeek> weekdays = EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY);
    private TradingDay usual;
    private final Map<DayOfWeek, TradingDay> byWeekday = new EnumMap<>(DayOfWeek.class);
    private final List<Dated> dated = new ArrayList<>();
    private final Map<LocalDate, Dated> byDate = new TreeMap<>();
    private final Map<LocalDate, Integer> holidayLines = new HashMap<>();
    private final Map<String, Integer> settingLines = new HashMap<>();
    private int namedDates;

    /** The day that a line which begins with a digit belongs to, if any. */
    private TradingDay openDay;

    CalendarFile(String text) {
        boolean isInHolidays = false;
        for (CalendarLine line : CalendarLine.split(text)) {
            if (!Character.isDigit(line.text().charAt(0))) {
                closeDay();
                isInHolidays = readSetting(line);
            } else if (openDay != null) {
                readPeriod(line);
            } else if (isInHolidays) {
                readHolidays(line, line.text());
            } else {
                throw line.problem("setting", "phases belong under a line 'day:', and dates under 'holidays:'");
            }
        }
        closeDay();
        checkWhole();
        assignDates();
    }

    /** The phases of a date, or null if it has no trading. */
    TradingDay day(LocalDate date) {
        if (isOver(date)) {
            return null;
        }
        if (byDate.containsKey(date)) {
            return byDate.get(date).day();
        }
        return isUsuallyOpen(date) ? byWeekday.getOrDefault(date.getDayOfWeek(), usual) : null;
    }

    /** Why a date has its phases, or none. */
    String reason(LocalDate date) {
        if (isOver(date)) {
            return "after 'until' in line " + untilLine;
        }
        String closed = holidayLines.containsKey(date)
                ? "a holiday in line " + holidayLines.get(date)
                : "not among the weekdays";
        TradingDay day = day(date);
        return day == null
                ? closed
                : "the day in line " + day.line() + (isUsuallyOpen(date) ? "" : ", although " + closed);
    }

    /** In order. */
    List<LocalDate> openHolidays() {
        return byDate.keySet().stream()
                .filter(date -> holidayLines.containsKey(date) && !isOver(date))
                .toList();
    }

    private boolean isOver(LocalDate date) {
        return until != null && date.isAfter(until);
    }

    private boolean isUsuallyOpen(LocalDate date) {
        return weekdays.contains(date.getDayOfWeek()) && !holidayLines.containsKey(date);
    }

    /** Returns whether it begins the holidays. */
    private boolean readSetting(CalendarLine line) {
        Matcher parts = SETTING.matcher(line.text());
        String setting =
                Words.oneOf(line.number(), "setting", parts.matches() ? parts.group(1) : line.text(), SETTINGS);
        String value = parts.group(2).replaceFirst("^[\"'\\p{Pi}](.*)[\"'\\p{Pf}]$", "$1");
        boolean isHolidays = "holidays".equals(setting);
        Integer earlier = settingLines.put(setting, line.number());
        if (earlier != null && !isHolidays && !"day".equals(setting)) {
            throw line.problem(setting, "it is set in line " + earlier + " already");
        }
        switch (setting) {
            case "name" -> {
                name = CalendarMessage.checkName(line.number(), value);
            }
            case "zone" -> {
                zone = line.zone(value);
            }
            case "weekdays" -> {
                weekdays = line.weekdays(value);
            }
            case "ahead" -> {
                daysAhead = line.amount("ahead", value, DAYS, MAX_DAYS_AHEAD, "1 day to 10 years, like 90 days");
            }
            case "until" -> {
                until = line.date("until", value);
                untilLine = line.number();
            }
            case "holidays" -> readHolidays(line, value);
            default -> beginDay(line, value.replaceFirst(" ?:$", ""));
        }
        return isHolidays;
    }

    private void readHolidays(CalendarLine line, String value) {
        ranges(line, "holidays", value).stream()
                .flatMap(List::stream)
                .forEach(date -> holidayLines.put(date, line.number()));
    }

    private List<List<LocalDate>> ranges(CalendarLine line, String field, String value) {
        List<List<LocalDate>> ranges = line.ranges(field, value, MAX_DATES - namedDates);
        namedDates += ranges.stream().mapToInt(List::size).sum();
        return ranges;
    }

    private void beginDay(CalendarLine line, String which) {
        openDay = new TradingDay(line.number());
        if (which.isEmpty()) {
            checkFirst(openDay, "the usual day", usual);
            usual = openDay;
        } else if (which.indexOf(':') >= 0) {
            throw line.problem("day", "each phase needs a line of its own, below this one");
        } else if (Character.isDigit(which.charAt(0))) {
            ranges(line, "day", which).forEach(dates -> dated.add(new Dated(dates, openDay)));
        } else {
            line.weekdays(which).forEach(day -> checkFirst(openDay, Words.nameOf(day), byWeekday.put(day, openDay)));
        }
    }

    private static void checkFirst(TradingDay day, String what, TradingDay earlier) {
        if (earlier != null) {
            throw new CalendarException(
                    day.line(), "day", what + " has its phases in line " + earlier.line() + " already");
        }
    }

    private void readPeriod(CalendarLine line) {
        Matcher parts = PERIOD.matcher(line.text());
        if (!parts.matches()) {
            throw line.expected(
                    "phase", line.text(), "two times on the 24-hour clock and a phase, like '09:00-17:30 continuous'");
        }
        if (openDay.periods().size() == MAX_PHASES_A_DAY) {
            throw line.problem("day", "a day may have " + MAX_PHASES_A_DAY + " phases");
        }
        int from = line.time(parts.group(1)) % TradingDay.SECONDS_A_DAY;
        int to = line.time(parts.group(2));
        Matcher option = OPTION.matcher(parts.group(3));
        if (option.find()
                && PHASES.stream()
                        .map(Words::key)
                        .anyMatch(Words.key(parts.group(3).substring(0, option.start()))::equals)) {
            Words.oneOf(line.number(), "option", option.group(1), List.of("random"));
        }
        String phase = Words.oneOf(line.number(), "phase", parts.group(3), PHASES);
        int random = parts.group(4) == null
                ? 0
                : line.amount(
                        "random", parts.group(4), SECONDS, MessageLimits.MAX_SECONDS, "1 s to a day, like 30s or 2min");
        openDay.add(
                line.number(),
                from,
                to,
                TradingPhase.valueOf(phase.toUpperCase(Locale.ROOT).replace('-', '_')),
                random);
    }

    private void closeDay() {
        if (openDay != null && openDay.periods().isEmpty()) {
            throw new CalendarException(
                    openDay.line(),
                    "day",
                    "no phases follow. Expected lines like '09:00-17:30 continuous'. A date without trading belongs under 'holidays:'");
        }
        openDay = null;
    }

    private void checkWhole() {
        if (zone == null) {
            throw new CalendarException(0, "zone", "the file states none. Add a line like 'zone: Europe/Berlin'");
        }
        for (DayOfWeek day : DayOfWeek.values()) {
            TradingDay own = byWeekday.get(day);
            if (own != null && !weekdays.contains(day)) {
                throw new CalendarException(
                        own.line(), "day", Words.nameOf(day) + " is not among the weekdays. Add it to 'weekdays:'");
            }
            if (own == null && usual == null && weekdays.contains(day)) {
                throw new CalendarException(
                        0,
                        "day",
                        "the file has no phases for " + Words.nameOf(day)
                                + ". Add a line 'day:', and below it lines like '09:00-17:30 continuous'");
            }
        }
    }

    /** A range skips closed days, unless it has no others. A date or range within a longer range overrides that. */
    private void assignDates() {
        dated.sort(Comparator.comparingInt(range -> -range.dates().size()));
        for (Dated range : dated) {
            List<LocalDate> open =
                    range.dates().stream().filter(this::isUsuallyOpen).toList();
            for (LocalDate date : open.isEmpty() ? range.dates() : open) {
                Dated other = byDate.put(date, range);
                if (other != null && !other.surrounds(range)) {
                    checkFirst(range.day(), date.toString(), other.day());
                }
            }
        }
    }
}
