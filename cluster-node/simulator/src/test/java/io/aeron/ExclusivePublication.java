package io.aeron;

/** Stand-in: the stream to another member, or the leader's log. */
public abstract class ExclusivePublication extends Publication {
    public int sessionId() {
        return 0;
    }

    public long position() {
        return 0;
    }

    public long asyncAddDestination(String destination) {
        return 0;
    }
}
