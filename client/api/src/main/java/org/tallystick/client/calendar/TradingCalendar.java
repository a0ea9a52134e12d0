package org.tallystick.client.calendar;

import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.CallPhases;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.TradingPhase;

/**
 * A parsed calendar file, which turns a market's local trading hours into the phase changes (steps) that an exchange
 * follows. Immutable. {@code docs/operating/calendars.md} has the file format. To load a file into an exchange:
 *
 * <pre>{@code
 * TradingCalendar calendar = TradingCalendar.read(file);
 * for (CalendarMessage message : calendar.messages(Instant.now())) {
 *     client.request(() -> message.send(session));
 * }
 * client.request(() -> session.command(calendar.zoneCommand(calendar.name())));
 * }</pre>
 */
public final class TradingCalendar {
    /** The most steps that {@link #steps} returns: 65,536, a quarter of an exchange's capacity for all calendars. */
    public static final int MAX_STEPS = MessageLimits.MAX_CALENDAR_STEPS / 4;

    private static final int DEFAULT_DAYS_AHEAD = 366;
    private static final Instant LATEST = Instant.parse("2250-01-01T00:00:00Z");

    /** A step, and the line that states its time. */
    private record Stated(Instant time, TradingPhase phase, int randomEndSeconds, int line) {
        /** The exchange takes only positive times, and a flow may begin at 0. */
        ScheduledStep step() {
            long timeNs = ChronoUnit.NANOS.between(Instant.EPOCH, time);
            return timeNs > 0 ? new ScheduledStep(timeNs, phase, randomEndSeconds) : new ScheduledStep(1, phase, 0);
        }
    }

    private final String name;
    private final CalendarFile file;
    private final boolean closesEachDay;

    private TradingCalendar(String defaultName, CalendarFile file, boolean closesEachDay) {
        this.name = file.name == null ? defaultName : file.name;
        this.file = file;
        this.closesEachDay = closesEachDay;
    }

    /**
     * {@return the calendar parsed from a file} The file must be UTF-8, and may have any line ends.
     *
     * @param path the file, whose name up to the first dot names the calendar unless the file states a name
     * @throws IOException if the file cannot be read
     * @throws CalendarException if the file is not a valid calendar, or is larger than 256 KiB
     */
    public static TradingCalendar read(Path path) throws IOException {
        return read(path, UnaryOperator.identity());
    }

    /**
     * {@return the calendar parsed from a file in any encoding}
     *
     * @param path   the file, as for {@link #read(Path)}
     * @param toUtf8 converts the file's bytes to UTF-8
     * @throws IOException if the file cannot be read
     */
    public static TradingCalendar read(Path path, UnaryOperator<InputStream> toUtf8) throws IOException {
        try (InputStream in = toUtf8.apply(Files.newInputStream(path))) {
            byte[] bytes = in.readNBytes(CalendarLine.MAX_FILE_BYTES + 1);
            checkSize(bytes.length);
            String text = new String(bytes, StandardCharsets.UTF_8);
            if (text.contains("\uFFFD") || text.contains("\0")) {
                throw new CharConversionException("is not text in UTF-8: save it as UTF-8");
            }
            return parse(String.valueOf(path.getFileName()).replaceFirst("\\..*", ""), text);
        } catch (CharConversionException e) {
            CalendarException problem = new CalendarException(0, "file", "it " + e.getMessage());
            problem.initCause(e);
            throw problem;
        }
    }

    /**
     * {@return the calendar parsed from a text}
     *
     * @param defaultName the calendar's name, unless the text states one
     * @param text        the content of a calendar file
     * @throws CalendarException if the text is not a valid calendar, or has more than 262,144 characters
     */
    public static TradingCalendar parse(String defaultName, String text) {
        checkSize(text.length());
        return new TradingCalendar(defaultName, new CalendarFile(text), true);
    }

    private static void checkSize(int length) {
        if (length > CalendarLine.MAX_FILE_BYTES) {
            throw new CalendarException(
                    0,
                    "file",
                    "it is larger than " + CalendarLine.MAX_FILE_BYTES / 1024 + " KiB, so it is not a calendar");
        }
    }

    /**
     * {@return a copy of this calendar that inserts no close if a day ends just as the next begins} Order flows under
     * version 3 of the rules use this form.
     */
    public TradingCalendar withJoinedDays() {
        return new TradingCalendar(name, file, false);
    }

    /** {@return the calendar's name, by which an operator assigns the calendar to instruments} */
    public String name() {
        return name;
    }

    /** {@return the time zone of the calendar's local times} */
    public ZoneId zone() {
        return file.zone;
    }

    /**
     * {@return the messages that load the result of {@link #steps(Instant)} into an exchange, to be sent in order}
     *
     * @param now the exchange's current time
     * @throws CalendarException if {@link #steps(Instant)} fails, or the calendar's name is invalid
     */
    public List<CalendarMessage> messages(Instant now) {
        return CalendarMessage.of(name, now, steps(now));
    }

