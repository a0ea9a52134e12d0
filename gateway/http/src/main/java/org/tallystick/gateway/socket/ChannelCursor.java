package org.tallystick.gateway.socket;

import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.Channel;

/** A subscription: how far one reader has got in one channel. */
final class ChannelCursor {
    private final ChannelName name;
    private final int participantId;
    private final long subscribedNs;
    private Channel channel;
    private long jumps;
    private long seq;
    private boolean isFirstDue = true;
    private String gap;
    private long completeTick = -1;

    ChannelCursor(ChannelName name, int participantId, long resumeSeq, Tick tick) {
        this.name = name;
        this.participantId = participantId;
        this.subscribedNs = tick.nowNs;
        this.seq = resumeSeq;
        open(tick);
    }

    private void open(Tick tick) {
        Asset asset = name.ticker() == null ? null : tick.market.asset(name.ticker());
        channel = name.kind().of(tick.market, asset, name.interval(), participantId, name.accountId());
        jumps = tick.jumps;
    }

    /** Whether the reader has missed what must not be dropped. */
    boolean isOverrun(Tick tick) {
        return !isFirstDue && jumps == tick.jumps && channel.isLossless() && !channel.canContinue(seq);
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
            message = tick.message(name, channel, seq, gap, !isFirstDue && completeTick == tick.number - 1);
            if (message == null) {
                return null;
            }
            seq = message.seq();
            isFirstDue = false;
            gap = null;
        }
        completeTick = seq >= channel.seq() ? tick.number : completeTick;
        return message;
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
