package org.tallystick.flow.paper;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.EngineTime;
import org.tallystick.flow.CsvRows;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.JsonLines;

/** The delays between a strategy and the exchange, by the time at which a message leaves. Each is 0 to one hour. */
public final class Latency {
    /** No delay at all. */
    public static final Latency NONE = new Latency(null, new long[1], new long[Leg.values().length][1]);

    private static final Duration LONGEST = Duration.ofHours(1);
    private static final int MAX_ROWS = 10_000_000;
    private static final List<String> UNITS = List.of("_ns", "_us", "_ms");
    private static final List<String> COLUMNS = Stream.concat(
                    Stream.of(Leg.values()).flatMap(leg -> UNITS.stream().map(unit -> leg + unit)),
                    Stream.of("time_ns", "time"))
            .toList();
    private static final int TIME = COLUMNS.indexOf("time_ns");

    /** A spreadsheet's days from 1954 to 2119, or its time of day alone. */
    private static final Pattern DAY_NUMBER =
            Pattern.compile("[2-7]\\d[., ]?\\d{3}([.,]\\d*)?|0[.,]0*[1-9]\\d*|[2-7][.,]\\d+[eE]\\+?0?4");

    private static final long END_OF_1970_NS = TimeUnit.DAYS.toNanos(365);

    /** The fault of times that are day numbers, unless the flow's clock begins near 0 too; null if there are none. */
    private final FlowFormatException dayNumbers;

    private final long[] timesNs;
    private final long[][] delaysNs;

    /** A way that messages take. Of those that arrive at the same time, one on an earlier leg comes first. */
    enum Leg {
        ENTRY,
        FEED,
        RESPONSE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private Latency(FlowFormatException dayNumbers, long[] timesNs, long[]... delaysNs) {
        this.dayNumbers = dayNumbers;
        this.timesNs = timesNs;
        this.delaysNs = delaysNs;
    }

    /**
     * Constant delays.
     *
     * @param feed from the exchange to the strategy, for books and trades
     * @param entry from the strategy to the exchange
     * @param response from the exchange to the strategy, for reports on its own orders
     * @throws IllegalArgumentException if one is negative, or above one hour
     */
    public static Latency of(Duration feed, Duration entry, Duration response) {
        return new Latency(
                null,
                new long[1],
                constant(Leg.ENTRY, entry),
                constant(Leg.FEED, feed),
                constant(Leg.RESPONSE, response));
    }

    private static long[] constant(Leg leg, Duration delay) {
        PaperMoney.check(!delay.isNegative(), "the " + leg + " latency must not be negative");
        PaperMoney.check(delay.compareTo(LONGEST) <= 0, "the " + leg + " latency must be at most one hour");
        return new long[] {delay.toNanos()};
    }

    /**
     * Reads a table with the column {@code time}, and any of {@code feed_ms}, {@code entry_ms} and {@code response_ms}. The units
     * {@code _us} and {@code _ns} work too. A row holds from its time until the next row, and the first also before its time.
     *
     * @param warnings receives the names of columns that are ignored
     * @throws IOException with the line and the cause, such as a time that goes back or a negative delay
     */
    public static Latency read(Path file, Consumer<String> warnings) throws IOException {
        try (CsvRows rows = CsvRows.open(file)) {
            boolean isInNs = CsvRows.headerOf(file, COLUMNS).stream()
                    .anyMatch(name -> CsvRows.isSameName(name, COLUMNS.get(TIME)));
            rows.readHeader(COLUMNS, List.of(COLUMNS.get(isInNs ? TIME : TIME + 1)));
            int time = oneOf(rows, TIME, 2);
            int[] columns = delayColumns(rows);
            rows.headerWarning().ifPresent(warnings);
            LongStream.Builder times = LongStream.builder();
            List<LongStream.Builder> delays =
                    Stream.generate(LongStream::builder).limit(columns.length).toList();
            long lastNs = -1;
            FlowFormatException dayNumbers = null;
            while (rows.next()) {
                long timeNs = timeIn(rows, time, lastNs);
                if (dayNumbers == null && timeNs < END_OF_1970_NS) {
                    dayNumbers = dayNumberFault(rows, time).orElse(null);
                }
                if (rows.row() > MAX_ROWS) {
                    throw rows.fault("a latency file may have at most " + MAX_ROWS + " rows");
                }
                lastNs = timeNs;
                times.add(timeNs);
                for (int leg = 0; leg < columns.length; leg++) {
                    delays.get(leg).add(columns[leg] < 0 ? 0 : delayIn(rows, columns[leg]));
                }
            }
            if (lastNs < 0) {
                throw rows.fault("it has no rows");
            }
            return new Latency(
                    dayNumbers,
                    times.build().toArray(),
                    delays.stream().map(each -> each.build().toArray()).toArray(long[][]::new));
        }
    }

