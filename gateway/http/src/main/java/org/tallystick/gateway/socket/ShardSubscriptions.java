package org.tallystick.gateway.socket;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.ApiText;
import org.tallystick.gateway.http.Caller;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.market.Channel;
import org.tallystick.gateway.market.Sparse;

/**
 * One client's subscriptions on one shard. They wait while it is unavailable, and resume with the gateway's next market
 * of it.
 */
final class ShardSubscriptions {
    /** It has no cursor before the shard serves and knows the user. */
    private static final class Subscription {
        long resume;
        long history;
        ChannelCursor cursor;
        boolean isRefused;
        boolean mayHaveMoved;
    }

    /** The user as this shard knows him; null for the public, and where it does not. */
    Caller user;

    private final Map<ChannelName, Subscription> all = new LinkedHashMap<>();
    private final int shard;
    private Tick tick;

    /** What the last round with a heartbeat has found; null where the shard did not serve. */
    private ObjectNode beat;

    ShardSubscriptions(int shard) {
        this.shard = shard;
    }

    Set<ChannelName> names() {
        return all.keySet();
    }

    void subscribe(ChannelName name, long resume, long history, boolean mayHaveMoved) {
        Subscription subscription = new Subscription();
        subscription.resume = resume;
        subscription.history = history;
        subscription.mayHaveMoved = mayHaveMoved;
        all.put(name, subscription);
    }

    /** Takes the shard's present tick, or null. Cursors of an earlier market are resumed as a client would do it. */
    void follow(Tick present) {
        beat = null;
        if (Objects.equals(tick, present)) {
            return;
        }
        for (Subscription each : all.values()) {
            if (each.cursor != null) {
                each.resume = each.cursor.seq();
                each.history = tick.loss.timeMs();
                each.cursor = null;
            }
        }
        tick = present;
        user = null;
    }

    /** Gathers what is due, while the shard's market is paused. */
    void gather(Subscriber subscriber, ShardFeeds.Feed feed, boolean isBeatDue) {
        all.entrySet().removeIf(entry -> {
            Subscription each = entry.getValue();
            if (each.cursor == null && (isBeatDue || !each.isRefused)) {
                open(entry.getKey(), each, subscriber, feed);
            }
            return each.cursor != null && !subscriber.advance(each.cursor, tick);
        });
        if (isBeatDue) {
            long completeSeq = all.values().stream()
                    .mapToLong(each -> each.cursor == null ? each.resume : each.cursor.completeSeq(tick))
                    .min()
                    .orElse(tick.seq);
            beat = Sparse.object()
                    .put("shard", shard)
                    .put("seq", Math.max(0, completeSeq))
                    .put("time", ApiText.time(tick.timeNs))
                    .put("live", tick.market.isLive());
        }
    }

    void hold() {
        for (Subscription each : all.values()) {
            if (each.cursor != null) {
                each.cursor.hold(tick);
            }
        }
    }

    /** A definition or a key may reach this shard later than the others, so a rejected subscription is retried. */
    private void open(ChannelName name, Subscription subscription, Subscriber subscriber, ShardFeeds.Feed feed) {
        if (user == null && name.kind().isPrivate()) {
            user = feed.callers().apply(subscriber.caller);
        }
        RejectReason lack = lackOf(name);
        if (lack == RejectReason.NONE) {
            subscription.cursor = Subscriber.open(name, user, subscription.resume, subscription.history, tick);
            if (subscription.mayHaveMoved) {
                subscription.cursor.restart(Channel.REDEFINED);
            }
        } else if (!subscription.isRefused) {
            subscription.isRefused = true;
            subscriber.add(
                    tick,
                    ApiJson.bytes(
                            tick.message(name, "error")
                                    .put("code", lack.name())
                                    .put(
                                            "message",
                                            "shard " + shard
                                                    + " does not know the user or account of this channel;"
                                                    + " its data comes when it does. 'tally shards check' shows what differs")));
        }
    }

    private RejectReason lackOf(ChannelName name) {
        if (!name.kind().isPrivate()) {
            return RejectReason.NONE;
        }
        if (user == null || !user.isValid() || !user.may(RouteRole.VIEW)) {
            return RejectReason.UNKNOWN_PARTICIPANT;
        }
        boolean isOwn = name.accountId() == 0
                || tick.market.participant(user.participantId()).accounts().stream()
                        .anyMatch(account -> account.id() == name.accountId());
        return isOwn ? RejectReason.NONE : RejectReason.UNKNOWN_ACCOUNT;
    }

    /** Its part of this round's heartbeat. */
    ObjectNode beat() {
        return beat == null ? Sparse.object().put("shard", shard).put("live", false) : beat;
    }
}
