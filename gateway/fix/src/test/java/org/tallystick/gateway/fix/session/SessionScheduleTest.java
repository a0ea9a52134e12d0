package org.tallystick.gateway.fix.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SessionScheduleTest {
    @ParameterizedTest
    @CsvSource({
        "00:00, 2027-01-08T00:00, 2027-01-08T00:00, 2027-01-09T00:00",
        "8:00-17:30, 2027-01-08T17:30, 2027-01-09T08:00, 2027-01-09T17:30",
        "22:00 - 06:00 Asia/Tokyo, 2027-01-08T20:00, 2027-01-08T13:00, 2027-01-08T21:00",
        "17:00 America/New_York, 2027-03-14T12:00, 2027-03-13T22:00, 2027-03-14T21:00",
        "Sun 17:00-Fri 17:00, 2027-01-08T16:59, 2027-01-03T17:00, 2027-01-08T17:00",
        "Sun 17:00-Fri 17:00, 2027-01-09T12:00, 2027-01-10T17:00, 2027-01-15T17:00",
        "saturday 12:00, 2027-01-09T11:00, 2027-01-02T12:00, 2027-01-09T12:00"
    })
    void shouldFindThePeriodOfATime(String text, String time, String start, String end) {
        SessionSchedule schedule = SessionSchedule.parse(text);

        assertEquals(new SessionSchedule.Period(millis(start), millis(end)), schedule.from(millis(time)));
        assertEquals(schedule, SessionSchedule.parse(schedule.toString()));
    }

    private static long millis(String time) {
        return Instant.parse(time + ":00Z").toEpochMilli();
    }

    @ParameterizedTest
    @CsvSource({
        "'', expected a schedule",
        "Mon 08:00-17:00, expected a schedule",
        "25:00, not a time from",
        "daily 08:00, not a weekday",
        "08:00 Mars, not a time zone"
    })
    void shouldSayWhatIsWrong(String text, String cause) {
        String message = assertThrows(IllegalArgumentException.class, () -> SessionSchedule.parse(text))
                .getMessage();

        assertTrue(message.contains(cause), message);
    }

    @Test
    void shouldEndTheSettingsOfAClientOneSecondEarly() {
        assertEquals(
                List.of("StartTime=17:00:00", "EndTime=16:59:59"),
                SessionSchedule.parse("17:00").quickFixSettings());
        assertEquals(
                List.of("StartTime=00:00:00", "EndTime=23:59:59", "StartDay=Sunday", "EndDay=Saturday"),
                SessionSchedule.parse("Sun 00:00").quickFixSettings());
    }
}
