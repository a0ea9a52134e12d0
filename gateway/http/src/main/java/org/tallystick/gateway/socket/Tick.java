package org.tallystick.gateway.socket;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.tallystick.archive.store.HistoryStart;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.ApiText;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.Channel;
import org.tallystick.gateway.market.HistoryLoss;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.RecordedDay;
import org.tallystick.gateway.market.Sparse;

/**
 * One moment of the market, at which a group of sockets is served. Readers at the same place of a channel get the same bytes.
 * Snapshots, catching up and computed figures have a budget, so that they cannot hold up readers who are in step.
 */
final class Tick {
    static final long SNAPSHOT = -1;

    static final long HEARTBEAT_NS = TimeUnit.SECONDS.toNanos(1);
    /** Extra work may take one part in so many of the time, and this much at once. */
    private static final int EXTRA_SHARE = 5;

    private static final long EXTRA_BURST_NS = TimeUnit.MILLISECONDS.toNanos(25);

    /** A message, and the event up to which it brings its reader; {@link #SNAPSHOT} for a refusal. */
    record Encoded(byte[] bytes, long seq) {}

    private record Wanted(Channel channel, String ticker, long afterSeq, String gap) {}

    final MarketState market;
    final RecordedDay day;
    final HistoryLoss loss;
    final SocketLimits limits;

    /** Null for an exchange of one cluster. */
    final Integer shard;

    long round;
    long nowNs = System.nanoTime();
    long seq;
    long timeNs;
    long jumps;
    HistoryStart start = HistoryStart.WHOLE;
    long beats;
    long pendingBytes;
    /** The time that this round has spent on encoding. */
    long encodingNs;

    private final Map<Wanted, Encoded> messages = new HashMap<>();
    private final Map<Long, byte[]> heartbeats = new HashMap<>();
    private final long startNs = nowNs;
    private long extraNs;
    /** When the last round began that may compute figures. If every round did, they would use up the budget. */
    private long computingNs = nowNs;

    private boolean mayCompute;

    Tick(MarketState market, RecordedDay day, HistoryLoss loss, SocketLimits limits, Integer shard) {
        this.shard = shard;
        this.loss = loss;
        this.market = market;
        this.day = day;
        this.limits = limits;
    }

    void beginRound(long beginNs) {
        round++;
        encodingNs = 0;
        mayCompute = beginNs - computingNs >= TickPace.ROUND_NS / 2;
        computingNs = mayCompute ? beginNs : computingNs;
    }

    /** The markets of a round share the time for extra work. */
    void begin(long beginNs, long pending, int markets) {
        extraNs = Math.min(EXTRA_BURST_NS, extraNs + (beginNs - nowNs) / EXTRA_SHARE / markets);
        nowNs = beginNs;
        beats = (beginNs - startNs) / HEARTBEAT_NS;
        timeNs = market.timeNs();
        seq = market.seq();
        jumps = market.jumps();
        start = market.start();
        pendingBytes = pending;
        messages.clear();
        heartbeats.clear();
    }

    /** Whether the next round may have work that wakes nobody: behind a write, beyond the budget, or of a recorded day. */
    boolean mayHaveMore() {
        return pendingBytes > 0 || !hasTimeForExtras() || day != null;
    }

    boolean hasTimeForExtras() {
        return extraNs > 0;
    }

    /** The update after an event, or the {@link #SNAPSHOT}; null where it must wait for a later round. */
    Encoded message(ChannelName name, Channel channel, long afterSeq, String gap, boolean isInStep) {
        if (pendingBytes > (isInStep ? 2 : 1) * limits.pendingBytes() || channel.isComputed() && !mayCompute) {
            return null;
        }
        Wanted wanted = new Wanted(channel, name.ticker(), afterSeq, gap);
        Encoded encoded = messages.get(wanted);
        boolean isExtra = !isInStep || channel.isComputed();
        if (encoded == null && (!isExtra || hasTimeForExtras())) {
            long beginNs = System.nanoTime();
            encoded = afterSeq == SNAPSHOT ? snapshot(name, channel, gap) : update(name, channel, afterSeq);
            messages.put(wanted, encoded);
            long tookNs = System.nanoTime() - beginNs;
            encodingNs += tookNs;
            extraNs -= isExtra ? tookNs : 0;
        }
        return encoded;
    }

    ObjectNode message(ChannelName name, String type) {
        return name.message(type).put("shard", shard);
    }

    private Encoded snapshot(ChannelName name, Channel channel, String gap) {
        if (channel.isTooLarge()) {
            return new Encoded(
                    ApiJson.bytes(message(name, "error")
                            .put("code", "TOO_LARGE")
                            .put(
                                    "message",
                                    "the snapshot is too large, and the subscription has ended; ask over HTTP"
                                            + (name.kind().isOfAccount() ? ", or subscribe with account" : ""))),
                    SNAPSHOT);
        }
        ObjectNode message = message(name, "snapshot").put("gap", gap);
        channel.snapshot(message);
        if (name.kind().showsPast()) {
            message.set("keptFrom", Sparse.keptFrom(start));
        }
        // The channel's last change may lie before the market's history, or before it got its ticker.
        Asset asset = market.asset(name.assetId());
        long reached = Math.max(
                Math.max(channel.seq(), start.afterSeq()),
                asset == null ? 0 : market.listings().renamedSeq(asset));
        return new Encoded(ApiJson.bytes(message.put("seq", reached)), reached);
    }

    private Encoded update(ChannelName name, Channel channel, long afterSeq) {
        ObjectNode message = message(name, "update");
        long reached = Math.max(afterSeq, channel.update(message, afterSeq));
        return new Encoded(ApiJson.bytes(message.put("prevSeq", afterSeq).put("seq", reached)), reached);
    }

    byte[] heartbeat(long completeSeq) {
        return heartbeats.computeIfAbsent(
                completeSeq,
                key -> ApiJson.bytes(Sparse.object()
                        .put("type", "heartbeat")
                        .put("seq", key)
                        .put("time", ApiText.time(timeNs))
                        .put("live", day != null || market.isLive())));
    }
}
