package org.tallystick.terminal.reference;

import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.tallystick.base.Phrases;
import org.tallystick.client.calendar.CalendarDay;
import org.tallystick.terminal.desk.JsonFields;

/** The first week of a calendar file, as {@code calendar check} prints it. */
record CalendarWeek(List<CalendarDay> days) {
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("EEE uuuu-MM-dd", Locale.ENGLISH);
    private static final DateTimeFormatter WEEKDAY = DateTimeFormatter.ofPattern("EEE ", Locale.ENGLISH);

    String text() {
        int width = days.stream()
                .flatMap(day -> day.periods().stream().map(period -> times(day, period)))
                .mapToInt(String::length)
                .max()
                .orElse(1);
        List<String> lines = new ArrayList<>();
        for (CalendarDay day : days) {
            lines.add(DATE.format(day.date()) + (day.periods().isEmpty() ? "  closed: " : "  open: ") + day.reason());
            for (CalendarDay.Period period : day.periods()) {
                lines.add(("  %-" + width + "s  %-15s  %s")
                        .formatted(times(day, period), Phrases.word(period.phase()), ending(period))
                        .stripTrailing());
            }
        }
        return String.join("\n", lines);
    }

    private static String times(CalendarDay day, CalendarDay.Period period) {
        return time(day, period.start()) + "-" + time(day, period.end());
    }

    private static String time(CalendarDay day, ZonedDateTime time) {
        return (time.toLocalDate().equals(day.date()) ? "" : WEEKDAY.format(time)) + time.toLocalTime();
    }

    private static String ending(CalendarDay.Period period) {
        List<String> notes = new ArrayList<>();
        if (!period.start().getOffset().equals(period.end().getOffset())) {
            notes.add("the clocks change");
        }
        if (period.randomEndSeconds() > 0) {
            notes.add("random " + period.randomEndSeconds() + "s");
        }
        if (period.uncrosses()) {
            notes.add("then uncross");
        }
        if (period.expiresDayOrders()) {
            notes.add((period.uncrosses() ? "" : "then ") + "day orders expire");
        }
        return String.join(", ", notes);
    }

    List<JsonFields> json() {
        return days.stream()
                .map(day -> new JsonFields()
                        .put("date", day.date().toString())
                        .put("reason", day.reason())
                        .each("phases", day.periods(), CalendarWeek::json))
                .toList();
    }

    private static JsonFields json(CalendarDay.Period period) {
        return new JsonFields()
                .put("start", DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(period.start()))
                .put("end", DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(period.end()))
                .put("phase", period.phase())
                .put("randomEndSeconds", period.randomEndSeconds())
                .put("uncrosses", period.uncrosses())
                .put("expiresDayOrders", period.expiresDayOrders());
    }
}
