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
 * One {@code CalendarRequest}: it replaces the steps of a calendar from an instant on.
 *
 * @param calendar   its name: 1 to 24 printable ASCII characters without a blank
 * @param fromTimeNs steps at or after it are replaced; {@link ExchangeCommands#ABSENT} for all
 * @param steps      at most 64, in the order of their times
 */
// PMD does not see that Javadoc belongs to a compact constructor, and the compiler requires it there.
@SuppressWarnings("PMD.DanglingJavadoc")
public record CalendarMessage(String calendar, long fromTimeNs, List<ScheduledStep> steps) {
    /**
     * Checks the name and the number of steps.
     *
     * @param calendar   its name
     * @param fromTimeNs steps at or after it are replaced
     * @param steps      are copied
     * @throws IllegalArgumentException for a name that cannot be, or too many steps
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
     * {@return the messages that load steps, to be sent in their order} Each ends with the close of a day where it has one. So
     * an upload that breaks off leaves a shorter calendar of whole days, and it can be repeated from its beginning.
     *
     * @param calendar its name
     * @param from     the present, or the beginning of a flow. The old steps from then on are replaced, or from the first new
     *                 step if that is earlier
     * @param steps    as {@link TradingCalendar#steps} returns them
     * @throws CalendarException for a name that cannot be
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
     * Sends it; needs a key with role market. The response is an {@code AdminReport}.
     *
     * @param session of an operator
     * @return clientSeq or a negative result
     */
    public long send(ExchangeCommands session) {
        return session.calendar(calendar, fromTimeNs, steps);
    }
}
