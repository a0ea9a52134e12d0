package org.tallystick.perf.cluster;

import org.tallystick.client.ExchangeSession;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.perf.mix.Mix;

/** The market of a measured exchange, which outlives its clients. */
public final class Market {
    private static final long GREATEST_RING_BYTES = 8L << 20;
    private static final long LEAST_RING_BYTES = 64L << 10;
    /** Half of what the exchange has for all rings of reports. */
    private static final long ALL_RINGS_BYTES = 128L << 20;

    static final int MAX_UNANSWERED = 32_768;
    /** More than the reports of a message take in a ring. */
    private static final long ANSWER_BYTES = 256;

    final Mix mix;
    /** Bytes of reports that the exchange keeps for each session. */
    final long ringBytes;
    /** Messages of a session that may be under way: few enough for the ring to hold their reports. */
    final int maxUnanswered;

    /** Rules of its genesis. */
    int rulesVersion = MessageLimits.MAX_RULES_VERSION;

    boolean hasGenesis;
    /** Definitions of the mix that were sent. */
    int defined;
    /** Messages of the mix that were sent. */
    long sent;

    /** A market for at most {@code sessions} at the same time. */
    Market(Mix mix, int sessions) {
        this.mix = mix;
        ringBytes = Math.max(LEAST_RING_BYTES, Math.min(GREATEST_RING_BYTES, ALL_RINGS_BYTES / sessions));
        maxUnanswered = maxUnanswered(ringBytes);
    }

    /** Sends the next message of the mix, whichever session has sent the one before. */
    Mix.Sender sender(ExchangeSession session) {
        Mix.Sender messages = mix.sender(session);
        return any -> {
            long clientSeq = messages.send(sent);
            sent += clientSeq < 0 ? 0 : 1;
            return clientSeq;
        };
    }

    /** The messages in flight whose reports fit into a ring of this size. */
    public static int maxUnanswered(long ringBytes) {
        return (int) Math.min(MAX_UNANSWERED, Long.highestOneBit(ringBytes / ANSWER_BYTES));
    }
}
