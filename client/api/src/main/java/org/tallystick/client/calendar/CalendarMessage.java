package org.tallystick.client.calendar;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.CalendarRequestEncoder;
import org.tallystick.codecs.types.TradingPhase;

/**
 * One {@code CalendarRequest}, which replaces the steps of a trading calendar from a given time on.
 *
 * @param calendar   the calendar's name: 1 to 24 printable ASCII characters without spaces
 * @param fromTimeNs steps at or after this time, in nanoseconds since the epoch, are replaced;
 *                   {@link ExchangeCommands#ABSENT} replaces all
 * @param steps      at most 64 new steps, in order of time
 */
// PMD does not see that Javadoc belongs to a compact constructor, and the compiler requires it there.
@SuppressWarnings("PMD.DanglingJavadoc")
public record CalendarMessage(String calendar, long fromTimeNs, List<ScheduledStep> steps) {
    /**
     * Creates a message with a copy of the steps.
     *
     * @param calendar   the calendar's name: 1 to 24 printable ASCII characters without spaces
     * @param fromTimeNs steps at or after this time, in nanoseconds since the epoch, are replaced
     * @param steps      the new steps, in order of time
     * @throws IllegalArgumentException if the name is invalid, or there are more than 64 steps
     */
    public CalendarMessage {
        checkName(0, calendar);
        if (steps.size() > MessageLimits.MAX_STEPS_PER_MESSAGE) {
            throw new IllegalArgumentException(
                    "a message holds " + MessageLimits.MAX_STEPS_PER_MESSAGE + " steps, not " + steps.size());
        }
        steps = List.copyOf(steps);
    }

    static String checkName(int line, String name) {
        if (!name.matches("[!-~]{1," + CalendarRequestEncoder.calendarLength() + "}")) {
            throw new CalendarException(
                    line,
                    "name",
                    CalendarException.quoted(name) + " cannot name a calendar. Expected 1 to "
                            + CalendarRequestEncoder.calendarLength()
                            + " ASCII characters without a space, like 'name: equities'");
        }
        return name;
    }

    /**
     * Splits steps into the messages that load a calendar. Each message ends with the close of a day if possible. So an
     * interrupted upload leaves a shorter calendar of whole days, and can be repeated from the beginning.
     *
     * @param calendar the calendar's name
     * @param from     the current time, or the start of a replayed order flow. Old steps are replaced from this time
     *                 on, or from the first new step if that is earlier
     * @param steps    the steps, as {@link TradingCalendar#steps} returns them
     * @return at least one message, to be sent in order
     * @throws CalendarException if the name is invalid
     */
    public static List<CalendarMessage> of(String calendar, Instant from, List<ScheduledStep> steps) {
        List<CalendarMessage> messages = new ArrayList<>();
        int first = 0;
        do {
            int end = endOfMessage(steps, first);
            long stepNs = first < end ? steps.get(first).timeNs() : Long.MAX_VALUE;
            long fromNs = first == 0 ? Math.min(stepNs, ChronoUnit.NANOS.between(Instant.EPOCH, from)) : stepNs;
            messages.add(new CalendarMessage(calendar, Math.max(1, fromNs), steps.subList(first, end)));
            first = end;
        } while (first < steps.size());
        return messages;
    }

    private static int endOfMessage(List<ScheduledStep> steps, int first) {
        int full = first + MessageLimits.MAX_STEPS_PER_MESSAGE;
        if (full >= steps.size()) {
            return steps.size();
        }
        int end = full;
        while (end > first + 1 && steps.get(end - 1).phase() != TradingPhase.CLOSED) {
            end--;
        }
        return end > first + 1 ? end : full;
    }

    /**
     * Sends this message without waiting for the response, an {@code AdminReport}.
     *
     * @param session an operator's session, whose key has the role {@code market}
     * @return the message's {@code clientSeq}, or a negative result if nothing was sent
     */
    public long send(ExchangeCommands session) {
        return session.calendar(calendar, fromTimeNs, steps);
    }
}
