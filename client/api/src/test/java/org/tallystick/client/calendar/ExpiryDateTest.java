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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.client.protection.ScheduledStep;

/** An order that is good till a date ends with that date's local close, which is found without the zone. */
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
        return LocalDateTime.ofInstant(Instant.EPOCH.plusNanos(ExpiryDate.endNs(date, steps)), ZoneId.of(zone));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Pacific/Auckland America/Chicago UTC Asia/Tokyo Europe/Berlin | 10:00-17:00 continuous | 17:00
            Pacific/Auckland America/Chicago UTC | 00:00-10:00 pre-open;10:00-17:00 continuous;17:00-00:00 pre-open | 17:00
            Pacific/Auckland America/Chicago UTC | 00:00-00:00 continuous | 00:00
            America/Chicago UTC | 17:00-15:15 continuous;15:15-15:30 halted;15:30-16:00 continuous | 16:00
            America/New_York Asia/Kolkata | 09:00-16:00 continuous;16:00-16:05 closing-auction random 30s | 16:05:31
            Asia/Shanghai Australia/Sydney | 09:30-11:30 continuous;11:30-13:00 closed;13:00-15:00 continuous | 15:00
            America/Los_Angeles | 06:30-13:00 continuous | 13:00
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
        assertRejected("ends before", steps, LocalDate.of(2027, 1, 22));
        assertRejected("no trading around", steps, LocalDate.of(2028, 1, 1));
        assertRejected("does not trade again", steps, LocalDate.of(2027, 1, 4));
    }

    @Test
    void shouldRejectHoursThatSuitBothSidesOfTheDateLine() {
        LocalDate date = LocalDate.of(2027, 1, 13);
        for (String[] each : new String[][] {
            {"America/Los_Angeles", DAYTIME},
            {"Australia/Sydney", "17:10-16:30 continuous"},
            {"Asia/Tokyo", "08:45-15:45 continuous;15:45-17:00 closed;17:00-06:00 continuous"}
        }) {
            assertRejected("do not show", steps(each[0], "", each[1]), date);
        }
    }

    private static void assertRejected(String cause, List<ScheduledStep> steps, LocalDate date) {
        String message = assertThrows(IllegalArgumentException.class, () -> ExpiryDate.endNs(date, steps))
                .getMessage();
        assertTrue(message.contains(cause), message);
    }
}
