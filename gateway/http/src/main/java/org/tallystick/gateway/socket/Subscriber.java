package org.tallystick.gateway.socket;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.ApiText;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.Caller;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.market.RecordedDay;
import org.tallystick.gateway.market.Sparse;

/** One client's requests and subscriptions. Only the hub's thread uses it. */
final class Subscriber {
    private static final int WRITE_BYTES = 1 << 20;
    private static final double MIN_SPEED = 0.01;
    private static final double MAX_SPEED = 10_000;
    private static final Set<String> FIELDS = Set.of(
            "op", "id", "channel", "asset", "interval", "account", "resume", "history", "playing", "speed", "seek");

    final SocketLink link;
    private final Caller caller;
    private final Map<ChannelName, ChannelCursor> cursors = new LinkedHashMap<>();
    private final List<byte[]> outgoing = new ArrayList<>();
    private long outgoingBytes;
    private long beats = -1;
    private long playerChanges = -1;

    /** The caller is null for the public. */
    Subscriber(SocketLink link, Caller caller) {
        this.link = link;
        this.caller = caller;
    }

    /** Gathers what is due, while the market stands still. A reader whose last write is under way is passed over. */
    void gather(Tick tick) {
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
            add(tick, ApiJson.bytes(answer(request, tick)));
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

    /** Adds at least one message that is due, so that no channel starves another; false where the subscription ends. */
    private boolean advance(ChannelCursor cursor, Tick tick) {
        if (cursor.isOverrun(tick)) {
            link.fail(CloseCode.SLOW_READER);
            return true;
        }
        for (Tick.Encoded message = cursor.next(tick);
                message != null;
                message = outgoingBytes < WRITE_BYTES ? cursor.next(tick) : null) {
            add(tick, message.bytes());
            if (message.seq() == Tick.SNAPSHOT) {
                return false;
            }
        }
        return true;
    }

    private void add(Tick tick, byte[] message) {
        outgoing.add(message);
        outgoingBytes += message.length;
        tick.pendingBytes += message.length;
    }

    /** Writes what was gathered. The user is checked after the gathering, so nothing later than a revocation goes out. */
    void send(long nowNs) {
        if (!outgoing.isEmpty()) {
            if (caller == null || caller.isValid()) {
                link.write(outgoing, outgoingBytes, nowNs);
            } else {
                link.fail(CloseCode.UNAUTHENTICATED);
            }
            outgoing.clear();
            outgoingBytes = 0;
        }
        link.watch(nowNs);
    }

    private ObjectNode answer(byte[] bytes, Tick tick) {
        ObjectNode request = ApiJson.object();
        ObjectNode answer;
        try {
            request = ApiJson.parse(bytes);
            answer = obey(request, tick);
        } catch (ApiException e) {
            answer = Sparse.object().put("type", "error");
            for (Map.Entry<String, JsonNode> field : e.body().properties()) {
                answer.set(field.getKey(), field.getValue());
            }
        }
        return answer.set("id", request.get("id"));
    }

    private ObjectNode obey(ObjectNode request, Tick tick) {
        String op = ChannelName.required(request, "op");
        // A misspelt "resume" would be a silent gap.
        request.fieldNames().forEachRemaining(field -> {
            if (!FIELDS.contains(field)) {
                throw ApiException.badValue(
                        field,
                        "no request has the field " + ApiException.quote(field) + "; there are "
                                + String.join(", ", new TreeSet<>(FIELDS)));
            }
        });
        return switch (op) {
            case "subscribe" -> subscribe(request, tick);
            case "unsubscribe" -> {
                ChannelName name = ChannelName.of(request, tick.market, caller);
                cursors.remove(name);
                yield name.message("unsubscribed");
            }
            case "ping" -> Sparse.object().put("type", "pong");
            case "replay" -> replay(request, tick.day);
            default ->
                throw ApiException.badValue(
                        "op",
                        "op must be subscribe, unsubscribe, ping, replay, makeOrder, replaceOrder, reduceOrder or cancelOrder, not "
                                + ApiException.quote(op));
        };
    }

    private ObjectNode subscribe(ObjectNode request, Tick tick) {
        ChannelName name = ChannelName.of(request, tick.market, caller);
        long resume = request.hasNonNull("resume")
                ? Call.wholeNumber("resume", request.get("resume").asText(), 0, Long.MAX_VALUE)
                : Tick.SNAPSHOT;
        if (name.kind().isPrivate() && (caller == null || !caller.may(RouteRole.VIEW))) {
            throw new ApiException(
                    403,
                    caller == null ? "UNAUTHENTICATED" : "MISSING_ROLE",
                    "the channel " + name.kind().text() + " is private: connect as a user with the role view or trade",
                    "channel");
        }
        if (cursors.size() == SocketLimits.SUBSCRIPTIONS && !cursors.containsKey(name)) {
            throw new ApiException(
                    429,
                    "TOO_MANY_SUBSCRIPTIONS",
                    "a socket has at most " + SocketLimits.SUBSCRIPTIONS
                            + " subscriptions: end one, or open another socket");
        }
        boolean isOfOtherHistory = request.hasNonNull("history")
                ? Call.wholeNumber("history", request.get("history").asText(), 0, Long.MAX_VALUE) < tick.loss.timeMs()
                : tick.loss.mayHaveLost(resume, tick.seq);
        ChannelCursor cursor = new ChannelCursor(name, caller == null ? 0 : caller.participantId(), resume, tick);
        if (resume != Tick.SNAPSHOT && isOfOtherHistory) {
            cursor.restart(CloseCode.OTHER_HISTORY.name());
        }
        cursors.put(name, cursor);
        return name.message("subscribed");
    }

    private static ObjectNode replay(ObjectNode request, RecordedDay day) {
        if (day == null) {
            throw ApiException.badValue(
                    "op", "this gateway serves a live market; tally gateway --recorded plays a day");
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
                request.has("seek") ? ApiText.lastNsOf(ApiText.timeNs("seek", ApiText.of(request.get("seek")))) : null);
        return Sparse.object().put("type", "ok");
    }
}