    private static long timeIn(CsvRows rows, int column, long lastNs) throws FlowFormatException {
        long timeNs;
        try {
            timeNs = rows.time(column);
        } catch (FlowFormatException e) {
            throw dayNumberFault(rows, column).orElse(e);
        }
        if (timeNs < 0) {
            throw rows.unexpected(column, "a time");
        }
        if (timeNs < lastNs) {
            throw dayNumberFault(rows, column)
                    .filter(fault ->
                            lastNs >= END_OF_1970_NS || !rows.text(column).matches("\\d+"))
                    .orElse(rows.rowFault("the times are out of order: " + EngineTime.text(timeNs) + " follows "
                            + EngineTime.text(lastNs)));
        }
        return timeNs;
    }

    /** Day numbers are not read: they look like seconds since midnight, and a spreadsheet saves them rounded. */
    private static Optional<FlowFormatException> dayNumberFault(CsvRows rows, int column) {
        return Optional.of(rows.text(column).strip())
                .filter(DAY_NUMBER.asMatchPredicate())
                .map(text -> rows.rowFault(
                        "the time " + JsonLines.shown(text) + " looks like a spreadsheet's day number or a time of day;"
                                + " write dates with times, such as 2026-01-05 09:00:00.000"));
    }

    private static int[] delayColumns(CsvRows rows) throws IOException {
        String expected = "name the delays feed_ms, entry_ms and response_ms, or use _us or _ns";
        for (String name : rows.ignored()) {
            if (name.matches("(?is).*(feed|entry|resp|order|latenc|delay).*")) {
                throw rows.fault("column " + name.replaceAll("[^ -~]", "?") + " is unknown: " + expected);
            }
        }
        int[] columns = new int[Leg.values().length];
        for (int leg = 0; leg < columns.length; leg++) {
            columns[leg] = oneOf(rows, leg * UNITS.size(), UNITS.size());
        }
        if (IntStream.of(columns).allMatch(column -> column < 0)) {
            throw rows.fault("it has no delay: " + expected);
        }
        return columns;
    }

    /** The one of some columns with the same meaning that the file has, or -1. */
    private static int oneOf(CsvRows rows, int first, int count) throws IOException {
        int[] found = IntStream.range(first, first + count).filter(rows::has).toArray();
        if (found.length > 1) {
            throw rows.fault("it has both " + COLUMNS.get(found[0]) + " and " + COLUMNS.get(found[1]));
        }
        return found.length == 0 ? -1 : found[0];
    }

    private static long delayIn(CsvRows rows, int column) throws IOException {
        int decimals = 3 * (column % UNITS.size());
        long delayNs = rows.cutDecimal(column, decimals);
        // Unlike a price, a delay may have been shortened by an exponent.
        if (!DecimalText.isNumber(delayNs) && rows.text(column).matches("\\d(\\.\\d{1,30})?[eE][-+]?\\d\\d?")) {
            delayNs = Math.round(Double.parseDouble(rows.text(column)) * Math.pow(10, decimals));
        }
        if (DecimalText.isNumber(delayNs) && delayNs < 0) {
            throw rows.rowFault(COLUMNS.get(column) + " is negative");
        }
        if (delayNs < 0 || delayNs > LONGEST.toNanos()) {
            throw rows.unexpected(column, "a delay from 0 to one hour");
        }
        return delayNs;
    }

    boolean delays(Leg leg) {
        return LongStream.of(delaysNs[leg.ordinal()]).anyMatch(delayNs -> delayNs > 0);
    }

    long delayNs(Leg leg, long timeNs) {
        int low = 0;
        int high = timesNs.length - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (timesNs[middle] <= timeNs) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return delaysNs[leg.ordinal()][low];
    }

    /** The time of the first row never matters, and no time does if the delays are constant. */
    private boolean changesIn1970() {
        return Stream.of(delaysNs).anyMatch(leg -> LongStream.of(leg).anyMatch(delayNs -> delayNs != leg[0]))
                && timesNs[1] < END_OF_1970_NS;
    }

    /**
     * Whether it has several rows, which end before a flow's start or begin more than a day after it.
     *
     * @throws FlowFormatException if that start shows that the times are day numbers, not nanoseconds
     */
    boolean misses(long startNs) throws FlowFormatException {
        if (dayNumbers != null && startNs >= END_OF_1970_NS && changesIn1970()) {
            throw dayNumbers;
        }
        return timesNs.length > 1
                && (timesNs[timesNs.length - 1] < startNs || timesNs[0] - startNs > TimeUnit.DAYS.toNanos(1));
    }
}
