package org.tallystick.node.storage;

import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.TimerEventEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.engine.session.Generations;

/**
 * The entry that a restore appends to the log. It is the firing of a timer that nobody schedules: Aeron passes it to the service,
 * no client can send it, and a release that knows no generations stops at it.
 */
public final class RestoreMarker {
    public static final int LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + TimerEventEncoder.BLOCK_LENGTH;

    // The timer's id has these two flags, and above them the id of the takeover plus one.
    private static final long OF_SHARD = 1;
    private static final long MARKER = 2;
    private static final int FLAG_BITS = 2;

    private RestoreMarker() {}

    /** The same for a takeover. */
    public static DirectBuffer encode(long termId, long logTimeNs, boolean isShard, long takeoverId) {
        return new TimerEventEncoder()
                .wrapAndApplyHeader(new UnsafeBuffer(new byte[LENGTH]), 0, new MessageHeaderEncoder())
                .leadershipTermId(termId)
                .correlationId(takeoverId + 1 << FLAG_BITS | MARKER | (isShard ? OF_SHARD : 0))
                .timestamp(logTimeNs)
                .buffer();
    }

    public static boolean isMarker(long timerId) {
        return timerId > 0 && (timerId & MARKER) != 0;
    }

    public static boolean isOfShard(long timerId) {
        return isMarker(timerId) && (timerId & OF_SHARD) != 0;
    }

    /** {@link Generations#PLAIN_RESTORE} for none. */
    public static long takeoverId(long timerId) {
        return (timerId >> FLAG_BITS) - 1;
    }
}
