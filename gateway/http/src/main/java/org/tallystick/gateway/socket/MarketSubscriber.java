package org.tallystick.gateway.socket;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.Map;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.ApiText;
import org.tallystick.gateway.http.Caller;
import org.tallystick.gateway.market.RecordedDay;
import org.tallystick.gateway.market.Sparse;

/** A client of an exchange of one cluster, or of a recorded day. */
final class MarketSubscriber extends Subscriber {
    private static final double MIN_SPEED = 0.01;
    private static final double MAX_SPEED = 10_000;

    private final Tick tick;
    private final Map<ChannelName, ChannelCursor> cursors = new LinkedHashMap<>();
    private long beats = -1;
    private long playerChanges = -1;

    MarketSubscriber(SocketLink link, Caller caller, Tick tick) {
        super(link, caller, FIELDS);
        this.tick = tick;
    }

    /** A reader whose last write is still in flight is skipped. */
    @Override
    void gather(Tick same) {
        if (!link.isWritable()) {
            return;
        }
        if (beats < 0) {
            beats = tick.beats;
            add(
                    tick,
                    ApiJson.bytes(Sparse.object()
                            .put("type", "hello")
                            .put("clusterID", ExportCheckpoint.hex(tick.market.clusterId()))
                            .put("history", tick.loss.timeMs())
                            .put("seq", tick.seq)
                            .put("participant", caller == null ? null : caller.participant())
                            .put("recorded", tick.day != null)));
        }
        for (byte[] request = link.request(); request != null; request = link.request()) {
            add(tick, ApiJson.bytes(answer(request)));
        }
        if (tick.day == null || !tick.day.isSeeking()) {
            cursors.values().removeIf(cursor -> !advance(cursor, tick));
        }
        if (tick.day != null && (beats != tick.beats || playerChanges != tick.day.changes())) {
            playerChanges = tick.day.changes();
            add(tick, ApiJson.bytes(tick.day.json()));
        }
        if (beats != tick.beats) {
            beats = tick.beats;
            long completeSeq = cursors.values().stream()
                    .mapToLong(cursor -> cursor.completeSeq(tick))
                    .min()
                    .orElse(tick.seq);
            add(tick, tick.heartbeat(Math.max(0, completeSeq)));
        }
    }

    @Override
    void hold(Tick same) {
        cursors.values().forEach(cursor -> cursor.hold(tick));
    }

    @Override
    ObjectNode subscribe(ObjectNode request) {
        ChannelName name = ChannelName.of(request, tick.market, caller);
        long resume = number("resume", request.get("resume"));
        requireAllowed(name, cursors.keySet());
        cursors.put(name, open(name, caller, resume, number("history", request.get("history")), tick));
        return name.message("subscribed");
    }

    @Override
    ObjectNode unsubscribe(ObjectNode request) {
        ChannelName name = ChannelName.of(request, tick.market, caller);
        cursors.remove(name);
        return name.message("unsubscribed");
    }

    @Override
    ObjectNode replay(ObjectNode request) {
        RecordedDay day = tick.day;
        if (day == null) {
            return super.replay(request);
        }
        JsonNode playing = request.get("playing");
        JsonNode speed = request.get("speed");
        if (playing != null && !playing.isBoolean()) {
            throw ApiException.badValue("playing", "playing must be true or false");
        }
        if (speed != null && !(speed.asDouble() >= MIN_SPEED && speed.asDouble() <= MAX_SPEED)) {
            throw ApiException.badValue(
                    "speed", "speed must be from 0.01 to 10000, not " + ApiException.quote(speed.asText()));
        }
        day.control(
                playing == null ? null : playing.asBoolean(),
                speed == null ? null : speed.asDouble(),
                request.has("seek") ? ApiText.timeNs("seek", ApiText.of(request.get("seek"))) : null);
        return Sparse.object().put("type", "ok");
    }
}
