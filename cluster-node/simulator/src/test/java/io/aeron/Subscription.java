package io.aeron;

import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.status.ChannelEndpointStatus;

/** Stand-in: the receiving end of a stream. Nothing arrives on this one; subclasses have messages or an image. */
public class Subscription implements AutoCloseable {
    private final String channel;
    private boolean isClosed;

    public Subscription(String channel) {
        this.channel = channel;
    }

    public int poll(FragmentHandler handler, int limit) {
        return 0;
    }

    public int controlledPoll(ControlledFragmentHandler handler, int limit) {
        return 0;
    }

    public Image imageBySessionId(int sessionId) {
        return null;
    }

    public void addDestination(String destination) {}

    public long asyncRemoveDestination(String destination) {
        return 0;
    }

    public String channel() {
        return channel;
    }

    public int streamId() {
        return 0;
    }

    public long registrationId() {
        return 0;
    }

    public long channelStatus() {
        return ChannelEndpointStatus.ACTIVE;
    }

    public boolean isConnected() {
        return true;
    }

    public boolean isClosed() {
        return isClosed;
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
