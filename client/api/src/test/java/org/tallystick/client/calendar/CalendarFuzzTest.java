package org.tallystick.client.calendar;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.testing.Fuzzing;

/** Any calendar file gives steps that an exchange accepts, or is rejected with its place and cause. */
class CalendarFuzzTest {
    /** Shortly before the clocks change in New York and Berlin. */
    private static final Instant NOW = Instant.parse("2027-03-12T12:00:00Z");

    private static final Set<String> FIELDS_OF_THE_WHOLE_FILE = Set.of("file", "zone", "day", "ahead");

    static Stream<byte[]> files() {
        return Stream.of("""
                name: shares
                zone: Europe/Berlin  # a remark
                ahead: 3 weeks
                day:
                  08:00-08:50 pre-open
                  08:50-08:55 opening-auction random 30s
                  08:55-09:00 halted
                  09:00-17:30:15 continuous
                day 2027-03-18..2027-03-31, 2027-03-20:
                  09:00-14:00 continuous
                holidays: 2027-03-26..2027-03-29
                  2027-03-15
                """, """
                zone: America/New_York
                weekdays: Sat-Thu
                until: 2027-03-31
                day:
                  17:00-17:00 continuous
                day Mon, Wed:
                  17:00-16:50 continuous
                  16:50-17:00 closing-auction random 2min
                day Tue:
                  17:00-24:00 continuous
                  00:00-16:00 closed
                  16:00-17:00 pre-open random 1s
                """).map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("files")
    @FuzzTest
    void shouldReadOrRejectAnyCalendar(byte[] bytes) {
        try {
            TradingCalendar calendar = TradingCalendar.parse("c", new String(bytes, StandardCharsets.UTF_8));
            assertTrue(calendar.week(NOW).size() >= 7);
            calendar.openHolidays().forEach(day -> assertTrue(day.reason().contains("holiday")));
            assertLoadable(calendar.messages(NOW));
        } catch (CalendarException e) {
            Fuzzing.assertNamesCause(e, FIELDS_OF_THE_WHOLE_FILE.contains(e.field()) ? e.field() : "line " + e.line());
        }
    }

    @Test
    void shouldReadOrRejectMutatedCalendars() {
        files().forEach(bytes -> assertLoadable(TradingCalendar.parse("c", new String(bytes, StandardCharsets.UTF_8))
                .messages(NOW)));
        Fuzzing.mutate(500, files(), this::shouldReadOrRejectAnyCalendar);
    }

    private static void assertLoadable(List<CalendarMessage> messages) {
        long latestNs = 0;
        TradingPhase last = TradingPhase.NULL_VAL;
        for (CalendarMessage message : messages) {
            for (ScheduledStep step : message.steps()) {
                assertTrue(step.timeNs() > latestNs && step.timeNs() >= message.fromTimeNs(), step::toString);
                latestNs = step.timeNs() + TimeUnit.SECONDS.toNanos(step.randomEndSeconds());
                last = step.phase();
            }
        }
        assertEquals(TradingPhase.CLOSED, last);
    }
}
