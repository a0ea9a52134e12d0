package org.tallystick.node.storage;

import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.TimerEventEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The entry that a restore appends to the log. It is the firing of a timer that nobody schedules: Aeron passes it to the service,
 * no client can send it, and a release that knows no generations stops at it.
 */
public final class RestoreMarker {
    public static final int LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + TimerEventEncoder.BLOCK_LENGTH;

    private static final long OF_CLUSTER = 2;
    private static final long OF_SHARD = 3;

    private RestoreMarker() {}

    /** It takes the term and time of the entry before it, so it is the same on all members. */
    public static DirectBuffer encode(long termId, long logTimeNs, boolean isShard) {
        return new TimerEventEncoder()
                .wrapAndApplyHeader(new UnsafeBuffer(new byte[LENGTH]), 0, new MessageHeaderEncoder())
                .leadershipTermId(termId)
                .correlationId(isShard ? OF_SHARD : OF_CLUSTER)
                .timestamp(logTimeNs)
                .buffer();
    }

    public static boolean isMarker(long timerId) {
        return timerId == OF_CLUSTER || timerId == OF_SHARD;
    }

    public static boolean isOfShard(long timerId) {
        return timerId == OF_SHARD;
    }
}
