package org.tallystick.terminal.money;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.flow.NumberForm;
import org.tallystick.flow.WrittenTime;

/**
 * Reads the times of one price feed. Unlike those of a flow, they should be near the present, which settles a missing
 * zone or date, and the order of day and month.
 */
final class PriceTimes {
    private static final Pattern COMPACT =
            Pattern.compile("(20\\d{6})[T_ -]?(\\d\\d)(\\d\\d)(?:(\\d\\d)(\\d{3}|\\.\\d+)?)?(\\D.*)?");
    private static final Pattern COMPACT_DATE = Pattern.compile("(20\\d\\d)(\\d\\d)(\\d\\d)");
    private static final Pattern OFFSET = Pattern.compile("(?:UTC|GMT)?([-+]\\d{1,2}(?::?\\d\\d)?)(?:[ \\[].*)?");
    private static final Pattern UNIX_TIME =
            Pattern.compile("[12]\\d{9}(\\d{3}){0,3}([.,]\\d+)?|[12]\\.\\d{4,}[eE]\\+?(0?9|12|15|18)");
    private static final Pattern SPACES = Pattern.compile("\\h+");
    private static final DateTimeFormatter ZONE_NAME = WrittenTime.format("z");

    /** Spreadsheets count days from here. The range is that of the years 2009 to 2064. */
    private static final LocalDateTime DAY_ZERO = LocalDate.of(1899, 12, 30).atStartOfDay();

    private static final int FIRST_DAY = 40_000;
    private static final int LAST_DAY = 60_000;

    /** Unix time from 1973 on. A greater number counts in a smaller unit. */
    private static final double FIRST_SECOND = 1e8;

    private static final double LAST_SECOND = 1e11;
    private static final Duration DAY = Duration.ofDays(1);

    /** A time without a date that is further out of order belongs to another day. */
    private static final Duration DISORDER = Duration.ofHours(1);

    private final InstantSource clock;
    private final List<ZoneId> zones;
    private List<DateTimeFormatter> dayOrders = List.of(WrittenTime.DAY_FIRST, WrittenTime.MONTH_FIRST);
    private String lastDate;
    private List<LocalDate> lastDays;
    private LocalDateTime lastTimeOfDay = LocalDate.EPOCH.atStartOfDay();
    private boolean hasTimes;
    private boolean hasCounters;

    /** A time without a zone is in one of these zones. */
    PriceTimes(InstantSource clock, List<ZoneId> zones) {
        this.clock = clock;
        this.zones = zones;
    }

    /** Whether a field has a time of day, and so is neither a price nor a symbol. */
    static boolean hasTimeOfDay(String field) {
        return field.contains(":")
                && new PriceTimes(InstantSource.system(), List.of(ZoneOffset.UTC)).read(field) != null;
    }

    /** The value of a field as Unix time of the years 2001 to 2065, in seconds to nanoseconds; else null. */
    static Instant unixTime(String field) {
        return UNIX_TIME.matcher(field).matches() ? sinceEpoch(new BigDecimal(field.replace(',', '.'))) : null;
    }

    Instant now() {
        return clock.instant();
    }

    /** Null if it is unreadable. */
    PriceTime read(String written) {
        try {
            PriceTime time = parse(SPACES.matcher(written).replaceAll(" ").strip());
            hasTimes |= time.instant() != null;
            return time.instant() == null && hasTimes ? null : time;
        } catch (DateTimeException e) {
            return null;
        }
    }

    private PriceTime parse(String text) {
        Matcher compact = COMPACT.matcher(text);
        if (compact.matches()) {
            String part = compact.group(5) == null ? "" : "." + compact.group(5).replace(".", "");
            return parse(compact.replaceFirst("$1 $2:$3" + (compact.group(4) == null ? "" : ":$4") + part + "$6"));
        }
        WrittenTime parts = WrittenTime.of(text);
        if (parts != null) {
            return ofClock(parts);
        }
        if (text.isEmpty()) {
            return PriceTime.UNKNOWN;
        }
        return Stream.of(NumberForm.POINT, NumberForm.COMMA)
                .map(form -> PriceNumbers.read(form, text))
                .filter(number -> number != null && !COMPACT_DATE.matcher(text).matches())
                .findFirst()
                .map(this::ofNumber)
                .orElseGet(() -> ofDay(days(text)));
    }

