package org.tallystick.gateway.socket;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.ApiText;
import org.tallystick.gateway.http.Caller;
import org.tallystick.gateway.market.Party;
import org.tallystick.gateway.market.Sparse;

/** A client of an exchange of shards. A channel of an instrument comes from its shard, and any other from each. */
final class ShardSubscriber extends Subscriber {
    private static final String SHARD = "shard";
    private static final String TYPE = "type";
    private static final String LIVE = "live";
    private static final String RESUME = "resume";
    private static final Set<String> WITH_SHARD =
            Stream.concat(FIELDS.stream(), Stream.of(SHARD)).collect(Collectors.toUnmodifiableSet());

    private final ShardTicks shards;
    private final Map<Integer, ShardSubscriptions> byShard = new TreeMap<>();

    /** The user on each shard that has added to the next write. */
    private final List<Caller> readers = new ArrayList<>();

    private List<ShardTicks.State> told;
    private long beats;
    private boolean isInRound;

    ShardSubscriber(SocketLink link, Caller caller, ShardTicks shards) {
        super(link, caller, WITH_SHARD);
        this.shards = shards;
    }

    /** A reader whose last write is still in flight is skipped. */
    @Override
    void begin() {
        isInRound = link.isWritable();
        readers.clear();
        if (isInRound) {
            tellStates();
            for (byte[] request = link.request(); request != null; request = link.request()) {
                add(ApiJson.bytes(answer(request)));
            }
        }
        byShard.values().removeIf(each -> each.names().isEmpty());
        byShard.forEach((shard, each) -> each.follow(shards.tick(shard)));
    }

    private void tellStates() {
        if (told == null) {
            beats = shards.beats;
            add(ApiJson.bytes(hello()));
        } else if (!told.equals(shards.states)) {
            shards.states.stream()
                    .filter(state -> !told.contains(state))
                    .forEach(state ->
                            add(ApiJson.bytes(state.addTo(Sparse.object().put(TYPE, SHARD)))));
        }
        told = shards.states;
    }

    private ObjectNode hello() {
        ObjectNode hello = Sparse.object()
                .put(TYPE, "hello")
                .put("clusterID", "shards")
                .put(
                        "history",
                        shards.states.stream()
                                .mapToLong(ShardTicks.State::historyMs)
                                .max()
                                .orElse(0))
                .put("participant", caller == null ? null : caller.participant())
                .put("recorded", false);
        ArrayNode states = hello.putArray("shards");
        shards.states.forEach(state -> states.add(state.addTo(Sparse.object())));
        return hello;
    }

    @Override
    void gather(Tick tick) {
        ShardSubscriptions subscriptions = byShard.get(tick.shard);
        if (isInRound && subscriptions != null) {
            long before = tick.pendingBytes;
            subscriptions.gather(this, shards.feed(tick.shard), beats != shards.beats);
            if (tick.pendingBytes > before && subscriptions.user != null) {
                readers.add(subscriptions.user);
            }
        }
    }

    @Override
    void hold(Tick tick) {
        ShardSubscriptions subscriptions = byShard.get(tick.shard);
        if (subscriptions != null) {
            subscriptions.hold();
        }
    }

    /** A client of one shard finds that shard's figures where a client of one cluster does. */
    @Override
    void end() {
        if (!isInRound || beats == shards.beats) {
            return;
        }
        beats = shards.beats;
        List<ObjectNode> parts =
                byShard.values().stream().map(ShardSubscriptions::beat).toList();
        boolean isLive = parts.isEmpty()
                ? shards.states.stream().anyMatch(ShardTicks.State::isServing)
                : parts.stream().allMatch(part -> part.get(LIVE).asBoolean());
        ObjectNode heartbeat = Sparse.object()
                .put(TYPE, "heartbeat")
                .put("time", ApiText.time(shards.timeNs()))
                .put(LIVE, isLive);
        if (parts.size() == 1) {
            heartbeat.setAll(parts.get(0));
        }
        heartbeat.putArray("shards").addAll(parts);
        add(ApiJson.bytes(heartbeat));
    }