    /**
     * {@return the command that states the calendar's time zone, which expiry dates need} Send it after the
     * {@link #messages}. It needs version 7 of the rules.
     *
     * @param loadedName the name under which the calendar was loaded
     */
    public OperatorCommand zoneCommand(String loadedName) {
        return OperatorCommand.of("CalendarZoneRequest")
                .set("calendar", loadedName)
                .set("zone", file.zone.getId());
    }

    /**
     * {@return the steps from the current phase on, as far as the file's settings {@code ahead} and {@code until}
     * reach} The default is 366 days. If the current phase began with the close of the day before, that close comes
     * first, so that a load replaces both steps.
     *
     * @param now the exchange's current time
     * @throws CalendarException if no step lies ahead, or {@link #steps(Instant, Instant)} fails
     */
    public List<ScheduledStep> steps(Instant now) {
        int byDefault = file.until == null ? DEFAULT_DAYS_AHEAD : CalendarFile.MAX_DAYS_AHEAD;
        int days = file.daysAhead > 0 ? file.daysAhead : byDefault;
        Instant to = now.plus(Duration.ofDays(days));
        List<ScheduledStep> steps = steps(now, to);
        if (steps.isEmpty() || steps.get(steps.size() - 1).timeNs() <= ChronoUnit.NANOS.between(Instant.EPOCH, now)) {
            throw file.until != null
                            && file.until.isBefore(
                                    LocalDate.ofInstant(now, file.zone).plusDays(days))
                    ? new CalendarException(
                            file.untilLine,
                            "until",
                            "no trading is left up to " + file.until + ". Add the next holidays, and move this date")
                    : new CalendarException(0, "ahead", "there is no trading day in the next " + days + " days");
        }
        Instant first = Instant.EPOCH.plusNanos(steps.get(0).timeNs());
        // Only a step that follows a close has a fraction of a second.
        return first.getNano() == 0 ? steps : steps(first.minusNanos(1), to);
    }

    /**
     * {@return the steps of a range of time, in order} The first step is the last one at or before {@code from}, and so
     * gives the phase at that time. The last step closes the last day that begins at or before {@code to}. The file's
     * setting {@code until} applies, but {@code ahead} does not.
     *
     * <p>A local time that occurs twice means the earlier instant. If a day ends just as the next begins, the first day
     * closes, and the second begins a nanosecond after the latest time of that close. The exchange takes both steps
     * together.
     *
     * @param from the start of the range, not before 1970
     * @param to   the end of the range, from {@code from} to the start of 2250
     * @throws CalendarException if the range is invalid, a local time does not exist, days overlap, or there are more
     *     than {@link #MAX_STEPS} steps
     */
    public List<ScheduledStep> steps(Instant from, Instant to) {
        if (from.isBefore(Instant.EPOCH) || to.isBefore(from) || to.isAfter(LATEST)) {
            throw new CalendarException(
                    0, "range", "expected two times in order between 1970 and 2250, not " + from + " and " + to);
        }
        List<Stated> steps = new ArrayList<>();
        LocalDate last = LocalDate.ofInstant(to, file.zone);
        for (LocalDate date = lastBegun(from); !date.isAfter(last); date = date.plusDays(1)) {
            if (hasBegun(date, to)) {
                addDay(steps, date, from);
            }
            if (steps.size() > MAX_STEPS) {
                throw new CalendarException(
                        0,
                        "ahead",
                        "up to " + date + " there are more than " + MAX_STEPS + " steps. Look less far ahead");
            }
        }
        return steps.stream().map(Stated::step).toList();
    }

    /**
     * {@return the phases of seven consecutive dates, including dates without trading} If the previous date's trading
     * day is still running at {@code from}, that day comes first, as an eighth.
     *
     * @param from an instant on the first of the seven dates, in the calendar's time zone
     */
    public List<CalendarDay> week(Instant from) {
        LocalDate today = LocalDate.ofInstant(from, file.zone);
        LocalDate yesterday = today.minusDays(1);
        boolean isRunning = file.day(yesterday) != null && end(yesterday).isAfter(from);
        return (isRunning ? yesterday : today)
                .datesUntil(today.plusWeeks(1))
                .map(this::day)
                .toList();
    }

    /** {@return the holidays that are open because the file states phases for those dates, in order} */
    public List<CalendarDay> openHolidays() {
        return file.openHolidays().stream().map(this::day).toList();
    }

    private CalendarDay day(LocalDate date) {
        List<TradingDay.Period> stated =
                file.day(date) == null ? List.of() : file.day(date).periods();
        List<CalendarDay.Period> periods = new ArrayList<>();
        for (TradingDay.Period period : stated) {
            TradingPhase next = phaseAt(date, periods.size() + 1);
            periods.add(new CalendarDay.Period(
                    zoned(date, period.start()),
                    zoned(date, period.end()),
                    period.phase(),
                    period.randomEndSeconds(),
                    CallPhases.uncrosses(period.phase(), next, phaseAt(date, periods.size() + 2)),
                    next == TradingPhase.CLOSED && period.phase() != next));
        }
        return new CalendarDay(date, file.reason(date), List.copyOf(periods));
    }

