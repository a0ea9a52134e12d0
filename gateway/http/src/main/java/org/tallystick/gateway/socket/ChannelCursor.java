package org.tallystick.gateway.socket;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.Channel;
import org.tallystick.gateway.market.MarketRoutes;

/** A subscription: how far one reader has got in one channel. */
final class ChannelCursor {
    private final ChannelName name;
    private final int participantId;
    private final long subscribedNs;

    /** Null if the instrument was already gone when the cursor opened. */
    private Channel channel;

    private Asset asset;
    private long toldSeq;
    private long jumps;
    private long seq;
    private boolean isFirstDue = true;
    private String gap;
    private long completeRound = -1;

    ChannelCursor(ChannelName name, int participantId, long resumeSeq, Tick tick) {
        this.name = name;
        this.participantId = participantId;
        this.subscribedNs = tick.nowNs;
        this.seq = resumeSeq;
        open(tick);
        toldSeq = resumeSeq == Tick.SNAPSHOT ? tick.seq : resumeSeq;
        // The reader's data may be that of another instrument, which had the ticker then.
        if (asset != null
                && tick.day == null
                && tick.market.listings().hasRedefinitions()
                && (seq > 0 && seq < tick.market.listings().listedSeq(asset)
                        || seq >= 0 && seq < tick.market.listings().renamedSeq(asset))) {
            restart(Channel.REDEFINED);
        }
    }

    private void open(Tick tick) {
        asset = tick.market.asset(name.assetId());
        channel = name.kind().isOfAsset() && asset == null
                ? null
                : name.kind().of(tick.market, asset, name.interval(), participantId, name.accountId());
        jumps = tick.jumps;
    }

    /** Whether the reader has missed what must not be dropped. */
    boolean isOverrun(Tick tick) {
        return !isFirstDue
                && jumps == tick.jumps
                && channel != null
                && channel.isLossless()
                && !channel.canContinue(seq);
    }

    /** Has the channel keep what the reader has not got yet, until the next round. */
    void hold(Tick tick) {
        if (jumps == tick.jumps
                && channel != null
                && channel.isLossless()
                && seq != Tick.SNAPSHOT
                && channel.canContinue(seq)) {
            channel.holdAfter(seq);
        }
    }

    /** Moves on by one message; null where none is due, or it must wait. */
    Tick.Encoded next(Tick tick) {
        if (jumps != tick.jumps) {
            open(tick);
            if (tick.day != null) {
                restart("SEEK");
            } else if (seq != Tick.SNAPSHOT && name.kind().showsPast()) {
                restart("FILLED");
            }
        }
        if (channel == null) {
            return ending(tick);
        }
        if (seq > tick.seq) {
            if (tick.day == null
                    && tick.nowNs - subscribedNs < tick.limits.resumeTimeout().toNanos()) {
                return null;
            }
            restart("AHEAD");
        } else if (seq != Tick.SNAPSHOT && seq < tick.start.afterSeq()) {
            restart("TOO_OLD");
        } else if (seq != Tick.SNAPSHOT && !channel.canContinue(seq)) {
            restart(channel.gap(seq));
        }
        Tick.Encoded message = null;
        if (isFirstDue || seq < channel.seq()) {
            message = tick.message(name, channel, seq, gap, !isFirstDue && completeRound == tick.round - 1);
            if (message == null) {
                return null;
            }
            seq = message.seq();
            isFirstDue = false;
            gap = null;
        } else if (asset != null) {
            message = news(tick);
        }
        completeRound = seq >= channel.seq() ? tick.round : completeRound;
        return message;
    }

    /** What has happened to the instrument itself, or null. It comes after the channel's updates, so that none is lost. */
    private Tick.Encoded news(Tick tick) {
        if (asset.isDelisted() || !asset.ticker().equals(name.ticker())) {
            return ending(tick);
        }
        if (asset.amendedSeq() <= toldSeq) {
            return null;
        }
        toldSeq = asset.amendedSeq();
        return new Tick.Encoded(
                ApiJson.bytes(
                        tick.message(name, "amended").set("instrument", MarketRoutes.describe(tick.market, asset))),
                seq);
    }

    /** Messages name their channel by the ticker, which another instrument may take now. */
    private Tick.Encoded ending(Tick tick) {
        boolean isRenamed = asset != null && !asset.isDelisted();
        ObjectNode error = tick.message(name, "error")
                .put("code", isRenamed ? "RENAMED" : "DELISTED")
                .put("ticker", isRenamed ? asset.ticker() : null)
                .put(
                        "message",
                        name.ticker() + (isRenamed ? " was renamed to " + asset.ticker() : " was delisted")
                                + ", and the subscription has ended")
                .put("seq", channel == null ? null : Long.valueOf(tick.seq));
        return new Tick.Encoded(ApiJson.bytes(error), Tick.SNAPSHOT);
    }

    /** The event of its last message, or that from which it resumes. */
    long seq() {
        return seq;
    }

    /** Has a snapshot come next, which says why. */
    void restart(String why) {
        seq = Tick.SNAPSHOT;
        isFirstDue = true;
        gap = why;
    }

    /** The event from which the reader may resume; {@link Tick#SNAPSHOT} while it has not heard of a gap. */
    long completeSeq(Tick tick) {
        boolean isNew = seq == Tick.SNAPSHOT && gap == null;
        return jumps != tick.jumps ? Tick.SNAPSHOT : isNew || seq >= channel.seq() ? tick.seq : seq;
    }
}