    @Override
    boolean isValid() {
        return super.isValid() && readers.stream().allMatch(Caller::isValid);
    }

    @Override
    ObjectNode subscribe(ObjectNode request) {
        Topic topic = topicOf(request);
        Map<Integer, Long> resumes = resumes(request.path(RESUME), topic.shards);
        requireAllowed(
                topic.name,
                byShard.values().stream().flatMap(each -> each.names().stream()).collect(Collectors.toSet()));
        long history = number("history", request.get("history"));
        ObjectNode answer = topic.message("subscribed");
        for (int shard : topic.shards) {
            byShard.computeIfAbsent(shard, ShardSubscriptions::new)
                    .subscribe(
                            topic.name,
                            resumes.getOrDefault(shard, Tick.SNAPSHOT),
                            history,
                            mayHaveMoved(request, topic));
            if (!shards.feed(shard).isServing()) {
                answer.withArrayProperty("missingShards").add(shard);
            }
        }
        return answer;
    }

    /** A number to resume from that names no shard may be of the shard that had the ticker before. */
    private boolean mayHaveMoved(ObjectNode request, Topic topic) {
        return request.hasNonNull(RESUME)
                && !request.get(RESUME).isObject()
                && !request.hasNonNull(SHARD)
                && topic.name.ticker() != null
                && shards.feeds().stream()
                        .anyMatch(feed -> feed.market() != null
                                && !topic.shards.contains(feed.shard())
                                && feed.market().listings().justDelisted(topic.name.ticker()) != null);
    }

    private Map<Integer, Long> resumes(JsonNode resume, List<Integer> wanted) {
        if (resume.isObject()) {
            Map<Integer, Long> byNumber = new HashMap<>();
            resume.properties()
                    .forEach(
                            each -> byNumber.put(shards.source.number(each.getKey()), number(RESUME, each.getValue())));
            return byNumber;
        }
        if (resume.isMissingNode() || resume.isNull()) {
            return Map.of();
        }
        if (wanted.size() > 1) {
            throw ApiException.badValue(
                    RESUME,
                    "each shard counts its own events: give shard, or resume as an object like {\"0\":812,\"1\":77}");
        }
        return Map.of(wanted.get(0), number(RESUME, resume));
    }

    @Override
    ObjectNode unsubscribe(ObjectNode request) {
        Topic topic = topicOf(request);
        topic.shards.stream()
                .filter(byShard::containsKey)
                .forEach(shard -> byShard.get(shard).names().remove(topic.name));
        return topic.message("unsubscribed");
    }

    private record Topic(ChannelName name, List<Integer> shards) {
        ObjectNode message(String type) {
            return name.message(type).put(SHARD, shards.size() == 1 ? shards.get(0) : null);
        }
    }

    private Topic topicOf(ObjectNode request) {
        Integer named = request.hasNonNull(SHARD)
                ? Integer.valueOf(shards.source.number(request.get(SHARD).asText()))
                : null;
        List<Integer> wanted = new ArrayList<>();
        ChannelName name = ChannelName.of(
                request,
                caller,
                asset -> {
                    ShardFeeds.Listing listing = shards.source.listing(asset, named);
                    wanted.add(listing.shard());
                    return listing;
                },
                this::party);
        if (wanted.isEmpty()) {
            shards.feeds().stream()
                    .map(ShardFeeds.Feed::shard)
                    .filter(shard -> named == null || named.equals(shard))
                    .forEach(wanted::add);
        }
        return new Topic(name, wanted);
    }

    /** Accounts have equal ids on all shards. A shard that was unavailable may lack the newest. */
    private Party party() {
        return shards.feeds().stream()
                .filter(feed -> feed.market() != null)
                .map(feed -> feed.market().participant(caller.participant()))
                .filter(Objects::nonNull)
                .max(Comparator.comparingInt(party -> party.accounts().size()))
                .orElseThrow(() -> ApiException.unavailable("no shard that knows the user's accounts serves now"));
    }
}