    private PriceTime ofNumber(BigDecimal number) {
        double value = number.doubleValue();
        if (value >= FIRST_DAY && value < LAST_DAY && !hasCounters) {
            LocalDateTime time = DAY_ZERO.plus(Duration.ofMillis(Math.round(value * DAY.toMillis())));
            return number.scale() <= 0 ? ofDay(List.of(time.toLocalDate())) : nearest(List.of(time), null);
        }
        if (value < FIRST_SECOND) {
            hasCounters = !hasTimes;
            return PriceTime.UNKNOWN;
        }
        return PriceTime.of(sinceEpoch(number));
    }

    private static Instant sinceEpoch(BigDecimal number) {
        BigDecimal seconds = number;
        while (seconds.doubleValue() >= LAST_SECOND) {
            seconds = seconds.movePointLeft(3);
        }
        return Instant.ofEpochSecond(
                seconds.longValue(),
                seconds.remainder(BigDecimal.ONE).movePointRight(9).longValue());
    }

    /** A date alone is current all day. */
    private PriceTime ofDay(List<LocalDate> days) {
        Instant now = clock.instant();
        PriceTime end = nearest(days.stream().map(LocalTime.MAX::atDate).toList(), null);
        boolean isToday = zones.stream().anyMatch(zone -> days.contains(LocalDate.ofInstant(now, zone)));
        return new PriceTime(isToday ? now : end.instant(), end.order(), false);
    }

    private PriceTime ofClock(WrittenTime parts) {
        LocalTime time = parts.time();
        ZoneId zone = zone(parts.zone());
        if (parts.date() != null) {
            return nearest(days(parts.date()).stream().map(time::atDate).toList(), zone);
        }

        LocalDateTime earliest = lastTimeOfDay.minus(DISORDER);
        lastTimeOfDay = earliest.with(time).plusDays(time.isBefore(earliest.toLocalTime()) ? 1 : 0);
        LocalDateTime today = time.atDate(LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC));
        Instant near =
                nearest(List.of(today.minus(DAY), today, today.plus(DAY)), zone).instant();
        boolean isYesterday = near.isAfter(clock.instant().plus(DISORDER));
        return new PriceTime(isYesterday ? near.minus(DAY) : near, lastTimeOfDay.toInstant(ZoneOffset.UTC), true);
    }

    private static ZoneId zone(String text) {
        if (text.isEmpty()) {
            return null;
        }
        if ("Z".equalsIgnoreCase(text)) {
            return ZoneOffset.UTC;
        }
        Matcher offset = OFFSET.matcher(text);
        return offset.matches() ? ZoneOffset.of(offset.group(1)) : ZONE_NAME.parse(text, ZoneId::from);
    }

    /** The readings of a date. One like 13/01/2030 shows how the later ones are written. */
    private List<LocalDate> days(String date) {
        if (!date.equals(lastDate)) {
            List<DateTimeFormatter> fitting = (date.contains(".") ? List.of(WrittenTime.DAY_FIRST) : dayOrders)
                    .stream()
                            .filter(form -> WrittenTime.day(date, form) != null)
                            .toList();
            dayOrders = fitting.isEmpty() ? dayOrders : fitting;
            lastDate = date;
            lastDays = (fitting.isEmpty() ? WrittenTime.CLEAR_DATES : fitting)
                    .stream()
                            .map(form -> WrittenTime.day(date, form))
                            .filter(Objects::nonNull)
                            .toList();
        }
        return lastDays;
    }

    private PriceTime nearest(List<LocalDateTime> times, ZoneId written) {
        Instant now = clock.instant();
        List<ZonedDateTime> readings = new ArrayList<>();
        for (ZoneId zone : written == null ? zones : List.of(written)) {
            for (LocalDateTime time : times) {
                readings.add(time.atZone(zone));
                readings.add(time.atZone(zone).withLaterOffsetAtOverlap());
            }
        }
        ZonedDateTime best = readings.stream()
                .min(Comparator.comparing(each -> Math.abs(each.toEpochSecond() - now.getEpochSecond())))
                .orElseThrow(() -> new DateTimeException("not a date"));
        ZonedDateTime order = written == null ? best.withZoneSameLocal(zones.get(0)) : best;
        return new PriceTime(best.toInstant(), order.toInstant(), written == null);
    }
}
