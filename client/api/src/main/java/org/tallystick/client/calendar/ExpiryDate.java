package org.tallystick.client.calendar;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.types.TradingPhase;

/**
 * Finds the close of a local date among a calendar's steps, at which an order that is good till that date ends.
 *
 * <p>The log has no time zone, so the trading hours stand in for it. A market's date changes during its daily pause, and zones
 * reach from UTC-8 to UTC+13. A pause before 08:30 UTC therefore ends the previous date of an American or European market, and a
 * later one ends the same date of an Asian or Pacific market. Hours that suit both are rejected.
 */
@InternalApi
public final class ExpiryDate {
    private static final long HOUR_S = 3_600;
    private static final long DAY_S = 24 * HOUR_S;

    /** The sessions this near to the date show the trading hours, also around holidays. */
    private static final long WINDOW_S = 8 * DAY_S;

    /** The time of day in UTC that separates the pauses of western markets from those of eastern ones. */
    private static final long DATE_LINE_S = 8 * HOUR_S + HOUR_S / 2;

    /** The {@link Hours#concentration} of a market that trades 16 hours a day. */
    private static final double DAYTIME_CONCENTRATION = 0.4;

    /** A session of this length fills a local date from midnight to midnight. */
    private static final long WHOLE_DAY_S = DAY_S - HOUR_S / 4;

    /** {@code endNs} is behind the uncross of a closing auction. */
    private record Session(long openS, long closeS, long endNs) {
        long lengthS() {
            return closeS - openS;
        }
    }

    /** The circular mean of the trading hours. The concentration is 1 for an instant, and 0 for all hours of the day. */
    private record Hours(long middleS, double concentration) {
        static Hours of(List<Session> sessions) {
            double perSecond = 2 * Math.PI / DAY_S;
            double x = 0;
            double y = 0;
            double total = 0;
            for (Session each : sessions) {
                x += Math.sin(each.closeS * perSecond) - Math.sin(each.openS * perSecond);
                y += Math.cos(each.openS * perSecond) - Math.cos(each.closeS * perSecond);
                total += each.lengthS() * perSecond;
            }
            return new Hours(Math.round(Math.atan2(y, x) / perSecond), Math.hypot(x, y) / total);
        }
    }

    private ExpiryDate() {}

    /**
     * {@return whether the steps up to one suffice for a date}
     *
     * @param date the last day of an order
     * @param step the latest step that is known
     */
    public static boolean isCoveredBy(LocalDate date, ScheduledStep step) {
        return seconds(step) > date.toEpochDay() * DAY_S + WINDOW_S;
    }

    /**
     * {@return the last close on or before a local date, in nanoseconds since the epoch}
     *
     * @param date  the last day of an order
     * @param steps the upcoming steps of the instrument's calendar, at least one
     * @throws IllegalArgumentException if the close has passed or cannot be known; the message is a clause that says why
     */
    public static long endNs(LocalDate date, List<ScheduledStep> steps) {
        long dateS = date.toEpochDay() * DAY_S;
        List<Session> sessions = sessionsOf(steps);
        List<Session> near = sessions.stream()
                .filter(each -> each.lengthS() > 0 && Math.abs(each.closeS - dateS) <= WINDOW_S)
                .toList();
        require(!near.isEmpty(), "the instrument's calendar has no trading around that date");
        long changeS = dateS + changeOfDateS(near);
        require(
                seconds(steps.get(steps.size() - 1)) > changeS - DAY_S,
                "the instrument's calendar ends before that date");
        return sessions.stream()
                .filter(each -> each.closeS <= changeS)
                .mapToLong(Session::endNs)
                .max()
                .orElseThrow(() -> new IllegalArgumentException("the instrument does not trade again by that date"));
    }

    /** When a local date's trading has ended and the next date's has not, from the start of that date in UTC. */
    private static long changeOfDateS(List<Session> sessions) {
        String unclear = "the instrument's trading hours do not show when that date ends";
        Hours hours = Hours.of(sessions);
        if (hours.concentration >= DAYTIME_CONCENTRATION) {
            long pauseS = afterDateLine(hours.middleS + DAY_S / 2);
            // A morning in New Zealand is an afternoon in California.
            require(pauseS >= DATE_LINE_S + 3 * HOUR_S, unclear);
            return pauseS;
        }
        Session longest = sessions.stream()
                .max(Comparator.comparingLong(Session::lengthS))
                .orElseThrow();
        long closeS = afterDateLine(longest.closeS);
        // An afternoon in Asia is a night in America. Of a day session and a night session, either may end the date.
        require(
                longest.lengthS() >= WHOLE_DAY_S || longest.lengthS() > 16 * HOUR_S && closeS < DAY_S + HOUR_S,
                unclear);
        // Daylight saving may move the close.
        return closeS + 2 * HOUR_S;
    }

    private static long afterDateLine(long timeS) {
        return DATE_LINE_S + Math.floorMod(timeS - DATE_LINE_S, DAY_S);
    }

    /** The first session may have begun before the steps. A halt belongs to a session only if trading resumes. */
    private static List<Session> sessionsOf(List<ScheduledStep> steps) {
        List<Session> sessions = new ArrayList<>();
        ScheduledStep open = steps.get(0);
        ScheduledStep close = null;
        boolean isAuction = false;
        for (ScheduledStep step : steps) {
            TradingPhase phase = step.phase();
            if (phase != TradingPhase.CLOSED && phase != TradingPhase.PRE_OPEN && phase != TradingPhase.HALTED) {
                open = open == null ? step : open;
                close = null;
                isAuction = phase != TradingPhase.CONTINUOUS;
            } else if (open != null) {
                close = close == null ? step : close;
                if (phase != TradingPhase.HALTED) {
                    long delayS = isAuction || close.randomEndSeconds() > 0 ? close.randomEndSeconds() + 1 : 0;
                    sessions.add(new Session(
                            seconds(open), seconds(close), close.timeNs() + TimeUnit.SECONDS.toNanos(delayS)));
                    open = null;
                }
            }
        }
        return sessions;
    }

    private static long seconds(ScheduledStep step) {
        return TimeUnit.NANOSECONDS.toSeconds(step.timeNs());
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
