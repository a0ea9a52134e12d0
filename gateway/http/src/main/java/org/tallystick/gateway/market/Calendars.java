package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.events.CalendarSetDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.Routes;

/** The steps that the exchange's calendars have ahead. */
final class Calendars {
    private final Map<String, NavigableMap<Long, ScheduledStep>> byName = new TreeMap<>();

    void onSet(CalendarSetDecoder event, long nowNs) {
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
        }
    }

    List<ObjectNode> all() {
        return byName.keySet().stream().map(this::named).toList();
    }

    private ObjectNode named(String name) {
        return Sparse.object()
                .put("calendar", name)
                .put("lastStep", EngineTime.text(byName.get(name).lastKey()));
    }

    /** A page of the steps after a time. */
    ObjectNode steps(String name, long afterNs, int limit) {
        if (!byName.containsKey(name)) {
            throw new ApiException(
                    404,
                    RejectReason.UNKNOWN_CALENDAR.name(),
                    "there is no calendar " + ApiException.quote(name) + "; " + Routes.PREFIX + "/calendars lists them",
                    "calendar");
        }
        ObjectNode json = named(name);
        ArrayNode page = json.putArray("steps");
        for (ScheduledStep step : byName.get(name).tailMap(afterNs, false).values()) {
            if (page.size() == limit) {
                return json.set("next", page.get(limit - 1).get("time"));
            }
            page.add(Sparse.object()
                    .put("time", EngineTime.text(step.timeNs()))
                    .put("phase", step.phase().name())
                    .put(
                            "randomEndSeconds",
                            step.randomEndSeconds() == 0 ? null : Integer.valueOf(step.randomEndSeconds())));
        }
        return json;
    }
}
