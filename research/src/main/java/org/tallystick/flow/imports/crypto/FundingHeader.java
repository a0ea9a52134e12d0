package org.tallystick.flow.imports.crypto;

import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.flow.CsvRows;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.JsonLines;

/**
 * The header of a table of paid funding rates, as Binance's files, Binance's page and ccxt write it.
 *
 * @param columns the file's names for time, interval, rate, mark price and symbol, and for ccxt's funding time and raw row
 * @param unused the names that such tables have besides
 * @param isCertain whether the name of the time says that each rate was paid
 * @param zone that the name of the time states, as in {@code Time(UTC+8)}; else null
 */
record FundingHeader(List<String> columns, List<String> unused, boolean isCertain, ZoneId zone) {
    private static final List<String> RATES = List.of("funding_rate", "last_funding_rate");
    private static final String CERTAIN_TIME = "calctime|fundingtime|fundingratetimestamp";
    private static final String ZONE = "((utc|gmt)\\d*)?";

    /** The best name comes first. Names are compared without case and punctuation. */
    private static final List<String> TIMES = List.of(CERTAIN_TIME, "timestamp", "datetime", "time", "date");

    private static final Pattern ZONE_IN_NAME = Pattern.compile("(?i)(?:UTC|GMT) ?(?:([+-]) ?(\\d\\d?):?(\\d\\d)?)?");

    private static final String UNUSED_OF_CCXT =
            "info.*|(next|previous)funding.*|fundingdatetime|indexprice|interestrate|estimatedsettleprice";

    /**
     * The header of a file; null if the file is no such table.
     *
     * @param mayBeTicker whether the user gave the file for prices too
     */
    static FundingHeader of(Path file, boolean mayBeTicker) throws IOException {
        List<String> names = CsvRows.headerOf(file, List.of(RATES.get(0)));
        names = names.isEmpty() ? CsvRows.headerOf(file, List.of(RATES.get(1))) : names;
        String time = null;
        for (int i = 0; i < TIMES.size() && time == null; i++) {
            time = find(names, "(" + TIMES.get(i) + ")" + ZONE, null);
        }
        if (time == null) {
            return null;
        }
        String rate = find(names, "lastfundingrate", find(names, "fundingrate", null));
        boolean isCertain = key(time).matches("(" + CERTAIN_TIME + ")" + ZONE);
        boolean isOfCcxt = find(names, "fundingdatetime|interval|info.*", null) != null;
        if (!isCertain && !isOfCcxt && (mayBeTicker || find(names, "(local|funding)timestamp", null) != null)) {
            return null;
        }
        return new FundingHeader(
                List.of(
                        time,
                        find(names, "(funding)?interval(hours)?", "funding_interval_hours"),
                        rate,
                        find(names, "markprice", "mark_price"),
                        find(names, "symbol", find(names, "contracts?", "symbol")),
                        find(names, "fundingtimestamp", "funding_timestamp"),
                        find(names, "(info)?interest1h", find(names, "info", "info"))),
                names.stream()
                        .filter(name -> key(name).matches(UNUSED_OF_CCXT + "|(" + String.join("|", TIMES) + ")" + ZONE))
                        .toList(),
                isCertain,
                zoneOf(file, time));
    }

    private static String key(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z\\d]", "");
    }

    private static String find(List<String> names, String keys, String otherwise) {
        return names.stream()
                .filter(name -> key(name).matches(keys))
                .findFirst()
                .orElse(otherwise);
    }

    private static ZoneId zoneOf(Path file, String time) throws FlowFormatException {
        Matcher zone = ZONE_IN_NAME.matcher(time);
        if (!zone.find()) {
            return null;
        }
        try {
            return ZoneId.of(
                    zone.group(1) == null
                            ? "Z"
                            : zone.group(1)
                                    + "0".repeat(2 - zone.group(2).length())
                                    + zone.group(2)
                                    + (zone.group(3) == null ? "" : zone.group(3)));
        } catch (DateTimeException e) {
            FlowFormatException fault = new FlowFormatException(
                    file.toString(),
                    FlowFormatException.HEADER_ROW,
                    "column \"" + JsonLines.shown(time) + "\" names no time zone");
            fault.addSuppressed(e);
            throw fault;
        }
    }
}
