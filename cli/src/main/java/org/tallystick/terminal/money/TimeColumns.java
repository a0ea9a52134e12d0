package org.tallystick.terminal.money;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the time of a price among the columns of its table. Headings are in lower case. */
final class TimeColumns {
    /** The name of a time column that has no heading. */
    static final String TIME = "time";

    private static final String UNIT = "(utc|gmt|iso|s|sec|seconds|ms|millis|us|ns)?";

    /** The best first: the source's own time comes before that of a recorder, or of the start of a candle. */
    private static final List<Pattern> HEADINGS = Stream.of(
                    "(event|exchange|source|price|index|publish|close|date|unix|utc)?(time|timestamp|ts)(event)?"
                            + UNIT,
                    "(t|dt|unix|epoch|utc|when|at|asof|stamp|(last)?updated?(at)?|(published|observed)(at)?)" + UNIT,
                    "(uhr)?zeit(stempel|punkt)?|heure|horodatage|hora|ora|tijd|время|时间|時間|日時|時刻",
                    ".*(time|timestamp)" + UNIT + "|timestamp.*|tsrecv|(created|received|recorded)(at)?")
            .map(Pattern::compile)
            .toList();

    private static final Pattern DATE =
            Pattern.compile("((trade|trading|price|asof)?(date|day)|datum|fecha|дата|日期|日付)" + UNIT);
    private static final Pattern OF_OTHER_THINGS = Pattern.compile(
            "expir|matur|deliver|settle|funding|next|list|launch|until|zone|uptime|realtime|^symbol$|^price$");
    private static final Pattern UNIX_TIME = Pattern.compile("[12]\\d{9}(\\d{3}){0,3}(\\.\\d+)?");

    private final String stated;
    private final PriceTimes times;
    private List<String> header = List.of();
    private List<String> chosen = List.of();

    /** The heading may be null. Without a reader, times are ignored. */
    TimeColumns(String heading, PriceTimes times) {
        stated = heading == null ? null : heading.toLowerCase(Locale.ROOT);
        this.times = times;
    }

    /** The headings of the date and of the time, as far as a header has them. */
    List<String> among(List<String> names) {
        Stream<String> time =
                stated == null ? HEADINGS.stream().flatMap(form -> matching(names, form)) : Stream.of(stated);
        return Stream.concat(matching(names, DATE).limit(1), time.limit(1))
                .distinct()
                .toList();
    }

    private static Stream<String> matching(List<String> names, Pattern form) {
        return names.stream()
                .filter(name -> !OF_OTHER_THINGS.matcher(name).find()
                        && form.matcher(name.replaceAll("\\(.*\\)|\\P{L}", "")).matches());
    }

    /** Where a line without a header has its time, or -1. One of two numbers may be a symbol. */
    static int placeIn(List<String> fields) {
        for (int i = 0; i < fields.size(); i++) {
            if (PriceTimes.hasTimeOfDay(fields.get(i))
                    || fields.size() > 2 && UNIX_TIME.matcher(fields.get(i)).matches()) {
                return i;
            }
        }
        return -1;
    }

    /** As {@link #among}, for a row. Under an unknown heading, a time of day shows the column. */
    List<String> of(List<String> columns, List<String> fields) {
        if (!columns.equals(header)) {
            header = columns;
            chosen = among(columns);
        }
        for (int i = 0; chosen.isEmpty() && i < columns.size(); i++) {
            if (!OF_OTHER_THINGS.matcher(columns.get(i)).find() && PriceTimes.hasTimeOfDay(fields.get(i))) {
                chosen = List.of(columns.get(i));
            }
        }
        return chosen;
    }

    /** Null for a row without a time column. An {@link IllegalArgumentException} says why it is unreadable. */
    PriceTime read(List<String> columns, List<String> fields) {
        List<String> names = of(columns, fields);
        if (times == null || names.isEmpty()) {
            return null;
        }
        if (!columns.containsAll(names)) {
            throw new IllegalArgumentException("No header names the column " + stated + ".");
        }
        List<String> parts =
                names.stream().map(name -> fields.get(columns.indexOf(name))).toList();
        String written = String.join(" ", parts);
        PriceTime time = times.read(written);
        String last = parts.get(parts.size() - 1);
        if (time == null && parts.size() > 1 && !last.matches("\\d{1,2}:.*|\\d{0,9}")) {
            // The time has a date of its own.
            time = times.read(last);
        }
        if (time == null) {
            throw new IllegalArgumentException("'" + written
                    + "' is not a time: expected one like 2030-01-31T09:30:00Z, or Unix time."
                    + " --time-column names another column, and --replay ignores times.");
        }
        return time;
    }
}
