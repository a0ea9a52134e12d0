package org.tallystick.gateway.fix.session;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The schedules that a gateway gives to sessions.
 *
 * @param byName by SenderCompID(49), by participant, or for all under the empty name; an empty value removes a session's schedule
 */
public record ScheduleOptions(Map<String, Optional<SessionSchedule>> byName) {
    /** Every session keeps the schedule that it has, if any. */
    public static final ScheduleOptions UNSET = parse(List.of());

    /** Reads the values of {@code --schedule}: each a schedule or {@code none}, perhaps after a name and {@code =}. */
    public static ScheduleOptions parse(List<String> options) {
        Map<String, Optional<SessionSchedule>> byName = new TreeMap<>();
        for (String option : options) {
            int equals = option.lastIndexOf('=');
            String name = option.substring(0, Math.max(0, equals)).strip();
            String text = option.substring(equals + 1).strip();
            if (byName.containsKey(name)) {
                throw new IllegalArgumentException(
                        "--schedule is given twice for " + (name.isEmpty() ? "all sessions" : name));
            }
            try {
                byName.put(name, "none".equals(text) ? Optional.empty() : Optional.of(SessionSchedule.parse(text)));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("--schedule '" + option + "': " + e.getMessage(), e);
            }
        }
        return new ScheduleOptions(byName);
    }

    /** The schedule that a session is to have, given the one that it has. Null stands for none. */
    SessionSchedule of(FixLogon logon, SessionSchedule present) {
        return Stream.of(logon.compId(), logon.credential().participant(), "")
                .map(byName::get)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(Optional.ofNullable(present))
                .orElse(null);
    }
}
