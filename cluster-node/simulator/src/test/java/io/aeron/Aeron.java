package io.aeron;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.status.CountersReader;

/** Stand-in: a member's client of its media driver. */
public abstract class Aeron {
    public static final int NULL_VALUE = -1;

    public abstract AgentInvoker conductorAgentInvoker();

    public abstract CountersReader countersReader();

    public abstract Counter addCounter(
            int typeId,
            DirectBuffer key,
            int keyOffset,
            int keyLength,
            DirectBuffer label,
            int labelOffset,
            int labelLength);

    public abstract long addUnavailableCounterHandler(UnavailableCounterHandler handler);

    public abstract long nextCorrelationId();

    public abstract ConcurrentPublication addPublication(String channel, int streamId);

    public abstract ExclusivePublication addExclusivePublication(String channel, int streamId);

    public abstract Subscription addSubscription(String channel, int streamId);

    public Subscription addSubscription(
            String channel, int streamId, AvailableImageHandler available, UnavailableImageHandler unavailable) {
        return addSubscription(channel, streamId);
    }

    public boolean isClosed() {
        return false;
    }
}
