package io.aeron;

import io.aeron.logbuffer.ControlledFragmentHandler;

/** Stand-in: the log as one subscription receives it. */
public abstract class Image {
    public abstract Subscription subscription();

    public abstract int sessionId();

    public abstract long joinPosition();

    public abstract long position();

    public abstract long endOfStreamPosition();

    public abstract int termBufferLength();

    public abstract int activeTransportCount();

    public long correlationId() {
        return sessionId();
    }

    public abstract boolean isClosed();

    public abstract int boundedControlledPoll(ControlledFragmentHandler handler, long limitPosition, int limit);

    public boolean isEndOfStream() {
        return position() >= endOfStreamPosition();
    }
}
