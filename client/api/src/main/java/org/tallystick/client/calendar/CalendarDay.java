package org.tallystick.client.calendar;

import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.List;
import org.tallystick.codecs.types.TradingPhase;

/**
 * What a calendar file means for one date, under the newest rules.
 *
 * @param date    on which the day begins
 * @param reason  why it has these phases or none, for people to read
 * @param periods in order; empty for a date without trading
 */
public record CalendarDay(LocalDate date, String reason, List<Period> periods) {
    /**
     * One phase of a day.
     *
     * @param start            in the calendar's zone
     * @param end              likewise, before any random delay
     * @param phase            in force
     * @param randomEndSeconds greatest random delay of its end; 0 for none
     * @param uncrosses        whether it ends with an uncross
     * @param expiresDayOrders whether day orders expire at its end
     */
    public record Period(
            ZonedDateTime start,
            ZonedDateTime end,
            TradingPhase phase,
            int randomEndSeconds,
            boolean uncrosses,
            boolean expiresDayOrders) {}
}
