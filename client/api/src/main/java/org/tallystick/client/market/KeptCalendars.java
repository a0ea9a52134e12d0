package org.tallystick.client.market;

import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.events.CalendarSetDecoder;
import org.tallystick.codecs.events.CalendarZoneSetDecoder;
import org.tallystick.codecs.types.TradingPhase;

/** The exchange's trading calendars, each with the scheduled phase changes (steps) that are still relevant. */
@InternalApi
public final class KeptCalendars {
    private final NavigableMap<String, NavigableMap<Long, ScheduledStep>> byName = new TreeMap<>();
    private final Map<String, String> zones = new HashMap<>();

    private KeptCalendars() {}

    /** {@return a new instance without any calendar} */
    public static KeptCalendars none() {
        return new KeptCalendars();
    }

    /**
     * Applies a change of a calendar, and drops that calendar's past steps except the latest.
     *
     * @param event replaces the calendar's steps from a given time on
     * @param nowNs the event's engine time, in nanoseconds since the epoch
     */
    public void onSet(CalendarSetDecoder event, long nowNs) {
        NavigableMap<Long, ScheduledStep> steps = byName.computeIfAbsent(event.calendar(), name -> new TreeMap<>());
        steps.tailMap(event.fromTime()).clear();
        for (CalendarSetDecoder.StepsDecoder step : event.steps()) {
            steps.put(
                    step.stepTime(),
                    new ScheduledStep(step.stepTime(), step.phase(), Math.max(0, step.randomEndSeconds())));
        }
        // The last step that is past stays, as in the exchange: a calendar that has run out still exists.
        steps.headMap(Objects.requireNonNullElse(steps.floorKey(nowNs), Long.MIN_VALUE))
                .clear();
        if (steps.isEmpty()) {
            byName.remove(event.calendar());
            zones.remove(event.calendar());
        }
    }

    void onZoneSet(CalendarZoneSetDecoder event) {
        zones.put(event.calendar(), event.zone());
    }

    /**
     * {@return the name of a calendar's time zone; empty if the log has none}
     *
     * @param name one of {@link #names}
     */
    public String zone(String name) {
        return zones.getOrDefault(name, "");
    }

    /** {@return a view of the calendars' names, in order} */
    public Set<String> names() {
        return Collections.unmodifiableSet(byName.keySet());
    }

    /**
     * {@return a read-only view of a calendar's steps, keyed by time in nanoseconds since the epoch}
     *
     * @param name one of {@link #names}
     */
    public NavigableMap<Long, ScheduledStep> steps(String name) {
        return Collections.unmodifiableNavigableMap(byName.get(name));
    }

    void write(DataOutput out) throws IOException {
        out.writeInt(byName.size());
        for (Map.Entry<String, NavigableMap<Long, ScheduledStep>> calendar : byName.entrySet()) {
            // A name has no spaces, so a zone can follow it, and states that were saved without zones have the same
            // format.
            String title = (calendar.getKey() + " " + zone(calendar.getKey())).stripTrailing();
            out.writeInt(title.length());
            out.writeBytes(title);
            out.writeInt(calendar.getValue().size());
            for (ScheduledStep step : calendar.getValue().values()) {
                out.writeLong(step.timeNs());
                out.writeShort(step.phase().value());
                out.writeInt(step.randomEndSeconds());
            }
        }
    }

    void read(ByteBuffer in) {
        for (int calendars = in.getInt(); calendars > 0; calendars--) {
            byte[] title = new byte[in.getInt()];
            in.get(title);
            NavigableMap<Long, ScheduledStep> steps = new TreeMap<>();
            for (int left = in.getInt(); left > 0; left--) {
                ScheduledStep step = new ScheduledStep(in.getLong(), TradingPhase.get(in.getShort()), in.getInt());
                steps.put(step.timeNs(), step);
            }
            String[] nameAndZone = new String(title, StandardCharsets.US_ASCII).split(" ", 2);
            byName.put(nameAndZone[0], steps);
            zones.put(nameAndZone[0], nameAndZone.length > 1 ? nameAndZone[1] : "");
        }
    }
}
