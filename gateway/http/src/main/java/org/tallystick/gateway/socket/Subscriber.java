package org.tallystick.gateway.socket;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.Caller;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.market.Sparse;

/** One client's requests and subscriptions. Only the hub's thread uses it. */
abstract class Subscriber {
    private static final int WRITE_BYTES = 1 << 20;
    private static final List<String> SUBSCRIPTION_FIELDS =
            List.of("channel", "asset", "interval", "account", "resume", "history");
    private static final List<String> REPLAY_FIELDS = List.of("playing", "speed", "seek");
    static final Set<String> FIELDS = Stream.of(List.of("op", "id"), SUBSCRIPTION_FIELDS, REPLAY_FIELDS)
            .flatMap(List::stream)
            .collect(Collectors.toUnmodifiableSet());

    final SocketLink link;
    final Caller caller;
    private final Set<String> fields;
    private final List<byte[]> outgoing = new ArrayList<>();
    private long outgoingBytes;

    /** The caller is null for the public. */
    Subscriber(SocketLink link, Caller caller, Set<String> fields) {
        this.fields = fields;
        this.link = link;
        this.caller = caller;
    }

    /** Begins its turn in a round, before any market is read. */
    void begin() {
        // One market needs nothing but its own turn.
    }

    /** Gathers what is due, while a market stands still. */
    abstract void gather(Tick tick);

    /** Names what it still needs of a market, also while its last write is under way. */
    abstract void hold(Tick tick);

    /** Ends its turn, after all markets were read. */
    void end() {
        // As at the beginning.
    }

    abstract ObjectNode subscribe(ObjectNode request);

    abstract ObjectNode unsubscribe(ObjectNode request);

    ObjectNode replay(ObjectNode request) {
        throw ApiException.badValue("op", "this gateway serves a live market; tally gateway --recorded plays a day");
    }

    /** Whether the user may still have what was gathered. */
    boolean isValid() {
        return caller == null || caller.isValid();
    }

    /** Adds at least one message that is due, so that no channel starves another; false where the subscription ends. */
    final boolean advance(ChannelCursor cursor, Tick tick) {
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

    final void add(byte[] message) {
        outgoing.add(message);
        outgoingBytes += message.length;
    }

    final void add(Tick tick, byte[] message) {
        add(message);
        tick.pendingBytes += message.length;
    }

    /** Writes what was gathered. The user is checked after the gathering, so nothing later than a revocation goes out. */
    void send(long nowNs) {
        if (!outgoing.isEmpty()) {
            if (isValid()) {
                link.write(outgoing, outgoingBytes, nowNs);
            } else {
                link.fail(CloseCode.UNAUTHENTICATED);
            }
            outgoing.clear();
            outgoingBytes = 0;
        }
        link.watch(nowNs);
    }

    final ObjectNode answer(byte[] bytes) {
        ObjectNode request = ApiJson.object();
        ObjectNode answer;
        try {
            request = ApiJson.parse(bytes);
            answer = obey(request);
        } catch (ApiException e) {
            answer = Sparse.object().put("type", "error");
            for (Map.Entry<String, JsonNode> field : e.body().properties()) {
                answer.set(field.getKey(), field.getValue());
            }
        }
        return answer.set("id", request.get("id"));
    }

    private ObjectNode obey(ObjectNode request) {
        String op = ChannelName.required(request, "op");
        // A misspelt "resume" would be a silent gap.
        request.fieldNames().forEachRemaining(field -> {
            if (!fields.contains(field)) {
                throw ApiException.badValue(
                        field,
                        "no request has the field " + ApiException.quote(field) + "; there are "
                                + String.join(", ", new TreeSet<>(fields)));
            }
        });
        for (String field : "replay".equals(op) ? SUBSCRIPTION_FIELDS : REPLAY_FIELDS) {
            if (request.hasNonNull(field)) {
                throw ApiException.badValue(field, "the op " + ApiException.quote(op) + " does not take " + field);
            }
        }
        return switch (op) {
            case "subscribe" -> subscribe(request);
            case "unsubscribe" -> unsubscribe(request);
            case "ping" -> Sparse.object().put("type", "pong");
            case "replay" -> replay(request);
            default ->
                throw ApiException.badValue(
                        "op",
                        "op must be subscribe, unsubscribe, ping, replay, makeOrder, replaceOrder, reduceOrder or cancelOrder, not "
                                + ApiException.quote(op));
        };
    }

    /** Refuses a channel that the user may not read, and a new one beyond the bound. */
    final void requireAllowed(ChannelName name, Set<ChannelName> subscribed) {
        if (name.kind().isPrivate() && (caller == null || !caller.may(RouteRole.VIEW))) {
            throw new ApiException(
                    403,
                    caller == null ? "UNAUTHENTICATED" : "MISSING_ROLE",
                    "the channel " + name.kind().text() + " is private: connect as a user with the role view or trade",
                    "channel");
        }
        if (subscribed.size() == SocketLimits.SUBSCRIPTIONS && !subscribed.contains(name)) {
            throw new ApiException(
                    429,
                    "TOO_MANY_SUBSCRIPTIONS",
                    "a socket has at most " + SocketLimits.SUBSCRIPTIONS
                            + " subscriptions: end one, or open another socket");
        }
    }

    /** A field of a request that is a whole number; {@link Tick#SNAPSHOT} where it is absent. */
    static long number(String field, JsonNode value) {
        return value == null || value.isNull()
                ? Tick.SNAPSHOT
                : Call.wholeNumber(field, value.asText(), 0, Long.MAX_VALUE);
    }

    /** A cursor that goes on after an event of a history. Both are negative where the request leaves them out. */
    static ChannelCursor open(ChannelName name, Caller user, long resume, long history, Tick tick) {
        boolean isOfOtherHistory =
                history >= 0 ? history < tick.loss.timeMs() : tick.loss.mayHaveLost(resume, tick.seq);
        ChannelCursor cursor = new ChannelCursor(name, user == null ? 0 : user.participantId(), resume, tick);
        if (resume != Tick.SNAPSHOT && isOfOtherHistory) {
            cursor.restart(CloseCode.OTHER_HISTORY.name());
        }
        return cursor;
    }
}
