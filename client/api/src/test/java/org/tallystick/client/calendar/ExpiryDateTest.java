package org.tallystick.client.calendar;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.client.protection.ScheduledStep;

/** An order that is good till a date ends with that date's local close. */
final class ExpiryDateTest {
    private static final Instant NOW = Instant.parse("2027-01-05T14:00:00Z");
    private static final String DAYTIME = "10:00-17:00 continuous";

    private static List<ScheduledStep> steps(String zone, String settings, String day) {
        String text = "zone: " + zone + ";" + settings + ";day:;" + day;
        return TradingCalendar.parse("test", text.replace(';', '\n')).steps(NOW).stream()
                .filter(step -> Instant.EPOCH.plusNanos(step.timeNs()).isAfter(NOW))
                .toList();
    }

    private static LocalDateTime end(String zone, List<ScheduledStep> steps, LocalDate date) {
        long endNs = ExpiryDate.endNs(date, new ExpiryDate.Schedule(zone, steps));
        return LocalDateTime.ofInstant(Instant.EPOCH.plusNanos(endNs), ZoneId.of(zone));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Pacific/Auckland America/Chicago UTC Asia/Tokyo Europe/Berlin | 10:00-17:00 continuous | 17:00
            Pacific/Auckland America/Chicago UTC | 00:00-10:00 pre-open;10:00-17:00 continuous;17:00-00:00 pre-open | 17:00
            Pacific/Auckland America/Chicago UTC | 00:00-00:00 continuous | 00:00
            America/Chicago UTC | 17:00-15:15 continuous;15:15-15:30 halted;15:30-16:00 continuous | 16:00
            America/New_York Asia/Kolkata | 09:00-16:00 continuous;16:00-16:05 closing-auction random 30s | 16:05:31
            Asia/Shanghai Australia/Sydney | 09:30-11:30 continuous;11:30-13:00 closed;13:00-15:00 continuous | 15:00
            America/Los_Angeles Pacific/Honolulu Pacific/Kiritimati | 10:00-17:00 continuous | 17:00
            America/Chicago Australia/Sydney | 17:00-16:00 continuous | 16:00
            Asia/Tokyo | 08:45-15:45 continuous;15:45-17:00 closed;17:00-06:00 continuous | 15:45
            """)
    void shouldEndWithTheLocalCloseOnEachDayOfAYear(String zones, String day, LocalTime close) {
        for (String zone : zones.split(" ")) {
            List<ScheduledStep> steps = steps(zone, "weekdays: Mon-Sun", day);
            for (LocalDate date = LocalDate.of(2027, 1, 7); date.getYear() == 2027; date = date.plusDays(1)) {
                LocalDateTime expected =
                        date.plusDays(close.equals(LocalTime.MIDNIGHT) ? 1 : 0).atTime(close);
                assertEquals(expected, end(zone, steps, date), zone);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"Pacific/Auckland", "America/Chicago", "UTC"})
    void shouldEndWithTheLastCloseBeforeAHolidayAndWithAnEarlyClose(String zone) {
        List<ScheduledStep> steps = steps(
                zone, "holidays: 2027-01-18;until: 2027-01-21", DAYTIME + ";day 2027-01-15:;10:00-12:45 continuous");

        for (int day = 15; day <= 18; day++) {
            assertEquals(LocalDateTime.of(2027, 1, 15, 12, 45), end(zone, steps, LocalDate.of(2027, 1, day)));
        }
        assertEquals(LocalDateTime.of(2027, 1, 21, 17, 0), end(zone, steps, LocalDate.of(2027, 1, 21)));
        assertEquals(LocalDateTime.of(2027, 1, 23, 0, 0), end(zone, steps, LocalDate.of(2027, 1, 22)));
        assertEquals(LocalDateTime.of(2028, 1, 2, 0, 0), end(zone, steps, LocalDate.of(2028, 1, 1)));
    }

    /** The steps begin on Tuesday, 5 January, at 08:00 in Chicago. Its clocks change on Sunday, 14 March. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Sun-Thu | 17:00-16:00 continuous                       | 2027-03-12 | 2027-03-12T16:00
            Sun-Thu | 17:00-16:00 continuous                       | 2027-03-13 | 2027-03-12T16:00
            Sun-Thu | 17:00-16:00 continuous                       | 2027-03-14 | 2027-03-15T00:00
            Mon-Fri | 05:00-07:00 continuous                       | 2027-01-05 | 2027-01-06T00:00
            Mon-Fri | 05:00-09:00 continuous                       | 2027-01-05 | 2027-01-05T09:00
            Mon-Fri | 19:00-20:00 pre-open;20:00-04:00 continuous  | 2027-01-05 | 2027-01-06T00:00
            """)
    void shouldEndAtMidnightOnlyWithoutACloseToEndWith(
            String weekdays, String day, LocalDate date, LocalDateTime expected) {
        String zone = "America/Chicago";
        assertEquals(expected, end(zone, steps(zone, "weekdays: " + weekdays, day), date));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Mars/Olympus"})
    void shouldRejectACalendarWhoseZoneIsUnknown(String zone) {
        List<ScheduledStep> steps = steps("UTC", "", DAYTIME);
        String message = assertThrows(IllegalArgumentException.class, () -> end(zone, steps, LocalDate.of(2027, 1, 13)))
                .getMessage();
        assertTrue(message.contains("loads that calendar again"), message);
    }
}