    /** The index may reach beyond the day's last phase. */
    private TradingPhase phaseAt(LocalDate date, int index) {
        List<TradingDay.Period> periods = file.day(date).periods();
        if (index < periods.size()) {
            return periods.get(index).phase();
        }
        return meetsNext(date) && !closesBeforeNext(date)
                ? phaseAt(date.plusDays(1), index - periods.size())
                : TradingPhase.CLOSED;
    }

    private boolean meetsNext(LocalDate date) {
        LocalDate next = date.plusDays(1);
        return file.day(date) != null && file.day(next) != null && end(date).equals(start(next));
    }

    /** Of two days that meet: whether they need a close between them that the file does not state. */
    private boolean closesBeforeNext(LocalDate date) {
        return closesEachDay
                && !file.day(date).closesItself()
                && file.day(date.plusDays(1)).first().phase() != TradingPhase.CLOSED
                && end(date).isAfter(Instant.EPOCH);
    }

    private Instant start(LocalDate date) {
        return zoned(date, file.day(date).first().start()).toInstant();
    }

    private Instant end(LocalDate date) {
        return zoned(date, file.day(date).last().end()).toInstant();
    }

    private ZonedDateTime zoned(LocalDate date, int seconds) {
        return local(date, seconds).atZone(file.zone);
    }

    private LocalDate lastBegun(Instant time) {
        LocalDate today = LocalDate.ofInstant(time, file.zone);
        return Stream.iterate(today, date -> date.minusDays(1))
                .limit(CalendarFile.MAX_DAYS_AHEAD)
                .filter(date -> hasBegun(date, time))
                .findFirst()
                .orElse(today);
    }

    private boolean hasBegun(LocalDate date, Instant time) {
        return file.day(date) != null && !start(date).isAfter(time);
    }

    private void addDay(List<Stated> steps, LocalDate date, Instant from) {
        TradingDay day = file.day(date);
        LocalDate before = date.minusDays(1);
        Instant time = instant(date, day.first().start(), day.first().line(), from);
        int random = 0;
        if (meetsNext(before)) {
            TradingDay.Period ended = file.day(before).last();
            if (!steps.isEmpty()) {
                steps.remove(steps.size() - 1);
            }
            if (closesBeforeNext(before)) {
                add(steps, new Stated(time, TradingPhase.CLOSED, ended.randomEndSeconds(), ended.line()), from);
                time = time.plusSeconds(ended.randomEndSeconds()).plusNanos(1);
            } else {
                random = ended.randomEndSeconds();
            }
        }
        List<TradingDay.Period> periods = day.periods();
        for (int i = 0; i < periods.size(); i++) {
            TradingDay.Period period = periods.get(i);
            Instant start = i == 0 ? time : instant(date, period.start(), period.line(), from);
            add(steps, new Stated(start, period.phase(), random, period.line()), from);
            random = period.randomEndSeconds();
        }
        TradingDay.Period end = day.last();
        add(
                steps,
                new Stated(instant(date, end.end(), end.line(), from), TradingPhase.CLOSED, random, end.line()),
                from);
    }

    private void add(List<Stated> steps, Stated next, Instant from) {
        Instant time = next.time();
        if (!time.isAfter(from)) {
            steps.clear();
        } else if (!steps.isEmpty()) {
            Stated before = last(steps);
            Instant latest = before.time().plusSeconds(before.randomEndSeconds());
            if (!time.isAfter(latest)) {
                throw new CalendarException(
                        next.line(),
                        "time",
                        text(time) + " overlaps the phase of line " + before.line() + ", which can last until "
                                + text(latest));
            }
        }
        steps.add(next);
    }

    /** A time that did not exist does no harm once it is past. */
    private Instant instant(LocalDate date, int seconds, int line, Instant from) {
        LocalDateTime local = local(date, seconds);
        Instant time = local.atZone(file.zone).toInstant();
        ZoneOffsetTransition change = file.zone.getRules().getTransition(local);
        if (change != null && change.isGap() && time.isAfter(from)) {
            throw new CalendarException(
                    line,
                    "time",
                    local.toLocalTime() + " does not exist on " + local.toLocalDate() + " in " + file.zone
                            + ": the clocks go from "
                            + change.getDateTimeBefore().toLocalTime() + " to "
                            + change.getDateTimeAfter().toLocalTime()
                            + ". Give that day its own phases with 'day " + date + ":', or make it a holiday");
        }
        return time;
    }

    private String text(Instant time) {
        return LocalDateTime.ofInstant(time, file.zone).withNano(0).toString().replace('T', ' ');
    }

    private static LocalDateTime local(LocalDate date, int seconds) {
        return date.atStartOfDay().plusSeconds(seconds);
    }

    private static Stated last(List<Stated> steps) {
        return steps.get(steps.size() - 1);
    }
}
