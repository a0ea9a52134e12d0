package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.tallystick.client.market.KeptCalendars;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiText;
import org.tallystick.gateway.http.Routes;

/** The exchange's calendars as JSON. */
record Calendars(KeptCalendars kept) {

    List<ObjectNode> all() {
        return kept.names().stream().map(this::named).toList();
    }

    private ObjectNode named(String name) {
        return Sparse.object()
                .put("calendar", name)
                .put("lastStep", ApiText.time(kept.steps(name).lastKey()));
    }

    /** A page of the steps after a time. */
    ObjectNode steps(String name, long afterNs, int limit) {
        if (!kept.names().contains(name)) {
            throw new ApiException(
                    404,
                    RejectReason.UNKNOWN_CALENDAR.name(),
                    "there is no calendar " + ApiException.quote(name) + "; " + Routes.PREFIX + "/calendars lists them",
                    "calendar");
        }
        ObjectNode json = named(name);
        ArrayNode page = json.putArray("steps");
        for (ScheduledStep step : kept.steps(name).tailMap(afterNs, false).values()) {
            if (page.size() == limit) {
                return json.set("next", page.get(limit - 1).get("time"));
            }
            page.add(Sparse.object()
                    .put("time", ApiText.time(step.timeNs()))
                    .put("phase", step.phase().name())
                    .put(
                            "randomEndSeconds",
                            step.randomEndSeconds() == 0 ? null : Integer.valueOf(step.randomEndSeconds())));
        }
        return json;
    }
}
