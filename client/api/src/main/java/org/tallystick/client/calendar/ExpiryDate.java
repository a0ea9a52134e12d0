package org.tallystick.client.calendar;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.types.TradingPhase;

/** Finds the instant at which an order ends that is good till a date, in the time zone of its instrument's calendar. */
@InternalApi
public final class ExpiryDate {
    /**
     * An instrument's calendar from now on.
     *
     * @param zone  the name of the calendar's time zone; empty if the log has none
     * @param steps the upcoming steps, in order
     */
    public record Schedule(String zone, List<ScheduledStep> steps) {
        /** The schedule of an instrument without a calendar. */
        public static final Schedule NONE = new Schedule("", List.of());
    }

    private ExpiryDate() {}

    /**
     * {@return whether the steps up to one suffice for a date, in any time zone}
     *
     * @param date the last day of an order
     * @param step the latest step that is known
     */
    public static boolean isCoveredBy(LocalDate date, ScheduledStep step) {
        return step.timeNs() > startNs(date.plusDays(1), ZoneOffset.MIN);
    }

    /**
     * {@return the last close up to the midnight that ends a local date, in nanoseconds since the epoch} The result is
     * that midnight if no close is left until then, if the calendar ends earlier, or if the market trades through that
     * midnight without a close on the date.
     *
     * @param date     the last day of an order
     * @param schedule the calendar of the order's instrument
     * @throws IllegalArgumentException if the time zone is unknown; the message is a clause that says why
     */
    public static long endNs(LocalDate date, Schedule schedule) {
        ZoneId zone = zoneOf(schedule);
        long midnightNs = startNs(date.plusDays(1), zone);
        long endNs = midnightNs;
        boolean closesOnDate = false;
        boolean isOpen = !beginsWithOpening(schedule.steps());
        boolean isAuction = false;
        ScheduledStep stop = null;
        for (ScheduledStep step : schedule.steps()) {
            if (step.timeNs() > midnightNs) {
                return closesOnDate || !isOpen ? endNs : midnightNs;
            }
            if (trades(step)) {
                isOpen = true;
                isAuction = step.phase() != TradingPhase.CONTINUOUS;
                stop = null;
            } else if (isOpen) {
                // A halt is the close only if trading does not resume.
                stop = stop == null ? step : stop;
                if (step.phase() != TradingPhase.HALTED) {
                    isOpen = false;
                    closesOnDate = stop.timeNs() > startNs(date, zone);
                    endNs = afterUncross(stop, isAuction);
                }
            }
        }
        return closesOnDate && !isOpen ? endNs : midnightNs;
    }

    private static ZoneId zoneOf(Schedule schedule) {
        try {
            return ZoneId.of(schedule.zone());
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    "the time zone of the instrument's calendar is unknown until an operator loads that calendar again"
                            + " under version 7 of the rules",
                    e);
        }
    }

    /** Any other first step may end a session that began before the steps. */
    private static boolean beginsWithOpening(List<ScheduledStep> steps) {
        return steps.size() > 1 && steps.get(0).phase() == TradingPhase.PRE_OPEN && trades(steps.get(1));
    }

    private static boolean trades(ScheduledStep step) {
        TradingPhase phase = step.phase();
        return phase != TradingPhase.CLOSED && phase != TradingPhase.PRE_OPEN && phase != TradingPhase.HALTED;
    }

    private static long afterUncross(ScheduledStep close, boolean endsAuction) {
        long delayS = endsAuction || close.randomEndSeconds() > 0 ? close.randomEndSeconds() + 1 : 0;
        return close.timeNs() + TimeUnit.SECONDS.toNanos(delayS);
    }

    private static long startNs(LocalDate date, ZoneId zone) {
        return TimeUnit.SECONDS.toNanos(date.atStartOfDay(zone).toEpochSecond());
    }
}
