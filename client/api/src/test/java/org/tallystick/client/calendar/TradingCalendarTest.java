package org.tallystick.client.calendar;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.types.TradingPhase;

class TradingCalendarTest {
    private static final Instant NOW = Instant.parse("2027-03-01T12:00:00Z");
    private static final String SHARES = """
            zone: Europe/Berlin   # Börse
            day:
              08:50-09:00 opening-auction random 30s
              09:00-17:30 continuous
              17:30-17:35 closing-auction random 1min
            """;

    @Test
    void shouldFollowDaylightSavingOverAWeekend() {
        assertEquals(
                List.of(
                        "2027-03-26T08:00:00Z CONTINUOUS 30",
                        "2027-03-26T16:30:00Z CLOSING_AUCTION 0",
                        "2027-03-26T16:35:00Z CLOSED 60",
                        "2027-03-29T06:50:00Z OPENING_AUCTION 0",
                        "2027-03-29T07:00:00Z CONTINUOUS 30",
                        "2027-03-29T15:30:00Z CLOSING_AUCTION 0",
                        "2027-03-29T15:35:00Z CLOSED 60"),
                steps(SHARES, "2027-03-26T12:00:00Z", "2027-03-29T12:00:00Z"));
    }

    @Test
    void shouldLeaveOutHolidaysAndTakeTheOwnPhasesOfDatesAndWeekdays() {
        String text = """
                zone: UTC
                until: 2027-03-08
                holidays: 2027-03-02..2027-03-03
                  2027-03-04
                day:
                  09:00-17:00 continuous
                day Fri:
                  09:00-13:00 continuous
                day 2027-03-06:
                  10:00-11:00 pre-open
                """;
        assertEquals(
                List.of(
                        "2027-03-01T17:00:00Z CLOSED 0",
                        "2027-03-05T09:00:00Z CONTINUOUS 0",
                        "2027-03-05T13:00:00Z CLOSED 0",
                        "2027-03-06T10:00:00Z PRE_OPEN 0",
                        "2027-03-06T11:00:00Z CLOSED 0",
                        "2027-03-08T09:00:00Z CONTINUOUS 0",
                        "2027-03-08T17:00:00Z CLOSED 0"),
                steps(text, "2027-03-04T12:00:00Z", "2027-04-01T00:00:00Z"));
    }

    @Test
    void shouldCrossMidnightAndCloseBetweenDaysThatMeet() {
        assertEquals(
                List.of(
                        "2027-03-04T22:00:00Z CLOSED 5",
                        "2027-03-04T22:00:05.000000001Z CONTINUOUS 0",
                        "2027-03-05T21:55:00Z CLOSING_AUCTION 0",
                        "2027-03-05T22:00:00Z CLOSED 5",
                        "2027-03-05T22:00:05.000000001Z CONTINUOUS 0",
                        "2027-03-06T21:55:00Z CLOSING_AUCTION 0",
                        "2027-03-06T22:00:00Z CLOSED 5"),
                steps(
                                "zone: UTC\nday:\n22:00-21:55 continuous\n21:55-22:00 closing-auction random 5s",
                                "2027-03-04T21:59:00Z",
                                "2027-03-07T00:00:00Z")
                        .subList(1, 8));
    }

    @Test
    void shouldStateTheSameStepsWheneverItIsLoaded() {
        String text = "zone: UTC\nday:\n00:00-24:00 continuous";
        String to = "2027-03-04T12:00:00Z";
        List<String> earlier = steps(text, "2027-03-01T12:00:00Z", to);
        assertEquals(earlier.subList(1, earlier.size()), steps(text, "2027-03-02T00:00:00Z", to));
        assertEquals(earlier.subList(2, earlier.size()), steps(text, "2027-03-02T12:00:00Z", to));
        assertEquals(
                new ScheduledStep(EngineTime.parse("2027-03-02T00:00:00Z"), TradingPhase.CLOSED, 0),
                TradingCalendar.parse("c", text)
                        .steps(Instant.parse("2027-03-02T12:00:00Z"))
                        .get(0));
    }

    @Test
    void shouldKeepTheOrdersOfAnOpeningThatFollowsTheDaysOwnClose() {
        assertEquals(
                List.of("2027-03-02T16:45:00Z PRE_OPEN 0", "2027-03-02T17:00:00Z CONTINUOUS 0"),
                steps(
                                "zone: UTC\nday:\n17:00-16:00 continuous\n16:00-16:45 closed\n16:45-17:00 pre-open",
                                "2027-03-02T16:50:00Z",
                                "2027-03-03T00:00:00Z")
                        .subList(0, 2));
    }

