package org.tallystick.client.calendar;

import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.List;
import org.tallystick.codecs.types.TradingPhase;

/**
 * The trading phases that a calendar file gives one date.
 *
 * @param date    the local date on which the trading day begins
 * @param reason  why the date has these phases or none, as text for people
 * @param periods the phases in order of time; empty for a date without trading
 */
public record CalendarDay(LocalDate date, String reason, List<Period> periods) {
    /**
     * One phase of a trading day.
     *
     * @param start            the start of the phase, in the calendar's time zone
     * @param end              the end of the phase before any random delay, in the calendar's time zone
     * @param phase            the trading phase in force
     * @param randomEndSeconds the greatest random delay of the end; 0 for none
     * @param uncrosses        whether the phase ends with an auction's uncross
     * @param expiresDayOrders whether day orders expire at the end of the phase
     */
    public record Period(
            ZonedDateTime start,
            ZonedDateTime end,
            TradingPhase phase,
            int randomEndSeconds,
            boolean uncrosses,
            boolean expiresDayOrders) {}
}