    /** The closing hours from Monday to Sunday. Wednesday is a holiday, and Thursday a half day. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2027-03-02..2027-12-31             | 17 18 - 12 18 - -
            2027-03-05..2027-03-06             | 17 17 - 12 18 - -
            2027-03-06..2027-03-07             | 17 17 - 12 17 18 18
            2027-03-03                         | 17 17 18 12 17 - -
            2027-03-07, 2027-03-01..2027-03-31 | 18 18 - 12 18 - 18
            """)
    void shouldOpenClosedDaysOnlyWhereTheyAreMeant(String dates, String closes) {
        String text = "zone: UTC\nday:\n09:00-17:00 continuous\nday 2027-03-04:\n09:00-12:00 continuous\nday " + dates
                + ":\n09:00-18:00 continuous\nholidays: 2027-03-03";
        assertEquals(
                List.of(closes.split(" ")),
                TradingCalendar.parse("c", text).week(NOW).stream()
                        .map(day -> day.periods().isEmpty()
                                ? "-"
                                : String.valueOf(day.periods().get(0).end().getHour()))
                        .toList());
    }

    @Test
    void shouldTakeTheFirstOfATimeThatExistsTwice() {
        assertEquals(
                List.of(
                        "2027-10-24T02:00:00Z CLOSED 0",
                        "2027-10-31T00:30:00Z CONTINUOUS 0",
                        "2027-10-31T03:00:00Z CLOSED 0"),
                steps(
                        "zone: Europe/Berlin\nweekdays: Sun\nday:\n02:30-04:00 continuous",
                        "2027-10-30T00:00:00Z",
                        "2027-11-01T00:00:00Z"));
    }

    @Test
    void shouldGiveAFlowThatBeginsAtZeroAPositiveTime() {
        ScheduledStep first = TradingCalendar.parse("c", SHARES)
                .steps(Instant.EPOCH, Instant.EPOCH)
                .get(0);
        assertEquals(new ScheduledStep(1, TradingPhase.CLOSED, 0), first);
    }

    /** A slash with blanks is a line end. {@code GOOD} stands for three good lines, the last of them 09:00-17:00. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            GOOD / 16:00-18:00 closing-auction | line 4, time: 16:00-18:00 closing-auction overlaps 09:00-17:00 continuous of line 3
            GOOD / 17:00-09:30 halted | line 4, time: 17:00-09:30 halted overlaps
            GOOD / 17:05-17:10 halted | line 4, time: 17:05-17:10 halted does not begin at 17:00
            GOOD / 17:00-25:00 halted | line 4, time: expected a time from 00:00 to 24:00
            GOOD / 5:00 PM - 6:00 PM halted | line 4, phase: expected two times on the 24-hour clock
            GOOD / 17:00-18:00 continous | line 4, phase: 'continous' is not a valid phase. Did you mean continuous?
            GOOD / 17:00-18:00 volatility-auction | line 4, phase: 'volatility-auction' is not a valid phase
            GOOD / 17:00-18:00 halted random 5s | line 4, random: only pre-open and auctions
            GOOD / 17:00-18:00 pre-open random 0s | line 4, random: expected 1 s to a day
            GOOD / 17:00-18:00 pre-open random 1min / 18:00-18:01 continuous | line 4, random: a random end of 60 s overlaps
            GOOD / 17:00-18:00 pre-open random 1s / 18:00-19:00 opening-auction | line 4, random: the auction continues
            GOOD / 17:00-08:59 pre-open random 2min | line 3, time: 2027-03-02 09:00 overlaps the phase of line 4
            GOOD / day 2027-03-02: / 22:00-10:00 continuous | line 3, time: 2027-03-03 09:00 overlaps the phase of line 5
            GOOD / day 2027-03-02: / ahead: 1 day | line 4, day: no phases follow
            GOOD / day: / 10:00-11:00 halted | line 4, day: the usual day has its phases in line 2
            GOOD / day Sat: / 10:00-11:00 halted | line 4, day: Saturday is not among the weekdays
            GOOD / day 2027-03-01..2027-03-03: / 10:00-11:00 halted / day 2027-03-03..2027-03-04: / 10:00-12:00 halted | line 6, day: 2027-03-03 has its phases in line 4
            GOOD / timezone: UTC | line 4, setting: 'timezone' is not a valid setting. Did you mean zone?
            GOOD / 17:00-18:00 auction | line 4, phase: 'auction' is not a valid phase. Did you mean closing-auction or opening-auction?
            GOOD / 17:00-18:00 lunch | line 4, phase: 'lunch' is not a valid phase. Did you mean halted?
            GOOD / 17:00-18:00 pre-open randon 5s | line 4, option: 'randon' is not a valid option. Did you mean random?
            GOOD / ahead: 3 monhts | line 4, ahead: expected 1 day to 10 years, like 90 days, but found '3 monhts'. Did you mean month?
            GOOD / holidyas: 2027-03-02 | line 4, setting: 'holidyas' is not a valid setting. Did you mean holidays?
            GOOD / holidays: 01/02/2027 | line 4, holidays: expected a date as year-month-day
            GOOD / holidays: 2027-02-29 | line 4, holidays: there is no date 2027-02-29
            GOOD / holidays: 2027-03-05..2027-03-02 | line 4, holidays: the range from 2027-03-05 to 2027-03-02 ends before
            GOOD / holidays: 2027-01-01..2127-01-01 | line 4, holidays: a calendar may name 10000 dates
            GOOD / weekdays: Mon-Fry | line 4, weekdays: expected Mon, Tue, Wed, Thu, Fri, Sat or Sun, but found 'Fry'. Did you mean Fri?
            GOOD / ahead: 11 years | line 4, ahead: expected 1 day to 10 years
            GOOD / until: 2027-02-01 | line 4, until: no trading is left up to 2027-02-01
            GOOD / zone: UTC | line 4, zone: it is set in line 1 already
            GOOD / name: two words | line 4, name: 'two words' cannot name a calendar
            zone: Europe/Berln | line 1, zone: 'Europe/Berln' is not a time zone. Did you mean Europe/Berlin?
            zone: New York | line 1, zone: 'New York' is not a time zone. Did you mean America/New_York?
            zone: UTC | day: the file has no phases for Monday
            09:00-17:00 continuous | line 1, setting: phases belong under
            day: / 09:00-17:00 continuous | zone: the file states none
            zone: Europe/Berlin / weekdays: Sat / day: / 22:00-02:30 continuous | line 4, time: 02:30 does not exist on 2027-03-28 in Europe/Berlin
            """)
    void shouldRefuseWithLineFieldAndCause(String lines, String message) {
        String text = lines.replace("GOOD", "zone: UTC / day: / 09:00-17:00 continuous")
                .replace(" / ", "\n");
        String said = assertThrows(
                        CalendarException.class,
                        () -> TradingCalendar.parse("c", text).messages(NOW))
                .getMessage();
        assertTrue(said.startsWith(message), said);
    }

    @Test
    void shouldRefuseTooMuchInput() {
        assertEquals(
                "file",
                assertThrows(CalendarException.class, () -> TradingCalendar.parse("c", "\n".repeat(300_000)))
                        .field());
        StringBuilder text = new StringBuilder("zone: UTC\nahead: 1 year\nday:\n");
        for (LocalTime time = LocalTime.MIN; time.getHour() < 10; time = time.plusMinutes(1)) {
            text.append(time).append('-').append(time.plusMinutes(1)).append(" continuous\n");
        }
        TradingCalendar dense = TradingCalendar.parse("c", text.toString());
        assertEquals(
                "ahead",
                assertThrows(CalendarException.class, () -> dense.steps(NOW)).field());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "UTF-16LE", "windows-1252"})
    void shouldRejectAFileThatIsNotUtf8(String charset, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("c.txt"), SHARES + "# Börse", Charset.forName(charset));
        String message = assertThrows(CalendarException.class, () -> TradingCalendar.read(file))
                .getMessage();
        assertTrue(message.contains("save it as UTF-8"), message);
    }

    @Test
    void shouldReadAFileAsEditorsSaveIt(@TempDir Path folder) throws IOException {
        String typed = "\uFEFF" + """
                Zone = "europe/berlin"  # Börse
                WEEKDAYS: Monday to Friday

                Day
                \t8:50 – 9:00\tOpening auction, random end 30 seconds
                \t9:00\u00A0-\u00A017:30 CONTINUOUS
                \t17:30:00-17:35:00 CLOSING_AUCTION random 60 s\s
                """.replace("\n", "\r\n");
        TradingCalendar read = TradingCalendar.read(Files.writeString(folder.resolve("c.calendar.txt"), typed));
        assertEquals(TradingCalendar.parse("c", SHARES).messages(NOW), read.messages(NOW));
    }

    @Test
    void shouldEndEachMessageWithAWholeDay() {
        TradingCalendar calendar = TradingCalendar.parse("shares", SHARES);
        List<ScheduledStep> sent = new ArrayList<>();
        for (CalendarMessage message : calendar.messages(NOW)) {
            assertEquals(message.steps().get(0).timeNs(), message.fromTimeNs());
            sent.addAll(message.steps());
            assertEquals(TradingPhase.CLOSED, sent.get(sent.size() - 1).phase());
        }
        assertEquals(calendar.steps(NOW), sent);
        assertEquals(
                EngineTime.parse("2028-03-01T16:35:00Z"),
                sent.get(sent.size() - 1).timeNs());
    }

    private static List<String> steps(String text, String from, String to) {
        return TradingCalendar.parse("c", text).steps(Instant.parse(from), Instant.parse(to)).stream()
                .map(step -> EngineTime.text(step.timeNs()) + " " + step.phase() + " " + step.randomEndSeconds())
                .toList();
    }
}
